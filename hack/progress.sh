#!/usr/bin/env bash
# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Passes its input on, and prints the elapsed time until the input ends. The go command can be silent for minutes.
#
#   go build ./cmd/demo | hack/progress.sh 'building the demo'
set -euo pipefail

activity=${1:?usage: COMMAND | hack/progress.sh ACTIVITY}

# The last sleep outlives this script, so it must not keep the caller's output open.
while sleep 20 &>/dev/null; do
  echo "Still $activity ($SECONDS s)."
done >&2 &
ticker=$!
trap 'kill "$ticker" 2>/dev/null' EXIT

cat
