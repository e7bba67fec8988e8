# A cluster of three servers, each on its own machine; generated from the Helm chart. Before the first start:
#   kubectl create secret generic ringkv --from-literal=secret="$(head -c 24 /dev/urandom | base64)"
#   kubectl create secret generic ringkv-password --from-literal=password=THE-PASSWORD-OF-YOUR-CLIENTS
# Redis clients in the Kubernetes cluster connect to ringkv-client.NAMESPACE.svc:6379, and kv and the Java library to its
# port 5000.
---
# Source: ringkv/templates/services.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ringkv
spec:
  # Two of three replicas are a majority.
  maxUnavailable: 1
  selector:
    matchExpressions:
      - { key: app, operator: In, values: [ringkv, ringkv-node] }

---
# Source: ringkv/templates/services.yaml
apiVersion: v1
kind: Service
metadata:
  name: ringkv-client
  labels: { app: ringkv }
spec:
  selector: { app: ringkv }
  ports:
    - { name: clients, port: 5000 }
    - { name: redis, port: 6379, targetPort: redis }
    - { name: redis-cluster, port: 15000 }
    - { name: http, port: 7000 }
---
# Source: ringkv/templates/statefulsets.yaml
# Gives each server its name.
apiVersion: v1
kind: Service
metadata:
  name: ringkv
  labels: { app: ringkv }
spec:
  clusterIP: None
  # The pods wait for each other before any is ready, so they must be found earlier.
  publishNotReadyAddresses: true
  selector: { app: ringkv }
  ports:
    - { name: clients, port: 5000 }
    - { name: http, port: 7000 }
---
# Source: ringkv/templates/statefulsets.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ringkv
spec:
  serviceName: ringkv
  replicas: 3
  podManagementPolicy: Parallel
  # The cluster's DNS may give out a pod's old address for 30 s. An update waits that long before the next pod.
  minReadySeconds: 35
  selector:
    matchLabels: { app: ringkv }
  template:
    metadata:
      labels: { app: ringkv }
    spec:
      terminationGracePeriodSeconds: 90
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchExpressions:
                  - { key: app, operator: In, values: [ringkv, ringkv-node] }
      containers:
        - name: ringkv
          image: ringkv:0.6.0
          command:
            - sh
            - -ec
            - |
              password=$(grep . /etc/ringkv-users/password)
              exec kv server --requirepass "$password"
          # Each variable is an option of kv server: KV_DATA_DIR is --data-dir.
          env:
            - name: KV_ID
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            # An older JVM misses the container's memory limit on some kernels. Change these together with that limit.
            - { name: KV_JAVA_OPTS, value: "-Xmx512m -XX:MaxDirectMemorySize=1152m" }
            # Clients are sent to these names, so they must resolve in every namespace.
            - { name: DOMAIN, value: "ringkv.$(NAMESPACE).svc" }
            - { name: KV_PEERS, value: "ringkv-0=ringkv-0.$(DOMAIN):5000,ringkv-1=ringkv-1.$(DOMAIN):5000,ringkv-2=ringkv-2.$(DOMAIN):5000" }
            - { name: KV_ADVERTISE, value: "$(KV_ID).$(DOMAIN):5000" }
            - { name: KV_HOST, value: 0.0.0.0 }
            - { name: KV_HTTP_HOST, value: 0.0.0.0 }
            - { name: KV_SECRET_FILE, value: /etc/ringkv/secret }
            - { name: KV_DATA_DIR, value: /var/lib/ringkv/server }
            - { name: KV_LOG_FORMAT, value: json }
            # The clients of a sidecar proxy would count as local ones.
            - { name: KV_ANONYMOUS, value: nobody }
            - name: RINGKV_PASSWORD
              valueFrom: { secretKeyRef: { name: "ringkv-password", key: password } }
            - { name: KV_REDIS_PORT, value: "6379" }
          ports:
            - { name: clients, containerPort: 5000 }
            - { name: redis, containerPort: 6379 }
            - { name: redis-cluster, containerPort: 15000 }
            - { name: http, containerPort: 7000 }
            - { name: http-coord, containerPort: 7100 }
          startupProbe:
            httpGet: { path: /livez, port: http, scheme: HTTP }
            failureThreshold: 60
            periodSeconds: 2
          livenessProbe:
            httpGet: { path: /livez, port: http, scheme: HTTP }
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /readyz, port: http, scheme: HTTP }
            periodSeconds: 5
            timeoutSeconds: 5
            # Before Kubernetes 1.34, an update of parallel pods ignores minReadySeconds.
            initialDelaySeconds: 35
          lifecycle:
            preStop:
              # An update stops the next server only once the others can do without it, or after a minute. The rest of
              # the grace period is for the handoff.
              exec:
                command:
                  - sh
                  - -c
                  - timeout 60 sh -c 'until kv safe-to-stop "$KV_ID"; do sleep 1; done'
          resources:
            requests: { cpu: "1", memory: 2048Mi }
            limits: { memory: 2048Mi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/ringkv }
            - { name: secret, mountPath: /etc/ringkv, readOnly: true }
            - { name: users, mountPath: /etc/ringkv-users, readOnly: true }
      volumes:
        - name: secret
          secret: { secretName: "ringkv", defaultMode: 0440 }
        - name: users
          secret: { secretName: "ringkv-password", defaultMode: 0440 }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 20Gi }
