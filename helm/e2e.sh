#!/usr/bin/env bash
# Installs the chart into the cluster that kubectl points at and shows that nothing is lost while a pod is
# deleted, all pods are rolled, and the release is scaled from three to five and back to three, once by a
# rollback and once by an upgrade. The pods have TLS; their certificate is renewed, and a backup is made.
# While the pods are rolled, a client that never retries uses the service, and none of its requests may fail.
# That is the part "operations". The parts "mishaps", "company" and "drill" are in the folder e2e.
set -euo pipefail

usage() {
  cat <<'END'
Usage: helm/e2e.sh --image REPOSITORY:TAG [options]

Needs openssl, kubectl and helm 3.14 or newer on the PATH, a current context whose cluster can pull the image,
five pods' worth of room (each 500m CPU, 1 GiB) and a default storage class. With fewer than three
processors, lower resources.requests.cpu in a file for --values.

  --image REPOSITORY:TAG  the image of Trefoil
  --namespace NAME        made for the run and deleted after it; default trefoil-e2e
  --context NAME          another context than the current one
  --values FILE           more values for the chart
  --records N             how many records are loaded; default 2000
  --load SECONDS          how long the client runs; a rollout or a change of tokens must end by then; default 300
  --timeout DURATION      for each step, such as 10m; default 10m
  --java-image IMAGE      for the parts company and drill: an image with sh, tar and a JDK 25
  --s3-image IMAGE        for the drill: an image with sh and SeaweedFS's weed on its path
  --jars FOLDER           for the drill: a build, whose Java client is used; default target/quarkus-app
  --shop FOLDER           for the part company: a build of examples/shop; default its target/quarkus-app
  --only PART             run nothing but one part
  --keep                  leave everything there afterwards
  --help

Each part runs if its images are given:
  operations  renews a certificate, makes backups, rolls the pods under load, and scales
  mishaps     forgets values, lets a backup hang, replaces tokens under load, and loses volumes
  company     applies rendered manifests under a quota, rolls access back, and runs examples/shop
  drill       deletes the namespace twice, and restores the cluster from S3 in the namespace NAME-outside

Exit code 0: nothing was lost. 1: something was, a step or request failed, or the cluster was not stable when the
rollout of a scale-up completed. 2: it cannot be run like this.
END
}

refuse() {
  echo "e2e: $1" >&2
  echo "Try 'helm/e2e.sh --help'." >&2
  exit 2
}

image='' namespace=trefoil-e2e context='' values='' records=2000 load=300 timeout=10m keep=false
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
s3_image='' java_image='' jars=$here/../target/quarkus-app shop=$here/../examples/shop/target/quarkus-app only=''
while [ $# -gt 0 ]; do
  case $1 in
    --help) usage; exit 0 ;;
    --keep) keep=true; shift; continue ;;
    --image | --namespace | --context | --values | --records | --load | --timeout | --s3-image | --java-image | --jars | \
      --shop | --only)
      [ $# -ge 2 ] || refuse "$1 wants a value"
      option=${1#--}
      printf -v "${option//-/_}" '%s' "$2"
      shift 2 ;;
    *) refuse "'$1' is no option" ;;
  esac
done

[ -n "$image" ] || refuse "--image is missing: there is no public image of Trefoil"
[[ $image =~ ^.+:[A-Za-z0-9_.-]+$ ]] || refuse "'$image' is no REPOSITORY:TAG"
[[ $namespace =~ ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$ ]] || refuse "'$namespace' is no name of a namespace"
[[ $records =~ ^[1-9][0-9]{0,6}$ ]] || refuse "--records is '$records'; it is a number from 1 to 9999999"
[[ $load =~ ^[1-9][0-9]{0,4}$ ]] || refuse "--load is '$load'; it is a number of seconds from 1 to 99999"
[[ $timeout =~ ^[1-9][0-9]*[smh]$ ]] || refuse "--timeout is '$timeout'; it is a time such as 10m"
[ -z "$values" ] || [ -r "$values" ] || refuse "--values names '$values', which cannot be read"
namespaces=("$namespace")
outside=$namespace-outside
[[ $only =~ ^(|operations|mishaps|company|drill)$ ]] || refuse "--only is '$only'; it is operations, mishaps, company or drill"
parts=${only:-operations mishaps${java_image:+ company}${s3_image:+ drill}}
if [[ $parts == *drill* ]]; then
  [ -n "$s3_image" ] && [ -n "$java_image" ] || refuse "the drill needs both --s3-image and --java-image"
  [ -r "$jars/quarkus-run.jar" ] || refuse "'$jars' has no build: run ./mvnw package -DskipTests, or give --jars"
  namespaces+=("$outside")
fi
if [[ $parts == *company* ]]; then
  [ -n "$java_image" ] || refuse "the part company needs --java-image"
  [ -r "$shop/quarkus-run.jar" ] || refuse "'$shop' has no build: see examples/shop/README.md, or give --shop"
fi
for program in kubectl helm openssl; do
  command -v "$program" >/dev/null || refuse "$program is not on the PATH"
done

chart=$here/trefoil
release=e2e
set_name=e2e-trefoil
in_context=()
helm_context=()
if [ -n "$context" ]; then
  in_context=(--context "$context")
  helm_context=(--kube-context "$context")
fi

k() { kubectl "${in_context[@]}" -n "$namespace" "$@"; }
h() { helm "${helm_context[@]}" -n "$namespace" "$@"; }

kubectl "${in_context[@]}" version --request-timeout=10s >/dev/null 2>&1 ||
  refuse "no cluster answers: look at 'kubectl config current-context'"
for each in "${namespaces[@]}"; do
  if kubectl "${in_context[@]}" get namespace "$each" >/dev/null 2>&1; then
    refuse "the namespace '$each' is there already: it would be deleted; name another"
  fi
done

scratch=$(mktemp -d)
made=false
cleanup() {
  local code=$?
  rm -rf "$scratch"
  if ! $made; then
    exit "$code"
  fi
  if [ "$code" -ne 0 ]; then
    echo "e2e: FAILED; how things stand:" >&2
    k get pods,pvc -o wide >&2 || true
    k logs -l app.kubernetes.io/component=node --tail=20 --prefix >&2 || true
    k logs -l 'app.kubernetes.io/component in (backup, restore, secrets, scale-down, test)' --all-containers --ignore-errors \
      --tail=20 --prefix >&2 || true
    [[ $parts != *drill* ]] || k -n "$outside" logs application --tail=20 >&2 || true
  fi
  if $keep; then
    echo "e2e: left in ${namespaces[*]}"
  else
    kubectl "${in_context[@]}" delete namespace "${namespaces[@]}" --wait=false >/dev/null || true
  fi
  exit "$code"
}
trap cleanup EXIT

step() { echo "e2e: $(date -u +%H:%M:%S) $*"; }

# The chart with the values of this part of the run, those of --values, and those given here. Only the script
# starts backups: the schedule names a leap day.
chart() {
  local more=()
  [ -z "$values" ] || more=(-f "$values")
  h "$1" "$release" "$chart" -f "$scratch/values.yaml" "${more[@]}" --set 'backup.schedule=0 0 29 2 *' \
    --set-string "image.repository=${image%:*},image.tag=${image##*:}" "${@:2}"
}

upgrade() { chart upgrade --install --timeout "$timeout" "$@" >/dev/null; }

make_backup_claim() {
  k create -f - >/dev/null <<END
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: e2e-backups}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}
END
}

