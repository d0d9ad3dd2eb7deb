# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: v2
name: workitem-operator
description: A Kubernetes operator that tracks deadlines and sends notifications to Slack, Microsoft Teams, PagerDuty, email and webhooks.
type: application
version: 0.0.0-dev
# The default image tag. image.tag overrides it.
appVersion: dev
# The first version with ValidatingAdmissionPolicy v1.
kubeVersion: ">=1.30.0-0"
home: https://github.com/workitem-operator/workitem-operator
sources:
- https://github.com/workitem-operator/workitem-operator
keywords:
- notifications
- operator
- webhooks
annotations:
  artifacthub.io/license: Apache-2.0
  artifacthub.io/operator: "true"
