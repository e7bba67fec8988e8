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
      # The alerts select these labels, and the namespace.
      relabelings: [{ targetLabel: job, replacement: ringkv }, { targetLabel: release, replacement: {{ quote $.Release.Name }} }]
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
  {{- /* Rules see the series of all releases, so each selector is restricted to this one. */}}
  {{- $selector := printf "namespace=%q,release=%q," .Release.Namespace .Release.Name }}
  {{- $labels := printf "labels: {namespace: %q, release: %q, " .Release.Namespace .Release.Name }}
  {{- $rules := regexReplaceAll `(ringkv_[a-z_]+)([^a-z_{])` (.Files.Get "files/alerts.yml") `${1}{}${2}` }}
  {{- regexReplaceAll `(ringkv_[a-z_]+|\bup)\{` $rules (print `${1}{` $selector) | replace "labels: {" $labels | nindent 2 }}
{{- end }}
