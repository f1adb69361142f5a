# shellcheck shell=bash disable=SC2016,SC2034
about='another process listens at port 2380'
fault='stop; systemd-run --quiet --unit=lab-squatter systemd-socket-activate --listen=0.0.0.0:2380 --accept /bin/true
  until ss -Htln "sport = :2380" | grep -q .; do sleep 0.1; done; start'
undo='systemctl stop lab-squatter'
finding=port-taken
by_hand='see what that process is'
