# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Keeps one Gitea or Forgejo issue for each deadline. Under Settings > Applications, generate a token with the
# scope write:issue, and put it into the Secret and the repository into the URL.
#
# The first notification of a deadline opens an issue, and each later one adds a comment. The issue stays open until
# the item is completed, cancelled or gets its next deadline. Watch the repository to be notified.
apiVersion: v1
kind: Secret
metadata:
  name: gitea-issues
stringData:
  authorization: token TOKEN
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: gitea-issues
spec:
  type: Ticket
  onEnd: Notify
  onAcknowledge: Notify
  onAmbiguous: Retry # Outlasts an outage. If the response to a creation is lost, an extra issue may remain.
  ticket:
    # After renaming the repository, move the old URL to previousURLs in the same edit.
    url: https://gitea.example.com/api/v1/repos/OWNER/REPOSITORY/issues
    headers:
    - name: Authorization
      valueFrom:
        secretKeyRef: {name: gitea-issues, key: authorization}
    idField: number
    body: |-
      {'title': event.ticketTitle(), 'body': event.ticketDescription()}
    # An update leaves the description alone, so that you can keep notes there.
    updateBody: |-
      event.data.deadlineEnded ? {'state': 'closed'} : {'state': 'open', 'title': event.ticketTitle()}
    comment:
      path: comments
      body: |-
        {'body': event.ticketComment()}
