{{- if .Values.backup.enabled }}
{{- $name := include "trefoil.name" . }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-backup
  labels: {{- include "trefoil.labels" . | nindent 4 }}
    app.kubernetes.io/component: backup
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      template:
        metadata:
          labels: {{- include "trefoil.selector" . | nindent 12 }}
            app.kubernetes.io/component: backup
        spec:
          {{- include "trefoil.helper" . | nindent 10 }}
            - name: backups
              persistentVolumeClaim: {claimName: {{ .Values.backup.existingClaim | default (printf "%s-backups" $name) | quote }}}
          containers:
            - {{ include "trefoil.command" (dict "root" $ "name" "backup" "memory" "1Gi" "command" (list "sh" "-c" (.Files.Get "scripts/backup.sh") "backup" "/backups" $name (toString .Values.backup.keep))) | nindent 14 | trim }}
                - {name: backups, mountPath: /backups}
{{- if not .Values.backup.existingClaim }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}-backups
  labels: {{- include "trefoil.labels" . | nindent 4 }}
    app.kubernetes.io/component: backup
  annotations: {helm.sh/resource-policy: keep}
spec:
  accessModes: [ReadWriteOnce]
  {{- if ne (toString .Values.backup.storageClassName) "<nil>" }}
  storageClassName: {{ .Values.backup.storageClassName | quote }}
  {{- end }}
  resources:
    requests:
      storage: {{ .Values.backup.size }}
{{- end }}
{{- end }}
