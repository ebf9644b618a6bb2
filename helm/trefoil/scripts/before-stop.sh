# shellcheck shell=sh
# Waits until the other pods can do without this one, at most SECONDS. The service STAYING leads to the pods that are
# ready and not being deleted. Without any, as when the release or its namespace is deleted, the node stops at once:
# Kubernetes looks at a deleted namespace again after five seconds, and then not for over a minute.
#   before-stop.sh SECONDS STAYING
end_if_none_stays() {
  if getent hosts kubernetes.default.svc >/dev/null && ! getent hosts "$1" >/dev/null; then
    echo yes >"$SKIP_SHUTDOWN_DELAY_FILE"
    [ -z "$!" ] || kill $!
    exit 0
  fi
}

: >"$SKIP_SHUTDOWN_DELAY_FILE"
# Name servers keep their first answer, so they must know by then which pods were deleted with this one.
sleep 0.5
end_if_none_stays "$2"
trefoil prepare-stop --wait "$1" &
while kill -0 $! 2>/dev/null; do
  end_if_none_stays "$2"
  sleep 1
done
