{{- if include "trefoil.hasBackups" . }}
{{- $command := list "trefoil" "backup" (.Values.backup.to | default "/backups") "--keep" (toString .Values.backup.keep) }}
{{- with .Values.backup.keepDays }}{{ $command = concat $command (list "--keep-days" (toString .)) }}{{ end }}
{{- $token := .Values.backup.tokenSecret | default .Values.access.existingSecret | default (printf "%s-backup-token" (include "trefoil.name" .)) }}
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
      # The attempts outlast the two minutes in which a new token reaches the nodes.
      backoffLimit: 4
      activeDeadlineSeconds: {{ .Values.backup.timeoutSeconds | default 3300 | int }}
      template: {{- include "trefoil.backupPod" (dict "root" $ "name" "backup" "command" $command "target" .Values.backup.to "tokenSecret" $token) | nindent 8 }}
{{- end }}
