# An operator's mistakes and bad luck, as a part of e2e.sh, whose variables and functions it uses: forgotten values, a
# backup that hangs, tokens that must be replaced, and lost volumes.
# shellcheck shell=bash disable=SC2154 # the variables are those of e2e.sh

mishaps() {
  local id
  step "installs three pods, and makes a backup"
  cat >"$scratch/values.yaml" <<END
tls: {existingSecret: e2e-tls}
backup: {existingClaim: e2e-backups}
access: {clients: {shop: [writer]}}
END
  make_backup_claim
  certify 1
  upgrade
  settle
  load_records first
  back_up e2e-backup-1

  step "forgets the values"
  expect 'allowRemoval={backup,tls.existingSecret,token/shop}' h upgrade "$release" "$chart" --set image.repository=other

  step "lets a backup hang; a later one must run"
  upgrade --set 'backup.schedule=* * * * *,backup.timeoutSeconds=45,backup.existingSecret=missing'
  eventually CreateContainerConfigError k get pods -l app.kubernetes.io/component=backup
  upgrade --set 'backup.schedule=* * * * *'
  eventually DeadlineExceeded k get jobs -l app.kubernetes.io/component=backup -o yaml
  eventually "$set_name-backup-" k get jobs --field-selector status.successful=1
  upgrade

  replace_tokens

  step "loses two volumes; the pods must say why they are not ready"
  lose_volumes 1 2
  eventually 'Readiness probe failed: The node' k describe pod "$set_name-1"
  k describe pods -l app.kubernetes.io/component=node | grep 'Readiness probe failed'

  step "loses all volumes; the new cluster must wait for its restore"
  lose_cluster
  upgrade --set restore.from=/backups
  check

  step "loses them again, when the claim has the backups of two clusters"
  upgrade
  load_records second
  back_up e2e-backup-2
  id=$(cluster_id)
  lose_cluster
  upgrade --set restore.from=/backups --set-string "restore.clusterId=$id"
  check
}

# Follows the manual for all three kinds of tokens. Each token must work from when it is in its secret until it is revoked.
replace_tokens() {
  local pod token old=() secrets=("$set_name"-{access,backup-token,client-shop})
  step "replaces the tokens under load"
  old=("$(token_in access token)" "$(token_in client-shop TREFOIL_TOKEN)")
  start_client https "$load"
  k annotate secret "${secrets[@]}" trefoil.io/replace=now >/dev/null
  upgrade
  for token in "$(token_in access token)" "$(token_in client-shop TREFOIL_TOKEN)"; do
    [[ ${old[*]} != *"$token"* ]] || { echo "e2e: a token was not replaced" >&2; exit 1; }
    for pod in "$set_name"-{0,1,2}; do
      expect allowed access_of "$pod" "$token"
    done
  done
  check_client

  step "revokes the old tokens under load"
  start_client https "$load"
  k annotate secret "${secrets[@]}" trefoil.io/replace- >/dev/null
  upgrade
  for pod in "$set_name"-{0,1,2}; do
    for token in "${old[@]}"; do
      eventually refused access_of "$pod" "$token"
    done
  done
  check_client
  back_up e2e-backup-with-new-token
}

# An entry of one of the chart's secrets: SUFFIX ENTRY.
token_in() { k get secret "$set_name-$1" -o "go-template={{.data.$2 | base64decode}}"; }

# Ends the pods with these numbers at once, and deletes their claims.
lose_volumes() {
  k delete pvc "${@/#/data-$set_name-}" --wait=false >/dev/null
  k delete pod "${@/#/$set_name-}" --grace-period=1 >/dev/null
}

lose_cluster() {
  lose_volumes 0 1 2
  eventually 'trefoil open' trefoil "$set_name-0" cluster
  settle
  expect 'waits for its restore' trefoil "$set_name-0" get e2e/0
}

# A command must print a text, whatever its exit code: TEXT COMMAND...
expect() {
  local said
  said=$("${@:2}" 2>&1) || true
  [[ $said == *"$1"* ]] || { echo "e2e: '$2' does not say '$1', but: $said" >&2; return 1; }
}

# The same within five minutes.
eventually() {
  local end=$((SECONDS + 300))
  until expect "$@" 2>"$scratch/said"; do
    [ "$SECONDS" -lt "$end" ] || { cat "$scratch/said" >&2; exit 1; }
    sleep 3
  done
}
