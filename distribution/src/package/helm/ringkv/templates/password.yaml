{{- if and .Values.users.accounts (not .Values.users.secret) }}
{{- fail "users.accounts need passwords: set users.secret" }}
{{- end }}
{{- if and (include "ringkv.passwordSecret" .) (not .Values.users.passwordSecret) }}
{{- $name := include "ringkv.passwordSecret" . }}
{{- $existing := lookup "v1" "Secret" .Release.Namespace $name }}
{{- if and (not $existing) (lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name) }}
{{- fail "this cluster has no password from the chart, and a generated one would lock its clients out. Either set users.passwordSecret or users.secret, or leave the users as they are with options.anonymous=anybody" }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  # The volumes outlast the release, and so must the password.
  annotations: { helm.sh/resource-policy: keep }
data:
  password: {{ dig "data" "password" (randAlphaNum 32 | b64enc) $existing }}
{{- end }}
