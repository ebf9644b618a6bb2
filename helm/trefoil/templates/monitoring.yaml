{{- $name := include "trefoil.name" . -}}
{{- with .Values.metrics.serviceMonitor }}
{{- if .enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name | quote }}
  labels: {{- include "trefoil.labelsWith" (dict "root" $ "own" .labels) | nindent 4 }}
spec:
  # The peers' service, so that pods that are not ready are scraped too.
  selector:
    matchLabels: {{- include "trefoil.selector" $ | nindent 6 }}
      app.kubernetes.io/component: peers
  endpoints:
    - port: health
      path: /q/metrics
      interval: {{ .interval }}
{{- end }}
{{- end }}
{{- with .Values.metrics.prometheusRule }}
{{- if .enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name | quote }}
  labels: {{- include "trefoil.labelsWith" (dict "root" $ "own" .labels) | nindent 4 }}
spec:
  groups:
    - name: {{ $name | quote }}
      rules:
        {{- $hours := $.Values.backup.alertAfterHours }}
        {{- if not (include "trefoil.hasBackups" $) }}{{ $hours = "Inf" }}{{ end }}
        {{- $text := $.Files.Get "rules/alerts.yaml" | replace "@JOB@" (printf "%s-peers" $name) | replace "@NAME@" $name | replace "@REPLICAS@" (toString $.Values.replicas) | replace "@NAMESPACE@" $.Release.Namespace | replace "@BACKUP_HOURS@" (toString $hours) | replace "@RUNBOOKS@" .runbookBase }}
        {{- $text | nindent 8 }}
{{- end }}
{{- end }}
{{- with .Values.metrics.dashboard }}
{{- if .enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-dashboard
  labels: {{- include "trefoil.labelsWith" (dict "root" $ "own" .labels) | nindent 4 }}
data:
  trefoil.json: |- {{- $.Files.Get "dashboards/trefoil.json" | nindent 4 }}
{{- end }}
{{- end }}
