#!/usr/bin/env bash
# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Builds the kubectl plugin's archives and its krew manifest with GoReleaser.
# Usage: plugin.sh DIRECTORY PLATFORMS WINDOWS_FORMAT
# shellcheck source=hack/release/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
out=$1 platforms=${2// /,} windows_format=$3
check_platforms "$platforms"

echo "Building the kubectl plugin for $platforms." >&2
BUILD_TIME=$(format_build_time)
export BUILD_TIME THIRD_PARTY_LICENSES=${work#"$root/"}/THIRD_PARTY_LICENSES
# shellcheck disable=SC2046 # One argument for each operating system.
print_licenses ./cmd/kubectl-workitem $(tr , '\n' <<<"$platforms" | cut -d/ -f1 | sort -u) >"$THIRD_PARTY_LICENSES"
sed -e "s|@DIST@|$work/dist|" -e "s|\"@TARGETS@\"|${platforms//\//_}|" -e "s|@WINDOWS_FORMAT@|$windows_format|" \
  hack/release/goreleaser.yaml >"$work/goreleaser.yaml"
# A snapshot needs no git tag and publishes nothing.
goreleaser release --snapshot --timeout 2h --config "$work/goreleaser.yaml" >&2

mkdir -p "$out"
find "$work/dist" -maxdepth 1 -type f -name 'kubectl-workitem_*' -exec cp {} "$out" \;
cp "$work/dist/krew/workitem.yaml" "$out/krew.yaml"
