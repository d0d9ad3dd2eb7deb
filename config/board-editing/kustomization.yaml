# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Optional: lets editors add and edit deadlines on the team board. Add this directory to components in your overlay, after
# config/board. See docs/guides/team-board.md#enable-editing.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- rbac.yaml
