# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Posts to a Slack channel as a bot. Create a Slack app with the scope chat:write, copy its bot token into the
# Secret, and invite the bot to the channel. For details and incoming webhooks, see docs/providers/slack.md.
apiVersion: v1
kind: Secret
metadata:
  name: slack
stringData:
  token: xoxb-TOKEN
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: slack
spec:
  type: Slack
  # Post a final message when the item is no longer overdue.
  onEnd: Notify
  # List notifications that are due within 30 seconds in one message. See docs/guides/quiet-hours-and-grouping.md.
  # grouping:
  #   wait: 30s
  slack:
    # A channel ID, or a quoted name such as "#ops".
    channel: C0123456789
    tokenFrom:
      secretKeyRef: {name: slack, key: token}
