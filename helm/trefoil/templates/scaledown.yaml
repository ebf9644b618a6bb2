{{- if .Values.scaleDown.enabled }}
{{- $name := include "trefoil.name" . }}
# Runs before every upgrade and rollback, and makes the cluster ready for this revision's number of pods. A
# rollback runs the job of the revision that it goes back to. If the job fails, no pod is removed.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-scale-down
  labels: {{- include "trefoil.labels" . | nindent 4 }}
    app.kubernetes.io/component: scale-down
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  # The attempts outlast the two minutes in which a new token of the operator reaches the nodes.
  backoffLimit: 4
  activeDeadlineSeconds: {{ .Values.scaleDown.timeoutSeconds }}
  template:
    metadata: {{- include "trefoil.podMetadata" (dict "root" $ "component" "scale-down") | nindent 6 }}
    spec:
      {{- include "trefoil.clientSpec" . | nindent 6 }}
      containers:
        - {{ include "trefoil.command" (dict "root" $ "name" "hand-over" "command" (list "sh" "-c" (.Files.Get "scripts/hand-over.sh") "hand-over" $name (toString .Values.replicas) (toString .Values.scaleDown.timeoutSeconds) (toString .Values.cluster.replication))) | nindent 10 | trim }}
{{- end }}
