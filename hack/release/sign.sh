#!/usr/bin/env bash
# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Signs a pushed release with cosign: the image, its SBOMs, the chart and checksums.txt.
# Usage: sign.sh DIRECTORY REGISTRY [COSIGN_FLAG...]
# shellcheck source=hack/release/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
out=$1 image=$2/manager chart=$2/charts/workitem-operator
shift 2

# read_digest LAYOUT prints the digest that was built. A tag in the registry could have been moved since.
read_digest() { grep -oE 'sha256:[0-9a-f]{64}' "$1/index.json"; }

index=$image@$(read_digest "$out/oci")
cosign sign --yes "$@" --recursive "$index"
cosign sign --yes "$@" "$chart@$(read_digest "$out/oci-chart")"
for sbom in "$out"/sbom-*.cdx.json; do
  slug=$(basename "${sbom##*/sbom-}" .cdx.json)
  cosign attest --yes "$@" --type cyclonedx --predicate "$sbom" "$image@$(crane digest --platform "${slug//-//}" "$index")"
done
cosign sign-blob --yes "$@" --bundle "$out/checksums.txt.sigstore.json" "$out/checksums.txt"
