{{- if and .Values.users.accounts (not .Values.users.secret) }}
{{- fail "users.accounts need passwords: set users.secret" }}
{{- end }}
{{- if or .Values.users.secret .Values.backups.destination }}
# The users and the backup schedule are state of the cluster, and not options of its servers.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-setup
  annotations:
    helm.sh/hook: post-install,post-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 6
  activeDeadlineSeconds: 3600
  template:
    spec:
      restartPolicy: Never
      {{- include "ringkv.pod" . | nindent 6 }}
      containers:
        - name: setup
          image: {{ include "ringkv.image" . }}
          env:
            - name: NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - { name: KV_SERVER, value: "{{ .Release.Name }}-client.$(NAMESPACE).svc:5000" }
            {{- if .Values.tls.secret }}
            - { name: RINGKV_TLS_CA, value: /etc/ringkv-tls/ca.crt }
            {{- end }}
          command:
            - sh
            - -ec
            - |
              {{- if .Values.users.secret }}
              passwords=/etc/ringkv-users
              log_in() { export RINGKV_USER=admin RINGKV_PASSWORD="$(cat $passwords/admin)"; }
              # Only a new cluster lets anybody create the administrator.
              until (log_in && kv users) >/dev/null 2>&1 ||
                  kv users set --timeout 60s --new-password-file $passwords/admin -- admin on '~*' '&*' +@all; do
                  sleep 2
              done
              log_in
              {{- range $user, $rules := .Values.users.accounts }}
              kv users set --timeout 60s --new-password-file $passwords/{{ $user }} -- {{ $user }} reset on
                {{- range regexSplit " +" (trim $rules) -1 }} {{ squote . }}{{ end }}
              {{- end }}
              kv users set --timeout 60s default off
              {{- end }}
              {{- with .Values.backups }}
              {{- if .destination }}
              # An update of the pods may still be running, and a pod of before it may not allow the destination.
              until kv backup schedule {{ squote .destination }} --every {{ .every }} --full-every {{ .fullEvery }} --keep {{ .keep }}; do
                  sleep 5
              done
              kv backup schedule --wait
              {{- end }}
              {{- end }}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          volumeMounts:
            {{- if .Values.users.secret }}
            - { name: users, mountPath: /etc/ringkv-users, readOnly: true }
            {{- end }}
            {{- if .Values.tls.secret }}
            - { name: tls, mountPath: /etc/ringkv-tls, readOnly: true }
            {{- end }}
      volumes:
        {{- with .Values.users.secret }}
        - name: users
          secret: { secretName: {{ quote . }}, defaultMode: 0440 }
        {{- end }}
        {{- with .Values.tls.secret }}
        - name: tls
          secret:
            secretName: {{ quote . }}
            items: [{ key: ca.crt, path: ca.crt }]
        {{- end }}
{{- end }}
