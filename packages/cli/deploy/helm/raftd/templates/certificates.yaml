{{- if .Values.tls.certManager.enabled }}
{{- $name := include "raftd.name" . }}
{{- $issuer := .Values.tls.certManager.issuerRef }}
{{- if not $issuer }}
{{- $issuer = dict "name" (printf "%s-ca" $name) }}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-self-signed
  {{- include "raftd.metadata" . | nindent 2 }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-ca
  {{- include "raftd.metadata" . | nindent 2 }}
spec:
  secretName: {{ $name }}-ca
  isCA: true
  commonName: {{ $name }} CA
  duration: 87600h
  # A new key would invalidate all certificates at once.
  privateKey: { algorithm: ECDSA, size: 256, rotationPolicy: Never }
  issuerRef: { name: {{ $name }}-self-signed }
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-ca
  {{- include "raftd.metadata" . | nindent 2 }}
spec:
  ca: { secretName: {{ $name }}-ca }
{{- end }}
{{- range until (int .Values.replicas) }}
{{- $pod := printf "%s-%d" $name . }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $pod }}
  {{- include "raftd.metadata" $ | nindent 2 }}
spec:
  secretName: {{ $pod }}-tls
  commonName: {{ $pod }}
  subject:
    organizationalUnits: [raftd-node]
  dnsNames:
    - {{ $pod }}.{{ include "raftd.domain" $ }}
    - {{ include "raftd.clientHost" $ }}
    - {{ $pod }}.{{ include "raftd.domain" $ }}.cluster.local
    - {{ include "raftd.clientHost" $ }}.cluster.local
    {{- /* The policy of another issuer may refuse short names. */}}
    {{- if not $.Values.tls.certManager.issuerRef }}
    - {{ $name }}-client
    - {{ $name }}-client.{{ $.Release.Namespace }}
    {{- end }}
    - localhost
  ipAddresses: [127.0.0.1]
  usages: [digital signature, server auth, client auth]
  privateKey: { algorithm: ECDSA, size: 256 }
  issuerRef:
    {{- toYaml $issuer | nindent 4 }}
{{- end }}
{{- $users := dict (printf "%s-admin" $name) .Values.auth.admin }}
{{- if .Values.monitoring.serviceMonitor }}
{{- $users = set $users (include "raftd.prometheusSecret" .) "prometheus" }}
{{- end }}
{{- range $secret, $user := $users }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $secret }}
  {{- include "raftd.metadata" $ | nindent 2 }}
spec:
  secretName: {{ $secret }}
  commonName: {{ quote $user }}
  usages: [digital signature, client auth]
  privateKey: { algorithm: ECDSA, size: 256 }
  issuerRef:
    {{- toYaml $issuer | nindent 4 }}
{{- end }}
{{- end }}
