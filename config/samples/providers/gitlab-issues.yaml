# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Keeps one GitLab issue for each deadline. Create an access token with the scope api and the role Reporter, and
# put the token and the project's numeric ID into the Secret. GitLab also finds mentions in titles, so the
# expression puts an invisible character after each @ there.
#
# The first notification of an occurrence creates an issue. Later ones replace its title and description, and
# reopen it. The operator closes it when the item is completed, cancelled, rescheduled or snoozed.
#
# The expression formats the description as a code block, which disables Markdown and @mentions.
apiVersion: v1
kind: Secret
metadata:
  name: gitlab-issues
stringData:
  url: https://gitlab.com/api/v4/projects/PROJECT/issues
  authorization: Bearer TOKEN
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: gitlab-issues
spec:
  type: Ticket
  onEnd: Tell
  onAcknowledge: Notify
  onAmbiguous: Hold # A retry could create a second issue.
  ticket:
    urlFrom:
      secretKeyRef: {name: gitlab-issues, key: url}
    headers:
    - name: Authorization
      valueFrom:
        secretKeyRef: {name: gitlab-issues, key: authorization}
    idField: iid
    updateMethod: PUT
    body: |-
      {
        'title': [event.data.headline.replace('@', '@\u2060')].map(title, title.size() > 250 ? title.substring(0, 250) + '…' : title)[0],
        'state_event': event.data.transition == 'Cleared' ? 'close' : 'reopen',
        ?'description': event.data.transition in ['Acknowledged', 'Cleared'] ? optional.none() : optional.of(
          'Due ' + event.data.dueTime + '\n\n    '
          + (event.data.headline + '\n\n' + event.data.description).replace('\r\n', '\n').replace('\r', '\n').replace('\n', '\n    ')
          + event.data.links.map(link, '\n\n' + link.url.replace('<', '%3C').replace('>', '%3E')).join())
      }
