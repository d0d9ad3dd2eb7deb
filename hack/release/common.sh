# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Sourced by the release scripts. release.mk installs their tools and sets VERSION, COMMIT and SOURCE_DATE_EPOCH.
# shellcheck shell=bash
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
root=$PWD
PATH=$root/bin:$PATH

# Nothing in the caller's environment may change the bytes of an artifact.
umask 022
export TZ=UTC LC_ALL=C CGO_ENABLED=0 GOEXPERIMENT='' GOFIPS140=off GOAMD64=v1 GOARM64=v8.0 GOWORK=off
# With the compiler flags of the Makefile, the packages that the tests have compiled are reused.
export GOFLAGS='-buildvcs=false -gcflags=all=-dwarf=false'
export MODULE=github.com/workitem-operator/workitem-operator
# A fork keeps the module path, but its artifacts link to the fork. GitHub Actions sets both variables.
export REPOSITORY_URL=${GITHUB_SERVER_URL:-https://github.com}/${GITHUB_REPOSITORY:-${MODULE#github.com/}}

# GoReleaser archives only files inside the checkout.
mkdir -p bin
work=$(mktemp -d "$root/bin/.release.XXXXXX")
registry_pid=
trap '[[ -z $registry_pid ]] || kill "$registry_pid" 2>/dev/null || true; rm -rf "$work"' EXIT

fail() {
  echo "$*" >&2
  exit 1
}

# quietly COMMAND... shows the output of a command only if it fails.
quietly() {
  "$@" &>"$work/command.log" || fail "$1 failed: $(cat "$work/command.log")"
}

# check_platforms LIST rejects a mistyped platform before a long build starts and replaces the previous output.
# A variant, as in linux/arm/v7, is left to the build tool.
check_platforms() {
  local platform supported
  supported=$(go tool dist list)
  for platform in ${1//,/ }; do
    grep -qxF -- "$(cut -d/ -f1,2 <<<"$platform")" <<<"$supported" ||
      fail "Unknown platform \"$platform\". Run \"go tool dist list\" for the supported ones."
  done
}

# format_build_time prints SOURCE_DATE_EPOCH as RFC 3339, with GNU or BSD date.
format_build_time() {
  date -d "@$SOURCE_DATE_EPOCH" +%FT%TZ 2>/dev/null || date -r "$SOURCE_DATE_EPOCH" +%FT%TZ
}

# normalize_files DIRECTORY gives all files the same mode and time, whenever and however they were checked out.
normalize_files() {
  chmod -R u=rwX,go=rX "$1"
  find "$1" -exec touch -h -d "$(format_build_time)" {} +
}

# start_registry sets $registry to a temporary registry on the loopback interface. ko, crane and Helm read and
# write OCI artifacts only through a registry.
start_registry() {
  local port=
  : >"$work/registry.log"
  crane registry serve --address 127.0.0.1:0 &>"$work/registry.log" &
  registry_pid=$!
  until [[ -n $port ]]; do
    kill -0 "$registry_pid" 2>/dev/null || fail "The temporary registry did not start: $(cat "$work/registry.log")"
    sleep 0.1
    port=$(sed -n 's/.*serving on port //p' "$work/registry.log")
  done
  # shellcheck disable=SC2034 # The caller reads it.
  registry=127.0.0.1:$port
}

# save_layout REFERENCE KIND DIRECTORY TAG [NAME] saves an OCI "index" or "manifest" as a layout. It writes the layout's
# index itself, because crane can record only the temporary reference as the name.
save_layout() {
  local reference=$1 kind=$2 directory=$3 tag=$4 digest size
  local name_annotation=${5:+, \"io.containerd.image.name\": \"$5\"}
  quietly crane pull --format oci "$reference" "$directory"
  digest=$(crane digest "$reference")
  size=$(wc -c <"$directory/blobs/${digest/://}")
  cat >"$directory/index.json" <<JSON
{"schemaVersion": 2, "mediaType": "application/vnd.oci.image.index.v1+json", "manifests": [{
  "mediaType": "application/vnd.oci.image.$kind.v1+json", "digest": "$digest", "size": $((size)),
  "annotations": {"org.opencontainers.image.ref.name": "$tag"$name_annotation}
}]}
JSON
}

# print_licenses PACKAGE OS... prints the license texts of everything that is linked into a command.
print_licenses() {
  local package=$1 os file
  shift
  mkdir -p "$work/licenses/stdlib"
  for os; do
    GOOS=$os GOARCH=amd64 GOROOT=$(go env GOROOT) quietly go-licenses save "$package" --ignore "$MODULE" --force --save_path "$work/saved"
    cp -Rf "$work/saved/." "$work/licenses"
  done
  # Some distributions omit Go's license from GOROOT. The golang.org/x modules have the same one.
  cp "$(go list -m -f '{{.Dir}}' golang.org/x/sys)/LICENSE" "$work/licenses/stdlib"
  (cd "$work/licenses" && find . -type f | sort | while read -r file; do
    printf '===== %s =====\n\n%s\n\n' "${file#./}" "$(cat "$file")"
  done)
}
