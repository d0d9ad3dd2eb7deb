# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Publishes to an ntfy topic, on ntfy.sh or your own server. Create an access token with write access to the
# topic and put it into the Secret. Set the topic in the expression, and restrict who can subscribe to it.
#
# The item's priority becomes the message's priority, and follow-ups are silent. The expression truncates the
# description, because ntfy converts messages over 4,096 bytes to attachments. ntfy responds with 200 even if
# the topic has no subscribers. A retry can post a duplicate message.
#
# As with any webhook, a replay is sent even if the due time has changed since.
apiVersion: v1
kind: Secret
metadata:
  name: ntfy
stringData:
  url: https://ntfy.sh/
  authorization: Bearer TOKEN
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: ntfy
spec:
  type: Webhook
  webhook:
    urlFrom:
      secretKeyRef: {name: ntfy, key: url}
    headers:
    - name: Authorization
      valueFrom:
        secretKeyRef: {name: ntfy, key: authorization}
    format: Expression
    body: |-
      {
        'topic': 'TOPIC',
        'title': 'Work items',
        'priority': event.data.transition in ['Acknowledged', 'Cleared']
          ? 2 : {'Low': 2, 'Normal': 3, 'High': 4, 'Critical': 5}[event.data.priority],
        ?'click': event.data.?boardURL,
        'message':
          event.data.headline + '\nDue ' + event.data.dueTime + '\n\n'
          + (event.data.description.size() > 300 ? event.data.description.substring(0, 300) + '…' : event.data.description)
          + (has(event.data.links) ? '\n\n' + event.data.links[0].url : '')
      }
