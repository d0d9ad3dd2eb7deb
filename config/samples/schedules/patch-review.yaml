# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates a WorkItem for every second Monday, except on holidays. It notifies the provider ops-webhook
# from the basic samples. For details, see docs/guides/schedules.md.
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSchedule
metadata:
  name: patch-review
spec:
  recurrence:
    every: 2w
    # The first due day, which also sets the weekday. For another time than 09:00, write 2027-01-04T14:00.
    start: 2027-01-04
    exclude:
    - "2027-03-29"  # One day.
    - "12-24/01-01" # From 24 December to 1 January, every year.
    onExcluded: Skip
  timeZone: Europe/Berlin
  template:
    spec:
      title: Review pending security patches
      allDay: true
      assignee: sre-oncall
      notify:
      - providerName: ops-webhook
