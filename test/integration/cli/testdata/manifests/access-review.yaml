apiVersion: workitem.dev/v1alpha1
kind: WorkItemSchedule
metadata:
  name: access-review
spec:
  schedule: "0 9 15 1,4,7,10 *"
  timeZone: Europe/Berlin
  template:
    spec:
      title: Review access to the production cluster
      notify:
      - providerName: mial
