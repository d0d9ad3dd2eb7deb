# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Keeps one Gitea or Forgejo issue for each deadline. Under Settings > Applications, generate a token with the
# scope write:issue, and put the token and the repository into the Secret.
#
# The first notification of an occurrence creates an issue. Later ones replace its title and description, and
# reopen it. The operator closes it when the item is completed, cancelled, rescheduled or snoozed.
#
# The expression formats the description as a code block, which disables Markdown and @mentions.
apiVersion: v1
kind: Secret
metadata:
  name: gitea-issues
stringData:
  url: https://gitea.example.com/api/v1/repos/OWNER/REPOSITORY/issues
  authorization: token TOKEN
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: gitea-issues
spec:
  type: Ticket
  onEnd: Tell
  onAcknowledge: Notify
  onAmbiguous: Hold # A retry could create a second issue.
  ticket:
    urlFrom:
      secretKeyRef: {name: gitea-issues, key: url}
    headers:
    - name: Authorization
      valueFrom:
        secretKeyRef: {name: gitea-issues, key: authorization}
    idField: number
    body: |-
      {
        'title': event.data.headline.size() > 250 ? event.data.headline.substring(0, 250) + '…' : event.data.headline,
        'state': event.data.transition == 'Cleared' ? 'closed' : 'open',
        ?'body': event.data.transition in ['Acknowledged', 'Cleared'] ? optional.none() : optional.of(
          'Due ' + event.data.dueTime + '\n\n    '
          + (event.data.headline + '\n\n' + event.data.description).replace('\r\n', '\n').replace('\r', '\n').replace('\n', '\n    ')
          + event.data.links.map(link, '\n\n' + link.url.replace('<', '%3C').replace('>', '%3E')).join())
      }
