# Sourced by mvnw, trefoil and .ci/run (POSIX sh): exports JAVA_HOME, a JDK of version 25 or newer.
# Keeps JAVA_HOME if it is one; else takes the lowest such version in the usual places; else gets one
# from conda-forge into the user's cache; else prints a command that gets one, and exits 1.
# TREFOIL_JDK_PLACES, folders separated by colons, replaces the places.
# An empty HOME, which the wrapper cannot do with, becomes the user's own.

# Prints the major version of the JDK in folder $1; 0 if it is none.
trefoil_jdk_version() {
  if [ -x "$1/bin/javac" ] && [ -r "$1/release" ]; then
    trefoil_version=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release")
  else
    trefoil_version=0
  fi
  echo "${trefoil_version:-0}"
}

# Prints every folder that may be a JDK, one a line.
trefoil_jdk_candidates() {
  trefoil_javac=$(command -v javac || true)
  if [ -z "${TREFOIL_JDK_PLACES-}" ] && [ -n "$trefoil_javac" ]; then
    trefoil_javac=$(readlink -f "$trefoil_javac" 2>/dev/null || echo "$trefoil_javac")
    echo "${trefoil_javac%/bin/javac}"
  fi
  trefoil_places=${TREFOIL_JDK_PLACES:-/usr/lib/jvm:/usr/java:/opt:/opt/java:/usr/local:\
${SDKMAN_DIR:-$HOME/.sdkman}/candidates/java:$HOME/.jdks:\
/Library/Java/JavaVirtualMachines:$HOME/Library/Java/JavaVirtualMachines}
  echo "$trefoil_places" | tr ':' '\n' | while IFS= read -r trefoil_place; do
    for trefoil_home in "$trefoil_place"/*/ "$trefoil_place"/*/Contents/Home/; do
      echo "${trefoil_home%/}"
    done
  done
}

# Prints the JDK of the lowest version that is 25 or newer; nothing if there is none.
trefoil_find_jdk() {
  trefoil_jdk_candidates | while IFS= read -r trefoil_home; do
    trefoil_found=$(trefoil_jdk_version "$trefoil_home")
    [ "$trefoil_found" -lt 25 ] || printf '%s\t%s\n' "$trefoil_found" "$trefoil_home"
  done | sort -s -n -k 1,1 | head -n 1 | cut -f 2-
}

# Prints the JDK in the user's cache. If there is none, a package manager that needs no root installs it.
trefoil_cached_jdk() {
  trefoil_cache=${XDG_CACHE_HOME:-$HOME/.cache}/trefoil
  if [ ! -f "$trefoil_cache/jdk-25/complete" ]; then
    trefoil_manager=$(command -v micromamba || command -v mamba || command -v conda) || return 0
    echo "trefoil: no JDK 25 here; ${trefoil_manager##*/} gets one into $trefoil_cache (500 MB on disk) ..." >&2
    rm -rf "$trefoil_cache/jdk-25"
    CONDA_PKGS_DIRS=$trefoil_cache/packages MAMBA_ROOT_PREFIX=$trefoil_cache/mamba "$trefoil_manager" create -y -q \
      -p "$trefoil_cache/jdk-25" --override-channels -c conda-forge openjdk=25 >&2 </dev/null || {
      echo "trefoil: ${trefoil_manager##*/} could not get it; is conda-forge reachable?" >&2
      return 0
    }
    rm -rf "$trefoil_cache/packages"
    # Like the system's own JDKs, it trusts what the system does, such as the proxy of a company.
    trefoil_trusted=$trefoil_cache/jdk-25/lib/jvm/lib/security/cacerts
    for trefoil_store in /etc/ssl/certs/java/cacerts /etc/pki/java/cacerts; do
      [ ! -r "$trefoil_store" ] || [ ! -e "$trefoil_trusted" ] || ln -sf "$trefoil_store" "$trefoil_trusted"
    done
    : >"$trefoil_cache/jdk-25/complete"
  fi
  [ "$(trefoil_jdk_version "$trefoil_cache/jdk-25/lib/jvm")" -lt 25 ] || echo "$trefoil_cache/jdk-25/lib/jvm"
}

# Prints a command that gets a JDK 25 on this system.
trefoil_jdk_advice() {
  if apt-cache show openjdk-25-jdk-headless >/dev/null 2>&1; then
    echo "sudo apt-get install openjdk-25-jdk-headless"
    return
  fi
  trefoil_platform=$(uname -sm | sed 's/^Linux /linux\//; s/^Darwin /mac\//; s/x86_64/x64/; s/arm64/aarch64/')
  echo "mkdir -p ~/.jdks && curl -fL" \
    "https://api.adoptium.net/v3/binary/latest/25/ga/$trefoil_platform/jdk/hotspot/normal/eclipse | tar -xz -C ~/.jdks"
}

if [ -z "${HOME-}" ]; then
  # A container's user may have no name, and its system no getent: neither is an error.
  HOME=$({ getent passwd "$(id -u)" || true; } 2>/dev/null | cut -d : -f 6)
  export HOME="${HOME:-${TMPDIR:-/tmp}}"
fi
if [ -z "${JAVA_HOME-}" ] || [ "$(trefoil_jdk_version "$JAVA_HOME")" -lt 25 ]; then
  JAVA_HOME=$(trefoil_find_jdk)
fi
[ -n "$JAVA_HOME" ] || JAVA_HOME=$(trefoil_cached_jdk)
if [ -z "$JAVA_HOME" ]; then
  echo "Trefoil needs a JDK 25 or newer and found none. Set JAVA_HOME to one, or run this and try again:" >&2
  echo "  $(trefoil_jdk_advice)" >&2
  exit 1
fi
export JAVA_HOME
