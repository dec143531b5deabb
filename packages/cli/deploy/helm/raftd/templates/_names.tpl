{{- define "raftd.selector" -}}
app.kubernetes.io/name: {{ .Release.Name }}
{{- end }}

{{/* The namespace and labels of every resource. */}}
{{- define "raftd.metadata" -}}
namespace: {{ toYaml .Release.Namespace }}
labels:
  {{- include "raftd.selector" . | nindent 2 }}
{{- end }}

{{/* Appended to a pod's name, this gives its host name. */}}
{{- define "raftd.domain" -}}
{{ .Release.Name }}.{{ .Release.Namespace }}.svc
{{- end }}

{{- define "raftd.clientHost" -}}
{{ .Release.Name }}-client.{{ .Release.Namespace }}.svc
{{- end }}

{{- define "raftd.prometheusSecret" -}}
{{ .Values.monitoring.secretName | default (printf "%s-prometheus" .Release.Name) }}
{{- end }}

{{- define "raftd.bootstrap" -}}
{{ eq (toString .Values.bootstrap) "auto" | ternary .Release.IsInstall .Values.bootstrap }}
{{- end }}

{{/* A volume claim template. Takes a list of its name and its values. */}}
{{- define "raftd.claim" -}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: {{ first . }}
  spec:
    accessModes: [ReadWriteOnce]
    {{- with (last .).className }}
    storageClassName: {{ quote . }}
    {{- end }}
    resources:
      requests: { storage: {{ (last .).size }} }
{{- end }}
