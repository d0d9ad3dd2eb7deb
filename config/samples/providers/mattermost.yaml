# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Posts to a Mattermost channel. Under Integrations, add an incoming webhook, and copy its URL into the
# Secret.
#
# The expression formats the title and description as a code block, which disables Markdown and mentions such
# as @channel. A retry can post a duplicate message; mattermost-bot.yaml avoids that.
#
# Mattermost responds with 400 for a deleted webhook, and also for an invalid message. The provider therefore
# becomes not Ready only after three different notifications are rejected.
#
# As with any webhook, a replay is sent even if the due time has changed since.
apiVersion: v1
kind: Secret
metadata:
  name: mattermost
stringData:
  url: https://mattermost.example.com/hooks/KEY
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: mattermost
spec:
  type: Webhook
  webhook:
    urlFrom:
      secretKeyRef: {name: mattermost, key: url}
    format: Expression
    body: |-
      {
        'text':
          'Due ' + event.data.dueTime + '\n\n    '
          + (event.data.headline + '\n\n' + event.data.description)
            .replace('\r\n', '\n').replace('\r', '\n').replace('\n', '\n    ')
          + (has(event.data.boardURL) && !event.data.digest ? '\n\n' + event.data.boardURL : '')
          + event.data.links.map(link, '\n\n' + link.url.replace('<', '%3C').replace('>', '%3E')).join()
      }
