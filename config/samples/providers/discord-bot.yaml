# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Posts to a Discord channel as a bot. Create an application with a bot, add it to the server with the
# permission Send Messages, and put its token and the channel ID into the Secret.
#
# Unlike a webhook, the bot API remembers a nonce for a few minutes, so a retry within that time posts no second
# message. The expression escapes Markdown, disables mentions and keeps the message within 2,000 characters.
#
# As with any webhook, a replay is sent even if the due time has changed since.
apiVersion: v1
kind: Secret
metadata:
  name: discord-bot
stringData:
  url: https://discord.com/api/v10/channels/CHANNEL/messages
  authorization: Bot TOKEN
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: discord-bot
spec:
  type: Webhook
  idempotency: {mode: Keyed, window: 2m}
  leaseDuration: 20s # The retry after a lost response waits this long.
  webhook:
    urlFrom:
      secretKeyRef: {name: discord-bot, key: url}
    headers:
    - name: Authorization
      valueFrom:
        secretKeyRef: {name: discord-bot, key: authorization}
    - {name: User-Agent, value: "DiscordBot (https://github.com/workitem-operator/workitem-operator, 1)"}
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
        'allowed_mentions': {'parse': []},
        'nonce': event.data.shortID,
        'enforce_nonce': true
      }
