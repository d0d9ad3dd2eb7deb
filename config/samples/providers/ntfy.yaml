# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Publishes to an ntfy topic, on ntfy.sh or your own server. Put the topic name into the URL in the Secret.
# Anyone who knows the name can subscribe, so choose one that is hard to guess.
#
# The expression returns a string, which the operator sends as text/plain. It truncates the description,
# because ntfy converts messages over 4,096 bytes to attachments. ntfy responds with 200 even if the topic has
# no subscribers. A retry can post a duplicate message.
apiVersion: v1
kind: Secret
metadata:
  name: ntfy
stringData:
  url: https://ntfy.sh/TOPIC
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
    - {name: Title, value: Work items}
    format: Expression
    body: |-
      event.data.headline + '\nDue ' + event.data.dueTime + '\n\n'
      + (event.data.description.size() > 300 ? event.data.description.substring(0, 300) + '…' : event.data.description)
      + (has(event.data.links) ? '\n\n' + event.data.links[0].url : '')
