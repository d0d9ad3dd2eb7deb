# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: workitem-operator
  namespace: workitem-system
  labels:
    app.kubernetes.io/name: workitem-operator
spec:
  maxUnavailable: 1
  # An unready pod does no work, so evicting it is safe.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: workitem-operator
