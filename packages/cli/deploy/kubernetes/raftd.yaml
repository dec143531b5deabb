# Three nodes with TLS, in the namespace raftd. docs/deployment.md creates the secret raftd-tls.
apiVersion: v1
kind: Service
metadata:
  name: raftd
  namespace: raftd
spec:
  clusterIP: None
  # Nodes must find each other before they can become ready.
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: raftd }
  ports:
    - { name: raftd, port: 7400 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: raftd
  namespace: raftd
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: raftd }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: raftd
  namespace: raftd
spec:
  serviceName: raftd
  # Changing this does not change the cluster's members.
  replicas: 3
  # No node is ready until all have started.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector:
    matchLabels: { app.kubernetes.io/name: raftd }
  template:
    metadata:
      labels: { app.kubernetes.io/name: raftd }
    spec:
      automountServiceAccountToken: false
      # Service links would add RAFTD_* variables.
      enableServiceLinks: false
      # A leader transfers leadership on SIGTERM, so no preStop hook is needed.
      terminationGracePeriodSeconds: 15
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: { app.kubernetes.io/name: raftd }
      containers:
        - name: raftd
          image: example.com/raftd:0.2.0
          args:
            - --id=$(POD_NAME)
            - --peers=raftd-0=raftd-0.raftd.raftd.svc:7400,raftd-1=raftd-1.raftd.raftd.svc:7400,raftd-2=raftd-2.raftd.raftd.svc:7400
            - --listen=0.0.0.0:7400
            - --tls-ca=/etc/raftd/tls/ca.crt
            - --tls-cert=/etc/raftd/tls/$(POD_NAME).crt
            - --tls-key=/etc/raftd/tls/$(POD_NAME).key
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef: { fieldPath: metadata.name }
          ports:
            - { name: raftd, containerPort: 7400 }
          startupProbe:
            httpGet: { path: /livez, port: raftd, scheme: HTTPS }
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: { path: /livez, port: raftd, scheme: HTTPS }
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /readyz, port: raftd, scheme: HTTPS }
            periodSeconds: 2
          # No CPU limit: throttling delays heartbeats. The state quota follows the memory limit.
          resources:
            requests: { cpu: 500m, memory: 2Gi }
            limits: { memory: 2Gi }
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