# Runs the CronJob once, as a job with this name.
back_up() {
  k create job "$1" --from="cronjob/$set_name-backup" >/dev/null
  k wait --for=condition=complete "job/$1" --timeout="$timeout"
}

# Writes all records, with values that begin with this text.
load_records() {
  local i
  for ((i = 0; i < records; i++)); do
    printf 'e2e/%d\t%s %d %d\n' "$i" "$1" "$i" "$RANDOM"
  done >"$scratch/records.tsv"
  trefoil "$set_name-0" load - --repeat-unknown
}

# Puts a new certificate for the pods, with this serial number, into their secret.
certify() {
  local key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes)
  (
    cd "$scratch"
    [ -f ca.crt ] || openssl req -x509 "${key[@]}" -keyout ca.key -out ca.crt -subj /CN=e2e-authority -days 2
    openssl req "${key[@]}" -keyout tls.key -out tls.csr -subj "/CN=e2e-$1"
    openssl x509 -req -in tls.csr -CA ca.crt -CAkey ca.key -set_serial "$1" -days 1 -out tls.crt \
      -extfile <(echo "subjectAltName=DNS:*.$set_name-peers.$namespace.svc.cluster.local,DNS:$set_name")
  ) 2>"$scratch/openssl.log"
  k create secret generic e2e-tls --from-file="$scratch"/{ca.crt,tls.crt,tls.key} --dry-run=client -o yaml |
    k apply -f - >/dev/null
}

# Every pod of the set's present template is ready.
settle() { k rollout status "statefulset/$set_name" --timeout="$timeout"; }

# The command line in a pod, which finds the records on standard input.
trefoil() {
  local pod=$1
  shift
  k exec -i "$pod" -c trefoil -- trefoil "$@" <"$scratch/records.tsv"
}

# Through every pod: each record is there, byte by byte, and the cluster is stable.
check() {
  local pods i
  pods=$(k get statefulset "$set_name" -o 'jsonpath={.spec.replicas}')
  trefoil "$set_name-0" await-stable --wait 600
  for ((i = 0; i < pods; i++)); do
    trefoil "$set_name-$i" load - --verify-only
  done
}

# A new pod is ready only when it holds its share, so the cluster is stable as soon as the rollout is complete.
five() {
  upgrade --set replicas=5 --set-string "podAnnotations.e2e=$annotation"
  settle
  trefoil "$set_name-0" await-stable --wait 0 ||
    { echo "e2e: the rollout is complete, but the cluster is not stable" >&2; exit 1; }
  check
}

