#!/usr/bin/env bash
# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Signs a pushed release with cosign: the images, their SBOMs, the chart and checksums.txt.
# Usage: sign.sh DIRECTORY REGISTRY [COSIGN_FLAG...]
# shellcheck source=hack/release/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
out=$1 image=$2/manager plugin=$2/kubectl-workitem chart=$2/charts/workitem-operator
shift 2

# read_digest LAYOUT prints the digest that was built. A tag in the registry could have been moved since.
read_digest() { grep -oE 'sha256:[0-9a-f]{64}' "$1/index.json"; }

# sign_image REPOSITORY LAYOUT SBOM_PREFIX COSIGN_FLAG...
sign_image() {
  local repository=$1 prefix=$3 index sbom slug
  index=$repository@$(read_digest "$out/$2")
  shift 3
  cosign sign --yes "$@" --recursive "$index"
  for sbom in "$out/$prefix"*.cdx.json; do
    slug=$(basename "${sbom##*/"$prefix"}" .cdx.json)
    cosign attest --yes "$@" --type cyclonedx --predicate "$sbom" "$repository@$(crane digest --platform "${slug//-//}" "$index")"
  done
}

sign_image "$image" oci sbom- "$@"
sign_image "$plugin" oci-plugin plugin-sbom- "$@"
cosign sign --yes "$@" "$chart@$(read_digest "$out/oci-chart")"
cosign sign-blob --yes "$@" --bundle "$out/checksums.txt.sigstore.json" "$out/checksums.txt"
