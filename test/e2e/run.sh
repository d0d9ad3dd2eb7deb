#!/usr/bin/env bash
# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Runs the in-cluster suite: `make test-e2e`. If no cluster is running, starts one with hack/cluster and stops it afterwards
# unless KEEP=1. WORKITEM_TEST_FULL=1 adds the slow tests and more load. With E2E_KUBECONFIG, images are loaded with
# the command in IMAGE_LOAD. Arguments are passed to go test.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

load=${IMAGE_LOAD:-kind load image-archive}
if [[ -z ${E2E_KUBECONFIG:-} ]]; then
  load='hack/cluster/cluster.sh load'
  if ! hack/cluster/cluster.sh kubeconfig &>/dev/null; then
    [[ -n ${KEEP:-} ]] || trap 'hack/cluster/cluster.sh down' EXIT
    hack/cluster/cluster.sh up
  fi
fi
KUBECONFIG=$(hack/cluster/cluster.sh kubeconfig)
KUBECTL=$(go run ./cmd/devplane assets)/kubectl
export KUBECONFIG KUBECTL HELM=$PWD/bin/helm PLUGIN=$PWD/bin/kubectl-workitem
go build -ldflags=-w -o "$PLUGIN" ./cmd/kubectl-workitem

architecture=$("$KUBECTL" get nodes -o 'jsonpath={.items[0].status.nodeInfo.architecture}')
# image DIRECTORY FLAGS... builds an image and loads it.
image() {
  make --no-print-directory image SBOM=false IMAGE_FLAGS="-platforms linux/$architecture -out $PWD/bin/$1 ${*:2}"
  $load "bin/$1/image-linux-$architecture.tar"
}

# previous prints the commit to upgrade from: E2E_PREVIOUS, or else the previous release, after which the baseline of the
# compatibility check is named.
previous() {
  local release=${E2E_PREVIOUS:-$(basename test/compatibility/testdata/*/)}
  git rev-parse --verify "$release^{commit}"
}

image e2e-manager
if [[ -n ${WORKITEM_TEST_FULL:-} ]]; then
  commit=$(previous) || { echo 'The history lacks the previous release; run git fetch --unshallow.' >&2; exit 1; }
  echo "upgrading from $(git log -1 --format='%h, %s' "$commit")"
  source=$PWD/bin/e2e-previous-source
  rm -rf "$source"
  mkdir -p "$source"
  git archive "$commit" | tar -x -C "$source"
  image e2e-previous -source "$source" -version previous -name ghcr.io/workitem-operator/manager:previous
fi
image e2e-plugin -package ./cmd/kubectl-workitem -name ghcr.io/workitem-operator/kubectl-workitem:dev
image e2e-receiver -package ./test/e2e/receiver -name workitem.dev/receiver:e2e

# Run in the package directory so that go test prints the results table even when the suite passes.
go -C test/e2e test -tags e2e -vet=off -count=1 -timeout 60m "$@"
