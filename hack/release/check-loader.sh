#!/usr/bin/env bash
# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Checks that the given command can load an image, so that make image-load fails before the build instead of after it.
set -euo pipefail

fail() {
  printf '%s\n' "$@" 'For any other cluster, run: make image-push deploy IMG=registry.example.com/workitem/manager:1' >&2
  exit 1
}

# The command may start with variable assignments.
while [[ ${1:-} == *=* ]]; do
  export "${1?}"
  shift
done
command -v "${1:-}" >/dev/null ||
  fail "The command ${1:-in IMAGE_LOAD} was not found. Install kind (https://kind.sigs.k8s.io) and run: kind create cluster"

# Other loaders, and kind with flags that select a cluster, report their own errors.
[[ $* == 'kind load image-archive' ]] || exit 0
clusters=$(kind get clusters) || fail 'kind cannot list its clusters. Check that Docker or Podman is running.'
name=${KIND_CLUSTER_NAME:-kind}
grep -qxF -- "$name" <<<"$clusters" ||
  fail "There is no kind cluster named $name. Run: kind create cluster" \
    ${clusters:+"Or set KIND_CLUSTER_NAME to one of: ${clusters//$'\n'/, }"}
