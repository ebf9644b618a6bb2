{{- $name := include "trefoil.name" . -}}
# Names for the pods. Nodes find each other before they are ready, and while they stop. Each name has one
# address, of the cluster's first IP family, as the pod itself advertises.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-peers
  labels: {{- include "trefoil.labels" . | nindent 4 }}
    app.kubernetes.io/component: peers
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "trefoil.nodeSelector" . | nindent 4 }}
  ports:
    - {name: peer-udp, port: 7400, targetPort: peer-udp, protocol: UDP}
    - {name: peer-tcp, port: 7400, targetPort: peer-tcp, protocol: TCP}
    - {name: http, port: 8080, targetPort: http, protocol: TCP}
    - {name: health, port: 9000, targetPort: health, protocol: TCP}
---
# Pods that start ask here for each other's addresses, because DNS may still have the old ones.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-discovery
  labels: {{- include "trefoil.labels" . | nindent 4 }}
    app.kubernetes.io/component: discovery
spec:
  publishNotReadyAddresses: true
  selector: {{- include "trefoil.nodeSelector" . | nindent 4 }}
  ports:
    - {name: health, port: 9000, targetPort: health, protocol: TCP}
---
# A pod that stops asks here whether any other is ready and stays. Helm keeps the service: if a rollback removed it, the
# pods that are then replaced would stop without waiting.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-staying
  labels: {{- include "trefoil.labels" . | nindent 4 }}
    app.kubernetes.io/component: staying
  annotations: {helm.sh/resource-policy: keep}
spec:
  clusterIP: None
  selector: {{- include "trefoil.nodeSelector" . | nindent 4 }}
  ports:
    - {name: health, port: 9000, targetPort: health, protocol: TCP}
---
# For clients: ready pods only.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name | quote }}
  labels: {{- include "trefoil.labels" . | nindent 4 }}
    app.kubernetes.io/component: clients
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  {{- with .Values.service.ipFamilyPolicy }}
  ipFamilyPolicy: {{ . }}
  {{- end }}
  {{- with .Values.service.ipFamilies }}
  ipFamilies: {{- toYaml . | nindent 4 }}
  {{- end }}
  selector: {{- include "trefoil.nodeSelector" . | nindent 4 }}
  ports:
    - name: http
      port: {{ .Values.service.port }}
      targetPort: http
      protocol: TCP
      {{- if .Values.tls.existingSecret }}
      appProtocol: https
      {{- end }}
      {{- with .Values.service.nodePort }}
      nodePort: {{ . }}
      {{- end }}
    {{- if .Values.resp.enabled }}
    - name: redis
      port: {{ .Values.resp.port }}
      targetPort: redis
      protocol: TCP
      {{- with .Values.resp.nodePort }}
      nodePort: {{ . }}
      {{- end }}
    {{- end }}
