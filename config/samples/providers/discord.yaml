# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Posts to a Discord channel. In the channel settings, open Integrations > Webhooks, create a webhook, and
# copy its URL into the Secret. Keep ?wait=true at the end of the URL. Without it, Discord responds with 204
# even if it does not post the message.
#
# The expression escapes Markdown, and allowed_mentions disables mentions such as @everyone. It truncates the
# description, because Discord allows 2,000 characters per message. A retry can post a duplicate message;
# discord-bot.yaml avoids that.
#
# As with any webhook, a replay is sent even if the due time has changed since.
apiVersion: v1
kind: Secret
metadata:
  name: discord
stringData:
  url: https://discord.com/api/webhooks/ID/TOKEN?wait=true
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: discord
spec:
  type: Webhook
  webhook:
    urlFrom:
      secretKeyRef: {name: discord, key: url}
    format: Expression
    body: |-
      {
        'content':
          (event.data.headline + '\nDue ' + event.data.dueTime + '\n' +
            (event.data.description.size() > 350 ? event.data.description.substring(0, 350) + '…' : event.data.description))
            .replace('\\', '\\\\').replace('*', '\\*').replace('`', '\\`').replace('[', '\\[').replace('<', '\\<')
            .replace(' _', ' \\_').replace('\n_', '\n\\_').replace('~~', '\\~\\~').replace('||', '\\|\\|')
            .replace('# ', '\\# ').replace('> ', '\\> ')
          + (has(event.data.boardURL) && event.data.boardURL.size() <= 400 ? '\n<' + event.data.boardURL + '>'
            : has(event.data.links)
            ? [event.data.links[0].url.replace('<', '%3C').replace('>', '%3E')].map(url, url.size() <= 400 ? '\n<' + url + '>' : '')[0]
            : ''),
        'allowed_mentions': {'parse': []}
      }
