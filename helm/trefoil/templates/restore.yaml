{{- $name := include "trefoil.name" . -}}
{{- $from := .Values.restore.from -}}
# Variables that the nodes use only when they found the cluster. They are not in the pods' template, so that removing
# restore.from restarts no pod.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-founding
  labels: {{- include "trefoil.labels" . | nindent 4 }}
{{- if $from }}
data:
  TREFOIL_CLUSTER_AWAIT_RESTORE: "true"
{{- $script := `trefoil await-stable --wait 600 && exec trefoil restore --open "$@"` }}
{{- $command := list "sh" "-c" $script "restore" $from }}
{{- with .Values.restore.clusterId }}{{ $command = append $command (printf "--cluster-id=%s" .) }}{{ end }}
---
# Restores the backup and opens the cluster. If it fails, the cluster stays closed, and the next upgrade tries again.
# In a cluster that it has opened, it does nothing. The job stays for a day, because its log says whether clients follow.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-restore
  labels: {{- include "trefoil.labels" . | nindent 4 }}
    app.kubernetes.io/component: restore
  annotations:
    helm.sh/hook: post-install,post-upgrade
    helm.sh/hook-delete-policy: before-hook-creation
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 2
  ttlSecondsAfterFinished: 86400
  template: {{- include "trefoil.backupPod" (dict "root" $ "name" "restore" "command" $command "target" $from) | nindent 4 }}
{{- end }}
