// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// LabelAggregateToSource marks ClusterRoles that are aggregated into the source controller's role.
const LabelAggregateToSource = GroupName + "/aggregate-to-source"

// The conditions of a WorkItemSource in addition to Ready, Reconciling and Stalled.
const (
	// ConditionObjectsFailed is True while an expression fails for some objects, or the API server rejects their items. Other objects are
	// not affected.
	ConditionObjectsFailed = "ObjectsFailed"
	// ConditionLimitReached is True while a namespace has more dates than spec.limitPerNamespace.
	ConditionLimitReached = "LimitReached"
	// ConditionItemsOutdated is True while open items have values from an earlier template.
	ConditionItemsOutdated = "ItemsOutdated"
	// ConditionNamespacesNotFound is True while a namespace in spec.certificates.namespaces does not exist. It is then also the
	// reason of Ready, which is False.
	ConditionNamespacesNotFound = "NamespacesNotFound"
	// ConditionCertificatesReplaced is True while a certificate has no open item because its object also has a later one that replaces it.
	ConditionCertificatesReplaced = "CertificatesReplaced"
	// ConditionExpiryHidden is True while an expired certificate keeps certificateExpiry from returning a later date.
	ConditionExpiryHidden = "ExpiryHidden"
	// ConditionSeriesMissing is True while Prometheus no longer returns the series of some open items, which keep their dates.
	ConditionSeriesMissing = "SeriesMissing"
)

// The reasons of Ready on a WorkItemSource in addition to Reconciled, Suspended and ExpressionInvalid.
const (
	// ReasonKindNotInstalled means that the source waits for its kind to be installed.
	ReasonKindNotInstalled = "KindNotInstalled"
	// ReasonKindForbidden means that the operator lacks permission to read the kind.
	ReasonKindForbidden = "KindForbidden"
	// ReasonSecretDataNotAllowed means that spec.certificates is set for Secrets, but the planner lacks --read-tls-secrets.
	ReasonSecretDataNotAllowed = "SecretDataNotAllowed"
	// ReasonPrometheusNotConfigured means that spec.prometheus is set, but the planner lacks --prometheus-url.
	ReasonPrometheusNotConfigured = "PrometheusNotConfigured"
	// ReasonQueryFailed means that Prometheus has returned no complete and usable result.
	ReasonQueryFailed = "QueryFailed"
	// ReasonNoSeries is a reason of Degraded only. It means that the query succeeds, but returns nothing.
	ReasonNoSeries = "NoSeries"
	// ReasonReadingObjects means that not all objects have been reconciled yet.
	ReasonReadingObjects = "ReadingObjects"
	// ReasonResourceNotServed means that spec.resource has the wrong version or name.
	ReasonResourceNotServed = "ResourceNotServed"
	// ReasonWatchFailed means that listing or watching the objects keeps failing.
	ReasonWatchFailed = "WatchFailed"
	// ReasonDateFieldMissing means that an edited dueTimeExpression reads a field that no dated object has. As a reason
	// of Degraded, it also applies to a source that has never found a date.
	ReasonDateFieldMissing = "DateFieldMissing"
	// ReasonNothingSelected means that the selectors match no object since an edit, although the source has open items.
	ReasonNothingSelected = "NothingSelected"
	// ReasonObjectsFailed means that some objects fail and no object has an item.
	ReasonObjectsFailed = "ObjectsFailed"
)
