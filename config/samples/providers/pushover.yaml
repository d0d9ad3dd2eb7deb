# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Sends push notifications through Pushover. Register an application at pushover.net. Put its API token and
# your user or group key into the URL in the Secret.
#
# The expression truncates the description, because Pushover allows 1,024 characters per message. A retry can
# post a duplicate message.
#
# Pushover responds with 400 for a wrong token or key, and also for an invalid message. The provider therefore
# becomes not Ready only after three different notifications are rejected. When the monthly quota is used up,
# Pushover responds with 429 until the next month.
#
# As with any webhook, a replay is sent even if the due time has changed since.
apiVersion: v1
kind: Secret
metadata:
  name: pushover
stringData:
  url: https://api.pushover.net/1/messages.json?token=TOKEN&user=USER
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: pushover
spec:
  type: Webhook
  webhook:
    urlFrom:
      secretKeyRef: {name: pushover, key: url}
    format: Expression
    body: |-
      {
        'title': event.data.transition + ', due ' + event.data.dueTime,
        ?'url': event.data.boardURL.size() <= 512 ? event.data.?boardURL : optional.none(),
        'message': event.data.headline + '\n'
          + (event.data.description.size() > 170 ? event.data.description.substring(0, 170) + '…' : event.data.description)
          + (has(event.data.links) && event.data.links[0].url.size() <= 300 ? '\n' + event.data.links[0].url : '')
      }
