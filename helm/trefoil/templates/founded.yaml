{{- if include "trefoil.closesAfterLoss" . }}
{{- $name := printf "%s-founded" (include "trefoil.name" .) }}
{{- $labels := include "trefoil.labelsWith" (dict "root" $ "own" (dict "app.kubernetes.io/component" "secrets")) | fromYaml }}
{{- $metadata := dict "name" $name "labels" $labels }}
# Remembers outside the volumes that the release has had a cluster. The job below fills it with the variable that makes
# the nodes found a closed cluster. It is a secret only so that it stays and goes with the release's other secrets.
apiVersion: v1
kind: Secret
metadata: {{- merge (dict "annotations" (dict "helm.sh/resource-policy" "keep")) $metadata | toYaml | nindent 2 }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{- toYaml $metadata | nindent 2 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- toYaml $metadata | nindent 2 }}
rules:
  - {apiGroups: [""], resources: [secrets], verbs: [get, update], resourceNames: [{{ $name }}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- toYaml $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ .Release.Namespace | quote }}}
---
{{- /* The service knows a ready pod sooner than name servers do, but a certificate may lack its name. */}}
{{- $pods := list (include "trefoil.clientEndpoints" . | splitList "," | last) (include "trefoil.endpoint" (dict "root" $ "ordinal" 0)) }}
{{- $pod := include "trefoil.secretsPod" (dict "root" $ "account" $name "plan" (dict "founded" $name "pods" $pods)) }}
# Waits for the first ready pod. As a hook, it would make Helm wait too. A job cannot change, so its name does.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-{{ sha256sum $pod | trunc 8 }}
  labels: {{- toYaml $labels | nindent 4 }}
spec:
  backoffLimit: 10
  template: {{- $pod | nindent 4 }}
{{- end }}
