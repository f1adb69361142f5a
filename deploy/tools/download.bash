# shellcheck shell=bash
# Downloads programs without root: from the machine's distribution, or from conda-forge by name and checksum.
# A caller of `unpack_conda` defines `download_failed`.
#   QUORATE_CONDA_MIRROR   the address of a mirror of that channel

# Unpacks the first of the packages that apt can download, unless the folder exists. apt checks the signature.
unpack_deb() ( # FOLDER PACKAGE...
  [[ ! -d $1 ]] || exit 0
  local work
  mkdir -p "${1%/*}" && work=$(mktemp -d "${1%/*}/fetching.XXXXXX") || exit
  # shellcheck disable=SC2064  # the variable is gone by then
  trap "rm -rf ${work@Q}" EXIT
  if ! (cd "$work" && download_deb "${@:2}" && dpkg-deb --extract ./*.deb unpacked) &>"$work/log"; then
    echo "apt could not fetch $2: $(grep -m 1 'Failed to fetch' "$work/log" || tail -n 1 "$work/log")" >&2
    exit 1
  fi
  # A single rename, so that two concurrent runs leave one complete copy.
  mv -T "$work/unpacked" "$1" 2>/dev/null || [[ -d $1 ]]
)

# The machine's package lists may be missing or outdated, and only root can update them. So we keep lists of our own.
download_deb() { # PACKAGE...: into the current folder
  local own=${XDG_CACHE_HOME:-$HOME/.cache}/quorate/apt name
  local options=(-o "Dir::State::Lists=$own/lists" -o "Dir::Cache=$own")
  for name; do apt-get -qq download "$name" &>/dev/null && return; done
  mkdir -p "$own/lists/partial"
  # An unrelated source, or a hook that needs root, can fail an update that has fetched the list we need.
  flock "$own" apt-get -qq update "${options[@]}" || true
  for name; do apt-get -qq download "$name" "${options[@]}" && return; done
  return 1
}

unpack_conda() { # SUBDIR/FILE SHA256 FOLDER [MEMBER...]
  local url=${QUORATE_CONDA_MIRROR:-https://conda.anaconda.org/conda-forge}/$1 archive=$3/${1##*/}
  mkdir -p "$3"
  download_file "$url" "$archive" || download_failed "$url cannot be downloaded. $(download_advice)"
  require_checksum "$url" "$archive" "$2"
  tar_in "$archive" | tar --extract --no-same-owner --directory="$3" "${@:4}" \
    || download_failed "$url cannot be unpacked; is the disk full, or zstd missing?"
  rm -f "$archive" "$archive.tar.zst"
}

require_checksum() { # URL FILE SHA256
  echo "$3  $2" | sha256sum --check --status || download_failed "$1 does not have the checksum $3, so nothing of it is used."
}

# Older packages are plain tar files.
tar_in() { # ARCHIVE
  if [[ $1 != *.tar.bz2 ]]; then
    payload_of "$1" >"$1.tar.zst" && decompress "$1.tar.zst"
  elif command -v bzip2 >/dev/null; then
    bzip2 --decompress --stdout "$1"
  else
    "$apt_helper" cat-file "$1"
  fi
}

# A fresh Debian has neither curl nor zstd, but apt's helper can download and decompress.
apt_helper=/usr/lib/apt/apt-helper

download_file() { # URL FILE
  if command -v curl >/dev/null; then
    curl --fail --silent --show-error --location --connect-timeout 20 --speed-time 60 --output "$2" "$1"
  else
    "$apt_helper" -qq -o APT::Sandbox::User=root download-file "$1" "$2" >&2
  fi
}

download_advice() {
  if [[ -x $apt_helper && ! -s /etc/ssl/certs/ca-certificates.crt ]]; then
    echo 'This machine trusts no certificate authority: install ca-certificates.'
  else
    echo 'Is this machine offline? Set https_proxy, or QUORATE_CONDA_MIRROR to a mirror.'
  fi
}

decompress() { if command -v zstd >/dev/null; then zstd --decompress --stdout "$1"; else "$apt_helper" cat-file "$1"; fi; } # FILE

# A package is an uncompressed zip file. Each entry follows a 30-byte header, its name, and extra fields.
payload_of() { # ARCHIVE
  local at=0 size name extra
  while (($(number_in "$1" "$at" 4) == 0x04034b50)); do
    size=$(number_in "$1" $((at + 18)) 4) name=$(number_in "$1" $((at + 26)) 2) extra=$(number_in "$1" $((at + 28)) 2)
    ((size != 0xffffffff)) || size=$(number_in "$1" $((at + 30 + name + 4)) 8)
    if [[ $(bytes_of "$1" $((at + 30)) 4) == pkg- ]]; then bytes_of "$1" $((at + 30 + name + extra)) "$size"; fi
    at=$((at + 30 + name + extra + size))
  done
}

number_in() { od -An -tu"$3" -j "$2" -N "$3" "$1"; } # FILE OFFSET BYTES

bytes_of() { dd if="$1" iflag=skip_bytes,count_bytes skip=$(($2)) count=$(($3)) bs=1M status=none; } # FILE OFFSET BYTES
