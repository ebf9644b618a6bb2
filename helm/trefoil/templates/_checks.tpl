{{/* Refuses wrong values with an explanation; values.schema.json has the types and bounds. */}}
{{- define "trefoil.checks" -}}
{{- $replicas := int .Values.replicas -}}
{{- $seeds := int .Values.cluster.seeds -}}
{{- $own := not .Values.cluster.externalSeeds -}}
{{- if not .Values.image.repository -}}
{{- fail "image.repository is empty, and there is no public image: build one (docs/operations/kubernetes.md, \"Image\"), push it to your registry, and set image.repository=REGISTRY/trefoil and image.tag." -}}
{{- end -}}
{{- $factor := int .Values.cluster.replication -}}
{{- if and (ne $factor 3) (ne $factor 5) -}}
{{- fail (printf "cluster.replication is %d, but a key has 3 replicas, to survive one failure, or 5, to survive two." $factor) -}}
{{- end -}}
{{- if and $own (eq $factor 5) (lt $replicas 5) -}}
{{- fail (printf "cluster.replication=5 needs at least five pods, but replicas is %d." $replicas) -}}
{{- end -}}
{{- if and (lt $replicas 3) (not .Values.allowFewerThanThree) -}}
{{- fail (printf "replicas is %d, but the replication factor is 3: use 3 or more, or set allowFewerThanThree=true and cluster.seeds=%d for a cluster that may fail." $replicas $replicas) -}}
{{- end -}}
{{- $perMachine := int .Values.maxPodsPerMachine -}}
{{- $tooFew := mul $perMachine (sub $factor 1) -}}
{{- if and $own $perMachine (le $replicas $tooFew) -}}
{{- fail (printf "With maxPodsPerMachine=%d, the %d pods fit on fewer machines than a key has replicas: set replicas to at least %d, or lower maxPodsPerMachine." $perMachine $replicas (add1 $tooFew)) -}}
{{- end -}}
{{- if and $perMachine .Values.zone.value -}}
{{- fail "maxPodsPerMachine makes each machine a zone, but zone.value gives all pods the same zone: set only one of them." -}}
{{- end -}}
{{- if and (gt $perMachine 1) (eq .Values.antiAffinity "hard") (not .Values.affinity) -}}
{{- fail "maxPodsPerMachine lets pods share a machine, but antiAffinity=hard forbids that: use soft." -}}
{{- end -}}
{{- if and $own (gt $seeds $replicas) -}}
{{- fail (printf "cluster.seeds is %d, but replicas is %d: the first map needs every seed, so there must be at least as many pods." $seeds $replicas) -}}
{{- end -}}
{{- if gt (len .Values.cluster.externalSeeds) (len (uniq .Values.cluster.externalSeeds)) -}}
{{- fail "cluster.externalSeeds names a seed twice: each must be another node." -}}
{{- end -}}
{{- if and (not $own) (not .Values.cluster.name) -}}
{{- fail "cluster.externalSeeds is set, but cluster.name is empty: give the name of the cluster that the seeds belong to." -}}
{{- end -}}
{{- if and (not $own) (not .Values.peerEncryption.existingSecret) -}}
{{- fail "cluster.externalSeeds is set, but peerEncryption.existingSecret is empty: name a secret with the keys of the cluster that the seeds belong to." -}}
{{- end -}}
{{- if and (not $own) .Values.networkPolicy.enabled (not .Values.networkPolicy.peers) -}}
{{- fail "cluster.externalSeeds is set, but networkPolicy.peers is empty: name the nodes outside this release, or set networkPolicy.enabled=false." -}}
{{- end -}}
{{- if and .Values.access.existingSecret (or .Values.access.tokens .Values.access.withoutToken (values (.Values.access.clients | default dict) | compact)) -}}
{{- fail "access.existingSecret is set, and so are access.clients, access.tokens or access.withoutToken: write those lines into the secret." -}}
{{- end -}}
{{- if not (regexMatch "^[a-z]([-a-z0-9]*[a-z0-9])?$" (include "trefoil.name" .)) -}}
{{- fail (printf "The objects of this release would be called %s, which is no name for a service: set fullnameOverride." (include "trefoil.name" .)) -}}
{{- end -}}
{{- if and .Values.ingress.enabled (not .Values.ingress.hosts) -}}
{{- fail "ingress.enabled is true, but ingress.hosts is empty: name at least one host." -}}
{{- end -}}
{{- if and .Values.ingress.enabled (not .Values.ingress.allowPlainHttp) -}}
{{- range $rule := .Values.ingress.hosts -}}
{{- $isCovered := false -}}
{{- range $.Values.ingress.tls -}}
{{- if or (not .hosts) (has $rule.host .hosts) (has (regexReplaceAll "^[^.]+" $rule.host "*") .hosts) -}}{{- $isCovered = true -}}{{- end -}}
{{- end -}}
{{- if not $isCovered -}}
{{- fail (printf "ingress.tls does not cover the host %s, so tokens would travel in plain text: add it there, or set ingress.allowPlainHttp=true." $rule.host) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if and (ne .Values.service.type "ClusterIP") (not .Values.tls.existingSecret) (not .Values.service.allowPlainText) -}}
{{- fail (printf "service.type is %s, but the pods have no TLS, so tokens would travel in plain text: set tls.existingSecret, or service.allowPlainText=true." .Values.service.type) -}}
{{- end -}}
{{- if and .Values.service.nodePort (eq .Values.service.type "ClusterIP") -}}
{{- fail (printf "service.nodePort is %d, but service.type is ClusterIP: use NodePort or LoadBalancer." (int .Values.service.nodePort)) -}}
{{- end -}}
{{- if and .Values.resp.nodePort (eq .Values.service.type "ClusterIP") -}}
{{- fail (printf "resp.nodePort is %d, but service.type is ClusterIP: use NodePort or LoadBalancer." (int .Values.resp.nodePort)) -}}
{{- end -}}
{{- if and .Values.resp.enabled (eq (int .Values.resp.port) (int .Values.service.port)) -}}
{{- fail (printf "resp.port and service.port are both %d: each protocol needs a port of its own." (int .Values.resp.port)) -}}
{{- end -}}
{{- range $reserved := list "runAsUser" "runAsGroup" "fsGroup" -}}
{{- if eq (toString (get $.Values.podSecurityContext $reserved)) "0" -}}
{{- fail (printf "podSecurityContext.%s is 0: the node does not run as root." $reserved) -}}
{{- end -}}
{{- end -}}
{{- range $variable := .Values.extraEnv -}}
{{- if eq $variable.name "JAVA_TOOL_OPTIONS" -}}
{{- fail "extraEnv names JAVA_TOOL_OPTIONS: use javaOptions." -}}
{{- end -}}
{{- if hasPrefix "TREFOIL_" $variable.name -}}
{{- fail (printf "extraEnv names %s: settings of the node belong under settings, where they are checked." $variable.name) -}}
{{- end -}}
{{- end -}}
{{- range $argument := .Values.extraArgs -}}
{{- if or (hasPrefix "-Dtrefoil." $argument) (hasPrefix "--" $argument) -}}
{{- fail (printf "extraArgs has %s: settings of the node belong under settings, where they are checked." (splitList "=" $argument | first)) -}}
{{- end -}}
{{- end -}}
{{- include "trefoil.backupChecks" . -}}
{{- $existing := include "trefoil.existing" . | fromJson -}}
{{- if .Release.IsUpgrade -}}
{{- include "trefoil.removalChecks" (dict "root" . "existing" $existing) -}}
{{- end -}}
{{- if $existing -}}
{{- include "trefoil.volumeChecks" (dict "root" . "existing" $existing) -}}
{{- $called := $existing.metadata.name -}}
{{- if ne $called (include "trefoil.name" .) -}}
{{- fail (printf "The StatefulSet of this release is called %s, and with another name the release would begin a new, empty cluster: set fullnameOverride=%s, or keep all earlier values with --reset-then-reuse-values." $called $called) -}}
{{- end -}}
{{- $before := get ($existing.metadata.annotations | default dict) "trefoil.io/founders" -}}
{{- $grows := and $own (eq $before "1:") -}}
{{- if and $before (not $grows) (ne $before (include "trefoil.checksum" .)) -}}
{{- fail (printf "cluster.seeds or externalSeeds differs from what this release was installed with (%s): different seed lists can found two clusters. Keep it." $before) -}}
{{- end -}}
{{- $name := get ($existing.metadata.annotations | default dict) "trefoil.io/cluster" -}}
{{- if and $name (ne $name (include "trefoil.cluster" .)) -}}
{{- fail (printf "The cluster of this release is called %s, and its name cannot change: set cluster.name=%s." $name $name) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* A template cannot tell a value that was removed from one that was forgotten, so a removal must be named:
dict "root" $ "existing" STATEFULSET. */}}
{{- define "trefoil.removalChecks" -}}
{{- $values := .root.Values -}}
{{- $name := include "trefoil.name" .root -}}
{{- $namespace := .root.Release.Namespace -}}
{{- $removed := list -}}
{{- if and (not (include "trefoil.hasBackups" .root)) (ne (toString $values.backup.enabled) "false") -}}
{{- if lookup "batch/v1" "CronJob" $namespace (print $name "-backup") }}{{ $removed = append $removed "backup" }}{{ end -}}
{{- end -}}
{{- range dig "spec" "template" "spec" "volumes" list .existing -}}
{{- $value := get (dict "tls" "tls" "tokens" "access" "peers" "peerEncryption") .name -}}
{{- $isOwn := and (ne .name "tls") (eq (dig "secret" "secretName" "" .) (print $name "-" .name)) -}}
{{- if and $value (not $isOwn) (not (get $values $value).existingSecret) -}}
{{- $removed = append $removed (print $value ".existingSecret") -}}
{{- end -}}
{{- end -}}
{{- if not $values.access.existingSecret -}}
{{- $kept := join " " $values.access.tokens -}}
{{- range lookup "v1" "Secret" $namespace (print $name "-tokens") | dig "data" "tokens" "" | b64dec | splitList "\n" -}}
{{- $client := regexFind "^\\S+" . -}}
{{- $hash := regexFind "[0-9a-f]{64}$" . -}}
{{- if and $hash (not (or (contains $hash $kept) (has $client (list "release" "release-backup")) (get ($values.access.clients | default dict) $client))) -}}
{{- $removed = append $removed (print "token/" $client) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- range $removed -}}
{{- if not (has . ($values.allowRemoval | default list)) -}}
{{- $all := uniq $removed | join "," -}}
{{- fail (printf "These values would remove what the release has now: %s. Keep the earlier values, with --reset-then-reuse-values or a file that has them all. If the removal is meant, add --set 'allowRemoval={%s}'." $all $all) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Kubernetes refuses these changes too, but does not say what to do: dict "root" $ "existing" STATEFULSET. */}}
{{- define "trefoil.volumeChecks" -}}
{{- $wanted := .root.Values.persistence -}}
{{- $steps := "Kubernetes does not change the volumes of a StatefulSet. Keep the value, or follow docs/operations/kubernetes.md, \"A larger volume\"." -}}
{{- range .existing.spec.volumeClaimTemplates -}}
{{- $size := .spec.resources.requests.storage -}}
{{- if ne (include "trefoil.bytes" $size) (include "trefoil.bytes" $wanted.size) -}}
{{- fail (printf "persistence.size is %v, but this release has %s. %s" $wanted.size $size $steps) -}}
{{- end -}}
{{- if ne (toString .spec.storageClassName) (toString $wanted.storageClassName) -}}
{{- fail (printf "persistence.storageClassName is %s, but this release has %s. %s" (toJson $wanted.storageClassName) (toJson .spec.storageClassName) $steps) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* The bytes of a quantity. Kubernetes stores 1024Mi as 1Gi. */}}
{{- define "trefoil.bytes" -}}
{{- $text := include "trefoil.plain" . -}}
{{- $unit := regexFind "[A-Za-z]*$" $text -}}
{{- $bytes := trimSuffix $unit $text | float64 -}}
{{- range until (get (dict "m" 0 "k" 1 "K" 1 "M" 2 "G" 3 "T" 4 "P" 5) (trimSuffix "i" $unit) | int) -}}
{{- $bytes = mulf $bytes (ternary 1024 1000 (hasSuffix "i" $unit)) -}}
{{- end -}}
{{- divf $bytes (ternary 1000 1 (eq $unit "m")) | floor | int64 -}}
{{- end -}}

