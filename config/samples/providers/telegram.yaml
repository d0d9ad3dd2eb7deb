# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Posts to a Telegram chat, group or channel. Create a bot with @BotFather and add it to the chat. Put the bot
# token and the chat ID into the URL in the Secret.
#
# The message is plain text, but @name still mentions the member with that name. The expression truncates the
# description, because Telegram allows 4,096 characters per message. A retry can post a duplicate message.
#
# Telegram responds with 400 for an unknown chat, and also for an invalid message. The provider therefore
# becomes not Ready only after three different notifications are rejected.
#
# As with any webhook, a replay is sent even if the due time has changed since.
apiVersion: v1
kind: Secret
metadata:
  name: telegram
stringData:
  url: https://api.telegram.org/botTOKEN/sendMessage?chat_id=CHAT
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: telegram
spec:
  type: Webhook
  webhook:
    urlFrom:
      secretKeyRef: {name: telegram, key: url}
    format: Expression
    body: |-
      {
        'text':
          event.data.headline + '\nDue ' + event.data.dueTime + '\n\n'
          + (event.data.description.size() > 700 ? event.data.description.substring(0, 700) + '…' : event.data.description)
          + (has(event.data.boardURL) && !event.data.digest ? '\n\n' + event.data.boardURL : '')
          + (has(event.data.links) ? '\n\n' + event.data.links[0].url : ''),
        'link_preview_options': {'is_disabled': true}
      }
