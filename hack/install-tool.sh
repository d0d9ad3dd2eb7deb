#!/usr/bin/env bash
# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Installs a tool from hack/tools/versions.txt as bin/NAME. It comes from conda-forge if micromamba, mamba or
# conda is on PATH, and is compiled otherwise. All checkouts share a copy in the user's cache directory.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

name=${1:?usage: hack/install-tool.sh NAME}
if ! read -r _ version conda_package go_package < <(awk -v name="$name" '$1 == name' hack/tools/versions.txt); then
  echo "hack/tools/versions.txt does not list $name." >&2
  exit 1
fi

cache=${XDG_CACHE_HOME:-$HOME/.cache}/workitem-operator/tools
cached=$cache/$name-$version-$(uname -s)-$(uname -m)
mkdir -p bin "$cache"
staging=$(mktemp -d "$cache/staging.XXXXXX")
unfinished=bin/$name.$$
trap 'rm -rf "$staging" "$unfinished"' EXIT

install_from_conda() {
  local conda
  [[ $conda_package != - ]] || return
  conda=$(type -P micromamba || type -P mamba || type -P conda) || return
  # These are self-contained Go programs. Some packages depend on a Go toolchain, which is already installed.
  "$conda" create --yes --quiet --no-deps --override-channels --channel conda-forge \
    --prefix "$staging/env" "$conda_package==$version" &&
    cp "$staging/env/bin/$name" "$staging/$name"
}

install_from_source() {
  [[ $go_package != - ]] || return
  echo "Compiling $name $version, which can take several minutes." >&2
  GOBIN=$staging CGO_ENABLED=0 GOOS='' GOARCH='' go install "$go_package@v$version" | hack/progress.sh "compiling $name"
}

if [[ -x $cached ]]; then
  origin=$cache
elif install_from_conda &>"$staging/conda.log"; then
  origin='conda-forge'
  mv "$staging/$name" "$cached"
elif install_from_source; then
  origin=source
  mv "$staging/$name" "$cached"
else
  cat "$staging/conda.log" >&2
  echo "Cannot install $name $version. Check that micromamba is installed and online, or copy $name to bin/$name." >&2
  exit 1
fi
# make would take an interrupted copy for the tool.
cp "$cached" "$unfinished"
mv "$unfinished" "bin/$name"
echo "Installed $name $version from $origin as bin/$name." >&2
