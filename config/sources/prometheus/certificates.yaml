# SPDX-FileCopyrightText: The WorkItem Operator Authors
# SPDX-License-Identifier: Apache-2.0

# Creates a WorkItem in the namespace platform for each TLS endpoint that the blackbox exporter probes. It is due when the
# first certificate of the endpoint's chain expires. The item's class decides who is notified, and how early.
#
# The label instance must be the probe's target, as it is with the exporter's usual relabeling and with the Probes of the
# Prometheus Operator. See docs/guides/expiry-dates.md.
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSource
metadata:
  name: probed-certificates
spec:
  prometheus:
    query: probe_ssl_earliest_cert_expiry
    identityLabels: [instance]
  itemNamespace: platform
  limitPerNamespace: 10000
  # The query of a URL can have a token.
  titleExpression: "'The certificate of ' + series.labels.instance.split('?')[0] + ' expires'"
