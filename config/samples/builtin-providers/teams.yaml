# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Posts to a Microsoft Teams channel or chat. In the Workflows app, create a workflow that posts when it
# receives a webhook request, and copy its complete URL into the Secret. For details, see
# docs/providers/teams.md.
apiVersion: v1
kind: Secret
metadata:
  name: teams
stringData:
  url: https://workflow.example.com/triggers/manual/paths/invoke?api-version=1&sp=SCOPE&sv=1.0&sig=SIGNATURE
---
apiVersion: workitem.dev/v1alpha1
kind: NotificationProvider
metadata:
  name: teams
spec:
  type: MicrosoftTeams
  microsoftTeams:
    urlFrom:
      secretKeyRef: {name: teams, key: url}
