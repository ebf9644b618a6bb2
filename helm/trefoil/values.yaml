# The chart's values with their defaults. Your own file needs only the values that differ.

# -- Number of pods, at least `cluster.replication`. A higher number moves a share of the data to
# each new pod. A lower number moves data off the last pods first: see scaleDown.
replicas: 3

# -- Allows one or two pods, fewer than the three replicas of a key. With one pod no failure is tolerated. With
# two, a rolling update interrupts the service.
allowFewerThanThree: false

# -- What an upgrade may remove: `backup`, `tls.existingSecret`, `access.existingSecret`, `peerEncryption.existingSecret`,
# or `token/NAME`. Otherwise the chart takes their absence for forgotten values, and refuses the upgrade.
allowRemoval: []

# -- Used in the names of all objects instead of `trefoil`, or of the chart's alias: RELEASE-NAMEOVERRIDE.
nameOverride: ""
# -- Name of all objects, at most 40 characters. Neither of the two can change for a release: the pods' names
# identify the nodes.
fullnameOverride: ""
# -- Labels of all objects and pods.
commonLabels: {}

cluster:
  # -- Name of the cluster. Pods ignore nodes of another cluster and refuse their data. It cannot change while
  # the data exists. Empty: NAMESPACE.NAME, which no other release has.
  name: ""
  # -- Number of pods that found the cluster, counted from the first pod. The first cluster map is made when all
  # of them answer. This is separate from `replicas`, so that scaling restarts no pod. With 1, up to three pods are
  # seeds as soon as there are several. An upgrade may raise it from 1; any other change is refused.
  seeds: 3
  # -- The replication factor: with 3 any one pod may fail, with 5 any two, which needs at least five pods. It applies
  # when the cluster is founded, and sets the disruption budget.
  # To change a running cluster: docs/operations/deploying.md, "Five replicas".
  replication: 3
  # -- Keeps the cluster's version from rising above this number, so that an upgrade can be rolled back
  # (docs/operations/upgrading.md, "Keeping the way back"). null: it rises when the last pod is upgraded.
  maxVersion: null
  # -- Seeds outside this release, as `host:port`, to join its pods to an existing cluster. This needs that
  # cluster's `name`, its keys in `peerEncryption.existingSecret`, and its nodes in `networkPolicy.peers`. Empty: the
  # first `seeds` pods.
  externalSeeds: []
  # -- DNS domain of the Kubernetes cluster, part of the seeds' names.
  domain: cluster.local
  # -- After all volumes are lost, the new cluster serves no client until it is restored or opened
  # (docs/operations/kubernetes.md, "Restoring a lost cluster"). This needs a job with a Role for the secret
  # NAME-founded. false: the new cluster serves an empty store.
  closeAfterLoss: true

# -- Other settings of the nodes, without the prefix `trefoil.` (docs/reference/settings.md, "Settings"). Example:
# {eviction-delay: 2m, storage.sync: always, limits.open-operations: 20000}. A change restarts the pods one by
# one.
settings: {}

peerEncryption:
  # -- Secret with the keys that encrypt packets between the pods (`trefoil.peer.keys-file`). Empty: the chart makes
  # one at the first installation and keeps it. Pods use a changed secret without a restart (docs/operations/security.md,
  # "Peer encryption").
  existingSecret: ""
  # -- Entry of the secret that has the keys.
  secretKey: keys
  # -- For one upgrade of pods that have no key yet: the new secret lets them go on without it, so that they can learn
  # it one by one. Until you finish the steps of "Peer encryption", anyone who reaches a pod can act as a node.
  fromUnencrypted: false

tls:
  # -- Secret with the entries tls.crt, tls.key and ca.crt, as cert-manager writes it. With it, the pods serve clients
  # only with TLS, at the same ports. The certificate must name *.NAME-peers.NAMESPACE.svc.DOMAIN, and the names that
  # clients use. Pods use a renewed one without a restart. Empty: no TLS.
  existingSecret: ""

