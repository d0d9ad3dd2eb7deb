apiVersion: workitem.dev/v1alpha1
kind: WorkItem
metadata:
  name: renew-domain
spec:
  title: Renew example.com
  dueTime: "2099-03-31T09:00:00Z"
  notify:
  - providerName: mail
  reminders:
  - before: 30d
  escalations:
  - after: 24h
    notify:
    - providerName: pager
