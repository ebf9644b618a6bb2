{{- define "trefoil.name" -}}
{{- $chart := .Values.nameOverride | default "trefoil" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride -}}
{{- else if contains $chart .Release.Name -}}
{{- .Release.Name | trunc 40 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name $chart | trunc 40 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}

{{- define "trefoil.selector" -}}
app.kubernetes.io/name: trefoil
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "trefoil.nodeSelector" -}}
{{ include "trefoil.selector" . }}
app.kubernetes.io/component: node
{{- end -}}

{{- define "trefoil.labels" -}}
{{ include "trefoil.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63 }}
{{- with .Values.commonLabels }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/* Labels of an object that has some of its own: dict "root" $ "own" (dict ...). */}}
{{- define "trefoil.labelsWith" -}}
{{- merge (dict) (.own | default dict) (include "trefoil.labels" .root | fromYaml) | toYaml -}}
{{- end -}}

{{- define "trefoil.image" -}}
{{- if .Values.image.digest -}}
{{ .Values.image.repository }}@{{ .Values.image.digest }}
{{- else -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end -}}
{{- end -}}

{{- define "trefoil.serviceAccount" -}}
{{- .Values.serviceAccount.name | default (ternary (include "trefoil.name" .) "default" .Values.serviceAccount.create) -}}
{{- end -}}

{{/* The stable DNS name of one pod: dict "root" $ "ordinal" 0. */}}
{{- define "trefoil.host" -}}
{{- $name := include "trefoil.name" .root -}}
{{- printf "%s-%d.%s-peers.%s.svc.%s" $name (int .ordinal) $name .root.Release.Namespace .root.Values.cluster.domain -}}
{{- end -}}

{{/* The first pods, a fixed number of them: `replicas` is no part of it, so that scaling changes no pod. */}}
{{- define "trefoil.seeds" -}}
{{- $seeds := .Values.cluster.externalSeeds -}}
{{- if not $seeds -}}
{{- range $i := until (int .Values.cluster.seeds) -}}
{{- $seeds = append $seeds (printf "%s:7400" (include "trefoil.host" (dict "root" $ "ordinal" $i))) -}}
{{- end -}}
{{- end -}}
{{- join "," $seeds -}}
{{- end -}}

{{- define "trefoil.scheme" -}}
{{- if .Values.tls.existingSecret -}}https{{- else -}}http{{- end -}}
{{- end -}}

{{/* Where the command line reaches one pod: dict "root" $ "ordinal" 0. */}}
{{- define "trefoil.endpoint" -}}
{{- printf "%s://%s:8080" (include "trefoil.scheme" .root) (include "trefoil.host" .) -}}
{{- end -}}

{{/* Where the command line asks: every pod, with commas between. */}}
{{- define "trefoil.endpoints" -}}
{{- $endpoints := list -}}
{{- range $i := until (int .Values.replicas) -}}
{{- $endpoints = append $endpoints (include "trefoil.endpoint" (dict "root" $ "ordinal" $i)) -}}
{{- end -}}
{{- join "," $endpoints -}}
{{- end -}}

{{/* Two releases never have the same cluster, unless the operator says so. */}}
{{- define "trefoil.cluster" -}}
{{- .Values.cluster.name | default (printf "%s.%s" .Release.Namespace (include "trefoil.name" .)) -}}
{{- end -}}

{{- define "trefoil.checksum" -}}
{{- printf "%d:%s" (int .Values.cluster.seeds) (join "," .Values.cluster.externalSeeds) -}}
{{- end -}}

{{/* What the pods beside the nodes (test, scaling down, backup, restore) have in common. They do not use the nodes' service
account: it may be new in the upgrade that a job precedes. */}}
{{- define "trefoil.helper" -}}
restartPolicy: Never
automountServiceAccountToken: false
enableServiceLinks: false
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . | quote }}
  {{- end }}
{{- end }}
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
volumes:
  - name: tmp
    emptyDir: {}
  {{- include "trefoil.accessVolume" . | nindent 2 }}
{{- end -}}

