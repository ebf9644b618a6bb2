{{- $name := include "trefoil.name" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-test
  labels: {{- include "trefoil.labels" . | nindent 4 }}
    app.kubernetes.io/component: test
  annotations:
    helm.sh/hook: test
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation
data:
  records.tsv: |
    {{- range $i := until 16 }}
    {{ $i }}{{ "\t" }}value {{ $i }} of revision {{ $.Release.Revision }}
    {{- end }}
---
# Writes through the first pod, reads and compares through every pod, and waits until all is stable. The
# containers run one after the other; the first that fails fails the test.
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-test
  {{- $hook := dict "helm.sh/hook" "test" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" "helm.sh/hook-output-log-policy" "hook-failed" }}
  {{- include "trefoil.podMetadata" (dict "root" $ "component" "test" "annotations" $hook) | nindent 2 }}
spec:
  {{- include "trefoil.clientSpec" . | nindent 2 }}
    - name: records
      configMap: {name: {{ $name }}-test}
  initContainers:
    {{- $first := include "trefoil.endpoint" (dict "root" $ "ordinal" 0) }}
    {{- /* Right after an installation, DNS caches may still say that the pods' names do not exist. */}}
    {{- $retry := printf "--retry-timeout=%d" (int .Values.test.timeoutSeconds) }}
    {{- /* A verification lists the keys under its prefix, so without one it would list the whole store. */}}
    {{- $prefix := printf "--prefix=helm-test/%s/" .Release.Name }}
    - {{ include "trefoil.command" (dict "root" $ "name" "write" "command" (list "trefoil" "load" "/records/records.tsv" $prefix "--repeat-unknown" $retry "-e" $first)) | nindent 6 | trim }}
        - {name: records, mountPath: /records, readOnly: true}
    {{- range $i := until (int .Values.replicas) }}
    {{- $endpoint := include "trefoil.endpoint" (dict "root" $ "ordinal" $i) }}
    - {{ include "trefoil.command" (dict "root" $ "name" (printf "read-%d" $i) "command" (list "trefoil" "load" "/records/records.tsv" $prefix "--verify-only" $retry "-e" $endpoint)) | nindent 6 | trim }}
        - {name: records, mountPath: /records, readOnly: true}
    {{- end }}
  containers:
    - {{ include "trefoil.command" (dict "root" $ "name" "stable" "command" (list "trefoil" "await-stable" "--wait" (toString .Values.test.timeoutSeconds) "-e" $first)) | nindent 6 | trim }}
