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
  {{- with int (hasKey .Values "userId" | ternary .Values.userId 10001) }}
  runAsUser: {{ . }}
  runAsGroup: {{ . }}
  fsGroup: {{ . }}
  {{- end }}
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

{{/* From these sizes on, the heap allows values of 16 and of 64 MiB. A JVM needs at least 256 MiB. */}}
{{- define "ringkv.backupMemoryMi" -}}
{{- $memory := int .Values.memoryMi -}}
{{ max 256 (.Values.backups.memoryMi | default (ternary 1200 (ternary 700 400 (ge $memory 3200)) (ge $memory 6400))) }}
{{- end }}

{{/* A quarter of the memory is heap. The JVM itself needs 384 MiB. */}}
{{- define "ringkv.javaOptions" -}}
{{- $heap := div .Values.memoryMi 4 -}}
{{- $backup := ternary 0 (include "ringkv.backupMemoryMi" .) (empty .Values.backups.destination) -}}
{{- $direct := sub .Values.memoryMi (add $heap 384 $backup) -}}
{{- if lt $direct 128 }}{{ fail "backups.memoryMi leaves the server too little: raise memoryMi" }}{{ end -}}
-Xmx{{ $heap }}m -XX:MaxDirectMemorySize={{ $direct }}m
{{- end }}
