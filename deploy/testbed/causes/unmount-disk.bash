# shellcheck shell=bash disable=SC2016,SC2034
about='the data lies on a disk that /etc/fstab names and nobody has mounted'
fault='stop; mkdir /srv/lab-disk; chown --reference="$data" /srv/lab-disk; chmod 700 /srv/lab-disk; mv "$data/member" /srv/lab-disk/
  echo "/srv/lab-disk $data none bind,noauto 0 0" >>/etc/fstab; systemctl daemon-reload; start'
undo='stop; [ ! "$data" -ef /srv/lab-disk ] || umount "$data"
  rm -rf "$data/member"; mv /srv/lab-disk/member "$data/"; rm -r /srv/lab-disk; sed -i "\,^/srv/lab-disk ,d" /etc/fstab'
finding=disk-not-mounted
cure='mount disk on 10.0.1.2'

check_cure() { lab ssh 2 sudo mountpoint /var/lib/etcd/default; }
