# Saves all keys into VOLUME/NAME-TIME. Then it deletes all but the last KEEP backups of that name. Until it is
# complete, a backup is in VOLUME/NAME.unfinished, so one that fails never takes the place of a good one.
#   backup.sh VOLUME NAME KEEP
set -eu
volume=$1 name=$2 keep=$3

rm -rf "$volume/$name.unfinished"
trefoil backup "$volume/$name.unfinished"
folder=$volume/$name-$(date -u +%Y%m%dT%H%M%SZ)
mv "$volume/$name.unfinished" "$folder"
echo "The backup is in $folder."

set -- "$volume/$name"-[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9]T??????Z
while [ $# -gt "$keep" ]; do
  if [ "$1" != "$folder" ]; then
    echo "Deleting $1."
    rm -rf "$1"
  fi
  shift
done
