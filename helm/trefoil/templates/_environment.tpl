{{/* The node's settings. Those named here are the chart's own; `settings` has the rest. */}}
{{- define "trefoil.environment" -}}
- name: TREFOIL_NODE_NAME
  valueFrom: {fieldRef: {fieldPath: metadata.name}}
- name: TREFOIL_PEER_ADVERTISE
  valueFrom: {fieldRef: {fieldPath: status.podIP}}
- name: TREFOIL_NODE_DATA_DIR
  value: /data
{{- if .Values.zone.value }}
- name: TREFOIL_NODE_ZONE
  value: {{ .Values.zone.value | quote }}
{{- else if .Values.maxPodsPerMachine }}
- name: TREFOIL_NODE_ZONE
  valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
{{- else if .Values.zone.fromLabel }}
- name: TREFOIL_NODE_ZONE
  valueFrom: {fieldRef: {fieldPath: "metadata.labels['{{ .Values.zone.fromLabel }}']"}}
{{- end }}
- name: TREFOIL_NODE_MACHINE
  valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
- name: TREFOIL_CLUSTER_NAME
  value: {{ include "trefoil.cluster" . | quote }}
- name: TREFOIL_CLUSTER_SEEDS
  value: {{ include "trefoil.seeds" . | quote }}
{{- if not .Values.cluster.externalSeeds }}
- name: TREFOIL_CLUSTER_DISCOVERY
  value: {{ include "trefoil.name" . }}-discovery.{{ .Release.Namespace }}.svc.{{ .Values.cluster.domain }}:9000
{{- end }}
- name: TREFOIL_CLUSTER_REPLICATION
  value: {{ .Values.cluster.replication | quote }}
{{- with .Values.cluster.maxVersion }}
- name: TREFOIL_CLUSTER_MAX_VERSION
  value: {{ . | quote }}
{{- end }}
- name: TREFOIL_HEALTH_PORT
  value: "9000"
{{- if .Values.resp.enabled }}
- name: TREFOIL_RESP_PORT
  value: "6379"
{{- end }}
- name: TREFOIL_SHUTDOWN_DELAY
  value: {{ printf "%ds" (int .Values.stop.delaySeconds) | quote }}
- name: SKIP_SHUTDOWN_DELAY_FILE
  value: /tmp/skip-shutdown-delay
- name: TREFOIL_PEER_KEYS_FILE
  value: /peers/{{ .Values.peerEncryption.secretKey }}
- name: TREFOIL_SECURITY_TOKENS
  value: /tokens/tokens
{{ include "trefoil.credentials" . }}
{{- if .Values.tls.existingSecret }}
- name: TREFOIL_TLS_CERT
  value: /tls/tls.crt
- name: TREFOIL_TLS_KEY
  value: /tls/tls.key
- name: QUARKUS_HTTP_SSL_PORT
  value: "8080"
- name: TREFOIL_ENDPOINT
  value: https://$(TREFOIL_NODE_NAME).{{ include "trefoil.name" . }}-peers.{{ .Release.Namespace }}.svc.{{ .Values.cluster.domain }}:8080
{{- end }}
{{- if not (or .Values.persistence.enabled (hasKey .Values.settings "storage.engine")) }}
- name: TREFOIL_STORAGE_ENGINE
  value: memory
{{- end }}
{{- range $key, $value := .Values.settings }}
- name: {{ printf "TREFOIL_%s" ($key | replace "." "_" | replace "-" "_" | upper) }}
  value: {{ include "trefoil.plain" $value | quote }}
{{- end }}
{{- with .Values.javaOptions }}
- name: JAVA_TOOL_OPTIONS
  value: {{ . | quote }}
{{- end }}
{{- with .Values.extraEnv }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/* Helm reads numbers as floats, and would write 67108864 as 6.7108864e+07. */}}
{{- define "trefoil.plain" -}}
{{- if and (kindIs "float64" .) (eq (float64 (int64 .)) (float64 .)) -}}{{ int64 . }}{{- else -}}{{ . }}{{- end -}}
{{- end -}}
