# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: workitem-operator
  labels:
    app.kubernetes.io/name: workitem-operator
description: Priority for the WorkItem operator's pods.
value: 1000000
