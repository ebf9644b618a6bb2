{{- /* A job makes the release's secrets, so that every render is the same. ChartSecretsCommand describes its plan. */ -}}
{{- $name := include "trefoil.name" . -}}
{{- $labels := include "trefoil.labels" . | fromYaml -}}
{{- /* Argo CD would take the secrets for its own by their labels, and delete them because they are not rendered. */ -}}
{{- $kept := dict "argocd.argoproj.io/compare-options" "IgnoreExtraneous" "argocd.argoproj.io/sync-options" "Prune=false,Delete=false" -}}
{{- $plan := dict "metadata" (dict "labels" (omit $labels "helm.sh/chart" "app.kubernetes.io/version") "annotations" $kept) -}}
{{- $generated := list -}}
{{- $changing := list -}}

{{- if not .Values.peerEncryption.existingSecret -}}
{{- /* On request, pods that run without a key first learn it and go on without (docs/operations/security.md, "Peer encryption"). */ -}}
{{- $prefix := ternary "none," "" (and .Release.IsUpgrade (eq .Values.peerEncryption.fromUnencrypted true)) -}}
{{- $generated = append $generated (dict "name" (print $name "-peers") "entries" (list .Values.peerEncryption.secretKey) "prefix" $prefix) -}}
{{- end -}}

{{- if not .Values.access.existingSecret -}}
{{- $generated = append $generated (dict "name" (print $name "-access") "entries" (list "token") "client" "release operator") -}}
{{- /* Also without backups, so that the pods already know it when the first one runs. */ -}}
{{- $generated = append $generated (dict "name" (print $name "-backup-token") "entries" (list "token") "client" "release-backup backup") -}}
{{- $changing = list (print $name "-access") (print $name "-backup-token") -}}
{{- $_ := set $plan "pods" (include "trefoil.endpoints" . | splitList ",") -}}
{{- $endpoints := include "trefoil.clientEndpoints" . -}}
{{- range $client, $roles := .Values.access.clients -}}
{{- if $roles -}}
{{- $secret := dict "name" (print $name "-client-" $client) "client" (print $client " " (join "," $roles)) -}}
{{- $_ := set $secret "entries" (list "TREFOIL_TOKEN" "QUARKUS_TREFOIL_TOKEN") -}}
{{- $_ = set $secret "data" (dict "TREFOIL_ENDPOINT" $endpoints "QUARKUS_TREFOIL_ENDPOINTS" $endpoints) -}}
{{- $generated = append $generated $secret -}}
{{- $changing = append $changing $secret.name -}}
{{- end -}}
{{- end -}}
{{- $lines := .Values.access.tokens | default list -}}
{{- with .Values.access.withoutToken }}{{ $lines = append $lines (printf "anyone %s -" (join "," .)) }}{{ end -}}
{{- $_ := set $plan "tokenFile" (dict "name" (print $name "-tokens") "lines" $lines) -}}
{{- $changing = append $changing $plan.tokenFile.name -}}
{{- end -}}

{{- if $generated }}
{{- $_ := set $plan "generated" $generated }}
{{- $hook := dict "helm.sh/hook" "pre-install,pre-upgrade,pre-rollback" "helm.sh/hook-weight" "-10" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- $metadata := dict "name" (print $name "-secrets") "labels" (merge (dict "app.kubernetes.io/component" "secrets") $labels) "annotations" $hook }}
apiVersion: v1
kind: ServiceAccount
metadata: {{- toYaml $metadata | nindent 2 }}
automountServiceAccountToken: false
---
# Kubernetes cannot limit `create` to some names. The key can be read, but not changed.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- toYaml $metadata | nindent 2 }}
rules:
  - {apiGroups: [""], resources: [secrets], verbs: [create]}
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get]
    resourceNames:
      {{- range $generated }}
      - {{ .name }}
      {{- end }}
  {{- with $changing }}
  - {apiGroups: [""], resources: [secrets], verbs: [get, update], resourceNames: {{ toJson . }}}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- toYaml $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $metadata.name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $metadata.name }}, namespace: {{ .Release.Namespace | quote }}}
---
# Creates the secrets that are missing, and writes the token file from this revision's values. It runs before the job
# that scales down, which needs the operator's token.
apiVersion: batch/v1
kind: Job
metadata:
  {{- $later := dict "helm.sh/hook-weight" "-5" "helm.sh/hook-output-log-policy" "hook-failed" }}
  {{- merge (dict "annotations" $later) $metadata | toYaml | nindent 2 }}
spec:
  backoffLimit: 2
  template: {{- include "trefoil.secretsPod" (dict "root" $ "account" $metadata.name "plan" $plan) | nindent 4 }}
{{- end }}
