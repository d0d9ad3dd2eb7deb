# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Health checks for Argo CD. This file is a patch for the ConfigMap argocd-cm. See docs/guides/gitops.md.
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
data:
  resource.customizations.health.workitem.dev_WorkItem: &health |
    local status = obj.status or {}
    if status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for the operator" }
    end
    local conditions = {}
    for _, condition in ipairs(status.conditions or {}) do
      conditions[condition.type] = condition
    end
    local function report(health, condition)
      return { status = health, message = condition and condition.reason .. ": " .. condition.message }
    end
    if conditions.Stalled then
      return report("Degraded", conditions.Stalled)
    elseif conditions.Reconciling then
      return report("Progressing", conditions.Reconciling)
    elseif obj.spec.suspend then
      return report("Suspended", conditions.Ready)
    end
    return report("Healthy", conditions.Overdue or conditions.Delivered or conditions.Ready)
  resource.customizations.health.workitem.dev_NotificationProvider: *health
  resource.customizations.health.workitem.dev_NotificationOutbox: *health
  resource.customizations.health.workitem.dev_WorkItemSchedule: *health
  resource.customizations.health.workitem.dev_WorkItemSource: *health
