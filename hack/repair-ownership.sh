#!/usr/bin/env bash
# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Gives the fields that a restore owns to the field manager of a GitOps tool, so that its next sync can remove them. It
# leaves out user actions, which that sync would undo. See docs/operations/backup-and-restore.md.
set -euo pipefail

if [[ $# -ne 2 || -z $1 || -z $2 || $1 == -* ]]; then
  echo "usage: $0 MANAGER SELECTOR" >&2
  exit 2
fi
manager=$1
selector=$2

kubectl get workitemclasses,notificationproviders,workitemsources,workitemschedules,workitems -A -l "$selector" -o json --show-managed-fields |
jq -c --arg manager "$manager" '
  def restored: .manager == "workitem-restore" and .subresource == null;
  def applied: .manager == $manager and .operation == "Apply";
  .items[] | .metadata.managedFields as $all | ($all[]? | select(restored)) as $old
  | [.spec | "f:acknowledgement", "f:completion", "f:snoozedUntil", "f:rescheduled", "f:lastAction", "f:recentActions",
      (select(.lastAction) | "f:assignee"), (select(.completion or (.lastAction and .state == "Cancelled")) | "f:state")] as $actions
  | ($old.fieldsV1 | del(."f:spec"[$actions[]])) as $moved
  | {apiVersion, kind, metadata: (.metadata | {namespace, name, resourceVersion, managedFields: [
      ($all[] | select(restored or applied | not)),
      $old + {manager: $manager, operation: "Apply", fieldsV1: ((($all[] | select(applied).fieldsV1) // {}) * $moved)}]})}' |
while read -r patch; do kubectl patch --type=merge -p "$patch" -f - <<< "$patch"; done
