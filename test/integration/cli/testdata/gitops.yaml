# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# The first commit of TestGitDecidesAfterAMoveFromThePlugin. The second commit lacks the marked lines.
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata: {name: mail}
spec:
  type: Email
  email:
    host: 127.0.0.1
    port: MAIL_PORT
    tls: {mode: None}
    from: work@example.com
    to:
    - ops@example.com
    - leaver@example.com # Removed.
    assigneeDomains: [example.com] # Removed.
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata: {name: pager}
spec:
  type: Webhook
  webhook: {url: "PAGER_URL"}
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata: {name: paused}
spec:
  type: Webhook
  webhook: {urlFrom: {secretKeyRef: {name: paused, key: url}}}
---
apiVersion: v1
kind: Secret
metadata: {name: paused}
data:
  url: ENCODED_URL # Removed.
  next: ENCODED_URL
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: overdue}
spec:
  title: Overdue
  dueDate: "2020-01-01"
  assignee: ada@example.com
  notify:
  - providerName: mail
  - providerName: pager # Removed.
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: upcoming}
spec:
  title: Upcoming
  dueTime: "NEXT_WEEK"
  reminders: [{before: 30d, notify: [{providerName: pager}]}] # Removed.
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: renewed}
spec:
  title: Renewed
  dueDate: "2020-01-01"
  renewal: {every: 99y, timeZone: UTC}
  notify:
  - providerName: mail
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: acknowledged}
spec:
  title: Acknowledged
  dueDate: "2020-01-01"
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: open}
spec:
  title: Open
  dueDate: "2020-01-01"
  notify:
  - providerName: mail
  - providerName: pager # Removed.
  repeatEvery: 1d # Removed.
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: done}
spec:
  title: Done
  dueDate: "2020-01-01"
  notify:
  - providerName: mail
  - providerName: pager # Removed.
  repeatEvery: 1d # Removed.
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: dropped}
spec:
  title: Dropped
  dueDate: "2020-01-01"
  notify:
  - providerName: mail
  - providerName: pager # Removed.
  repeatEvery: 1d # Removed.
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: later}
spec:
  title: Later
  dueDate: "2020-01-01"
  notify:
  - providerName: mail
  - providerName: pager # Removed.
  repeatEvery: 1d # Removed.
---
apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata: {name: missing}
spec:
  title: Missing
  dueDate: "2020-01-01"
  notify:
  - providerName: mail
  repeatEvery: 1d # Removed.
