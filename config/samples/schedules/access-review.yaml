# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates a WorkItem for a quarterly access review. It notifies the provider ops-webhook from the basic
# samples. For details, see docs/guides/schedules.md.
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSchedule
metadata:
  name: access-review
spec:
  # Due on the 15th of January, April, July and October, with a notification at 09:00.
  schedule: "0 9 15 1,4,7,10 *"
  timeZone: Europe/Berlin
  template:
    spec:
      title: Review access to the production cluster
      allDay: true
      assignee: sre-oncall
      notify:
      - providerName: ops-webhook
      # The schedule creates each item at the time of its first reminder.
      reminders:
      - before: 2w
