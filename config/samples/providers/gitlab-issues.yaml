# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Keeps one GitLab issue for each deadline. Create an access token with the scope api and the role Reporter, and
# put it into the Secret and the project's numeric ID into the URL.
#
# The first notification of a deadline opens an issue, and each later one adds a comment. The issue stays open until
# the item is completed, cancelled or gets its next deadline. Watch the project to be notified.
apiVersion: v1
kind: Secret
metadata:
  name: gitlab-issues
stringData:
  authorization: Bearer TOKEN
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: gitlab-issues
spec:
  type: Ticket
  onEnd: Notify
  onAcknowledge: Notify
  onAmbiguous: Retry # Outlasts an outage. If the response to a creation is lost, an extra issue may remain.
  ticket:
    url: https://gitlab.com/api/v4/projects/PROJECT/issues
    headers:
    - name: Authorization
      valueFrom:
        secretKeyRef: {name: gitlab-issues, key: authorization}
    idField: iid
    updateMethod: PUT
    body: |-
      {'title': event.ticketTitle(), 'description': event.ticketDescription()}
    # An update leaves the description alone, so that you can keep notes there.
    updateBody: |-
      event.data.deadlineEnded ? {'state_event': 'close'} : {'state_event': 'reopen', 'title': event.ticketTitle()}
    comment:
      path: notes
      body: |-
        {'body': event.ticketComment()}
