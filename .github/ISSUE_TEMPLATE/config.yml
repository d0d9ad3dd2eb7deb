# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

contact_links:
- name: Report a vulnerability
  url: https://github.com/workitem-operator/workitem-operator/blob/main/SECURITY.md
  about: Report security problems privately, not in an issue.
- name: Troubleshooting
  url: https://github.com/workitem-operator/workitem-operator/blob/main/docs/operations/troubleshooting.md
  about: Find out why a notification has not arrived.