backup:
  # -- Makes the CronJob NAME-backup, which saves all keys. null: true if `to` or `existingClaim` is set.
  enabled: null
  # -- Where the backups go, as s3://BUCKET/PATH. Give each cluster a path of its own.
  to: ""
  # -- Claim of a volume, which the jobs mount at /backups. Without `to`, the backups go there. A claim is deleted with
  # its namespace, so copy the backups to another place.
  existingClaim: ""
  # -- Secret whose entries become environment variables of the backup and restore jobs: AWS_ACCESS_KEY_ID,
  # AWS_SECRET_ACCESS_KEY, AWS_REGION and, for another store than Amazon's, AWS_ENDPOINT_URL_S3.
  existingSecret: ""
  # -- Existing service account of these jobs, for a cloud identity such as IRSA. Empty: the namespace's default.
  serviceAccountName: ""
  # -- When it runs, as in a crontab. A disaster loses the writes since the last backup.
  schedule: "17 * * * *"
  # -- Seconds after which a backup is ended as failed, because no later one starts while it runs. Keep it below the
  # schedule's interval, and well above the time that a backup takes.
  timeoutSeconds: 3300
  # -- Secret whose entry `token` has a token with the role `backup`. Empty: the chart's NAME-backup-token, or with
  # `access.existingSecret` the operator's token.
  tokenSecret: ""
  # -- How many of the newest backups stay. Older ones are deleted after a new one has succeeded.
  keep: 24
  # -- The last backup of a day also stays, for this many days.
  keepDays: 7
  # -- Age of the last backup at which the alert TrefoilBackupOld is raised. It must fit the schedule.
  alertAfterHours: 3

restore:
  # -- Founds a closed cluster, restores the newest backup of this place, and then opens the cluster to clients
  # (docs/operations/kubernetes.md, "Restoring a lost cluster"). It is s3://BUCKET/PATH, or /backups for
  # `backup.existingClaim`. Add /FOLDER to choose a backup. Helm's --timeout must cover the restore. Remove the
  # value afterwards; that restarts no pod.
  from: ""
  # -- Id of the cluster whose newest backup is restored. It is needed if the place has backups of several clusters,
  # as after an earlier recovery; the job's log then lists them.
  clusterId: ""

access:
  # -- Secret that says who may use the HTTP API (docs/operations/security.md). Its entry `tokens` is the file that
  # `trefoil token` writes. Its entry `token` is the token of an operator: the pods use it when they stop and when
  # the number of pods changes. Empty: the chart makes NAME-access with the token, and NAME-tokens with the file.
  existingSecret: ""
  # -- Applications with their roles, such as {shop: ["writer:orders/", reader]}. Each gets the secret
  # NAME-client-shop, with its token and the cluster's address, for `envFrom` (docs/operations/kubernetes.md, "An
  # application's token"). Removing an entry needs `allowRemoval`, revokes the token, and keeps the secret.
  clients: {}
  # -- More lines of the token file, as `trefoil token` writes them. They have no secrets.
  tokens: []
  # -- Roles of clients without a token, such as [reader] or ["writer:public/"]. Empty: every client needs one.
  withoutToken: []

image:
  # -- Repository of the image, such as registry.example.org/trefoil. You must set it: there is no public image, so
  # build and push your own (docs/operations/kubernetes.md, "Image").
  repository: ""
  # -- Tag of the image. Empty: the chart's appVersion.
  tag: ""
  # -- Digest of the image (sha256:...), used instead of the tag.
  digest: ""
  pullPolicy: IfNotPresent
  # -- Names of secrets for a private registry.
  pullSecrets: []

zone:
  # -- Zone of all pods. Empty: each pod's own zone, from the label below.
  value: ""
  # -- Label of the pod that names its zone. Kubernetes 1.35 and later copy it from the machine. Without the label
  # there are no zones. A change of zones moves data.
  fromLabel: topology.kubernetes.io/zone

