{{- if .Values.ingress.enabled }}
{{- $root := . }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "trefoil.name" . | quote }}
  labels: {{- include "trefoil.labels" . | nindent 4 }}
  {{- /* nginx would send a PUT or DELETE whose outcome is unknown to another pod, where it could undo a later write. */}}
  {{- $once := dict "nginx.ingress.kubernetes.io/proxy-next-upstream" "off" }}
  annotations: {{- merge (dict) (.Values.ingress.annotations | default dict) $once | toYaml | nindent 4 }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  {{- with .Values.ingress.tls }}
  tls: {{- toYaml . | nindent 4 }}
  {{- end }}
  rules:
    {{- range .Values.ingress.hosts }}
    - host: {{ .host | quote }}
      http:
        paths:
          - path: {{ .path | default "/" }}
            pathType: Prefix
            backend:
              service:
                name: {{ include "trefoil.name" $root | quote }}
                port: {name: http}
    {{- end }}
{{- end }}
