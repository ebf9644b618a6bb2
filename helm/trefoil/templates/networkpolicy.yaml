{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "trefoil.name" . | quote }}
  labels: {{- include "trefoil.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "trefoil.nodeSelector" . | nindent 6 }}
  policyTypes:
    - Ingress
    {{- if .Values.networkPolicy.restrictEgress }}
    - Egress
    {{- end }}
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "trefoil.nodeSelector" . | nindent 14 }}
        {{- with .Values.networkPolicy.peers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      ports:
        - {port: 7400, protocol: UDP}
        - {port: 7400, protocol: TCP}
    - from:
        - podSelector:
            matchLabels: {{- include "trefoil.nodeSelector" . | nindent 14 }}
      ports:
        - {port: 9000, protocol: TCP}
    # The release's own test and jobs, then the clients.
    - from:
        - podSelector:
            matchLabels: {{- include "trefoil.selector" . | nindent 14 }}
      ports:
        - {port: 8080, protocol: TCP}
    {{- with .Values.networkPolicy.clients }}
    - from: {{- toYaml . | nindent 8 }}
      ports:
        - {port: 8080, protocol: TCP}
        {{- if $.Values.resp.enabled }}
        - {port: 6379, protocol: TCP}
        {{- end }}
    {{- end }}
    {{- with .Values.networkPolicy.monitoring }}
    - from: {{- toYaml . | nindent 8 }}
      ports:
        - {port: 9000, protocol: TCP}
    {{- end }}
  {{- if .Values.networkPolicy.restrictEgress }}
  egress:
    - to:
        - podSelector:
            matchLabels: {{- include "trefoil.nodeSelector" . | nindent 14 }}
        {{- with .Values.networkPolicy.peers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      ports:
        - {port: 7400, protocol: UDP}
        - {port: 7400, protocol: TCP}
        - {port: 9000, protocol: TCP}
    - ports:
        - {port: 53, protocol: UDP}
        - {port: 53, protocol: TCP}
    {{- with .Values.networkPolicy.egress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- end }}
{{- end }}
