# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates a WorkItem in the namespace platform for each domain that github.com/caarlos0/domain_exporter looks up. The item's
# class decides who is notified, and how early. See docs/guides/expiry-dates.md.
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSource
metadata:
  name: domains
spec:
  prometheus:
    # The exporter reports a number of days even if its lookup has failed.
    query: timestamp(domain_expiry_days) + domain_expiry_days * 86400 and domain_probe_success == 1
    identityLabels: [domain]
    # The exporter rounds down to whole days, so the result swings by 24 hours.
    tolerance: 25h
  itemNamespace: platform
  limitPerNamespace: 10000
  # The day before the result, so that 09:00 is before the expiry in every time zone.
  dueTimeExpression: string(timestamp(int(series.value)) - duration('24h')).substring(0, 10)
  dueAt: "09:00"
  titleExpression: "'Renew the domain ' + series.labels.domain"
  template:
    spec:
      allDay: true
