apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "raftd.name" . }}
  {{- include "raftd.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "raftd.selector" . | nindent 6 }}
