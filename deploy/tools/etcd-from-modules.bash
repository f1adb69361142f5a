# shellcheck shell=bash
# Builds static etcd, etcdctl and etcdutl of any release from 3.5.0 on, and gets etcd and etcdctl of a few old ones.
# Sourced by etcd-binary, which defines `refuse`.

# The build and the checksum of each static release that conda-forge has.
declare -A conda_etcd=(
  [3.1.16]='0 ea1b9b18e3b1896c926fd34c9c6ea52a30aa762b2bc0009f43c5698727878912'
  [3.2.21]='0 f677cc36079365a45b069cdbf8579f4f891ee302fe5fa47f33bfaf9941602d68'
  [3.3.11]='h81701ea_1000 2db408ab3ba5cf66497763763c2451918df606f2131dfb9b0a4ff2bfc6696f31'
)

build_etcd() { # VERSION FOLDER: builds at most once, even with concurrent callers
  local make=build_release
  case $1 in
    2.3.8) make=build_etcd_2 ;;
    3.1.16 | 3.2.21 | 3.3.11) make=unpack_release ;;
    *) [[ $1 =~ ^3\.([5-9]|[1-9][0-9])\.[0-9]+$ ]] \
      || refuse "I cannot get etcd $1. I have 2.3.8, 3.1.16, 3.2.21, 3.3.11, and the releases from 3.5.0 on, as in 3.6.17." ;;
  esac
  [[ ! -x $2/etcd ]] || return 0
  mkdir -p "$(dirname "$2")"
  (
    flock 8
    [[ ! -x $2/etcd ]] || return 0
    work=$(mktemp -d "$(dirname "$2")/building-etcd.XXXXXX")
    # shellcheck disable=SC2064  # expand this build's directory now
    trap "rm -rf '$work'" EXIT
    "$make" "$1" "$work"
    mv -T "$work/out" "$2"
  ) 8>"$2.lock"
}

# These three leave the programs in FOLDER/out.
build_release() { # VERSION FOLDER
  command -v go >/dev/null || refuse "Go is needed to build etcd $1, once: install it (Debian and Ubuntu: golang-go) and call me again."
  printf 'building etcd %s (once, a minute or two)\n' "$1" >&2
  build_programs "$1" "$2" >"$2/log" 2>&1 || refuse "$(why_not_built "$1" "$2/log")"
}

# Built with a current Go, these programs panic at their start.
build_etcd_2() { # VERSION FOLDER
  local part goroot=$2/go/usr/lib/go-1.19
  printf 'building etcd %s (once, a minute or two)\n' "$1" >&2
  for part in go src; do
    unpack_deb "$2/$part" "golang-1.19-$part" || refuse "etcd $1 needs the package golang-1.19-$part, which Debian 12 has."
  done
  cp --archive --link "$2/src/usr" "$2/go/"
  GOROOT=$goroot GOBIN=$2/out CGO_ENABLED=0 "$goroot/bin/go" install -trimpath github.com/coreos/etcd{,/etcdctl}"@v$1+incompatible" \
    >"$2/log" 2>&1 || refuse "$(why_not_built "$1" "$2/log")"
}

unpack_release() { # VERSION FOLDER
  [[ $(uname -m) == x86_64 ]] || refuse "I fetch etcd $1 for amd64 only."
  unpack_conda "linux-64/etcd-$1-${conda_etcd[$1]% *}.tar.bz2" "${conda_etcd[$1]#* }" "$2" bin/etcd bin/etcdctl
  mv "$2/bin" "$2/out"
}

download_failed() { refuse "$1"; }

build_programs() { # VERSION FOLDER
  local modules=go.etcd.io/etcd part
  cd "$2" || return
  printf 'module etcd-for-quorate\n' >go.mod
  # `go get` keeps only the modules that some file imports.
  cat >programs.go <<'GO'
//go:build programs

package programs

import (
	_ "go.etcd.io/etcd/etcdctl/v3/ctlv3"
	_ "go.etcd.io/etcd/etcdutl/v3/etcdutl"
	_ "go.etcd.io/etcd/server/v3/etcdmain"
)
GO
  go get "$modules/server/v3@v$1" "$modules/etcdctl/v3@v$1" "$modules/etcdutl/v3@v$1" || return
  for part in server:etcd etcdctl:etcdctl etcdutl:etcdutl; do
    CGO_ENABLED=0 go build -trimpath -ldflags='-s -w' -o "out/${part#*:}" "$modules/${part%%:*}/v3" || return
  done
}

why_not_built() { # VERSION LOG
  case $(<"$2") in
    *'no such host'* | *'connection refused'* | *'i/o timeout'* | *'network is unreachable'* | *'server misbehaving'* | *'GOPROXY=off'*)
      echo "etcd $1 is not in the cache yet, and its Go modules cannot be downloaded now; with a way to a module proxy (GOPROXY), call me again." ;;
    *'unknown revision'* | *'404 Not Found'* | *'403 Forbidden'*) echo "The Go modules have no etcd $1." ;;
    *'requires go >='*) echo "etcd $1 needs a newer Go: $(grep -m1 -o 'requires go >= [0-9.]*' "$2"), and this is $(go env GOVERSION)." ;;
    *) echo "etcd $1 could not be built: $(tail -n 1 "$2")" ;;
  esac
}
