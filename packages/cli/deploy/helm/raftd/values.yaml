# docs/operations/kubernetes.md has the procedures. A parent chart may also set `enabled`, for its `condition`.

# NAME below, with which the names of all resources start. Default: the name of the release, or
# RELEASE-raftd (RELEASE-ALIAS) in a dependency. Do not change it later: the volumes have it too.
fullnameOverride: ""

# 3 or 5. Remove the members before you lower it.
replicas: 3

# Whether pods that all have empty volumes form a new cluster. With `auto`, they do so only if their
# secret or CA is less than a day old and they find no backups, and never after the next `helm upgrade`.
bootstrap: auto

image:
  # Build the Dockerfile in ../../docker and push it.
  repository: example.com/raftd
  # Default: the chart's appVersion.
  tag: ""
  pullSecrets: []

# A Secret with the file raftd.secret from `raftctl cert secret`. Default: NAME-secret, if that
# exists and the release has no certificate files. `helm template` cannot see that, so set it there.
secretName: ""
# With the secret, further names at which clients reach the nodes, such as a load balancer's.
extraHosts: []

# Certificate files, in place of the secret.
tls:
  # A Secret with ca.crt, and POD.crt and POD.key for each pod. Default: NAME-tls.
  secretName: ""
  certManager:
    # Issues the certificates instead, including those in NAME-admin and NAME-prometheus.
    enabled: false
    # An issuer that signs only for this cluster and fills in ca.crt. Default: a new CA.
    # With your own issuer, clients must use NAME-client.NAMESPACE.svc, not a shorter name.
    issuerRef: {}

auth:
  # With certificate files: the first administrator, who logs in with a certificate of this name.
  admin: admin

storage:
  size: 10Gi
  # Default: the default storage class.
  className: ""

backup:
  # Saves the backups on another volume. Otherwise each pod keeps five beside its data.
  enabled: false
  interval: 1h
  keep: 24
  # A ReadWriteMany claim for all pods. Without it, each pod gets a second volume, which
  # Kubernetes does not allow adding to an installed release.
  existingClaim: ""
  size: 10Gi
  className: ""

# No CPU limit: throttling delays heartbeats. The state quota follows the memory limit.
resources:
  requests: { cpu: 500m, memory: 2Gi }
  limits: { memory: 2Gi }

# Each probe takes initialDelaySeconds, periodSeconds, timeoutSeconds and failureThreshold. Those
# without a default below have that of Kubernetes.
probes:
  # Default: periodSeconds 2 and failureThreshold 150, which allow five minutes for a start.
  startup: {}
  # Default: timeoutSeconds 5.
  liveness: {}
  # Default: initialDelaySeconds 35 and periodSeconds 2. Keep the delay above the time for which
  # your DNS caches answers, or a rollout can interrupt writes. After a restart of all pods, the
  # Service NAME-client leads to no pod for that long.
  readiness: {}

# Holds the cluster at this feature level, so that an upgrade can be rolled back. 0 is the newest.
featureLevel: 0

# Further flags of raftd, such as --election-timeout=1s. For IPv6, add "--listen=[::]:7400".
extraArgs: []

# How strictly pods are spread: required, preferred or none. With `required`, hosts or zones that
# lack the topology label get no pods. Only a cluster in three zones survives the loss of any one.
spread:
  hosts: required
  zones: preferred
nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}

# The group that owns the volumes. It is left out on OpenShift, which assigns one.
fsGroup: 1000

networkPolicy:
  # Admits only the nodes themselves and `from`.
  enabled: false
  # NetworkPolicy peers for your workers and Prometheus. Your list replaces this one, so repeat its
  # entry to keep admitting all pods of the namespace.
  from:
    - podSelector: {}

# These need the Prometheus Operator.
monitoring:
  serviceMonitor: false
  # The rules cover all raftd clusters in a Prometheus, so enable them in one release only.
  alerts: false
  # Labels by which your Prometheus selects the two resources.
  labels: {}
  # A Secret with raftd.secret.crt and prometheus.token. With certificate files, it has ca.crt, and
  # tls.crt and tls.key for the user prometheus. Default: NAME-prometheus.
  secretName: ""
