# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Keeps one GitHub issue for each deadline. Create a fine-grained token with write access to the repository's
# issues, and put the token and the repository into the Secret. GitHub responds with 404 if the token cannot
# access the repository.
#
# The first notification of an occurrence creates an issue. Later ones replace its title and description, and
# reopen it. The operator closes it when the item is completed, cancelled, rescheduled or snoozed.
#
# The expression formats the description as a code block, which disables Markdown and @mentions.
apiVersion: v1
kind: Secret
metadata:
  name: github-issues
stringData:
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
  onAmbiguous: Hold # A retry could create a second issue.
  rateLimit: {requests: 1, period: 1s} # GitHub responds with 403 if issues are created too quickly.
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
      {
        'title': event.data.headline.size() > 250 ? event.data.headline.substring(0, 250) + '…' : event.data.headline,
        'state': event.data.transition == 'Cleared' ? 'closed' : 'open',
        ?'body': event.data.transition in ['Acknowledged', 'Cleared'] ? optional.none() : optional.of(
          'Due ' + event.data.dueTime + '\n\n    '
          + (event.data.headline + '\n\n' + event.data.description).replace('\r\n', '\n').replace('\r', '\n').replace('\n', '\n    ')
          + event.data.links.map(link, '\n\n' + link.url.replace('<', '%3C').replace('>', '%3E')).join())
      }
