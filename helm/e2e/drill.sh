# The drill of docs/operations/failures.md, as a part of e2e.sh, whose variables and functions it uses. The cluster
# is lost twice with its namespace, and one helm command brings it back from S3. A Java application runs throughout.

bucket=s3://backups/e2e

drill() {
  local token round revision id
  token=$(openssl rand -hex 24)
  s3_secret=$(openssl rand -hex 24)
  kubectl "${in_context[@]}" create namespace "$outside" >/dev/null

  step "starts an S3 server, and installs three pods that back up to it"
  start_s3
  write_drill_values "$token"
  give_credentials
  upgrade
  settle
  load_records first
  start_application "$token"

  for round in 1 2; do
    step "round $round: makes a backup, and then a write that will be lost"
    load_records "round-$round"
    back_up e2e-backup
    # In the second round, the bucket has the backups of two clusters.
    [ "$round" = 1 ] || id=$(cluster_id)
    trefoil "$set_name-0" put e2e/0 too-late
    await_application "current, $records keys, live too-late, read too-late"

    step "round $round: deletes the namespace"
    lose_namespace
    await_application "not current, $records keys, live too-late, read failed"

    step "round $round: installs with restore.from, and compares all keys"
    give_credentials
    upgrade --set "restore.from=$bucket" --set-string "restore.clusterId=${id-}"
    k logs "job/$set_name-restore"
    settle
    check
    [ "$(trefoil "$set_name-0" count)" = "$records" ] || { echo "e2e: there are other keys than the records" >&2; exit 1; }
    await_application "current, $records keys, live round-$round, read round-$round"
  done

  step "repeats the hook and removes restore.from; no key may change, and no pod restart"
  revision=$(k get statefulset "$set_name" -o 'jsonpath={.status.updateRevision}')
  load_records last
  upgrade --set "restore.from=$bucket"
  upgrade
  check
  [ "$(k get statefulset "$set_name" -o 'jsonpath={.status.updateRevision}')" = "$revision" ] ||
    { echo "e2e: removing restore.from restarts the pods" >&2; exit 1; }
  await_application "current, $records keys, live last, read last"
  k -n "$outside" logs application
}

# What an operator keeps outside the cluster.
write_drill_values() {
  local hash
  hash=$(printf %s "$1" | openssl dgst -sha256 -r)
  cat >"$scratch/values.yaml" <<END
backup: {to: "$bucket", existingSecret: e2e-s3}
access:
  tokens: ["application reader ${hash%% *}"]
networkPolicy:
  clients:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $outside}}
END
}

give_credentials() {
  k create secret generic e2e-s3 --from-literal=AWS_ACCESS_KEY_ID=e2e --from-literal="AWS_SECRET_ACCESS_KEY=$s3_secret" \
    --from-literal=AWS_REGION=us-east-1 --from-literal="AWS_ENDPOINT_URL_S3=http://s3.$outside.svc:8333" >/dev/null
}

# Starts a pod outside the cluster's namespace: NAME IMAGE SCRIPT ENV [PROBE]. It is never restarted.
start_outside() {
  k -n "$outside" create -f - >/dev/null <<END
apiVersion: v1
kind: Pod
metadata: {name: $1, labels: {app: $1}}
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  enableServiceLinks: false
  securityContext: {runAsNonRoot: true, runAsUser: 10001, fsGroup: 10001, seccompProfile: {type: RuntimeDefault}}
  volumes: [{name: files, emptyDir: {}}]
  containers:
    - name: $1
      image: $2
      command: [sh, -c, "$3"]
      workingDir: /files
      volumeMounts: [{name: files, mountPath: /files}]
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      env: $4
      readinessProbe: ${5:-null}
END
  k -n "$outside" wait --for=condition=ready "pod/$1" --timeout="$timeout"
}

start_s3() {
  start_outside s3 "$s3_image" \
    'exec weed server -dir=/files -ip=127.0.0.1 -ip.bind=0.0.0.0 -s3 -master.volumeSizeLimitMB=256 -volume.max=32' \
    "[{name: AWS_ACCESS_KEY_ID, value: e2e}, {name: AWS_SECRET_ACCESS_KEY, value: '$s3_secret'}]" \
    '{tcpSocket: {port: 8333}, periodSeconds: 1}'
  k -n "$outside" expose pod s3 --port 8333 >/dev/null
  k -n "$outside" exec -i s3 -- weed shell -master=127.0.0.1:9333 <<<'s3.bucket.create -name backups' >/dev/null
}

# The pod waits until the application and the jars of the client have been copied into it.
start_application() {
  local file domain=$namespace.svc.cluster.local:8080
  local endpoint=http://$set_name-peers.$domain,http://$set_name.$domain
  start_outside application "$java_image" \
    "until [ -f start ]; do sleep 1; done; exec java -Xmx512m -cp '*' Application.java $endpoint $records" \
    "[{name: TOKEN, value: '$1'}]"
  for file in "$here/e2e/Application.java" "$jars"/app/*.jar "$jars"/lib/*/*{.jackson.core.,.httpcore5-,.jspecify-}*.jar; do
    k -n "$outside" exec -i application -- sh -c "cat >'${file##*/}'" <"$file"
  done
  k -n "$outside" exec application -- sh -c ': >start'
  await_application "current, $records keys, live first, read first"
}

# Waits until the application's last line ends with this state. The application ends if it misses a key.
await_application() {
  local end=$((SECONDS + 180))
  until [[ $(k -n "$outside" logs application --tail=1) == *": $1" ]]; do
    [ "$(k -n "$outside" get pod application -o 'jsonpath={.status.phase}')" = Running ] ||
      { echo "e2e: the application has ended" >&2; exit 1; }
    [ "$SECONDS" -lt "$end" ] || { echo "e2e: the application does not say '$1'" >&2; exit 1; }
    sleep 1
  done
}