stop:
  # -- Seconds that a stopping pod waits until the others can do without it. A longer time is safer while replicas
  # are made.
  waitSeconds: 120
  # -- Seconds that the pod then still serves while it reports that it is not ready.
  delaySeconds: 5

# -- Seconds between a pod becoming ready and the next step of a rolling update.
minReadySeconds: 5
# -- How the StatefulSet replaces pods. With {type: OnDelete} you delete them yourself.
updateStrategy: {type: RollingUpdate}

scaleDown:
  # -- Runs a job before each upgrade and rollback. It moves all data off the pods that the new revision no longer
  # has, and takes members back in that an earlier run has taken out.
  enabled: true
  # -- Seconds that the job may take. After that the upgrade fails, and no pod is removed. Helm itself waits 5
  # minutes: give it more with --timeout.
  timeoutSeconds: 3600

persistence:
  # -- Keeps data on a volume per pod. false: data is in memory only. If all pods restart, the data is lost.
  enabled: true
  # -- Size of each pod's volume. To change it later takes three steps (docs/operations/kubernetes.md, "A larger volume").
  size: 10Gi
  # -- Storage class. null: the cluster's default; "": volumes that you made beforehand.
  storageClassName: null
  accessModes: [ReadWriteOnce]
  annotations: {}
  # -- What happens to volumes. Retain keeps them until you delete the claims.
  retentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain

# -- CPU and memory of each pod. The node shares out the memory limit, which must be at least 384Mi.
# It fills its cache, so request as much as the limit. Below 1Gi, leave 100Mi to the preStop hook: settings.memory.
resources:
  requests: {cpu: 500m, memory: 1Gi}
  limits: {memory: 1Gi}

# -- The pods of all jobs, hooks and tests. They also get commonLabels, podLabels, podAnnotations, priorityClassName,
# image.pullSecrets, the security contexts, nodeSelector, tolerations and affinity.nodeAffinity.
jobs:
  # -- What is not named here is as in `resources`, such as a limit of CPU. Backups and restores need a memory limit
  # of at least 512Mi.
  resources:
    requests: {cpu: 100m, memory: 128Mi}
    limits: {memory: 1Gi}
  # -- These win over those of all pods, for example to keep a service mesh's sidecar out of the jobs.
  podLabels: {}
  podAnnotations: {}

# -- JVM flags (JAVA_TOOL_OPTIONS). They replace the image's own flags; an image made by Dockerfile.aot has some.
# The native executable ignores them.
javaOptions: ""
# -- More arguments of `trefoil serve`, for example ["-Dquarkus.log.level=DEBUG"].
extraArgs: []
# -- More environment variables, as in a container. Use `settings` for settings of the node.
extraEnv: []

# -- More volumes of the pods, and where the container `trefoil` mounts them.
extraVolumes: []
extraVolumeMounts: []
# -- Containers that run before the node starts, and beside it.
initContainers: []
extraContainers: []

service:
  type: ClusterIP
  # -- Allows the types NodePort and LoadBalancer without `tls.existingSecret`. Tokens then travel in plain text, unless
  # TLS ends at the load balancer.
  allowPlainText: false
  port: 8080
  # -- Port on each machine, only with type NodePort or LoadBalancer. null: Kubernetes chooses it.
  nodePort: null
  annotations: {}
  # -- IP families of the service for clients: SingleStack, PreferDualStack or RequireDualStack, and for example
  # [IPv6, IPv4]. Empty: the cluster's default. Pods talk to each other over the cluster's first family.
  ipFamilyPolicy: ""
  ipFamilies: []

resp:
  # -- Opens the port for the Redis protocol, in the service and for `networkPolicy.clients`. The password is a token.
  enabled: false
  # -- Its number in the service.
  port: 6379
  # -- As `service.nodePort`.
  nodePort: null