# Starts a job that sends 100 requests a second to the service: SCHEME SECONDS. It has the operator's token, and the
# authority of a backup.
start_client() {
  local bench="trefoil bench -e $1://$set_name:8080 --rate 100 --warm-up 15 --seconds $2"
  k delete job e2e-client --ignore-not-found >/dev/null
  k create job e2e-client --from="cronjob/$set_name-backup" --dry-run=client -o json |
    k patch --local -f - -o json -p '{"metadata": {"ownerReferences": null}, "spec": {"backoffLimit": 0, "template":
      {"spec": {"containers": [{"name": "backup", "command": ["sh", "-c", "'"$bench"'"]}],
        "volumes": [{"name": "access", "secret": {"secretName": "'"$set_name"'-access"}}]}}}}' |
    k create -f - >/dev/null
  k wait --for='jsonpath={.status.ready}=1' job/e2e-client --timeout="$timeout"
  sleep 25 # until the client has started and warmed up
}

# The client is still running, and ends without a failed request.
check_client() {
  [ "$(k get job e2e-client -o 'jsonpath={.status.ready}')" = 1 ] ||
    { echo "e2e: the client has ended before the rollout; raise --load" >&2; exit 1; }
  k wait --for=condition=complete job/e2e-client --timeout="$((load + 60))s"
  k logs job/e2e-client | tee "$scratch/client.log"
  grep -q ', 0 failed$' "$scratch/client.log" || { echo "e2e: requests have failed" >&2; exit 1; }
}

# The two last pods are gone.
three() {
  k wait --for=delete "pod/$set_name-3" "pod/$set_name-4" --timeout="$timeout"
  settle
  check
}

operations() {
  step "installs three pods"
  cat >"$scratch/values.yaml" <<END
tls: {existingSecret: e2e-tls}
backup: {existingClaim: e2e-backups, keep: 1, keepDays: 0}
END
  make_backup_claim
  certify 1
  upgrade --set replicas=3
  settle
  h test "$release" --timeout "$timeout"

  step "loads $records records"
  load_records value
  check

  step "renews the certificate; the pods take it without a restart"
  certify 2
  for pod in "$set_name"-{0,1,2}; do
    end=$((SECONDS + 300))
    until [[ $(k logs "$pod" -c trefoil) == *"was read again: the certificate 'CN=e2e-2'"* ]]; do
      [ "$SECONDS" -lt "$end" ] || { echo "e2e: $pod does not take the new certificate" >&2; exit 1; }
      sleep 2
    done
  done
  check

  step "makes two backups, of which one stays"
  back_up e2e-backup-1
  back_up e2e-backup-2
  [[ $(k logs job/e2e-backup-2) == *"Deleted the backup"* ]] ||
    { echo "e2e: the older backup was not deleted" >&2; exit 1; }

  step "deletes a pod"
  k delete pod "$set_name-1" --wait=true >/dev/null
  sleep 2 # until the controller has counted
  settle
  check

  step "rolls all pods under load"
  start_client https "$load"
  upgrade --set replicas=3 --set-string "podAnnotations.e2e=$(date +%s)"
  settle
  step "waits for the client"
  check_client
  check
  annotation=$(k get statefulset "$set_name" -o 'jsonpath={.spec.template.metadata.annotations.e2e}')

  step "scales to five; nothing may restart"
  before=$(k get pods -l app.kubernetes.io/component=node -o 'jsonpath={.items[*].metadata.uid}')
  five
  after=$(k get pods -l app.kubernetes.io/component=node -o 'jsonpath={.items[*].metadata.uid}')
  for uid in $before; do
    [[ " $after " == *" $uid "* ]] || { echo "e2e: a pod was restarted by scaling" >&2; exit 1; }
  done

  step "rolls back to three; the two last ones hand over first"
  h rollback "$release" --timeout "$timeout" >/dev/null
  three

  step "scales to five again, with the volumes of before"
  five

  step "scales back to three; the two last ones hand over first"
  upgrade --set replicas=3 --set-string "podAnnotations.e2e=$annotation"
  three
}

cluster_id() { trefoil "$set_name-0" cluster --json | sed -n 's/^  "id" : "\(.*\)",$/\1/p'; }

# Deletes the namespace with its volumes and secrets within 30 s, and makes an empty one of the same name.
lose_namespace() {
  local began=$SECONDS
  kubectl "${in_context[@]}" delete namespace "$namespace" --timeout=30s >/dev/null
  step "the namespace was deleted in $((SECONDS - began)) s"
  kubectl "${in_context[@]}" create namespace "$namespace" >/dev/null
}

# shellcheck source=helm/e2e/mishaps.sh
. "$here/e2e/mishaps.sh"
# shellcheck source=helm/e2e/company.sh
. "$here/e2e/company.sh"
# shellcheck source=helm/e2e/drill.sh
. "$here/e2e/drill.sh"

kubectl "${in_context[@]}" create namespace "$namespace" >/dev/null
made=true

step "runs these parts: $parts"
for part in $parts; do
  "$part"
  if ! $keep || [[ $parts != *"$part" ]]; then
    lose_namespace
  fi
done

step "nothing was lost"
