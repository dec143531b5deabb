{{- if .Values.networkPolicy.enabled -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "raftd.name" . }}
  {{- include "raftd.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "raftd.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - { protocol: TCP, port: 7400 }
      from:
        - podSelector:
            matchLabels:
              {{- include "raftd.selector" . | nindent 14 }}
        {{- with .Values.networkPolicy.from }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- end }}
