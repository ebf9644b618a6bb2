{{- if include "trefoil.hasBackups" . }}
{{- $command := list "trefoil" "backup" (.Values.backup.to | default "/backups") "--keep" (toString .Values.backup.keep) }}
{{- with .Values.backup.keepDays }}{{ $command = concat $command (list "--keep-days" (toString .)) }}{{ end }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "trefoil.name" . }}-backup
  labels: {{- include "trefoil.labels" . | nindent 4 }}
    app.kubernetes.io/component: backup
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels: {{- include "trefoil.labels" . | nindent 8 }}
        app.kubernetes.io/component: backup
    spec:
      backoffLimit: 3
      template: {{- include "trefoil.backupPod" (dict "root" $ "name" "backup" "command" $command "target" .Values.backup.to) | nindent 8 }}
{{- end }}
