{{- $name := include "raftd.name" . }}
{{- $backup := .Values.backup -}}
{{- $secret := include "raftd.secretName" . -}}
{{- if and $secret (ne .Values.auth.admin "admin") -}}
{{- fail "auth.admin is only for certificate files: the secret logs in as admin" -}}
{{- end -}}
{{- if and $secret (regexMatch "(^| )--http-hosts[= ]" (join " " .Values.extraArgs)) -}}
{{- fail "--http-hosts in extraArgs would drop the names of the Services: use extraHosts" -}}
{{- end -}}
{{- if and .Values.extraHosts (not $secret) -}}
{{- fail "extraHosts has no effect with certificate files: set secretName, or put the names into the certificates" -}}
{{- end -}}
{{- if eq (toString .Values.enabled) "false" -}}
{{- fail (printf "enabled=false needs `condition: %s.enabled` in the parent's Chart.yaml" .Chart.Name) -}}
{{- end -}}
{{- if and $backup.existingClaim (not $backup.enabled) -}}
{{- fail "backup.existingClaim has no effect without backup.enabled" -}}
{{- end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  {{- include "raftd.metadata" . | nindent 2 }}
spec:
  serviceName: {{ $name }}
  # RAFTD_PEERS must list every pod.
  replicas: {{ .Values.replicas }}
  # No node is ready until all have started.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector:
    matchLabels:
      {{- include "raftd.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "raftd.selector" . | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      automountServiceAccountToken: false
      # Service links would add RAFTD_* variables.
      enableServiceLinks: false
      # A leader transfers leadership on SIGTERM, so no preStop hook is needed.
      terminationGracePeriodSeconds: 15
      securityContext:
        runAsNonRoot: true
        {{- if and .Values.fsGroup (not (.Capabilities.APIVersions.Has "security.openshift.io/v1")) }}
        fsGroup: {{ int .Values.fsGroup }}
        fsGroupChangePolicy: OnRootMismatch
        {{- end }}
        seccompProfile: { type: RuntimeDefault }
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      {{- range $key := list "nodeSelector" "tolerations" "priorityClassName" }}
      {{- with get $.Values $key }}
      {{- dict $key . | toYaml | nindent 6 }}
      {{- end }}
      {{- end }}
      {{- if eq .Values.spread.hosts "required" }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "raftd.selector" . | nindent 18 }}
      {{- end }}
      {{- $spread := dict }}
      {{- if eq .Values.spread.hosts "preferred" }}
      {{- $spread = set $spread "kubernetes.io/hostname" "preferred" }}
      {{- end }}
      {{- if ne .Values.spread.zones "none" }}
      {{- $spread = set $spread "topology.kubernetes.io/zone" .Values.spread.zones }}
      {{- end }}
      {{- if $spread }}
      topologySpreadConstraints:
        {{- range $key, $mode := $spread }}
        - topologyKey: {{ $key }}
          maxSkew: 1
          whenUnsatisfiable: {{ eq $mode "required" | ternary "DoNotSchedule" "ScheduleAnyway" }}
          labelSelector:
            matchLabels:
              {{- include "raftd.selector" $ | nindent 14 }}
        {{- end }}
      {{- end }}
      containers:
        - name: raftd
          image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
          args:
            {{- if not (regexMatch "(^| )--listen[= ]" (join " " .Values.extraArgs)) }}
            - --listen=0.0.0.0:7400
            {{- end }}
            - --auto-rejoin
            - --auth-admin={{ .Values.auth.admin }}
            {{- if $backup.enabled }}
            - --backup-dir=/var/backups/raftd
            - --backup-interval={{ $backup.interval }}
            - --backup-keep={{ int $backup.keep }}
            {{- end }}
            {{- range .Values.extraArgs }}
            - {{ quote . }}
            {{- end }}
          envFrom:
            - configMapRef: { name: {{ $name }} }
          # raftctl reads these too, when it runs in the pod.
          env:
            - name: RAFTD_ID
              valueFrom:
                fieldRef: { fieldPath: metadata.name }
            - { name: RAFTD_DATA_DIR, value: /var/lib/raftd/data }
            {{- if $secret }}
            - { name: RAFTD_SECRET_FILE, value: /etc/raftd/tls/raftd.secret }
            - { name: RAFTD_HTTP_HOSTS, value: {{ include "raftd.hosts" . | quote }} }
            {{- else }}
            - { name: RAFTD_TLS_CA, value: /etc/raftd/tls/ca.crt }
            - { name: RAFTD_TLS_CERT, value: /etc/raftd/tls/$(RAFTD_ID).crt }
            - { name: RAFTD_TLS_KEY, value: /etc/raftd/tls/$(RAFTD_ID).key }
            {{- end }}
            {{- with .Values.featureLevel }}
            - { name: RAFTD_FEATURE_LEVEL, value: {{ quote . }} }
            {{- end }}
          ports:
            - { name: raftd, containerPort: 7400 }
          startupProbe:
            httpGet: { path: /livez, port: raftd, scheme: HTTPS }
            {{- include "raftd.probeTimes" (list .Values "startup" (dict "periodSeconds" 2 "failureThreshold" 150)) | nindent 12 }}
          livenessProbe:
            httpGet: { path: /livez, port: raftd, scheme: HTTPS }
            {{- include "raftd.probeTimes" (list .Values "liveness" (dict "timeoutSeconds" 5)) | nindent 12 }}
          readinessProbe:
            httpGet: { path: /readyz, port: raftd, scheme: HTTPS }
            # DNS may give the other pods this pod's former address for 30 s, and a rollout must not
            # stop one of them meanwhile.
            {{- include "raftd.probeTimes" (list .Values "readiness" (dict "initialDelaySeconds" 35 "periodSeconds" 2)) | nindent 12 }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/raftd }
            - { name: tls, mountPath: /etc/raftd/tls, readOnly: true }
            {{- if $backup.enabled }}
            - { name: backup, mountPath: /var/backups/raftd }
            {{- end }}
      volumes:
        - name: tls
          {{- if .Values.tls.certManager.enabled }}
          projected:
            # All five are listed, so that scaling does not restart the pods.
            sources:
              {{- range until 5 }}
              - secret:
                  name: {{ $name }}-{{ . }}-tls
                  optional: {{ ge . 3 }}
                  items:
                    {{- if eq . 0 }}
                    - { key: ca.crt, path: ca.crt }
                    {{- end }}
                    - { key: tls.crt, path: {{ $name }}-{{ . }}.crt }
                    - { key: tls.key, path: {{ $name }}-{{ . }}.key }
              {{- end }}
          {{- else if $secret }}
          # 288 is the mode 440. The pod reads the file through its fsGroup.
          secret: { secretName: {{ quote $secret }}, defaultMode: 288 }
          {{- else }}
          secret: { secretName: {{ .Values.tls.secretName | default (printf "%s-tls" $name) }} }
          {{- end }}
        {{- if and $backup.enabled $backup.existingClaim }}
        - name: backup
          persistentVolumeClaim: { claimName: {{ $backup.existingClaim }} }
        {{- end }}
  volumeClaimTemplates:
    {{- include "raftd.claim" (list "data" .Values.storage) | nindent 4 }}
    {{- if and $backup.enabled (not $backup.existingClaim) }}
    {{- include "raftd.claim" (list "backup" $backup) | nindent 4 }}
    {{- end }}
