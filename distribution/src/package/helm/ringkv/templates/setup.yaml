{{- if .Values.backups.destination }}
# The backup schedule is state of the cluster, and not an option of its servers.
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
            {{- with include "ringkv.login" . | trim }}
            {{- nindent 12 . }}
            {{- end }}
          command:
            - sh
            - -ec
            - |
              {{- with .Values.backups }}
              # An update of the pods may still be running, and a pod of before it may not allow the destination.
              until kv backup schedule {{ squote .destination }} --every {{ .every }} --full-every {{ .fullEvery }} --keep {{ .keep }}; do
                  sleep 5
              done
              kv backup schedule --wait
              {{- end }}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          {{- with .Values.tls.secret }}
          volumeMounts:
            - { name: tls, mountPath: /etc/ringkv-tls, readOnly: true }
      volumes:
        - name: tls
          secret:
            secretName: {{ quote . }}
            items: [{ key: ca.crt, path: ca.crt }]
      {{- end }}
{{- end }}
