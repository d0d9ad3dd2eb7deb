# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates alerts in Jira Service Management. Under the team's Operations, add an API integration, and copy its
# key into the Secret.
#
# All notifications of one occurrence have the same alias, so they open one alert and increase its count. This
# provider cannot close the alert, because that requires a different URL for each alias. Close alerts in Jira
# Service Management. Keep onEnd: Ignore, because a Cleared notification to this URL would open an alert
# again.
#
# The service responds with 202 before it creates the alert, and reports later errors only in the
# integration's log. It renders text as HTML, so the expression inserts an invisible character after each <.
apiVersion: v1
kind: Secret
metadata:
  name: jira-service-management
stringData:
  url: https://api.atlassian.com/jsm/ops/integration/v2/alerts
  authorization: GenieKey KEY
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: jira-service-management
spec:
  type: Webhook
  onEnd: Ignore
  onAcknowledge: Ignore # The expression would send an acknowledgement as an alert.
  webhook:
    urlFrom:
      secretKeyRef: {name: jira-service-management, key: url}
    headers:
    - name: Authorization
      valueFrom:
        secretKeyRef: {name: jira-service-management, key: authorization}
    format: Expression
    body: |-
      {
        'alias': event.data.transition == 'Test' ? event.id : event.data.uid + ':' + string(event.data.occurrence),
        'message': [event.data.headline.replace('<', '<\u2060')].map(t, t.size() > 128 ? t.substring(0, 128) + '…' : t)[0],
        'description':
          (event.data.title + '\nDue ' + event.data.dueTime + '\n\n' + event.data.description).replace('<', '<\u2060')
          + (has(event.data.boardURL) && !event.data.digest ? '\n\n' + event.data.boardURL : '')
          + event.data.links.map(link, '\n\n' + link.url.replace('<', '%3C').replace('>', '%3E')).join(),
        'priority': {'Critical': 'P1', 'High': 'P2', 'Normal': 'P3', 'Low': 'P4'}[event.data.priority],
        'entity': event.data.namespace + '/' + event.data.name,
        'source': 'workitem-operator'
      }
