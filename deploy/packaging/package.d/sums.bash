# shellcheck shell=bash
# Checksums and signatures of the packages. Sourced by deploy/packaging/package.

# Fails before the long build, if it would fail after it.
check_signing_key() { # KEY
  command -v gpg >/dev/null || stop 2 "--sign needs gpg (Debian's package is gnupg)."
  ! command -v rpmbuild >/dev/null || command -v rpmsign >/dev/null || stop 2 "--sign needs rpmsign for the RPM (package rpm-sign)."
  gpg --list-secret-keys -- "$1" >/dev/null || stop 2 "gpg has no secret key '$1'. List yours with: gpg --list-secret-keys"
}

# This changes the file, so it comes before the checksums.
sign_rpm() { # FILE KEY
  rpmsign --addsign --define "__gpg $(command -v gpg)" --define "_gpg_name $2" "$1" >/dev/null || stop 1 "rpmsign could not sign $1."
}

# Writes SHA256SUMS and, with a key, SHA256SUMS.asc. The signature of an earlier build never stays.
write_sums() { # FOLDER VERSION [KEY]
  rm -f "$1/SHA256SUMS.asc"
  (cd "$1" && sha256sum quorate?"$2"* | tee SHA256SUMS)
  [[ -z ${3:-} ]] || gpg --local-user "$3" --armor --detach-sign --output "$1/SHA256SUMS.asc" "$1/SHA256SUMS" \
    || stop 1 "gpg could not sign SHA256SUMS with the key '$3'."
}
