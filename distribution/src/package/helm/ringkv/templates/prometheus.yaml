{{- if .Values.prometheus.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{ toJson .Values.prometheus.labels }}
spec:
  selector:
    {{- include "ringkv.allPods" . | nindent 4 }}
  podMetricsEndpoints:
    {{- range list "http" "http-coord" }}
    - port: {{ . }}
      # The alerts select this job.
      relabelings: [{ targetLabel: job, replacement: ringkv }]
      {{- with $.Values.tls.secret }}
      scheme: https
      tlsConfig:
        ca: { secret: { name: {{ quote . }}, key: ca.crt } }
        serverName: {{ $.Release.Name }}-client.{{ $.Release.Namespace }}.svc
      {{- end }}
    {{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}
  labels: {{ toJson .Values.prometheus.labels }}
spec:
  {{- .Files.Get "files/alerts.yml" | nindent 2 }}
{{- end }}
