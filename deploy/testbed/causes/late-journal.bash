# shellcheck shell=bash disable=SC2016,SC2034
# journald cannot tell the unit of a process that has ended. etcd 3.4 sends this error to journald's own socket.
about='etcd exits over a setting that is given twice, before journald has read its last line'
fault='stop; set_unit [Service] Environment=ETCD_SNAPSHOT_COUNT=5 ExecStart= "ExecStart=/usr/bin/etcd --snapshot-count=5"
  without_journald systemctl start "$unit"'
finding=setting-given-twice
by_hand='ETCD_SNAPSHOT_COUNT'
