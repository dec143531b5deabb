apiVersion: v1
kind: Service
metadata:
  name: {{ include "raftd.name" . }}
  {{- include "raftd.metadata" . | nindent 2 }}
    app.kubernetes.io/component: peers
spec:
  clusterIP: None
  # Nodes must find each other before they can become ready.
  publishNotReadyAddresses: true
  selector:
    {{- include "raftd.selector" . | nindent 4 }}
  ports:
    - { name: raftd, port: 7400 }
---
# For clients: only pods that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "raftd.name" . }}-client
  {{- include "raftd.metadata" . | nindent 2 }}
spec:
  selector:
    {{- include "raftd.selector" . | nindent 4 }}
  ports:
    - { name: raftd, port: 7400 }
