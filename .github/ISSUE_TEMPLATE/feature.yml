# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

name: Feature request
description: Describe a task that the operator does not support.
labels: [enhancement]
body:
- type: textarea
  id: problem
  attributes:
    label: What do you need to do?
    description: Describe the deadline, who must be notified, and how you handle it today.
  validations:
    required: true
- type: textarea
  id: proposal
  attributes:
    label: Proposal
    description: If you have a solution in mind, show the manifest or command that you would write.
