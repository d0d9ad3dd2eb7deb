# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Posts to a Mattermost channel as a bot. Under Integrations, add a bot account, add it to the channel, and put
# its token into the Secret. Set the channel's ID in the expression.
#
# Unlike a webhook, the posts API remembers pending_post_id, but only for 30 seconds. The timeout, the lease and
# the backoff are short, so that the first retry arrives within that time. The expression formats the title and
# description as a code block, which disables Markdown and mentions such as @channel.
#
# As with any webhook, a replay is sent even if the due time has changed since.
apiVersion: v1
kind: Secret
metadata:
  name: mattermost-bot
stringData:
  url: https://mattermost.example.com/api/v4/posts
  authorization: Bearer TOKEN
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: mattermost-bot
spec:
  type: Webhook
  idempotency: {mode: Keyed, window: 30s}
  timeout: 8s
  leaseDuration: 15s
  retry: {maxBackoff: 15s}
  webhook:
    urlFrom:
      secretKeyRef: {name: mattermost-bot, key: url}
    headers:
    - name: Authorization
      valueFrom:
        secretKeyRef: {name: mattermost-bot, key: authorization}
    format: Expression
    body: |-
      {
        'channel_id': 'CHANNEL',
        'pending_post_id': event.data.shortID,
        'message':
          'Due ' + event.data.dueTime + '\n\n    '
          + (event.data.headline + '\n\n'
            + (event.data.description.size() > 1000 ? event.data.description.substring(0, 1000) + '…' : event.data.description))
            .replace('\r\n', '\n').replace('\r', '\n').replace('\n', '\n    ')
          + (has(event.data.boardURL) && !event.data.digest ? '\n\n' + event.data.boardURL : '')
          + event.data.links.map(link, '\n\n' + link.url.replace('<', '%3C').replace('>', '%3E')).join()
      }
