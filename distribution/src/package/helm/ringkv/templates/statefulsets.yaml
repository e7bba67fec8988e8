{{- range $role := list "server" "node" }}
{{- $isServer := eq $role "server" }}
{{- $name := ternary $.Release.Name (print $.Release.Name "-node") $isServer }}
{{- $count := int (ternary $.Values.servers $.Values.nodes $isServer) }}
{{- $scheme := ternary "HTTP" "HTTPS" (empty $.Values.tls.secret) }}
{{- $passwords := $.Values.users.secret | default (include "ringkv.passwordSecret" $) }}
{{- if $count }}
---
# Gives each {{ $role }} its name.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: { app: {{ $name }} }
spec:
  clusterIP: None
  # The pods wait for each other before any is ready, so they must be found earlier.
  publishNotReadyAddresses: true
  selector: { app: {{ $name }} }
  ports:
    - { name: clients, port: 5000 }
    - { name: http, port: 7000 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
spec:
  serviceName: {{ $name }}
  replicas: {{ $count }}
  podManagementPolicy: Parallel
  # The cluster's DNS may give out a pod's old address for 30 s. An update waits that long before the next pod.
  minReadySeconds: 35
  selector:
    matchLabels: { app: {{ $name }} }
  template:
    metadata:
      labels: { app: {{ $name }} }
    spec:
      terminationGracePeriodSeconds: 90
      {{- include "ringkv.pod" $ | nindent 6 }}
      {{- if $.Values.separateMachines }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                {{- include "ringkv.allPods" $ | nindent 16 }}
      {{- end }}
      containers:
        - name: ringkv
          image: {{ include "ringkv.image" $ }}
          {{- if $isServer }}
          command:
            - sh
            - -ec
            - |
              {{- include "ringkv.startServer" $ | trim | nindent 14 }}
          {{- else }}
          args: [node]
          {{- end }}
          # Each variable is an option of kv {{ $role }}: KV_DATA_DIR is --data-dir.
          env:
            - name: KV_ID
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            # An older JVM misses the container's memory limit on some kernels. Change these together with that limit.
            - { name: KV_JAVA_OPTS, value: "{{ include "ringkv.javaOptions" $ }}" }
            # Clients are sent to these names, so they must resolve in every namespace.
            - { name: DOMAIN, value: "{{ $name }}.$(NAMESPACE).svc" }
            {{- if $isServer }}
            - { name: KV_PEERS, value: "{{ include "ringkv.peers" $ }}" }
            {{- if and $.Values.crossSlot (not (hasKey $.Values.options "cross-slot")) }}
            - { name: KV_CROSS_SLOT, value: {{ $.Values.crossSlot }} }
            {{- end }}
            {{- if and $.Values.nodes (not (hasKey $.Values.options "placement")) }}
            - { name: KV_PLACEMENT, value: spread }
            {{- end }}
            {{- else }}
            - { name: KV_PORT, value: "5000" }
            - { name: KV_COORDINATOR, value: "{{ include "ringkv.coordinators" $ }}" }
            {{- end }}
            - { name: KV_ADVERTISE, value: "$(KV_ID).$(DOMAIN):5000" }
            - { name: KV_HOST, value: 0.0.0.0 }
            - { name: KV_HTTP_HOST, value: 0.0.0.0 }
            - { name: KV_SECRET_FILE, value: /etc/ringkv/secret }
            - { name: KV_DATA_DIR, value: /var/lib/ringkv/{{ $role }} }
            - { name: KV_LOG_FORMAT, value: json }
            {{- if $.Values.tls.secret }}
            - { name: KV_TLS_CERT, value: /etc/ringkv-tls/tls.crt }
            - { name: KV_TLS_KEY, value: /etc/ringkv-tls/tls.key }
            - { name: KV_TLS_REQUIRED, value: "true" }
            # For kv within the pod.
            - { name: KV_SERVER, value: "$(KV_ID).$(DOMAIN):5000" }
            - { name: RINGKV_TLS_CA, value: /etc/ringkv-tls/ca.crt }
            {{- end }}
            {{- if not (hasKey $.Values.options "anonymous") }}
            # The clients of a sidecar proxy would count as local ones.
            - { name: KV_ANONYMOUS, value: nobody }
            {{- end }}
            {{- with include "ringkv.login" $ | trim }}
            {{- nindent 12 . }}
            {{- end }}
            {{- if not (hasKey $.Values.options "redis-port") }}
            - { name: KV_REDIS_PORT, value: "6379" }
            {{- end }}
            {{- if and $isServer $.Values.sentinel.enabled }}
            - { name: KV_SENTINEL_PORT, value: "26379" }
            {{- if not (hasKey $.Values.options "replica-port") }}
            - { name: KV_REPLICA_PORT, value: "6380" }
            {{- end }}
            - { name: KV_SENTINEL_NAME, value: {{ quote $.Values.sentinel.name }} }
            {{- end }}
            {{- with $.Values.backups }}
            {{- if .destination }}
            {{- if not (or .secret .instanceMetadata $.Values.serviceAccountName) }}
            {{- fail "backups need credentials: set backups.secret, serviceAccountName or backups.instanceMetadata" }}
            {{- end }}
            {{- if not (hasKey $.Values.options "backup-destinations") }}
            - { name: KV_BACKUP_DESTINATIONS, value: {{ quote .destination }} }
            {{- end }}
            - { name: KV_BACKUP_MEMORY_MIB, value: "{{ include "ringkv.backupMemoryMi" $ }}" }
            - { name: AWS_REGION, value: {{ quote .region }} }
            {{- with .endpoint }}
            - { name: AWS_ENDPOINT_URL_S3, value: {{ quote . }} }
            {{- end }}
            - { name: RINGKV_S3_INSTANCE_METADATA, value: {{ quote .instanceMetadata }} }
            {{- end }}
            {{- end }}
            {{- range $option, $value := $.Values.options }}
            - { name: KV_{{ $option | upper | replace "-" "_" }}, value: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }} }
            {{- end }}
            {{- range $name, $value := $.Values.env }}
            - { name: {{ quote $name }}, value: {{ quote $value }} }
            {{- end }}
          {{- with $.Values.backups.secret }}
          envFrom:
            - secretRef: { name: {{ quote . }} }
          {{- end }}
          ports:
            - { name: clients, containerPort: 5000 }
            - { name: redis, containerPort: {{ get $.Values.options "redis-port" | int | default 6379 }} }
            - { name: redis-cluster, containerPort: 15000 }
            - { name: http, containerPort: 7000 }
            {{- if $isServer }}
            - { name: http-coord, containerPort: 7100 }
            {{- if $.Values.sentinel.enabled }}
            - { name: sentinel, containerPort: 26379 }
            {{- end }}
            {{- end }}
          startupProbe:
            httpGet: { path: /livez, port: http, scheme: {{ $scheme }} }
            failureThreshold: 60
            periodSeconds: 2
          livenessProbe:
            httpGet: { path: /livez, port: http, scheme: {{ $scheme }} }
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: { path: /readyz, port: http, scheme: {{ $scheme }} }
            periodSeconds: 5
            timeoutSeconds: 5
            {{- if and (gt $count 1) (semverCompare "<1.34.0-0" $.Capabilities.KubeVersion.Version) }}
            # Before Kubernetes 1.34, an update of parallel pods ignores minReadySeconds.
            initialDelaySeconds: 35
            {{- end }}
          lifecycle:
            preStop:
              # An update stops the next {{ $role }} only once the others can do without it, or after a minute. The rest of
              # the grace period is for the handoff.
              exec:
                command:
                  - sh
                  - -c
                  - timeout 60 sh -c 'until kv safe-to-stop "$KV_ID"; do sleep 1; done'
          resources:
            requests: { cpu: {{ quote $.Values.cpu }}, memory: {{ int $.Values.memoryMi }}Mi }
            limits: { memory: {{ int $.Values.memoryMi }}Mi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/ringkv }
            - { name: secret, mountPath: /etc/ringkv, readOnly: true }
            {{- if and $isServer $passwords }}
            - { name: users, mountPath: /etc/ringkv-users, readOnly: true }
            {{- end }}
            {{- if $.Values.tls.secret }}
            - { name: tls, mountPath: /etc/ringkv-tls, readOnly: true }
            {{- end }}
      volumes:
        - name: secret
          secret: { secretName: {{ $.Values.clusterSecret | default $.Release.Name | quote }}, defaultMode: 0440 }
        {{- if and $isServer $passwords }}
        - name: users
          secret: { secretName: {{ quote $passwords }}, defaultMode: 0440 }
        {{- end }}
        {{- with $.Values.tls.secret }}
        - name: tls
          secret: { secretName: {{ quote . }}, defaultMode: 0440 }
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $.Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: { storage: {{ $.Values.storage.size }} }
{{- end }}
{{- end }}
