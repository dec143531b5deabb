{{/* The name of the StatefulSet, with which all other names start. */}}
{{- define "raftd.name" -}}
{{- $name := .Values.fullnameOverride }}
{{- if and (not $name) (or .Chart.IsRoot (include "raftd.hasReleaseName" .)) }}
{{- .Release.Name }}
{{- else }}
{{- $name = $name | default (printf "%s-%s" .Release.Name .Chart.Name | lower | replace "_" "-") }}
{{- /* A pod's revision label is the name and 11 more characters, and may have 63. */}}
{{- if not (regexMatch "^[a-z]([-a-z0-9]{0,50}[a-z0-9])?$" $name) }}
{{- fail (printf "%q is not a DNS label of at most 52 characters: set fullnameOverride to one" $name) }}
{{- end }}
{{- $name }}
{{- end }}
{{- end }}

{{/*
Not empty if this dependency is installed under the name of the release alone.
Another name would leave its volumes behind.
*/}}
{{- define "raftd.hasReleaseName" -}}
{{- if .Release.IsUpgrade }}
{{- $found := lookup "v1" "ConfigMap" .Release.Namespace .Release.Name }}
{{- $owner := dig "metadata" "annotations" "raftd/dependency" .Chart.Name $found }}
{{- if and (dig "data" "RAFTD_BOOTSTRAP" "" $found) (eq $owner .Chart.Name) }}true{{ end }}
{{- end }}
{{- end }}

{{- define "raftd.selector" -}}
app.kubernetes.io/name: {{ include "raftd.name" . }}
{{- end }}

{{/* The namespace and labels of every resource. */}}
{{- define "raftd.metadata" -}}
namespace: {{ toYaml .Release.Namespace }}
labels:
  {{- include "raftd.selector" . | nindent 2 }}
{{- end }}

{{/* Appended to a pod's name, this gives its host name. */}}
{{- define "raftd.domain" -}}
{{ include "raftd.name" . }}.{{ .Release.Namespace }}.svc
{{- end }}

{{- define "raftd.clientHost" -}}
{{ include "raftd.name" . }}-client.{{ .Release.Namespace }}.svc
{{- end }}

{{/* The Secret with raftd.secret. Empty for a release with certificate files. */}}
{{- define "raftd.secretName" -}}
{{- $name := include "raftd.name" . }}
{{- $hasFiles := or .Values.tls.certManager.enabled .Values.tls.secretName }}
{{- if and .Values.secretName $hasFiles }}
{{- fail "use either secretName, or certificate files with tls.secretName or tls.certManager" }}
{{- else if .Values.secretName }}
{{- .Values.secretName }}
{{- else if $hasFiles }}
{{- /* An Ingress may have a Secret of that name too. */}}
{{- else if dig "data" (printf "%s-0.crt" $name) "" (lookup "v1" "Secret" .Release.Namespace (printf "%s-tls" $name)) }}
{{- else if lookup "v1" "Secret" .Release.Namespace (printf "%s-secret" $name) }}
{{- $name }}-secret
{{- end }}
{{- end }}

{{/* The further names for the certificate that a pod issues with the secret. */}}
{{- define "raftd.hosts" -}}
{{- $client := printf "%s-client" (include "raftd.name" .) }}
{{- $full := include "raftd.clientHost" . }}
{{- $pod := printf "$(RAFTD_ID).%s.cluster.local" (include "raftd.domain" .) }}
{{- $own := list $client (printf "%s.%s" $client .Release.Namespace) $full (printf "%s.cluster.local" $full) $pod }}
{{- join "," (concat $own (.Values.extraHosts | default list)) }}
{{- end }}

{{- define "raftd.prometheusSecret" -}}
{{ .Values.monitoring.secretName | default (printf "%s-prometheus" (include "raftd.name" .)) }}
{{- end }}

{{/* Empty when the chart is added, so that the nodes decide by their CA and their backups. */}}
{{- define "raftd.bootstrap" -}}
{{- if ne (toString .Values.bootstrap) "auto" }}
{{- .Values.bootstrap }}
{{- else if .Release.IsInstall }}
{{- else if or .Chart.IsRoot (lookup "v1" "ConfigMap" .Release.Namespace (include "raftd.name" .)) }}
{{- false }}
{{- /* This upgrade adds the dependency, unless Helm has no server to ask. Then no list is returned. */}}
{{- else if not (hasKey (lookup "v1" "ConfigMap" .Release.Namespace "") "items") }}
{{- false }}
{{- end }}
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

{{/*
The times of a probe. Takes a list of the values, the probe's name and its defaults. The defaults
are not in values.yaml, because `helm upgrade --reuse-values` ignores a new chart's file.
*/}}
{{- define "raftd.probeTimes" -}}
{{- $times := last . }}
{{- range $key, $value := dig (index . 1) dict ((first .).probes | default dict) }}
{{- $times = set $times $key $value }}
{{- end }}
{{- toYaml $times }}
{{- end }}
