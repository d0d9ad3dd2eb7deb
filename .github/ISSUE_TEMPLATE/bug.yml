# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

name: Bug report
description: Report a missed, late or duplicate notification, or another defect.
labels: [bug]
body:
- type: textarea
  id: behavior
  attributes:
    label: What happened, and what did you expect?
  validations:
    required: true
- type: textarea
  id: reproduction
  attributes:
    label: How to reproduce it
    description: Give the manifests and commands. Remove Secrets, webhook URLs and answer links.
  validations:
    required: true
- type: textarea
  id: diagnosis
  attributes:
    label: Diagnosis
    description: >-
      If the problem concerns a work item, paste the output of `kubectl workitem explain NAME` and
      `kubectl workitem timeline NAME`, and the manager's logs from that time.
    render: text
- type: textarea
  id: versions
  attributes:
    label: Versions
    description: Paste the output of `kubectl workitem version` and `kubectl version`, and name the installation method.
    render: text
  validations:
    required: true
