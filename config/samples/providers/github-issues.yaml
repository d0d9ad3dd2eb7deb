# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Keeps one GitHub issue for each deadline. Create a fine-grained token with write access to the repository's
# issues, and put the token and the repository into the Secret. GitHub responds with 404 if the token cannot
# access the repository.
#
# The first notification of a deadline opens an issue, and each later one adds a comment. The issue stays open until
# the item is completed, cancelled or gets its next deadline. Watch the repository to be notified.
apiVersion: v1
kind: Secret
metadata:
  name: github-issues
stringData:
  # After renaming the repository, add the old URL to ticket.previousURLs and apply that before you change this one.
  url: https://api.github.com/repos/OWNER/REPOSITORY/issues
  authorization: Bearer TOKEN
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: github-issues
spec:
  type: Ticket
  onEnd: Tell
  onAcknowledge: Notify
  onAmbiguous: Retry # Outlasts an outage. If the response to a creation is lost, an extra issue may remain.
  # GitHub allows a user 500 requests that create content in an hour, and 80 in a minute.
  rateLimit: {requests: 480, period: 1h, burst: 60}
  maxInFlight: 1
  ticket:
    urlFrom:
      secretKeyRef: {name: github-issues, key: url}
    headers:
    - name: Authorization
      valueFrom:
        secretKeyRef: {name: github-issues, key: authorization}
    - {name: Accept, value: application/vnd.github+json}
    - {name: X-GitHub-Api-Version, value: "2022-11-28"}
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
