# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

name: nightly
on:
  schedule:
  - cron: "17 2 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

env:
  GOTOOLCHAIN: go1.26.8

jobs:
  test-all:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
    - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
      with:
        fetch-depth: 0 # Upgrades are tested from earlier commits.
        persist-credentials: false
    # The e2e cluster needs root.
    - run: sudo env PATH="$PATH" GOTOOLCHAIN="$GOTOOLCHAIN" WORKITEM_TEST_REQUIRE_TOOLS=1 make test-all
