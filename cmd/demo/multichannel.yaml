# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# An item that notifies a webhook, a Slack channel and a mailbox. The last two are also notified when it is completed.
apiVersion: v1
kind: Secret
metadata:
  name: team-chat
stringData:
  token: ${TOKEN}
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: team-chat
spec:
  type: Slack
  slack:
    tokenFrom: {secretKeyRef: {name: team-chat, key: token}}
    channel: "#ops"
    apiURL: ${CHAT}/api/
  onEnd: Notify
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: ops-mail
spec:
  type: Email
  email:
    host: ${MAIL_HOST}
    port: ${MAIL_PORT}
    tls: {mode: None}
    from: Work items <work@example.com>
    to: [ops@example.com]
  onEnd: Notify
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata:
  name: renew-wildcard-certificate
spec:
  title: Renew the wildcard certificate
  description: |
    It expires on the 8th, and 14 services use it.
    The CA needs a day to sign.
  links:
  - {title: Runbook, url: "https://wiki.example.com/certificates"}
  dueTime: ${DUE}
  assignee: sre-oncall
  priority: High
  notify:
  - providerName: ops-webhook
  - providerName: team-chat
  - providerName: ops-mail
