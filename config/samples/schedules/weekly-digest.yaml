# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Sends a weekly list of the namespace's items that are overdue or due soon. It notifies the provider
# ops-webhook from the basic samples. For details, see docs/guides/digests.md.
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSchedule
metadata:
  name: weekly-digest
spec:
  # At 09:00 every Monday.
  schedule: "0 9 * * 1"
  timeZone: Europe/Berlin
  keepFinished: 8w
  digest:
    within: 30d
  template:
    spec:
      title: Weekly deadlines
      notify:
      - providerName: ops-webhook
