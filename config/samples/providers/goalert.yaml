# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates alerts in GoAlert. Add a Generic API integration key to the service, and copy its URL into the
# Secret.
#
# All notifications of one occurrence have the same dedup key, so they open one alert. The operator resolves
# it when the item is completed, cancelled, rescheduled or snoozed.
#
# GoAlert truncates long summaries and renders the details as Markdown. The expression formats the description
# as a code block to keep it unchanged.
apiVersion: v1
kind: Secret
metadata:
  name: goalert
stringData:
  url: https://goalert.example.com/api/v2/generic/incoming?token=TOKEN
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: goalert
spec:
  type: Webhook
  onEnd: Notify
  onAcknowledge: Ignore # The expression would send an acknowledgement as an alert.
  webhook:
    urlFrom:
      secretKeyRef: {name: goalert, key: url}
    format: Expression
    body: |-
      {
        'dedup': event.data.transition == 'Test' ? event.id : event.data.uid + ':' + string(event.data.occurrence),
        'action': event.data.transition == 'Cleared' ? 'close' : '',
        'summary': event.data.headline,
        'details':
          'Due ' + event.data.dueTime + '\n\n    '
          + event.data.description.replace('\r\n', '\n').replace('\r', '\n').replace('\n', '\n    ')
          + (has(event.data.boardURL) && !event.data.digest ? '\n\n' + event.data.boardURL : '')
          + event.data.links.map(link, '\n\n' + link.url.replace('<', '%3C').replace('>', '%3E')).join()
      }
