# shellcheck shell=bash
# Builds static etcd, etcdctl and etcdutl of any release from 3.5.0 on. Sourced by etcd-binary, which defines `refuse`.

build_etcd() { # VERSION FOLDER: builds at most once, even with concurrent callers
  [[ $1 =~ ^3\.([5-9]|[1-9][0-9])\.[0-9]+$ ]] \
    || refuse "etcd $1 cannot be built from Go modules: they have releases from 3.5.0 on, as in 3.6.17."
  [[ ! -x $2/etcd ]] || return 0
  mkdir -p "$(dirname "$2")"
  (
    flock 8
    [[ ! -x $2/etcd ]] || return 0
    command -v go >/dev/null || refuse "Go is needed to build etcd $1, once: install it (Debian and Ubuntu: golang-go) and call me again."
    printf 'building etcd %s (once, a minute or two)\n' "$1" >&2
    work=$(mktemp -d "$(dirname "$2")/building-etcd.XXXXXX")
    # shellcheck disable=SC2064  # expand this build's directory now
    trap "rm -rf '$work'" EXIT
    build_programs "$1" "$work" >"$work/log" 2>&1 || refuse "$(why_not_built "$1" "$work/log")"
    mv -T "$work/out" "$2"
  ) 8>"$2.lock"
}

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
