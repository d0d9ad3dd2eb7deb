# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Sends email through an SMTP server, with STARTTLS on port 587. Replace the host, the addresses and the
# account. For other TLS modes and OAuth2, see docs/providers/email.md.
apiVersion: v1
kind: Secret
metadata:
  name: email
stringData:
  password: PASSWORD
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: email
spec:
  type: Email
  timeout: 30s
  email:
    host: smtp.example.com
    from: Work items <work@example.com>
    to:
    - ops@example.com
    auth:
      username: work@example.com
      passwordFrom:
        secretKeyRef: {name: email, key: password}
