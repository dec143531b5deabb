{{- $peers := list }}
{{- range until (int .Values.replicas) }}
{{- $pod := printf "%s-%d" $.Release.Name . }}
{{- $peers = append $peers (printf "%s=%s.%s:7400" $pod $pod (include "raftd.domain" $)) }}
{{- end -}}
# These settings matter only to a pod without data, so a change restarts no pod.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  {{- include "raftd.metadata" . | nindent 2 }}
data:
  RAFTD_PEERS: {{ join "," $peers }}
  # Set this to "false" once the cluster has formed.
  RAFTD_BOOTSTRAP: {{ include "raftd.bootstrap" . | quote }}
