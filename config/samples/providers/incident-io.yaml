# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates alerts in incident.io. Under Alerts, add an HTTP source, and copy its URL and token into the Secret.
#
# All notifications of one occurrence have the same deduplication_key, so they form one alert. The operator
# resolves it when the item is completed, cancelled, rescheduled or snoozed.
#
# incident.io responds with 202 before it routes the alert, so check incident.io if a page is missing. The
# expression formats the description as a code block to disable Markdown. The title can be forwarded to Slack,
# so the expression inserts an invisible character after each < to disable mentions.
apiVersion: v1
kind: Secret
metadata:
  name: incident-io
stringData:
  url: https://api.incident.io/v2/alert_events/http/SOURCE
  authorization: Bearer TOKEN
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: incident-io
spec:
  type: Webhook
  onEnd: Notify
  onAcknowledge: Ignore # The expression would send an acknowledgement as an alert.
  webhook:
    urlFrom:
      secretKeyRef: {name: incident-io, key: url}
    headers:
    - name: Authorization
      valueFrom:
        secretKeyRef: {name: incident-io, key: authorization}
    format: Expression
    body: |-
      {
        'deduplication_key': event.data.transition == 'Test' ? event.id : event.data.uid + ':' + string(event.data.occurrence),
        'status': event.data.transition == 'Cleared' ? 'resolved' : 'firing',
        'title': event.data.headline.replace('<', '<\u2060'),
        'description':
          'Due ' + event.data.dueTime + '\n\n    '
          + event.data.description.replace('\r\n', '\n').replace('\r', '\n').replace('\n', '\n    ')
          + (has(event.data.boardURL) && !event.data.digest ? '\n\n' + event.data.boardURL : '')
          + event.data.links.map(link, '\n\n' + link.url.replace('<', '%3C').replace('>', '%3E')).join(),
        'metadata': {
          'item': event.data.namespace + '/' + event.data.name,
          'assignee': event.data.assignee,
          'priority': event.data.priority
        }
      }
