{{- define "trefoil.name" -}}
{{- $chart := .Values.nameOverride | default .Chart.Name -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride -}}
{{- else if contains $chart .Release.Name -}}
{{- .Release.Name | trunc 40 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name $chart | trunc 40 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}

{{- define "trefoil.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name | quote }}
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

{{/*
A fixed number, so that scaling changes no pod. But several pods never have one seed: without its volume, that pod
would found an empty cluster.
*/}}
{{- define "trefoil.seedCount" -}}
{{- eq (int .Values.cluster.seeds) 1 | ternary (min 3 (int .Values.replicas)) (int .Values.cluster.seeds) -}}
{{- end -}}

{{- define "trefoil.seeds" -}}
{{- $seeds := .Values.cluster.externalSeeds -}}
{{- if not $seeds -}}
{{- range $i := until (int (include "trefoil.seedCount" .)) -}}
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

{{/* Where applications reach the cluster, with a comma between. The first name leads to each pod, so that the Java
client can send a key to its best one. The second keeps its address when the pods get new ones. */}}
{{- define "trefoil.clientEndpoints" -}}
{{- $name := printf "%s://%s" (include "trefoil.scheme" .) (include "trefoil.name" .) -}}
{{- $domain := printf "%s.svc.%s" .Release.Namespace .Values.cluster.domain -}}
{{- printf "%s-peers.%s:8080,%s.%s:%d" $name $domain $name $domain (int .Values.service.port) -}}
{{- end -}}

{{/* Labels and annotations of any pod: dict "root" $ "component" "backup", and perhaps more "annotations". */}}
{{- define "trefoil.podMetadata" -}}
{{- $values := .root.Values -}}
{{- $jobs := ternary (dict) $values.jobs (eq .component "node") -}}
{{- $own := set (include "trefoil.selector" .root | fromYaml) "app.kubernetes.io/component" .component -}}
labels: {{- merge $own ($jobs.podLabels | default dict) $values.podLabels $values.commonLabels | toYaml | nindent 2 }}
{{- with merge (dict) (.annotations | default dict) ($jobs.podAnnotations | default dict) $values.podAnnotations }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{/* The part of the spec that all pods have in common. */}}
{{- define "trefoil.podSpec" -}}
enableServiceLinks: false
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . | quote }}
  {{- end }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ . | quote }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{/* The same for the pods of jobs and tests. They take no pod affinity: it keeps nodes apart, and could leave no machine
for them. They do not use the nodes' service account, because it may be new in the upgrade that a job precedes. */}}
{{- define "trefoil.jobSpec" -}}
restartPolicy: Never
{{ include "trefoil.podSpec" . }}
{{- with .Values.affinity.nodeAffinity }}
affinity:
  nodeAffinity: {{- toYaml . | nindent 4 }}
{{- end }}
{{- end -}}

{{/* The same for those that use the cluster. Their own volumes follow. */}}
{{- define "trefoil.clientSpec" -}}
{{ include "trefoil.jobSpec" . }}
automountServiceAccountToken: false
volumes:
  - name: tmp
    emptyDir: {}
  {{- include "trefoil.accessVolume" . | nindent 2 }}
{{- end -}}

{{/* Where the command line finds its token, and what to trust. Without `tokenSecret` it is the operator's. */}}
{{- define "trefoil.accessVolume" -}}
- name: access
  secret: {secretName: {{ .tokenSecret | default .Values.access.existingSecret | default (printf "%s-access" (include "trefoil.name" .)) | quote }}}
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

