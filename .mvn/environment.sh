# Sourced by mvnw (POSIX sh), with Maven's arguments: removes a node's settings from the environment.
# Quarkus would build some of them into the program, and a node's options of Java can keep Maven from starting.

# Prints the names of the variables that a node reads as settings. Those for images and native executables stay.
trefoil_settings() {
  env | sed -n 's/^\([A-Za-z_][A-Za-z0-9_]*\)=.*/\1/p' | grep -Ei '^(_[a-z]+_)?(trefoil|quarkus|smallrye|mp)_' |
    grep -Eiv '^quarkus_(container_image|jib|native)_' || true
}

# Prints the options in $1 that are system properties but no settings. Maven may need a proxy or a trust store.
trefoil_for_maven() {
  printf '%s\n' "$1" | grep -Eo "([^[:space:]\"']|\"[^\"]*\"|'[^']*')+" | grep '^-D' |
    grep -Ev '^-D(%[a-z]+\.)?(trefoil|quarkus|smallrye|mp)\.' | paste -s -d ' ' -
}

case " $* " in
  *" quarkus:dev "*) ;; # This runs the program, so the settings are meant for it.
  *)
    for trefoil_name in $(trefoil_settings); do
      unset "$trefoil_name"
    done
    for trefoil_name in JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do
      trefoil_kept=$(trefoil_for_maven "$(printenv "$trefoil_name")")
      unset "$trefoil_name"
      [ -z "$trefoil_kept" ] || export "$trefoil_name=$trefoil_kept"
    done
    ;;
esac
