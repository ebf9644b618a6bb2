{{- if and .Values.podDisruptionBudget.enabled (ge (int .Values.replicas) 3) }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "trefoil.name" . | quote }}
  labels: {{- include "trefoil.labels" . | nindent 4 }}
spec:
  maxUnavailable: {{ div (int .Values.cluster.replication) 2 }}
  selector:
    matchLabels: {{- include "trefoil.nodeSelector" . | nindent 6 }}
{{- end }}
