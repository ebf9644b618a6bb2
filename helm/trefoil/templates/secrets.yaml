{{- /* Secrets of the release's own. They are hooks, so that they are there before the job that runs before an upgrade,
and that a rollback does not bring an old key back. An upgrade leaves the key alone, and keeps the token that it finds.
Only on request, pods that run without a key first learn it and go on without (docs/guides/security.md, "Peer encryption"). */ -}}
{{- $name := include "trefoil.name" . -}}
{{- if not (or .Values.peerEncryption.existingSecret (include "trefoil.secret" (dict "root" . "name" "peers") | fromJson)) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-peers
  labels: {{- include "trefoil.labels" . | nindent 4 }}
  annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-weight: "-5"}
data:
  {{ .Values.peerEncryption.secretKey | quote }}: {{ printf "%s%s" (ternary "none," "" (and .Release.IsUpgrade (eq .Values.peerEncryption.fromUnencrypted true))) (randBytes 32) | b64enc }}
{{- end }}
{{- if not .Values.access.existingSecret }}
{{- $found := include "trefoil.secret" (dict "root" . "name" "access") | fromJson }}
{{- $token := randAlphaNum 43 }}
{{- if $found }}{{ $token = get $found.data "token" | b64dec }}{{ end }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-access
  labels: {{- include "trefoil.labels" . | nindent 4 }}
  annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-weight: "-5"}
stringData:
  token: {{ $token | quote }}
  tokens: |
    release operator {{ sha256sum $token }}
    {{- with .Values.access.withoutToken }}
    anyone {{ join "," . }} -
    {{- end }}
    {{- range .Values.access.tokens }}
    {{ . }}
    {{- end }}
{{- end }}
