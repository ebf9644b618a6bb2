# What a company's cluster asks of the chart, as a part of e2e.sh, whose variables and functions it uses: a quota, the
# restricted pod security level, manifests that are applied as Argo CD does, a rollback of access, and an application
# with the secret that the chart makes for it.

company() {
  local before began
  step "applies rendered manifests in a namespace with a quota"
  k create quota e2e --hard=limits.cpu=8 >/dev/null
  k label namespace "$namespace" pod-security.kubernetes.io/enforce=restricted >/dev/null
  make_backup_claim
  cat >"$scratch/values.yaml" <<END
resources: {limits: {cpu: 1}}
backup: {existingClaim: e2e-backups}
access: {clients: {shop: [writer]}}
END
  apply_rendered
  settle
  load_records value
  start_shop
  use_shop first

  step "applies them again under load; nothing may change"
  before=$(versions)
  start_client http 60
  apply_rendered
  check_client
  [ "$(versions)" = "$before" ] || { echo "e2e: applying the same manifests has changed objects" >&2; exit 1; }

  step "lets Helm take over, and runs its test and a backup under the quota"
  k delete -f "$scratch/objects.yaml" --cascade=foreground >/dev/null
  upgrade
  settle
  check
  h test "$release" --timeout "$timeout" >/dev/null
  back_up e2e-backup
  use_shop ada

  step "revokes the shop's token and lets in anonymous writers; then rolls back, under load"
  start_client http 260
  upgrade --set 'access.clients.shop=null,access.withoutToken={writer},allowRemoval={token/shop}'
  await_access refused allowed
  h rollback "$release" --timeout "$timeout" >/dev/null
  await_access allowed refused
  # Its token stays revoked, and it has a new one.
  k delete pod shop >/dev/null
  start_shop
  use_shop bob
  check_client

  step "deletes all pods at once; a call of the shop must succeed within its 30 s"
  k delete pod -l app.kubernetes.io/component=node --grace-period=1 >/dev/null
  began=$SECONDS
  use_shop cyd
  step "the shop went on after $((SECONDS - began)) s"
  settle
  check
}

# Renders the chart, and applies it as Argo CD does: the hooks first, by their weights.
apply_rendered() {
  local hook
  chart template --no-hooks >"$scratch/objects.yaml"
  for hook in secrets:secrets scaledown:scale-down; do
    k delete job "$set_name-${hook#*:}" --ignore-not-found >/dev/null
    chart template -s "templates/${hook%:*}.yaml" | k apply -f - >/dev/null
    k wait --for=condition=complete "job/$set_name-${hook#*:}" --timeout="$timeout"
  done
  k apply -f "$scratch/objects.yaml" >/dev/null
}

# What must stay the same when nothing is changed.
versions() {
  k get secret,configmap,service,networkpolicy -o 'jsonpath={.items[*].metadata.resourceVersion}'
  k get statefulset -o 'jsonpath={.items[*].metadata.generation}'
}

# examples/shop in a pod, with nothing but the chart's secret. It waits until its jars have been copied into it.
start_shop() {
  k create -f - >/dev/null <<END
apiVersion: v1
kind: Pod
metadata: {name: shop}
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 10001, fsGroup: 10001, seccompProfile: {type: RuntimeDefault}}
  volumes: [{name: files, emptyDir: {}}]
  containers:
    - name: shop
      image: $java_image
      command: [sh, -c, "until [ -f start ]; do sleep 1; done; exec java -jar quarkus-run.jar"]
      workingDir: /files
      envFrom: [{secretRef: {name: $set_name-client-shop}}]
      resources: {requests: {cpu: 100m}, limits: {cpu: 1, memory: 512Mi}}
      volumeMounts: [{name: files, mountPath: /files}]
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      readinessProbe: {tcpSocket: {port: 8090}, periodSeconds: 1}
END
  k wait --for='jsonpath={.status.phase}=Running' pod/shop --timeout="$timeout" >/dev/null
  tar -C "$shop" -cf - quarkus-run.jar app lib quarkus -C "$here/e2e" Post.java |
    k exec -i shop -- sh -c 'tar -xf - && javac Post.java && : >start'
  k wait --for=condition=ready pod/shop --timeout="$timeout"
}

# Registers a user, which writes a key, and reads that key back.
use_shop() {
  k exec shop -- java -Xmx32m Post "http://localhost:8090/users/$1" "{\"email\": \"$1@example.org\"}"
  [[ $(trefoil "$set_name-0" get "users/$1") == *"$1@example.org"* ]] ||
    { echo "e2e: the shop has not registered $1" >&2; exit 1; }
}

# Within two minutes, every pod must answer the shop's token and a client without a token like this: SHOP ANONYMOUS.
await_access() {
  local pod token began=$SECONDS
  token=$(token_in client-shop TREFOIL_TOKEN)
  for pod in "$set_name"-{0,1,2}; do
    until [ "$(access_of "$pod" "$token") $(access_of "$pod" '')" = "$1 $2" ]; do
      [ $((SECONDS - began)) -lt 120 ] || { echo "e2e: access at $pod is not that of the revision" >&2; exit 1; }
      sleep 2
    done
  done
  step "the shop is $1 and anonymous writers are $2, after $((SECONDS - began)) s"
}

# Whether a pod takes a write with this token: POD TOKEN.
access_of() {
  local said
  if said=$(k exec "$1" -c trefoil -- env TREFOIL_TOKEN_FILE= "TREFOIL_TOKEN=$2" trefoil put e2e-access yes --json 2>&1); then
    echo allowed
  elif [[ $said == *unauthenticated* ]]; then
    echo refused
  fi
}
