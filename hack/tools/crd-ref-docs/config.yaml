# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Configuration for make api-docs. The page layout is in templates/reference.tpl.
processor:
  ignoreTypes:
  - List$
  ignoreFields:
  - TypeMeta$
render:
  # Selects the version of the Kubernetes API reference that external types link to.
  kubernetesVersion: "1.34"
