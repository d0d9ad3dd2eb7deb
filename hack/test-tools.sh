#!/usr/bin/env bash
# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Reports the tests that are skipped because a tool is missing. With the argument "install", it installs those
# tools instead, using apt-get, npm and conda-forge. The Makefile sets PYTHON and NODE_PATH.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

has_chromium() { command -v chromium >/dev/null; }
has_openssl() { command -v openssl >/dev/null; }
has_alertmanager() { command -v prometheus-alertmanager >/dev/null; }
has_flask() { "${PYTHON:-python3}" -c 'import flask' 2>/dev/null; }
has_express() { node -e 'require("express")' 2>/dev/null; }
has_standardwebhooks() { node -e 'require.resolve("standardwebhooks")' 2>/dev/null; }
has_oidc_provider() { node -e 'require.resolve("oidc-provider")' 2>/dev/null; }
has_axe() { node -e 'require.resolve("axe-core")' 2>/dev/null; }
has_node_modules() { has_express && has_standardwebhooks && has_oidc_provider && has_axe; }

if [[ ${1:-} != install ]]; then
  missing=()
  has_chromium || missing+=(chromium)
  has_openssl || missing+=(openssl)
  has_alertmanager || missing+=(alertmanager)
  has_flask || missing+=(flask)
  has_express || missing+=(express)
  has_standardwebhooks || missing+=(standardwebhooks)
  has_oidc_provider || missing+=(oidc-provider)
  has_axe || missing+=(axe-core)
  command -v jq >/dev/null || missing+=(jq)
  for tool in mailpit helm gitea ntfy; do
    [[ -x bin/$tool ]] || missing+=("$tool")
  done
  needs=''
  if ((${#missing[@]} > 0)); then
    printf -v tools '%s, ' "${missing[@]}"
    needs="${tools%, } (run make test-tools)"
  fi
  if [[ $(git rev-parse --is-shallow-repository 2>/dev/null) != false ]]; then
    needs+="${needs:+ or }the Git history (use a full clone)"
  fi
  [[ -z $needs ]] || echo "Skipped any tests that need $needs."
  exit
fi

can_install_packages() {
  command -v apt-get >/dev/null || return 1
  ((EUID != 0)) || return 0
  [[ ${CI:-} == true ]] || return 1 # Elsewhere, the user decides whether to use sudo.
  sudo --non-interactive true 2>/dev/null
}

# Debian's Node.js is too old.
if ! node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)' 2>/dev/null; then
  echo 'Install Node.js 26 or later, then run make test-tools again.' >&2
  exit 1
fi

packages=()
has_chromium || packages+=(chromium)
has_openssl || packages+=(openssl)
has_alertmanager || packages+=(prometheus-alertmanager)
has_flask || packages+=(python3-flask)
command -v jq >/dev/null || packages+=(jq)
command -v shellcheck >/dev/null || packages+=(shellcheck)
if ((${#packages[@]} > 0)); then
  if ! can_install_packages; then
    echo "Install these Debian packages or their equivalents, then run make test-tools again: ${packages[*]}" >&2
    exit 1
  fi
  # Only apt-get gets root, so that the user's tests can still write to bin and to Go's caches.
  as_root=(env DEBIAN_FRONTEND=noninteractive)
  if ((EUID != 0)); then
    as_root=(sudo "${as_root[@]}")
  fi
  "${as_root[@]}" apt-get update -qq
  "${as_root[@]}" apt-get install -qq --no-install-recommends "${packages[@]}" >/dev/null
fi
# npm removes the packages that a command does not name.
has_node_modules ||
  npm install --prefix bin --no-save --no-audit --no-fund --ignore-scripts \
    express@5.3.0 standardwebhooks@1.4.2 oidc-provider@9.17.0 axe-core@4.14.2

# Gitea and ntfy cannot be built with go install.
if [[ -n $(type -P micromamba mamba conda) ]]; then
  make --no-print-directory --silent bin/gitea bin/ntfy
fi

# Go would reuse the results of runs that skipped a test for lack of these tools.
go clean -testcache
