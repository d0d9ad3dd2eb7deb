#!/usr/bin/env bash
# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Gives the fields that the plugin or the board has defined to the field manager of a GitOps tool, so that its next sync
# can remove them. User actions keep their owner. It is safe to run it again. See docs/guides/moving-to-git.md.
set -euo pipefail

fail() {
  echo "error: $*" >&2
  exit 1
}

if [[ $# -lt 2 || $# -gt 3 || -z $1 || $1 == -* ]]; then
  echo "usage: $0 MANAGER MANIFESTS [NAMESPACE]" >&2
  exit 2
fi
manager=$1
manifests=$2
namespace=${3:-}
for tool in kubectl jq; do
  command -v "$tool" >/dev/null || fail "$tool is not on PATH; install it"
done

get() { kubectl get -f "$manifests" --namespace "$namespace" "$@"; }

# The manifests can have objects that the first sync will create.
objects=$(get --ignore-not-found -o json --show-managed-fields) || fail "cannot read the objects in $manifests"
missing=$(get 2>&1 >/dev/null | sed -n 's/^Error from server (NotFound)/warning/p') || true
if [[ -n $missing ]]; then
  echo "$missing" >&2
fi

found=$(printf '%s' "$objects" | jq -s '[.[] | (.items // [.])[] | select(.apiVersion | startswith("workitem.dev/"))] | length')
if [[ $found -eq 0 ]]; then
  fail "no item, provider or schedule in $manifests was found; check the context, and pass their namespace as the third argument"
fi
if [[ -z $namespace && $missing == *.workitem.dev* ]]; then
  fail "some objects were not found, so nothing was transferred; pass their namespace as the third argument," \
    "or leave them out if they are new"
fi

patches=$(printf '%s' "$objects" | jq -c --arg manager "$manager" '
  def definitions: .manager == "kubectl-workitem";
  def actions: .manager == "workitem-cli" and .operation == "Update";
  def applied: .manager == $manager and .operation == "Apply";
  def only($paths): . as $fields | reduce ($paths[] | select(. as $p | $fields | getpath($p))) as $p ({}; setpath($p; {}));
  (.items // [.])[] | (.metadata.managedFields // []) as $all | select(any($all[]; definitions or actions))
  | [["f:metadata", "f:labels", "f:workitem.dev/import"],
      ("last-imported", "retry-now" | ["f:metadata", "f:annotations", "f:workitem.dev/" + .]),
      (.spec | "acknowledgement", "completion", "snoozedUntil", "rescheduled", "lastAction", "recentActions", "suspend",
        (select(.lastAction) | "assignee"), (select(.state != "Active") | "state") | ["f:spec", "f:" + .])] as $kept
  | [$all[] | (select(definitions or applied).fieldsV1, (select(actions).fieldsV1 | delpaths($kept)))] as $moved
  | {apiVersion, kind, metadata: ((.metadata | {namespace, name, resourceVersion}) + {managedFields: [
      ($all[] | select(definitions or actions or applied | not)),
      ($all[] | select(actions) | .fieldsV1 |= only($kept)),
      {manager: $manager, operation: "Apply", apiVersion, fieldsType: "FieldsV1", fieldsV1: (reduce $moved[] as $f ({}; . * $f))}]})}')
if [[ -z $patches ]]; then
  echo "Nothing to transfer: the plugin and the board own no fields of these objects."
  exit 0
fi
while read -r patch; do
  kubectl patch --type=merge -p "$patch" -f - <<<"$patch" || fail "the transfer is incomplete; after a conflict, run it again"
done <<<"$patches"
