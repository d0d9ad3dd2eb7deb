#!/usr/bin/env bash
# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Builds a release and prints the image's digest. It replaces the output directory with the files of image.sh and:
#
#   install.yaml, crds.yaml            the manifests, which name the image by its digest
#   prometheus.yaml, grafana.yaml      the alerts and the dashboard
#   workitem-operator-VERSION.tgz      the Helm chart
#   oci-chart/                         the chart as an OCI layout
#   kubectl-workitem_OS_ARCH.tar.gz    the kubectl plugin (.zip for Windows)
#   oci-plugin/, plugin-*              the files of image.sh for the plugin's image
#   krew.yaml                          the plugin's krew manifest
#   notes.md                           the version's section of the changelog
#   checksums.txt                      the SHA-256 of each file
#
# This script writes the digest into the manifests and the chart, because ko resolve does not support charts and helm package
# cannot set an annotation. It writes the notes and the checksums, because GoReleaser takes its notes from commits instead of
# the changelog, and omits the krew manifest from its checksums.
#
# Usage: release.sh DIRECTORY IMAGE_REPOSITORY PLATFORMS PLUGIN_PLATFORMS
# shellcheck source=hack/release/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"
out=$1 repository=$2 platforms=$3 plugin_platforms=$4
plugin_repository=${repository%/*}/kubectl-workitem
# The registry that the files in dist name.
dist_registry=ghcr.io/workitem-operator

[[ $VERSION =~ ^v[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.-]+)?$ ]] || fail "VERSION is \"$VERSION\", but must have the form v1.2.3."
check_platforms "$plugin_platforms"

# replace PATTERN REPLACEMENT FILE prints a file with a replacement, and fails if the pattern does not occur.
replace() {
  grep -q "$1" "$3" || fail "$3 does not contain \"$1\"."
  sed "s|$1|$2|" "$3"
}

# copy_chart copies the chart to $work/chart, with this release's image repositories and links. The links name the tag,
# because a fork may have no branch named main.
copy_chart() {
  local file
  cp -R dist/chart "$work/chart"
  find dist/chart -type f | while read -r file; do
    sed -e "s|$dist_registry/manager|$repository|g" \
      -e "s|$dist_registry/kubectl-workitem|$plugin_repository|g" \
      -e "s|https://$MODULE/blob/main/|https://$MODULE/blob/$VERSION/|g" \
      -e "s|https://$MODULE|$REPOSITORY_URL|g" \
      "$file" >"$work/${file#dist/}"
  done
}

package_chart() {
  local version=${VERSION#v}
  local archive=$out/workitem-operator-$version.tgz
  replace '^annotations:$' "&\\"$'\n'"  workitem.dev/image-digest: $digest\\"$'\n'"  workitem.dev/plugin-image: $plugin_image" \
    "$work/chart/Chart.yaml" >"$work/Chart.yaml"
  mv "$work/Chart.yaml" "$work/chart"
  normalize_files "$work/chart"
  quietly helm package "$work/chart" --version "$version" --app-version "$VERSION" --destination "$out"
  # helm push records the file's time.
  normalize_files "$archive"
  start_registry
  quietly helm push --plain-http "$archive" "oci://$registry"
  save_layout "$registry/workitem-operator:$version" manifest "$out/oci-chart" "$version"
}

# build_plugin_image sets $plugin_image to the image's name with its digest.
build_plugin_image() {
  local name=$plugin_repository file
  plugin_image=$name@$(hack/release/image.sh -out "$work/plugin" -name "$name:$VERSION" -platforms "$platforms" -package ./cmd/kubectl-workitem)
  mv "$work/plugin/oci" "$out/oci-plugin"
  for file in "$work"/plugin/*; do
    mv "$file" "$out/plugin-${file##*/}"
  done
}

notes=$(hack/release/notes.sh "$VERSION" CHANGELOG.md)
digest=$(hack/release/image.sh -out "$out" -name "$repository:$VERSION" -platforms "$platforms")
build_plugin_image
hack/release/plugin.sh "$out" "$plugin_platforms" zip
copy_chart
package_chart
replace "$dist_registry/manager:dev" "$repository@$digest" dist/install.yaml >"$out/install.yaml"
cp dist/crds.yaml "$work"/chart/files/{prometheus,grafana}.yaml "$out"
printf '%s\n\n%s\n' "$notes" "The image is \`$repository@$digest\`, and that of the plugin is \`$plugin_image\`." >"$out/notes.md"
(cd "$out" && sha256sum -- *.*) >"$work/checksums.txt"
mv "$work/checksums.txt" "$out"
echo "$digest"
