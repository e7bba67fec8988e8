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

{{/* The Secret with the password of the user "default"; empty if the values make other arrangements. */}}
{{- define "ringkv.passwordSecret" -}}
{{- if not .Values.users.secret -}}
{{ .Values.users.passwordSecret | default (ternary "" (print .Release.Name "-password") (hasKey .Values.options "anonymous")) }}
{{- end }}
{{- end }}

{{/* Starts a server with its users, which it enforces from the first connection. An empty password ends the script. */}}
{{- define "ringkv.startServer" -}}
{{- if .Values.users.secret }}
set --
{{- range $user, $rules := merge (dict "admin" "~* &* +@all") .Values.users.accounts }}
password=$(grep . /etc/ringkv-users/{{ $user }})
set -- "$@" --user {{ $user }} on ">$password"{{ range regexSplit " +" (trim $rules) -1 }} {{ squote . }}{{ end }}
{{- end }}
exec kv server "$@" --user default off
{{- else if include "ringkv.passwordSecret" . }}
password=$(grep . /etc/ringkv-users/password)
exec kv server --requirepass "$password"
{{- else }}
exec kv server
{{- end }}
{{- end }}

{{/* The variables with which kv logs in. */}}
{{- define "ringkv.login" -}}
{{- if .Values.users.secret }}
- { name: RINGKV_USER, value: admin }
- name: RINGKV_PASSWORD
  valueFrom: { secretKeyRef: { name: {{ quote .Values.users.secret }}, key: admin } }
{{- else if include "ringkv.passwordSecret" . }}
- name: RINGKV_PASSWORD
  valueFrom: { secretKeyRef: { name: {{ include "ringkv.passwordSecret" . | quote }}, key: password } }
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
