# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

name: release
on:
  push:
    tags: ["v*.*.*"]

permissions: {}

jobs:
  ci:
    uses: ./.github/workflows/ci.yaml
    permissions:
      contents: read

  test-all:
    uses: ./.github/workflows/nightly.yaml
    permissions:
      contents: read

  vulnerabilities:
    uses: ./.github/workflows/vulnerabilities.yaml
    permissions:
      contents: read

  release:
    needs: [ci, test-all, vulnerabilities]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      attestations: write # for the provenance
      contents: write # for the GitHub release
      id-token: write # for keyless signing
      packages: write # for the image and the chart
    env:
      VERSION: ${{ github.ref_name }}
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        persist-credentials: false
    - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
      with:
        go-version: "1.27"
        check-latest: true
        cache: false # A release contains nothing that another job compiled.
    - id: build
      run: |
        digest=$(make --no-print-directory release VERSION="$VERSION")
        plugin=$(grep -oE 'sha256:[0-9a-f]{64}' bin/release/oci-plugin/index.json)
        registry=$(make --no-print-directory release-registry)
        printf '%s\n' "digest=$digest" "plugin=$plugin" "registry=$registry" >>"$GITHUB_OUTPUT"
    - run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GITHUB_TOKEN"
      env:
        GITHUB_TOKEN: ${{ github.token }}
    - run: make release-push release-sign VERSION="$VERSION"
    - uses: actions/attest-build-provenance@4d101475d8b20a2381f78447822ac1eab6504dd8 # v4.2.2
      if: ${{ !github.event.repository.private }}
      with:
        subject-name: ${{ steps.build.outputs.registry }}/manager
        subject-digest: ${{ steps.build.outputs.digest }}
        push-to-registry: true
    - uses: actions/attest-build-provenance@4d101475d8b20a2381f78447822ac1eab6504dd8 # v4.2.2
      if: ${{ !github.event.repository.private }}
      with:
        subject-name: ${{ steps.build.outputs.registry }}/kubectl-workitem
        subject-digest: ${{ steps.build.outputs.plugin }}
        push-to-registry: true
    - name: Report the skipped attestations
      if: github.event.repository.private
      run: echo "::notice::Skipped the build provenance, because GitHub attests a private repository only with Enterprise Cloud."
    - run: make release-page VERSION="$VERSION"
      env:
        GH_TOKEN: ${{ github.token }}
