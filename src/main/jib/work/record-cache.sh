#!/bin/sh
# Records the AOT cache for the jar beside this script. The build, the release and Dockerfile.aot call it.
#   sh record-cache.sh JAVA CACHE [OPTION OF JAVA...]
# JAVA and CACHE are absolute paths, or JAVA is on the PATH. CACHE exists afterwards only if all went well.
set -eu
java=$1 cache=$2
shift 2
app=$(cd "$(dirname "$0")" && pwd)
work=$cache.training
limit=300 # seconds for each step; two cores need about 30
pid=

finish() {
  if [ -n "$pid" ]; then
    kill -KILL "$pid" 2>/dev/null || true
    wait "$pid" 2>/dev/null || true
  fi
  cd /
  rm -rf "$work"
}

fail() {
  cat log >&2
  echo "trefoil: no AOT cache was recorded, because $1. Its log is above." >&2
  exit 1
}

# Runs Java with the arguments after $1, which names the step. Java gets an empty environment and a
# new working directory, because a node reads its settings from both.
step() {
  name=$1
  shift
  env -i PATH="$PATH" LC_ALL=C.UTF-8 ${LD_LIBRARY_PATH:+"LD_LIBRARY_PATH=$LD_LIBRARY_PATH"} \
    "$java" -XX:Flags="$app/java.flags" -Xlog:aot=error "$@" >log 2>&1 &
  pid=$!
  seconds=0
  while kill -0 "$pid" 2>/dev/null; do
    [ "$seconds" -lt "$limit" ] || fail "$name did not end within $limit s"
    sleep 1
    seconds=$((seconds + 1))
  done
  code=0
  wait "$pid" || code=$?
  pid=
  [ "$code" -eq 0 ] || fail "$name ended with exit code $code"
}

trap finish EXIT
trap 'exit 1' HUP INT TERM
rm -rf "$cache" "$work"
mkdir "$work"
cd "$work"
# -XX:AOTCacheOutput would do both steps, but in a child process, and also after a failed training.
step "the training run" "$@" -XX:AOTMode=record -XX:AOTConfiguration=recorded \
  -jar "$app/quarkus-run.jar" aot-training --data "$work/data"
step "the writing of the cache" "$@" -XX:AOTMode=create -XX:AOTConfiguration=recorded -XX:AOTCache=cache \
  -jar "$app/quarkus-run.jar"
mv cache "$cache"