{{- define "trefoil.backupChecks" -}}
{{- $backup := .Values.backup -}}
{{- $from := .Values.restore.from -}}
{{- if and $backup.enabled (not $backup.to) (not $backup.existingClaim) -}}
{{- fail (printf "backup.enabled is true, but the backups have no place, and the chart makes no claim for them. If this release already has backups, set backup.existingClaim=%s-backups: that claim is kept. Otherwise set backup.to=s3://BUCKET/PATH (docs/operations/kubernetes.md, \"Scheduled backups\")." (include "trefoil.name" .)) -}}
{{- end -}}
{{- if and $backup.to (not (regexMatch "^s3://[^/]" $backup.to)) -}}
{{- fail (printf "backup.to is %s, but it must be s3://BUCKET/PATH. For a volume, set backup.existingClaim." $backup.to) -}}
{{- end -}}
{{- if $from -}}
{{- if not (regexMatch "^(s3://[^/]|/backups(/|$))" $from) -}}
{{- fail (printf "restore.from is %s, but it must be s3://BUCKET/PATH, or /backups or /backups/FOLDER for the volume of backup.existingClaim." $from) -}}
{{- end -}}
{{- if and (hasPrefix "/" $from) (not $backup.existingClaim) -}}
{{- fail "restore.from is a path, but backup.existingClaim is empty: name the claim that has the backups." -}}
{{- end -}}
{{- if .Values.cluster.externalSeeds -}}
{{- fail "restore.from founds a new cluster, but cluster.externalSeeds joins an existing one: set only one of them." -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* The release's present StatefulSet, as JSON; empty without one, or without a cluster to ask. Its labels tell whose
it is, because changed values may give it another name. */}}
{{- define "trefoil.existing" -}}
{{- $found := dict -}}
{{- if .Release.IsUpgrade -}}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items -}}
{{- $labels := .metadata.labels | default dict -}}
{{- if and (eq (get $labels "app.kubernetes.io/instance") $.Release.Name) (eq (get $labels "app.kubernetes.io/name") $.Chart.Name) -}}
{{- $found = . -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- toJson $found -}}
{{- end -}}
