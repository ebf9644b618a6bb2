{{- include "trefoil.checks" . -}}
{{- $name := include "trefoil.name" . -}}
{{- $spared := ge (int .Values.replicas) 3 -}}
{{- /* Nodes outside the release may need its pods even if all of them are deleted. */ -}}
{{- $staying := printf "%s-%s" $name (empty .Values.cluster.externalSeeds | ternary "staying" "peers") -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name | quote }}
  labels: {{- include "trefoil.labels" . | nindent 4 }}
  annotations:
    trefoil.io/cluster: {{ include "trefoil.cluster" . | quote }}
    trefoil.io/founders: {{ include "trefoil.checksum" . | quote }}
spec:
  serviceName: {{ $name }}-peers
  replicas: {{ .Values.replicas }}
  # The first map needs every seed, so all pods start at once. Updates go one by one all the same.
  podManagementPolicy: Parallel
  updateStrategy: {{- toYaml .Values.updateStrategy | nindent 4 }}
  minReadySeconds: {{ .Values.minReadySeconds }}
  selector:
    matchLabels: {{- include "trefoil.nodeSelector" . | nindent 6 }}
  {{- if .Values.persistence.enabled }}
  persistentVolumeClaimRetentionPolicy: {{- toYaml .Values.persistence.retentionPolicy | nindent 4 }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        labels: {{- include "trefoil.nodeSelector" . | nindent 10 }}
        {{- with .Values.persistence.annotations }}
        annotations: {{- toYaml . | nindent 10 }}
        {{- end }}
      spec:
        accessModes: {{- toYaml .Values.persistence.accessModes | nindent 10 }}
        {{- if ne (toString .Values.persistence.storageClassName) "<nil>" }}
        storageClassName: {{ .Values.persistence.storageClassName | quote }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
  {{- end }}
  template:
    metadata: {{- include "trefoil.podMetadata" (dict "root" $ "component" "node") | nindent 6 }}
    spec:
      serviceAccountName: {{ include "trefoil.serviceAccount" . | quote }}
      automountServiceAccountToken: false
      # The safe stop, the delay, and half a minute to finish what was begun and close the store.
      terminationGracePeriodSeconds: {{ add (ternary .Values.stop.waitSeconds 0 $spared) .Values.stop.delaySeconds 30 }}
      {{- include "trefoil.podSpec" . | nindent 6 }}
      {{- if .Values.affinity }}
      affinity: {{- toYaml .Values.affinity | nindent 8 }}
      {{- else if eq .Values.antiAffinity "hard" }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "trefoil.nodeSelector" . | nindent 18 }}
      {{- else if eq .Values.antiAffinity "soft" }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {{- include "trefoil.nodeSelector" . | nindent 20 }}
      {{- end }}
      {{- if or .Values.topologySpread.enabled .Values.maxPodsPerMachine }}
      topologySpreadConstraints:
      {{- end }}
      {{- if .Values.maxPodsPerMachine }}
        # With fewer machines than minDomains, which is always so, maxSkew is a limit for each machine.
        - topologyKey: kubernetes.io/hostname
          maxSkew: {{ .Values.maxPodsPerMachine }}
          minDomains: 1000000
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {{- include "trefoil.nodeSelector" . | nindent 14 }}
      {{- end }}
      {{- if .Values.topologySpread.enabled }}
        - topologyKey: {{ .Values.topologySpread.topologyKey | quote }}
          maxSkew: {{ .Values.topologySpread.maxSkew }}
          whenUnsatisfiable: {{ .Values.topologySpread.whenUnsatisfiable }}
          labelSelector:
            matchLabels: {{- include "trefoil.nodeSelector" . | nindent 14 }}
      {{- end }}
      {{- with .Values.initContainers }}
      initContainers: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: trefoil
          image: {{ include "trefoil.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: {{- toJson (concat (list "serve") .Values.extraArgs) | nindent 12 }}
          securityContext: {{- toYaml .Values.securityContext | nindent 12 }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          ports:
            - {name: http, containerPort: 8080, protocol: TCP}
            - {name: health, containerPort: 9000, protocol: TCP}
            - {name: peer-udp, containerPort: 7400, protocol: UDP}
            - {name: peer-tcp, containerPort: 7400, protocol: TCP}
            {{- if .Values.resp.enabled }}
            - {name: redis, containerPort: 6379, protocol: TCP}
            {{- end }}
          env: {{- include "trefoil.environment" . | nindent 12 }}
          envFrom:
            - configMapRef: {name: {{ $name }}-founding}
            {{- if include "trefoil.closesAfterLoss" . }}
            - secretRef: {name: {{ $name }}-founded, optional: true}
            {{- end }}
          startupProbe:
            httpGet: {path: /q/health/started, port: health}
            {{- toYaml .Values.probes.startup | nindent 12 }}
          livenessProbe:
            httpGet: {path: /q/health/live, port: health}
            {{- toYaml .Values.probes.liveness | nindent 12 }}
          # Of an HTTP probe, `kubectl describe pod` would show only the status, and not the reason. The script
          # enforces the timeout itself, because merely starting it can take seconds in a busy container.
          {{- $timeout := int .Values.probes.readiness.timeoutSeconds }}
          readinessProbe:
            exec:
              command: {{- toJson (list "bash" "-c" (.Files.Get "scripts/ready.sh") "ready" "9000" (toString $timeout)) | nindent 16 }}
            {{- set (deepCopy .Values.probes.readiness) "timeoutSeconds" (add $timeout 10) | toYaml | nindent 12 }}
          {{- if $spared }}
          lifecycle:
            preStop:
              exec:
                command: {{- toJson (list "sh" "-c" (.Files.Get "scripts/before-stop.sh") "before-stop" (toString .Values.stop.waitSeconds) $staying) | nindent 18 }}
          {{- end }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            - {name: peers, mountPath: /peers, readOnly: true}
            - {name: tokens, mountPath: /tokens, readOnly: true}
            {{- if .Values.tls.existingSecret }}
            - {name: tls, mountPath: /tls, readOnly: true}
            {{- end }}
            {{- include "trefoil.accessMount" . | nindent 12 }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
        {{- with .Values.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: peers
          secret: {secretName: {{ .Values.peerEncryption.existingSecret | default (printf "%s-peers" $name) | quote }}}
        - name: tokens
          secret: {secretName: {{ .Values.access.existingSecret | default (printf "%s-tokens" $name) | quote }}}
        {{- with .Values.tls.existingSecret }}
        - name: tls
          secret: {secretName: {{ . | quote }}, items: [{key: tls.crt, path: tls.crt}, {key: tls.key, path: tls.key}]}
        {{- end }}
        {{- include "trefoil.accessVolume" . | nindent 8 }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- if not .Values.persistence.enabled }}
        - name: data
          emptyDir: {}
        {{- end }}
