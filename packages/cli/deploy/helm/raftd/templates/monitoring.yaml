{{- if .Values.monitoring.serviceMonitor }}
{{- $secret := include "raftd.prometheusSecret" . }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "raftd.name" . }}
  {{- include "raftd.metadata" . | nindent 2 }}
    {{- with .Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "raftd.selector" . | nindent 6 }}
      app.kubernetes.io/component: peers
  endpoints:
    - port: raftd
      scheme: https
      interval: 15s
      tlsConfig:
        serverName: {{ include "raftd.clientHost" . }}
        {{- if include "raftd.secretName" . }}
        ca:
          secret: { name: {{ $secret }}, key: raftd.secret.crt }
      authorization:
        credentials: { name: {{ $secret }}, key: prometheus.token }
        {{- else }}
        ca:
          secret: { name: {{ $secret }}, key: ca.crt }
        cert:
          secret: { name: {{ $secret }}, key: tls.crt }
        keySecret: { name: {{ $secret }}, key: tls.key }
        {{- end }}
      relabelings:
        # The alerts expect one job per cluster, with a name that starts with raftd.
        - targetLabel: job
          replacement: raftd/{{ .Release.Namespace }}/{{ include "raftd.name" . }}
        - sourceLabels: [__meta_kubernetes_pod_name]
          targetLabel: instance
{{- end }}
{{- if .Values.monitoring.alerts }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "raftd.name" . }}
  {{- include "raftd.metadata" . | nindent 2 }}
    {{- with .Values.monitoring.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- .Files.Get "alerts.yaml" | trim | nindent 2 }}
{{- end }}
