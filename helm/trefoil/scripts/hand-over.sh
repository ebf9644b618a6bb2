# Makes the cluster ready for COUNT pods: the members of later pods hand over their data, and an earlier
# one that was to be taken out stays. It may be repeated at any time.
#   hand-over.sh SET COUNT SECONDS [REPLICATION]    SET is the StatefulSet, SECONDS the time to become stable
set -eu
set_name=$1 count=$2 seconds=$3 factor=${4:-3}

if ! members=$(trefoil cluster --json) || [ "${members#*\"active\"}" = "$members" ]; then
  echo "No node answers that knows the members."
  # Where names are answered and the first pod to go has none, no pod is to go.
  getent hosts kubernetes.default.svc >/dev/null || exit 3
  ! getent hosts "$set_name-$count.$set_name-peers" >/dev/null || exit 3
  echo "There are not more than $count pods: nothing to hand over."
  exit 0
fi

# Each field is a line: "name" : "oak-0", and a member's name comes before its status.
leaving= name=
while read -r field _ value; do
  value=${value%,} && value=${value#\"} && value=${value%\"}
  # The disruption budget for five replicas would let two of three go at once.
  if [ "$field/$value/$factor" = '"replication"/3/5' ]; then
    echo "cluster.replication is 5, but the cluster keeps 3 replicas. First run 'trefoil replication 5' with five pods."
    exit 1
  fi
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

for name in $leaving; do
  trefoil decommission "$name" --watch
done
[ -z "$leaving" ] || trefoil await-stable --wait "$seconds"