ingress:
  enabled: false
  className: ""
  # -- The chart adds the one that keeps ingress-nginx from repeating requests. Other controllers must not repeat writes
  # either (docs/operations/proxies.md).
  annotations: {}
  hosts: []
  #  - host: trefoil.example.org
  #    path: /
  tls: []
  # -- Allows hosts that `tls` does not cover. Their tokens travel in plain text, unless TLS ends before the ingress.
  allowPlainHttp: false

probes:
  # -- Succeeds when the data directory is open and the sockets are bound.
  startup: {periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 150}
  # -- Checks only the node itself, never the cluster: a restart does not help when other nodes are away.
  liveness: {periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
  # -- Succeeds when the node has joined, has a lease, and has warmed up and caught up (check `ring-stabilization`).
  readiness: {periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 3}

podDisruptionBudget:
  # -- Allows Kubernetes to evict one pod at a time, or two with five replicas. With fewer than three pods there
  # is no budget, because it would only prevent machines from being drained.
  enabled: true

# -- Placement on different machines. soft: if possible; hard: always; none: not considered.
antiAffinity: soft
# -- For large machines: a pod uses about three cores, so let up to this many share a machine. Each machine is then
# a zone, instead of `zone.fromLabel`, and the replicas of a key go to different machines. `replicas` must be high
# enough to need `cluster.replication` machines. If fewer machines are left after a failure, one of them gets two
# replicas. 0: no limit. The replicas of a key then go to different machines, too, wherever there are enough.
maxPodsPerMachine: 0
# -- Placement across zones. With whenUnsatisfiable DoNotSchedule a pod waits if its zone would get too many.
topologySpread:
  enabled: true
  topologyKey: topology.kubernetes.io/zone
  maxSkew: 1
  whenUnsatisfiable: ScheduleAnyway
# -- Affinity of the pods, used instead of antiAffinity.
affinity: {}
nodeSelector: {}
tolerations: []
priorityClassName: ""

serviceAccount:
  create: true
  # -- Name of the service account. Empty: the release's name.
  name: ""
  annotations: {}

# -- Annotations and labels of all pods.
podAnnotations: {}
podLabels: {}

# -- Security settings that meet the restricted pod security standard. fsGroup gives the user access to the
# volume.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}

networkPolicy:
  # -- Lets only pods of this release, and `peers`, reach port 7400.
  enabled: true
  # -- Nodes of the same cluster outside this release (`cluster.externalSeeds`), as NetworkPolicyPeers.
  peers: []
  # -- Who may reach the HTTP and Redis ports, as NetworkPolicyPeers. Default: the pods of this namespace. Add an
  # ingress controller and a load balancer's clients if they are elsewhere.
  clients:
    - podSelector: {}
  # -- Who may reach the port for health and metrics. Default: the pods of this namespace. Add Prometheus if it is
  # elsewhere.
  monitoring:
    - podSelector: {}
  # -- Also limits what the pods may reach: only each other and name servers. This does not apply to the jobs, so
  # backups still reach S3.
  restrictEgress: false
  # -- Other allowed destinations, as NetworkPolicyEgressRules, such as a collector of traces.
  egress: []

metrics:
  serviceMonitor:
    # -- Lets Prometheus scrape the pods. Needs the Prometheus operator.
    enabled: false
    interval: 15s
    labels: {}
  prometheusRule:
    # -- Installs the alerts of rules/alerts.yaml. Needs the Prometheus operator. They look at what the monitor above
    # scrapes, so enable it as well.
    enabled: false
    labels: {}
    # -- Address of the runbooks in the alerts, if you publish them. The alert's name and .md follow.
    runbookBase: docs/guides/runbooks
  dashboard:
    # -- Installs the dashboard as a config map. Grafana's sidecar finds it by the label.
    enabled: false
    labels: {grafana_dashboard: "1"}

# -- Seconds that `helm test` may take.
test:
  timeoutSeconds: 60
