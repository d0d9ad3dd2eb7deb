# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates issues in a GitHub repository. Create a fine-grained token with write access to the repository's
# issues, and put the token and the repository into the Secret. Each notification creates an issue, so use
# this provider in spec.notify and other providers for escalations. A repeat creates another issue, also when
# it is sent because an acknowledgement has ended.
#
# The expression formats the description as a code block, which disables Markdown and @mentions. GitHub
# responds with 404 if the token cannot access the repository, and with 403 if issues are created too quickly.
# Both responses pause the provider until GitHub accepts a later request. A retry can create a duplicate
# issue. To decide manually instead, set onAmbiguous: Hold.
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
  type: Webhook
  onAcknowledge: Ignore # An acknowledgement would create another issue.
  webhook:
    urlFrom:
      secretKeyRef: {name: github-issues, key: url}
    headers:
    - name: Authorization
      valueFrom:
        secretKeyRef: {name: github-issues, key: authorization}
    - {name: Accept, value: application/vnd.github+json}
    - {name: X-GitHub-Api-Version, value: "2022-11-28"}
    format: Expression
    body: |-
      {
        'title': event.data.title + (has(event.data.entry) && event.data.title.size() <= 190 ? ' (' + event.data.entry + ')' : ''),
        'body':
          'Due ' + event.data.dueTime + '\n\n    '
          + (event.data.headline + '\n\n' + event.data.description).replace('\r\n', '\n').replace('\r', '\n').replace('\n', '\n    ')
          + event.data.links.map(link, '\n\n' + link.url.replace('<', '%3C').replace('>', '%3E')).join()
      }
