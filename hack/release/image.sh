#!/usr/bin/env bash
# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Builds a container image with ko, without a container engine, and prints its digest. It replaces the output
# directory with:
#
#   oci/                     the image for all platforms, as an OCI layout
#   image-OS-ARCH.tar        the image for one platform, in the format of docker save
#   sbom-OS-ARCH.cdx.json    its CycloneDX SBOM
#
# Flags, each followed by a value:
#
#   -name        the image's name and tag
#   -out         the output directory
#   -platforms   a comma-separated list such as linux/amd64,linux/arm64
#   -package     the command to build, by default ./cmd/manager
#   -source      another checkout to build it from
#   -sbom        false omits the SBOMs
#   -version, -commit, -time    replace VERSION, COMMIT and SOURCE_DATE_EPOCH
# shellcheck source=hack/release/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/common.sh"

name='' out=bin/image platforms=linux/amd64,linux/arm64 package=./cmd/manager checkout=$root sbom=true
while (($# > 0)); do
  [[ $1 != *=* ]] || set -- "${1%%=*}" "${1#*=}" "${@:2}"
  (($# > 1)) || fail "$1 needs a value. See the top of hack/release/image.sh for usage."
  case ${1/#--/-} in
    -name) name=$2 ;;
    -out) out=$2 ;;
    -platforms) platforms=$2 ;;
    -package) package=$2 ;;
    -source) checkout=$2 ;;
    -sbom) sbom=$2 ;;
    -version) VERSION=$2 ;;
    -commit) COMMIT=$2 ;;
    -time) SOURCE_DATE_EPOCH=$2 ;;
    *) fail "Unknown flag $1. See the top of hack/release/image.sh for usage." ;;
  esac
  shift 2
done
[[ ${name##*/} == *:* ]] || name+=:latest
# The first component is a registry host if it contains a dot or a colon. It can be an IPv6 address in brackets.
host_pattern='[][A-Za-z0-9_-]*[.:][][A-Za-z0-9._:-]*/'
[[ $name =~ ^($host_pattern)?[a-z0-9._/-]+:[A-Za-z0-9._-]+$ ]] ||
  fail "The image name \"$name\" must have the form repository:tag, with a lowercase repository path."
check_platforms "$platforms"
[[ ${SOURCE_DATE_EPOCH:-} =~ ^[0-9]+$ ]] || fail "Set -time or SOURCE_DATE_EPOCH to the commit's time, in seconds since 1970."
export VERSION COMMIT SOURCE_DATE_EPOCH
command=${package##*/}
metadata=(
  org.opencontainers.image.title=workitem-operator
  org.opencontainers.image.licenses=Apache-2.0
  "org.opencontainers.image.source=$REPOSITORY_URL"
  "org.opencontainers.image.version=$VERSION"
  "org.opencontainers.image.revision=$COMMIT"
)

# push_base pushes the base image. ko cannot build from scratch, and puts the binary in /ko-app, while the manifests
# run /manager. The base needs nothing else, because the manager embeds its CA certificates and time zone data.
push_base() {
  mkdir -p "$work/base/licenses"
  ln -s "ko-app/$command" "$work/base/$command"
  cp "$root/LICENSE" "$work/base/licenses"
  print_licenses "$package" linux >"$work/base/licenses/THIRD_PARTY_LICENSES"
  normalize_files "$work/base"
  local owner=(--owner=0 --group=0)
  [[ $(tar --version) != bsdtar* ]] || owner=(--uid=0 --gid=0)
  tar -c -f "$work/base.tar" -C "$work/base" --format=ustar "${owner[@]}" --numeric-owner --no-recursion \
    "$command" licenses licenses/LICENSE licenses/THIRD_PARTY_LICENSES
  quietly crane append --oci-empty-base --new_layer "$work/base.tar" --new_tag "$registry/base"
}

# build_image PLATFORM SLUG pushes $registry/image:SLUG and writes its archive.
build_image() {
  echo "Building $package for $1." >&2
  quietly crane mutate "$registry/base" --set-platform "$1" --tag "$registry/base:$2"
  KO_CONFIG_PATH=$root/hack/release/ko.yaml KO_DEFAULTBASEIMAGE=$registry/base:$2 KO_DOCKER_REPO=$registry/image \
    quietly ko build "$package" --bare --platform "$1" --tags "$2" --sbom none
  # ko annotates the image with the name of its base, whose random port would change the digest.
  # The user is numeric so that runAsNonRoot can verify it.
  quietly crane mutate "$registry/image:$2" --annotation org.opencontainers.image.base.name=scratch \
    --entrypoint "/$command" --user 65532:65532 --workdir / "${metadata[@]/#/--label=}"
  quietly crane mutate "$registry/image:$2" --tag "$name" --output "$out/image-$2.tar"
}

# write_sbom SLUG runs Syft, because ko writes only SPDX. Syft has no option for a reproducible serial number and time.
write_sbom() {
  SYFT_CHECK_FOR_APP_UPDATE=false SYFT_FORMAT_PRETTY=true SYFT_GOLANG_MAIN_MODULE_VERSION_FROM_CONTENTS=false \
    quietly syft scan "docker-archive:$out/image-$1.tar" --source-name "${name%:*}" --source-version "$VERSION" \
    --output "cyclonedx-json=$work/sbom.json"
  sed -e '/^  "serialNumber":/d' -e "s/^\(    \"timestamp\": \)\"[^\"]*\"/\1\"$(format_build_time)\"/" \
    "$work/sbom.json" >"$out/sbom-$1.cdx.json"
}

[[ $out == /* ]] || out=$root/$out
if [[ -n $(ls -A "$out" 2>/dev/null) && ! -d $out/oci ]]; then
  fail "$out would be replaced, but it is neither empty nor an earlier build. Choose another directory."
fi
rm -rf "$out"
mkdir -p "$out/oci"
cd "$checkout" || exit
start_registry
push_base
manifests=()
for platform in ${platforms//,/ }; do
  slug=${platform//\//-}
  build_image "$platform" "$slug"
  [[ $sbom == false ]] || write_sbom "$slug"
  manifests+=(--manifest "$registry/image:$slug")
done
quietly crane index append "${manifests[@]}" --tag "$registry/image:all"
# Registries show the index's annotations, which crane has no flag for.
index=$(crane manifest "$registry/image:all")
annotations=$(printf '"%s",' "${metadata[@]/=/\":\"}")
quietly crane edit manifest "$registry/image:all" <<<"${index%\}},\"annotations\":{${annotations%,}}}"
save_layout "$registry/image:all" index "$out/oci" "${name##*:}" "$name"
crane digest "$registry/image:all"
