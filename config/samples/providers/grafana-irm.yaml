# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates alerts in Grafana IRM or Grafana OnCall. Add a Formatted webhook integration, and copy its URL into
# the Secret.
#
# All notifications of one occurrence have the same alert_uid, so they form one alert group. The operator
# resolves it when the item is completed, cancelled, rescheduled or snoozed.
#
# Grafana responds with 200 before it processes the alert, so check Grafana if a page is missing. Grafana can
# forward the text to Slack. The expression inserts an invisible character after each < to disable mentions
# such as <!channel>.
apiVersion: v1
kind: Secret
metadata:
  name: grafana-irm
stringData:
  url: https://oncall.example.grafana.net/integrations/v1/formatted_webhook/TOKEN/
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: grafana-irm
spec:
  type: Webhook
  onEnd: Notify
  onAcknowledge: Ignore # The expression would send an acknowledgement as an alert.
  webhook:
    urlFrom:
      secretKeyRef: {name: grafana-irm, key: url}
    format: Expression
    body: |-
      {
        'alert_uid': event.data.transition == 'Test' ? event.id : event.data.uid + ':' + string(event.data.occurrence),
        'state': event.data.transition == 'Cleared' ? 'ok' : 'alerting',
        'title': event.data.headline.replace('<', '<\u2060'),
        'message':
          'Due ' + event.data.dueTime + '\n\n' + event.data.description.replace('<', '<\u2060')
          + (has(event.data.boardURL) && !event.data.digest ? '\n\n' + event.data.boardURL : ''),
        'link_to_upstream_details': has(event.data.links) ? event.data.links[0].url.replace('<', '%3C').replace('>', '%3E') : ''
      }
