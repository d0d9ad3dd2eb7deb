# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

name: vulnerabilities
on:
  pull_request:
  schedule:
  - cron: "17 5 * * *" # Advisories are published without any change to this repository.
  workflow_call:

permissions:
  contents: read

env:
  # The standard library is checked in the version that releases are built with.
  GOTOOLCHAIN: go1.26.8

jobs:
  govulncheck:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
    - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
      with:
        persist-credentials: false
    - run: make vulncheck
