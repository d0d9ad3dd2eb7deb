# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Sends alerts to Prometheus Alertmanager. Replicas do not share alerts, so create one provider for each replica,
# with the address of its pod, and name all of them in spec.notify.
#
# If you run Prometheus, use the alerting rules instead: see docs/guides/alertmanager.md. This sample has limits:
#
# - WorkItemOverdue ends 48 hours after the last notification, even if the item is still overdue. Set repeatEvery to
#   1d or less on the items. An acknowledgement or an escalation to another provider still stops the repeats.
# - A restart of Alertmanager loses each alert until the item's next notification.
# - Deleting an item does not resolve its alerts. WorkItemDueSoon then fires until the due time.
#
# A reminder fires WorkItemDueSoon until the due time. The operator resolves both alerts when the item is
# completed, cancelled, rescheduled or snoozed. Alertmanager identifies an alert by its labels, so do not add a
# label that can change, such as the assignee or the priority: the alert would not be resolved.
apiVersion: v1
kind: Secret
metadata:
  name: alertmanager
stringData:
  url: https://alertmanager.example.com/api/v2/alerts
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: alertmanager
spec:
  type: Webhook
  onEnd: Notify
  webhook:
    urlFrom:
      secretKeyRef: {name: alertmanager, key: url}
    format: Expression
    body: |-
      {
        'Reminder': ['WorkItemDueSoon'],
        'Acknowledged': [],
        'Cleared': ['WorkItemDueSoon', 'WorkItemOverdue'],
        'Test': ['WorkItemTest']
      }[?event.data.transition].orValue(['WorkItemOverdue']).map(alertname, {
        'labels': {
          'alertname': alertname,
          'severity': alertname == 'WorkItemOverdue' ? 'warning' : 'info',
          'namespace': event.data.namespace,
          'workitem': event.data.name,
          'occurrence': string(event.data.occurrence),
          ?'cluster': event.data.?cluster
        },
        'annotations': {
          'summary': event.data.headline.replace('<', '<\u2060'),
          'description': event.data.description.replace('<', '<\u2060'),
          'due_time': event.data.dueTime,
          'priority': event.data.priority
        },
        ?'generatorURL': event.data.?boardURL,
        'startsAt': event.time,
        'endsAt':
          event.data.transition == 'Cleared' ? event.time :
          event.data.transition == 'Reminder' ? event.data.dueTime :
          string(timestamp(event.time) + duration(event.data.transition == 'Test' ? '2m' : '48h'))
      })
