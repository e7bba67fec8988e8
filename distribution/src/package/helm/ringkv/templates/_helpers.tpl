{{- define "ringkv.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}

{{/* Selects the pods of the servers and of the nodes. */}}
{{- define "ringkv.allPods" -}}
matchExpressions:
  - { key: app, operator: In, values: [{{ .Release.Name }}, {{ .Release.Name }}-node] }
{{- end }}

{{/* What the specifications of all pods have in common. */}}
{{- define "ringkv.pod" -}}
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  seccompProfile: { type: RuntimeDefault }
{{- with .Values.serviceAccountName }}
serviceAccountName: {{ quote . }}
{{- end }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- end }}

{{/* The address of each server, as --peers wants it. */}}
{{- define "ringkv.peers" -}}
{{- range $i := until (int .Values.servers) -}}
{{ if $i }},{{ end }}{{ $.Release.Name }}-{{ $i }}={{ $.Release.Name }}-{{ $i }}.$(DOMAIN):5000
{{- end }}
{{- end }}

{{- define "ringkv.coordinators" -}}
{{- range $i := until (int .Values.servers) -}}
{{ if $i }},{{ end }}{{ $.Release.Name }}-{{ $i }}.{{ $.Release.Name }}.$(NAMESPACE).svc:5100
{{- end }}
{{- end }}

{{/* A quarter of the memory is heap. The JVM itself needs 384 MiB. */}}
{{- define "ringkv.javaOptions" -}}
{{- $heap := div .Values.memoryMi 4 -}}
{{- $backup := ternary 0 .Values.backups.memoryMi (empty .Values.backups.destination) -}}
{{- $direct := sub .Values.memoryMi (add $heap 384 $backup) -}}
{{- if lt $direct 128 }}{{ fail "backups.memoryMi leaves the server too little: raise memoryMi" }}{{ end -}}
-Xmx{{ $heap }}m -XX:MaxDirectMemorySize={{ $direct }}m
{{- end }}
