#!/usr/bin/env bash
# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Installs a tool from hack/tools/versions.txt as bin/NAME. It comes from conda-forge if micromamba, mamba or
# conda is on PATH, and is compiled otherwise.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

name=${1:?usage: hack/install-tool.sh NAME}
if ! read -r _ version conda_package go_package < <(awk -v name="$name" '$1 == name' hack/tools/versions.txt); then
  echo "hack/tools/versions.txt does not list $name." >&2
  exit 1
fi

mkdir -p bin
staging=$(mktemp -d "$PWD/bin/staging.XXXXXX")
trap 'rm -rf "$staging"' EXIT

install_from_conda() {
  local conda
  [[ $conda_package != - ]] || return
  conda=$(type -P micromamba || type -P mamba || type -P conda) || return
  # These are self-contained Go programs. Some packages depend on a Go toolchain, which is already installed.
  "$conda" create --yes --quiet --no-deps --override-channels --channel conda-forge \
    --prefix "$staging/env" "$conda_package==$version" >&2 &&
    cp "$staging/env/bin/$name" "$staging/$name"
}

if install_from_conda; then
  origin='conda-forge'
elif [[ $go_package == - ]]; then
  echo "Cannot install $name $version from conda-forge. Install micromamba, or copy $name to bin/$name." >&2
  exit 1
else
  origin=source
  echo "Compiling $name $version, which can take several minutes." >&2
  GOBIN=$staging CGO_ENABLED=0 GOOS='' GOARCH='' go install "$go_package@v$version"
fi
mv "$staging/$name" "bin/$name"
echo "Installed $name $version from $origin as bin/$name." >&2
