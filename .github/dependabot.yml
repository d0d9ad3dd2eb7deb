# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

version: 2
updates:
- package-ecosystem: gomod
  directory: /
  schedule:
    interval: weekly
  groups:
    # The modules of each of these groups only work in matching versions.
    kubernetes:
      patterns: [k8s.io/*, sigs.k8s.io/*]
    opentelemetry:
      patterns: [go.opentelemetry.io/*]
    other:
      patterns: ["*"]
- package-ecosystem: github-actions
  directory: /
  schedule:
    interval: weekly
  groups:
    actions:
      patterns: ["*"]
