apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-client
  labels: { app: {{ .Release.Name }} }
spec:
  selector: { app: {{ .Release.Name }} }
  ports:
    - { name: clients, port: 5000 }
    - { name: redis, port: 6379, targetPort: redis }
    - { name: redis-cluster, port: 15000 }
    - { name: http, port: 7000 }
    {{- if .Values.sentinel.enabled }}
    - { name: sentinel, port: 26379 }
    {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}
spec:
  # Two of three replicas are a majority.
  maxUnavailable: 1
  selector:
    {{- include "ringkv.allPods" . | nindent 4 }}
