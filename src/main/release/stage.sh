#!/usr/bin/env bash
# Lays out the files of a release under target/release. `./mvnw package -Prelease` calls it, and packs them.
#   stage.sh VERSION java|native JDK
set -euo pipefail
version=$1 program=$2 jdk=$3
stage=$PWD/target/release/trefoil-$version

rm -rf target/release
mkdir -p "$stage"/{bin,share/systemd,share/completions}
cp -R LICENSE NOTICE CHANGELOG.md SECURITY.md compose.yaml docs "$stage"
cp src/main/release/README.md "$stage"
cp src/main/resources/systemd/trefoil.service "$stage/share/systemd"
[ ! -f target/sbom.json ] || cp target/sbom.json "$stage/share"

if [ "$program" = native ]; then
  cp "target/trefoil-$version-runner" "$stage/bin/trefoil"
else
  cp trefoil "$stage/bin"
  cp -R target/quarkus-app "$stage/lib"
  rm -f "$stage"/lib/app.aot*
  # Whole seconds: the cache below fits only jars with the times that they had, and tar keeps no more.
  find "$stage/lib" -type f -exec touch -t "$(date +%Y%m%d%H%M)" {} +
  if [ -d "$jdk/jmods" ] || [[ $("$jdk/bin/jlink" --help) == *"run-time image enabled"* ]]; then
    "$jdk/bin/jlink" --output "$stage/runtime" --no-header-files --no-man-pages --add-modules \
      java.se,jdk.jcmd,jdk.jfr,jdk.management,jdk.naming.dns,jdk.net,jdk.unsupported,jdk.zipfs
  else
    echo "jlink cannot make a small runtime from $jdk, so the archive gets all of its modules." >&2
    mkdir "$stage/runtime"
    cp -RL "$jdk"/{bin,conf,legal,lib,release} "$stage/runtime"
    rm -f "$stage"/runtime/lib/{src.zip,ct.sym,server/classes*.jsa}
  fi
  # A start-up cache fits only the Java that recorded it. Without machine code, it fits any processor.
  sh "$stage/lib/record-cache.sh" "$stage/runtime/bin/java" "$stage/lib/app.aot" \
    --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -XX:+UseSerialGC -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching
fi

"$stage/bin/trefoil" completion >"$stage/share/completions/trefoil.bash"

cd "$stage"
sum=(sha256sum)
command -v sha256sum >/dev/null || sum=(shasum -a 256)
find . -type f -exec "${sum[@]}" {} + | sort -k 2 >../SHA256SUMS
mv ../SHA256SUMS .
