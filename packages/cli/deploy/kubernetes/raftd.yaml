# Generated from the Helm chart. See docs/operations/kubernetes.md.
# To regenerate: npx vitest run test/processes/kubernetes/chart.test.ts -u
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: raftd
  namespace: raftd
  labels:
    app.kubernetes.io/name: raftd
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: raftd
---
# These settings matter only to a pod without data, so a change restarts no pod.
apiVersion: v1
kind: ConfigMap
metadata:
  name: raftd
  namespace: raftd
  labels:
    app.kubernetes.io/name: raftd
data:
  RAFTD_PEERS: raftd-0=raftd-0.raftd.raftd.svc:7400,raftd-1=raftd-1.raftd.raftd.svc:7400,raftd-2=raftd-2.raftd.raftd.svc:7400
  # If this is empty, pods form a cluster only if their CA is new and they find no backups.
  RAFTD_BOOTSTRAP: ""
---
apiVersion: v1
kind: Service
metadata:
  name: raftd
  namespace: raftd
  labels:
    app.kubernetes.io/name: raftd
    app.kubernetes.io/component: peers
spec:
  clusterIP: None
  # Nodes must find each other before they can become ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: raftd
  ports:
    - { name: raftd, port: 7400 }
---
# For clients: only pods that are ready.
apiVersion: v1
kind: Service
metadata:
  name: raftd-client
  namespace: raftd
  labels:
    app.kubernetes.io/name: raftd
spec:
  selector:
    app.kubernetes.io/name: raftd
  ports:
    - { name: raftd, port: 7400 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: raftd
  namespace: raftd
  labels:
    app.kubernetes.io/name: raftd
spec:
  serviceName: raftd
  # RAFTD_PEERS must list every pod.
  replicas: 3
  # No node is ready until all have started.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: raftd
  template:
    metadata:
      labels:
        app.kubernetes.io/name: raftd
    spec:
      automountServiceAccountToken: false
      # Service links would add RAFTD_* variables.
      enableServiceLinks: false
      # A leader transfers leadership on SIGTERM, so no preStop hook is needed.
      terminationGracePeriodSeconds: 15
      securityContext:
        runAsNonRoot: true
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: raftd
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: raftd
      containers:
        - name: raftd
          image: example.com/raftd:3.0.0
          args:
            - --listen=0.0.0.0:7400
            - --auto-rejoin
            - --auth-admin=admin
          envFrom:
            - configMapRef: { name: raftd }
          # raftctl reads these too, when it runs in the pod.
          env:
            - name: RAFTD_ID
              valueFrom:
                fieldRef: { fieldPath: metadata.name }
            - { name: RAFTD_DATA_DIR, value: /var/lib/raftd/data }
            - { name: RAFTD_TLS_CA, value: /etc/raftd/tls/ca.crt }
            - { name: RAFTD_TLS_CERT, value: /etc/raftd/tls/$(RAFTD_ID).crt }
            - { name: RAFTD_TLS_KEY, value: /etc/raftd/tls/$(RAFTD_ID).key }
          ports:
            - { name: raftd, containerPort: 7400 }
          startupProbe:
            httpGet: { path: /livez, port: raftd, scheme: HTTPS }
            failureThreshold: 150
            periodSeconds: 2
          livenessProbe:
            httpGet: { path: /livez, port: raftd, scheme: HTTPS }
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /readyz, port: raftd, scheme: HTTPS }
            # DNS may give the other pods this pod's former address for 30 s, and a rollout must not
            # stop one of them meanwhile.
            initialDelaySeconds: 35
            periodSeconds: 2
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: 500m
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/raftd }
            - { name: tls, mountPath: /etc/raftd/tls, readOnly: true }
      volumes:
        - name: tls
          secret: { secretName: raftd-tls }
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 10Gi }
