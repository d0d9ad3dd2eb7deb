# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Posts to a Google Chat space. In the menu of the space, open Apps & integrations > Webhooks, add a webhook,
# and copy its URL into the Secret.
#
# The expression sends a card, because Google Chat interprets *bold* and <users/all> in a text message. A card
# interprets only HTML, which the expression escapes.
#
# The Chat API discards a request whose requestId it knows. Google does not confirm that for webhooks, and
# states no window, so the provider does not claim mode: Keyed.
#
# As with any webhook, a replay is sent even if the due time has changed since.
apiVersion: v1
kind: Secret
metadata:
  name: google-chat
stringData:
  url: https://chat.googleapis.com/v1/spaces/SPACE/messages?key=KEY&token=TOKEN
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: google-chat
spec:
  type: Webhook
  idempotency: {dialect: UUID, queryParameter: requestId}
  webhook:
    urlFrom:
      secretKeyRef: {name: google-chat, key: url}
    format: Expression
    body: |-
      {
        'fallbackText': event.data.headline,
        'cardsV2': [{'card': {'sections': [{'widgets':
          [dyn({'textParagraph': {'text':
            (event.data.headline + '\nDue ' + event.data.dueTime + '\n\n' + event.data.description)
              .replace('&', '&amp;').replace('<', '&lt;').replace('>', '&gt;').replace('\n', '<br>')
          }})]
          + (has(event.data.boardURL) && !event.data.digest ? [dyn({'buttonList': {'buttons': [{
            'text': 'Open on the board', 'onClick': {'openLink': {'url': event.data.boardURL}}
          }]}})] : [])
          + event.data.links.map(link, dyn({'buttonList': {'buttons': [{
            'text': has(link.title) ? link.title : link.url, 'onClick': {'openLink': {'url': link.url}}
          }]}}))
        }]}}]
      }
