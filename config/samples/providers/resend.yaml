# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Sends email through Resend. Create an API key with sending access and put it into the Secret. Set the sender
# and the recipient in the expression. The sender's domain must be verified in Resend.
#
# Resend remembers the Idempotency-Key header for 24 hours, so a retry sends no second email.
#
# As with any webhook, a replay is sent even if the due time has changed since. It also keeps its
# recipient, so after you correct an address, snooze the item for a minute instead.
apiVersion: v1
kind: Secret
metadata:
  name: resend
stringData:
  url: https://api.resend.com/emails
  authorization: Bearer TOKEN
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: resend
spec:
  type: Webhook
  idempotency: {mode: Keyed, dialect: Raw, window: 24h}
  webhook:
    urlFrom:
      secretKeyRef: {name: resend, key: url}
    headers:
    - name: Authorization
      valueFrom:
        secretKeyRef: {name: resend, key: authorization}
    format: Expression
    body: |-
      {
        'from': 'Work items <workitems@example.com>',
        'to': ['ops@example.com'],
        'subject': event.data.headline,
        'text':
          event.data.headline + '\nDue ' + event.data.dueTime + '\n\n' + event.data.description
          + (has(event.data.boardURL) && !event.data.digest ? '\n\n' + event.data.boardURL : '')
          + event.data.links.map(link, '\n\n' + link.url).join()
      }
