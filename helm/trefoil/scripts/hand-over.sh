# Makes the cluster ready for COUNT pods: the members of later pods hand over their data, and an earlier
# one that was taken out comes back. It may be repeated at any time.
#   hand-over.sh SET COUNT SECONDS [REPLICATION]    SET is the StatefulSet, SECONDS the time to become stable
set -eu
set_name=$1 count=$2 seconds=$3 factor=${4:-3}

# Only the exit code 3 means that no node answers. With --json, the error is on standard output.
code=0
members=$(trefoil cluster --json) || code=$?
if [ "$code" != 0 ] && [ "$code" != 3 ]; then
  echo "$members"
  echo "The members cannot be listed, so it is not known whether a pod must hand over its data."
  echo "If this upgrade removes no pod, as when it changes the operator's token, give it scaleDown.enabled=false."
  exit "$code"
fi
if [ "$code" = 3 ] || [ "${members#*\"active\"}" = "$members" ]; then
  echo "No node answers that knows the members."
  # Where names are answered and the first pod to go has none, no pod is to go.
  if ! getent hosts kubernetes.default.svc >/dev/null || getent hosts "$set_name-$count.$set_name-peers" >/dev/null; then
    echo "There may be more than $count pods, and their data cannot be handed over. Repair the cluster first."
    exit 3
  fi
  echo "There are not more than $count pods: nothing to hand over."
  exit 0
fi

# Each field is a line: "name" : "oak-0", and a member's name comes before its status.
leaving= name= decommissioned=
while read -r field _ value; do
  value=${value%,} && value=${value#\"} && value=${value%\"}
  # The disruption budget for five replicas would let two of three go at once.
  if [ "$field/$value/$factor" = '"replication"/3/5' ]; then
    echo "cluster.replication is 5, but the cluster keeps 3 replicas. First run 'trefoil replication 5' with five pods."
    exit 1
  fi
  [ "$field" != '"decommissioned"' ] || decommissioned=$value
  [ "$field" != '"name"' ] || name=$value
  [ "$field" = '"status"' ] || continue
  status=$value
  ordinal=${name#"$set_name-"}
  case $name/$status in
    "$set_name-$ordinal"/active | "$set_name-$ordinal"/leaving) ;;
    *) continue ;;
  esac
  case $ordinal in '' | *[!0-9]*) continue ;; esac
  if [ "$ordinal" -ge "$count" ]; then
    trefoil decommission "$name" </dev/null
    leaving="$leaving $name"
  elif [ "$status" = leaving ]; then
    trefoil recommission "$name" </dev/null
  fi
done <<END
$members
END

# These stay out even if their pods start again, on the volumes of before.
ordinal=0
while [ "$ordinal" -lt "$count" ]; do
  case $decommissioned in *"\"$set_name-$ordinal\""*) trefoil recommission "$set_name-$ordinal" ;; esac
  ordinal=$((ordinal + 1))
done

for name in $leaving; do
  trefoil decommission "$name" --watch
done
[ -z "$leaving" ] || trefoil await-stable --wait "$seconds"
