# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# The fields that reference providers, classes and Secrets. kustomize updates them when it renames the referenced object.
nameReference:
- kind: NotificationProvider
  group: workitem.dev
  fieldSpecs:
  - kind: WorkItem
    group: workitem.dev
    path: spec/notify/providerName
  - kind: WorkItem
    group: workitem.dev
    path: spec/reminders/notify/providerName
  - kind: WorkItem
    group: workitem.dev
    path: spec/escalations/notify/providerName
  - kind: WorkItemSchedule
    group: workitem.dev
    path: spec/template/spec/notify/providerName
  - kind: WorkItemSchedule
    group: workitem.dev
    path: spec/template/spec/reminders/notify/providerName
  - kind: WorkItemSchedule
    group: workitem.dev
    path: spec/template/spec/escalations/notify/providerName
  - kind: WorkItemSource
    group: workitem.dev
    path: spec/template/spec/notify/providerName
  - kind: WorkItemSource
    group: workitem.dev
    path: spec/template/spec/reminders/notify/providerName
  - kind: WorkItemSource
    group: workitem.dev
    path: spec/template/spec/escalations/notify/providerName
  - kind: WorkItemClass
    group: workitem.dev
    path: spec/notify/providerName
  - kind: WorkItemClass
    group: workitem.dev
    path: spec/reminders/notify/providerName
  - kind: WorkItemClass
    group: workitem.dev
    path: spec/escalations/notify/providerName
- kind: WorkItemClass
  group: workitem.dev
  fieldSpecs:
  - kind: WorkItem
    group: workitem.dev
    path: spec/className
  - kind: WorkItemSchedule
    group: workitem.dev
    path: spec/template/spec/className
  - kind: WorkItemSource
    group: workitem.dev
    path: spec/template/spec/className
- kind: Secret
  version: v1
  fieldSpecs:
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/webhook/urlFrom/secretKeyRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/webhook/signingSecretRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/webhook/tls/caSecretRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/webhook/tls/clientCertSecretRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/webhook/headers/valueFrom/secretKeyRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/slack/webhookURLFrom/secretKeyRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/slack/tokenFrom/secretKeyRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/microsoftTeams/urlFrom/secretKeyRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/pagerDuty/routingKeyFrom/secretKeyRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/email/tls/caSecretRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/email/auth/passwordFrom/secretKeyRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/email/auth/oauth2/clientSecretFrom/secretKeyRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/email/auth/oauth2/tls/caSecretRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/webhook/oauth2/clientSecretFrom/secretKeyRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/webhook/oauth2/tls/caSecretRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/ticket/urlFrom/secretKeyRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/ticket/tls/caSecretRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/ticket/tls/clientCertSecretRef/name
  - kind: NotificationProvider
    group: workitem.dev
    path: spec/ticket/headers/valueFrom/secretKeyRef/name
