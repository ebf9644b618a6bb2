# shellcheck shell=bash
exec 3<>"/dev/tcp/127.0.0.1/$1" || exit 1
printf 'GET /q/health/ready HTTP/1.0\r\nHost: localhost\r\n\r\n' >&3
read -rt "$2" _ status _ <&3 || { echo "The node gives no answer within $2 s."; exit 1; }
[ "$status" != 200 ] || exit 0
IFS= read -rt "$2" -d '' answer <&3
reason='"reason": *"(([^"\]|\\.)*)"'
[[ $answer =~ $reason ]] && echo "${BASH_REMATCH[1]}" || echo "The node answers with status $status."
exit 1
