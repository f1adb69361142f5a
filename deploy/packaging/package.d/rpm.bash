# shellcheck shell=bash
# Packs the files of the .deb as an RPM. Sourced by deploy/packaging/package.

pack_rpm() { # FOLDER, as lay_system makes it
  mv "$1"/usr/share/zsh/{vendor-completions,site-functions}
  settle "$1"
  rpm_spec >"$work/quorate.spec"
  # The files stay as they are: a stripped library or a touched jar would not match the class archive.
  rpmbuild -bb --quiet --target "$(rpm_architecture)-linux" "$work/quorate.spec" --define "laid_out $1" \
    --define "_topdir $work/rpmbuild" --define "_rpmdir $out" --define '_rpmfilename %%{NAME}-%%{VERSION}-%%{RELEASE}.%%{ARCH}.rpm' \
    --define '__os_install_post %{nil}' --define 'debug_package %{nil}' --define '_build_id_links none' \
    --define '_binary_payload w6.zstdio' --define '_binary_filedigest_algorithm 8' \
    --define '_buildhost reproducible' --define 'use_source_date_epoch_as_buildtime 1' --define 'source_date_epoch_from_changelog 0' \
    >"$work/rpmbuild.log" 2>&1 || stop 1 "rpmbuild: $(<"$work/rpmbuild.log")"
}

rpm_architecture() { sed 's/amd64/x86_64/; s/arm64/aarch64/' <<<"$arch"; }

# It requires libraries and programs, not packages, because the distributions name those differently. The scripts are
# those of the .deb, with dpkg's arguments. The bot starts again only in posttrans, when the old jars are gone.
rpm_spec() {
  local scripts=$root/deploy/packaging/package.d
  cat <<SPEC
Name: quorate
Version: ${version//-/\~}
Release: 1
Summary: $summary
License: Apache-2.0
AutoReqProv: no
Requires: libc.so.6(GLIBC_$(needed_glibc))(64bit), libstdc++.so.6()(64bit), libz.so.1()(64bit), /usr/bin/cksum, /usr/bin/sed, /usr/sbin/useradd
Recommends: /usr/bin/ssh

%description
$description

%install
cp -a %{laid_out}/. %{buildroot}

%pre
if [ \$1 = 1 ]; then set -- install; else set -- upgrade; fi
$(tail -n +2 "$scripts/preinst")

%post
[ \$1 != 1 ] || echo "next: quorate rehearse, then sudo quorate init"

%posttrans
set -- configure quietly
$(tail -n +2 "$scripts/postinst")

%preun
[ \$1 != 0 ] || set -- remove
$(tail -n +2 "$scripts/prerm")

%postun
$(sed -n '/^warn_of_access()/,/^}/p' "$scripts/postrm")
[ \$1 != 0 ] || echo "The audit record and the etcd snapshots stay in /var/lib/quorate, and the keys in /etc/quorate."
[ \$1 != 0 ] || warn_of_access
[ ! -d /run/systemd/system ] || systemctl daemon-reload

%files
%dir /etc/quorate
%config(noreplace) /etc/quorate/quorate.yaml
/usr/bin/quorate
/usr/lib/quorate
/usr/lib/systemd/system/quorate.service
/usr/lib/sysusers.d/quorate.conf
/usr/share/bash-completion/completions/quorate
/usr/share/fish/vendor_completions.d/quorate.fish
/usr/share/zsh/site-functions/_quorate
%doc /usr/share/doc/quorate
%doc /usr/share/man/man1/quorate.1.gz
SPEC
}
