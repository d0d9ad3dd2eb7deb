# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

name: ci
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        # Each job compiles the operator, so the short steps share one.
        steps: [verify chart compatibility demo, lint, test, features, deployment, e2e, race]
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        fetch-depth: 0 # Upgrades are tested from earlier commits.
        persist-credentials: false
    - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
      with:
        go-version: "1.27"
        check-latest: true
        cache: false # The next step uses root's caches.
    - uses: actions/setup-node@949feb2413d6458794dcd2491c4babbbce0c15c1 # v7.1.0
      with:
        node-version: "26"
    # GitHub guarantees only 14 GB of free disk space, and the e2e step compiles Kubernetes.
    - run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet
    # The e2e cluster needs root.
    - run: sudo env PATH="$PATH" REQUIRE_E2E=1 .ci/run tools ${{ matrix.steps }}

  integration:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        kubernetes: ["1.30", "1.37"] # The oldest supported version and the newest pinned one.
    env:
      ENVTEST_K8S_VERSION: ${{ matrix.kubernetes }}
      WORKITEM_TEST_REQUIRE_TOOLS: "1"
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with:
        fetch-depth: 0
        persist-credentials: false
    - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
      with:
        go-version: "1.27"
        check-latest: true
    - uses: actions/setup-node@949feb2413d6458794dcd2491c4babbbce0c15c1 # v7.1.0
      with:
        node-version: "26"
    - run: make test-tools
    # The sandbox of the runner's Chromium needs user namespaces.
    - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
    - run: make test-integration