{{/* A container of a job or test: dict "root" $ "name" "put" "command" (list ...). */}}
{{- define "trefoil.container" -}}
{{- $values := .root.Values -}}
name: {{ .name }}
image: {{ include "trefoil.image" .root }}
imagePullPolicy: {{ $values.image.pullPolicy }}
command: {{- toJson .command | nindent 2 }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext: {{- toYaml $values.securityContext | nindent 2 }}
resources: {{- merge (dig "resources" dict $values.jobs | deepCopy) (omit $values.resources "claims") | toYaml | nindent 2 }}
{{- end -}}

{{/* The same for a command that uses the cluster. Its own volumes follow. */}}
{{- define "trefoil.command" -}}
{{ include "trefoil.container" . }}
env:
  - {name: TREFOIL_ENDPOINT, value: {{ include "trefoil.endpoints" .root | quote }}}
  {{- include "trefoil.credentials" .root | nindent 2 }}
volumeMounts:
  - {name: tmp, mountPath: /tmp}
  {{- include "trefoil.accessMount" .root | nindent 2 }}
{{- end -}}

{{/* A pod that runs ChartSecretsCommand: dict "root" $ "account" NAME "plan" (dict ...). The certificate may be made
only after the first installation's hooks. */}}
{{- define "trefoil.secretsPod" -}}
{{- $tls := .root.Values.tls.existingSecret -}}
{{- if $tls }}{{ $_ := set .plan "ca" "/authority/ca.crt" }}{{ end -}}
metadata: {{- include "trefoil.podMetadata" (dict "root" .root "component" "secrets") | nindent 2 }}
spec:
  serviceAccountName: {{ .account }}
  automountServiceAccountToken: true
  {{- include "trefoil.jobSpec" .root | nindent 2 }}
  volumes:
    - name: tmp
      emptyDir: {}
    {{- if $tls }}
    - name: authority
      secret: {secretName: {{ $tls | quote }}, items: [{key: ca.crt, path: ca.crt}], optional: true}
    {{- end }}
  containers:
    {{- /* Kubernetes expands $(NAME) in a command, and makes $ of $$. */}}
    {{- $command := list "trefoil" "chart-secrets" (toJson .plan | replace "$" "$$") }}
    - {{ include "trefoil.container" (dict "root" .root "name" "secrets" "command" $command) | nindent 6 | trim }}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        {{- if $tls }}
        - {name: authority, mountPath: /authority, readOnly: true}
        {{- end }}
{{- end -}}

{{/* Not empty if the release founds any cluster after its first one closed. */}}
{{- define "trefoil.closesAfterLoss" -}}
{{- with .Values -}}
{{- if and .persistence.enabled (not .cluster.externalSeeds) (ne (toString .cluster.closeAfterLoss) "false") -}}true{{- end -}}
{{- end -}}
{{- end -}}

{{/* Not empty if backups are scheduled. */}}
{{- define "trefoil.hasBackups" -}}
{{- with .Values.backup -}}
{{- if and (or .to .existingClaim) (ne (toString .enabled) "false") -}}true{{- end -}}
{{- end -}}
{{- end -}}

{{/* The pod of a backup or restore: dict "root" $ "name" "backup" "command" (list ...) "target" "s3://...". Any other
target is on the claim. "tokenSecret" may name the secret with its token. */}}
{{- define "trefoil.backupPod" -}}
{{- $backup := .root.Values.backup -}}
{{- $isOnClaim := not (hasPrefix "s3://" (.target | default "")) -}}
metadata: {{- include "trefoil.podMetadata" (dict "root" .root "component" .name) | nindent 2 }}
spec:
  {{- with $backup.serviceAccountName }}
  serviceAccountName: {{ . | quote }}
  {{- end }}
  {{- include "trefoil.clientSpec" (set (omit .root) "tokenSecret" .tokenSecret) | nindent 2 }}
    {{- if $isOnClaim }}
    - name: backups
      persistentVolumeClaim: {claimName: {{ $backup.existingClaim | quote }}}
    {{- end }}
  containers:
    - {{ include "trefoil.command" . | nindent 6 | trim }}
        {{- if $isOnClaim }}
        - {name: backups, mountPath: /backups}
        {{- end }}
      {{- with $backup.existingSecret }}
      envFrom:
        - secretRef: {name: {{ . | quote }}}
      {{- end }}
{{- end -}}
