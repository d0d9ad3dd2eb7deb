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
has_flask() { "$PYTHON" -c 'import flask' 2>/dev/null; }
has_express() { node -e 'require("express")' 2>/dev/null; }
has_oidc_provider() { node -e 'require.resolve("oidc-provider")' 2>/dev/null; }
has_axe() { node -e 'require.resolve("axe-core")' 2>/dev/null; }
has_node_modules() { has_express && has_oidc_provider && has_axe; }

if [[ ${1:-} != install ]]; then
  has_chromium || echo 'Skipped the browser tests: chromium is missing. Run make test-tools.'
  has_openssl || echo 'Skipped the TLS Secret test: openssl is missing. Run make test-tools.'
  has_alertmanager || echo 'Skipped the Alertmanager test: prometheus-alertmanager is missing. Run make test-tools.'
  has_flask || echo 'Skipped the Python receiver test: Flask is missing. Run make test-tools.'
  has_express || echo 'Skipped the Node.js receiver test: Express is missing. Run make test-tools.'
  has_oidc_provider || echo 'Skipped the single sign-on test: oidc-provider is missing. Run make test-tools.'
  has_axe || echo 'Skipped the accessibility tests: axe-core is missing. Run make test-tools.'
  [[ -x bin/mailpit ]] || echo 'Skipped the Mailpit test: bin/mailpit is missing. Run make test-tools.'
  [[ -x bin/helm ]] || echo 'Skipped the tests that move objects to Helm: bin/helm is missing. Run make test-tools.'
  command -v jq >/dev/null || echo 'Skipped the tests that transfer field ownership: jq is missing. Run make test-tools.'
  for server in gitea ntfy; do
    [[ -x bin/$server ]] || echo "Skipped the tests with $server: bin/$server is missing. Run make test-tools."
  done
  [[ $(git rev-parse --is-shallow-repository 2>/dev/null) == false ]] ||
    echo 'Skipped the tests that build an earlier commit: the git history is incomplete. Run git fetch --unshallow.'
  exit
fi

can_install_packages() {
  command -v apt-get >/dev/null || return 1
  ((EUID != 0)) || return 0
  [[ ${CI:-} == true ]] || return 1 # Elsewhere, the user decides whether to use sudo.
  sudo --non-interactive true 2>/dev/null
}

packages=()
has_chromium || packages+=(chromium)
has_openssl || packages+=(openssl)
has_alertmanager || packages+=(prometheus-alertmanager)
has_flask || packages+=(python3-flask)
command -v jq >/dev/null || packages+=(jq)
command -v shellcheck >/dev/null || packages+=(shellcheck)
has_node_modules || command -v npm >/dev/null || packages+=(npm)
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
  npm install --prefix bin --no-save --no-audit --no-fund --ignore-scripts express@5.1.0 oidc-provider@8.8.1 axe-core@4.14.1

# Gitea and ntfy cannot be built with go install.
if [[ -n $(type -P micromamba mamba conda) ]]; then
  make --no-print-directory --silent bin/gitea bin/ntfy
fi