{{/* A secret of this release before an upgrade, as JSON; empty without one: dict "root" $ "name" "peers". */}}
{{- define "trefoil.secret" -}}
{{- if .root.Release.IsUpgrade -}}
{{- lookup "v1" "Secret" .root.Release.Namespace (printf "%s-%s" (include "trefoil.name" .root) .name) | toJson -}}
{{- else -}}
{}
{{- end -}}
{{- end -}}

{{/* Where nodes find the tokens of clients, and the command line the token of an operator and what to trust. */}}
{{- define "trefoil.accessVolume" -}}
- name: access
  secret: {secretName: {{ .Values.access.existingSecret | default (printf "%s-access" (include "trefoil.name" .)) | quote }}}
{{- with .Values.tls.existingSecret }}
- name: authority
  secret: {secretName: {{ . | quote }}, items: [{key: ca.crt, path: ca.crt}]}
{{- end }}
{{- end -}}

{{- define "trefoil.accessMount" -}}
- {name: access, mountPath: /access, readOnly: true}
{{- if .Values.tls.existingSecret }}
- {name: authority, mountPath: /authority, readOnly: true}
{{- end }}
{{- end -}}

{{- define "trefoil.credentials" -}}
- name: TREFOIL_TOKEN_FILE
  value: /access/token
{{- if .Values.tls.existingSecret }}
- name: TREFOIL_CA
  value: /authority/ca.crt
{{- end }}
{{- end -}}

{{/* A container that runs one command: dict "root" $ "name" "put" "command" (list ...), and perhaps "memory" "512Mi".
Its own volumes follow. */}}
{{- define "trefoil.command" -}}
name: {{ .name }}
image: {{ include "trefoil.image" .root }}
imagePullPolicy: {{ .root.Values.image.pullPolicy }}
command: {{- toJson .command | nindent 2 }}
securityContext: {{- toYaml .root.Values.securityContext | nindent 2 }}
resources:
  requests: {cpu: 100m, memory: 128Mi}
  limits: {memory: {{ .memory | default "256Mi" }}}
env:
  - {name: TREFOIL_ENDPOINT, value: {{ include "trefoil.endpoints" .root | quote }}}
  {{- include "trefoil.credentials" .root | nindent 2 }}
volumeMounts:
  - {name: tmp, mountPath: /tmp}
  {{- include "trefoil.accessMount" .root | nindent 2 }}
{{- end -}}

{{/* Not empty if backups are scheduled. */}}
{{- define "trefoil.hasBackups" -}}
{{- with .Values.backup -}}
{{- if and (or .to .existingClaim) (ne (toString .enabled) "false") -}}true{{- end -}}
{{- end -}}
{{- end -}}

{{/* restore.from. An upgrade with --reuse-values from an earlier chart has no `restore` at all. */}}
{{- define "trefoil.restoreFrom" -}}
{{- get (.Values.restore | default dict) "from" -}}
{{- end -}}

{{/* The pod of a backup or restore: dict "root" $ "name" "backup" "command" (list ...) "target" "s3://...". Any other
target is on the claim. The commands need 128 MiB of heap, and the JVM takes a quarter of the memory limit for it. */}}
{{- define "trefoil.backupPod" -}}
{{- $backup := .root.Values.backup -}}
{{- $isOnClaim := not (hasPrefix "s3://" (.target | default "")) -}}
metadata:
  labels: {{- include "trefoil.selector" .root | nindent 4 }}
    app.kubernetes.io/component: {{ .name }}
spec:
  {{- with $backup.serviceAccountName }}
  serviceAccountName: {{ . | quote }}
  {{- end }}
  {{- include "trefoil.helper" .root | nindent 2 }}
    {{- if $isOnClaim }}
    - name: backups
      persistentVolumeClaim: {claimName: {{ $backup.existingClaim | quote }}}
    {{- end }}
  containers:
    - {{ include "trefoil.command" (dict "root" .root "name" .name "command" .command "memory" "1Gi") | nindent 6 | trim }}
        {{- if $isOnClaim }}
        - {name: backups, mountPath: /backups}
        {{- end }}
      {{- with $backup.existingSecret }}
      envFrom:
        - secretRef: {name: {{ . | quote }}}
      {{- end }}
{{- end -}}
