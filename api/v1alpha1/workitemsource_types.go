// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// SourceResource identifies the Kubernetes resource that a source watches.
// +kubebuilder:validation:XValidation:rule="!has(self.group) || self.group != 'workitem.dev'",message="group must not be workitem.dev, because a source cannot watch the operator's own resources"
type SourceResource struct {
	// group is the API group, for example cert-manager.io. It is empty for the core group.
	// +optional
	// +kubebuilder:validation:MinLength=0
	// +kubebuilder:validation:MaxLength=253
	Group string `json:"group,omitempty"`

	// version is the API version, for example v1. Defaults to the highest served version, preferring
	// stable versions.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Version string `json:"version,omitempty"`

	// resource is the plural resource name, for example certificates.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')`,message="resource must be the lowercase plural name shown by kubectl api-resources, for example certificates"
	Resource string `json:"resource,omitempty"`
}

// NamespaceName is the name of a namespace.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=63
type NamespaceName string

// SourceSecretKey is a key in the data of a Secret.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=253
type SourceSecretKey string

// SourceCertificates configures how a source reads certificates from Secrets or ConfigMaps.
type SourceCertificates struct {
	// namespaces lists the namespaces to read, so that the operator needs permission only there.
	// Defaults to all namespaces, which requires cluster-wide permission.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:XValidation:rule=`self.all(n, n.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'))`,message="namespaces must be valid namespace names, for example platform"
	Namespaces []NamespaceName `json:"namespaces,omitempty"`

	// secretType is the type of the Secrets to read, for example Opaque. Defaults to kubernetes.io/tls.
	// The planner receives all Secrets of this type in the namespaces.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="self == 'Opaque' || self.lowerAscii() != 'opaque'",message="secretType must be written as Opaque; it is case-sensitive"
	SecretType string `json:"secretType,omitempty"`

	// keys lists up to 16 keys of each Secret whose certificates expressions can read. Defaults to
	// tls.crt and ca.crt.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule=`self.all(k, k.matches('^[-._a-zA-Z0-9]+$'))`,message="keys must be keys of a Secret's data, for example server.pem"
	Keys []SourceSecretKey `json:"keys,omitempty"`
}

// SeriesLabel is the name of a label of a Prometheus series.
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=253
type SeriesLabel string

// SourcePrometheus configures how a source reads dates from Prometheus.
type SourcePrometheus struct {
	// query is a PromQL query that returns up to 10,000 series, for example
	// probe_ssl_earliest_cert_expiry. The value of each series is a date in Unix seconds.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Query string `json:"query,omitempty"`

	// identityLabels lists the labels that identify a deadline, for example instance. Every series must
	// have all of them. Series with the same values share one item, which gets the earliest date.
	// +required
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	IdentityLabels []SeriesLabel `json:"identityLabels,omitempty"`

	// interval is the time between queries. It must be between 10s and 1d. Defaults to 5m.
	// +optional
	// +kubebuilder:default="5m"
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`{{between "self" "10s" "1d"}}`,message="interval must be a duration such as 5m, between 10s and 1d"
	Interval string `json:"interval,omitempty"`

	// tolerance is the smallest move of a date that reaches its item. It keeps a date that is computed
	// from the current time from moving with each query. It must be between 0s and 7d. Defaults to 1h.
	// +optional
	// +kubebuilder:default="1h"
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`{{between "self" "0s" "7d"}}`,message="tolerance must be a duration such as 25h, between 0s and 7d"
	Tolerance string `json:"tolerance,omitempty"`
}

// SourcePart is a part of the objects that a source watches.
// +kubebuilder:validation:Enum=Object;Metadata
type SourcePart string

// The parts that a source can read.
const (
	SourcePartObject   SourcePart = "Object"
	SourcePartMetadata SourcePart = "Metadata"
)

// WorkItemSourceSpec defines the objects to watch and how to derive WorkItems from them.
// +kubebuilder:validation:XValidation:rule="has(self.resource) != has(self.prometheus)",message="exactly one of resource and prometheus must be set"
// +kubebuilder:validation:XValidation:rule="has(self.prometheus) || has(self.dueTimeExpression)",message="dueTimeExpression must be set unless prometheus is set",fieldPath=".dueTimeExpression",reason="FieldValueRequired"
// +kubebuilder:validation:XValidation:rule="!has(self.prometheus) || has(self.itemNamespace)",message="itemNamespace must be set if prometheus is set",fieldPath=".itemNamespace",reason="FieldValueRequired"
// +kubebuilder:validation:XValidation:rule="!has(self.prometheus) || !(has(self.selector) || has(self.certificates) || has(self.read))",message="selector, certificates and read must not be set with prometheus; select series in prometheus.query"
// +kubebuilder:validation:XValidation:rule="!has(self.namespaceExpression) || has(self.prometheus)",message="namespaceExpression must not be set with resource, because the item of an object is in that object's namespace"
// +kubebuilder:validation:XValidation:rule="!has(self.prometheus) || has(self.namespaceExpression) == has(self.namespaceSelector)",message="with prometheus, namespaceExpression and namespaceSelector must be set together; the selector says which namespaces the expression may choose"
// +kubebuilder:validation:XValidation:rule="!has(self.certificates) || !has(self.read) || self.read != 'Metadata'",message="read must not be Metadata if certificates is set, because certificates are not metadata"
// +kubebuilder:validation:XValidation:rule="!has(self.certificates) || has(self.prometheus) || (has(self.resource) && (!has(self.resource.group) || self.resource.group.size() == 0) && self.resource.resource in ['secrets', 'configmaps'])",message="resource must be secrets or configmaps if certificates is set"
// +kubebuilder:validation:XValidation:rule="!has(self.certificates) || has(self.prometheus) || (has(self.resource) && self.resource.resource == 'secrets') || (!has(self.certificates.secretType) && !has(self.certificates.keys))",message="resource must be secrets if certificates.secretType or certificates.keys is set"
type WorkItemSourceSpec struct {
	// resource identifies the resource to watch. Its CRD does not need to be installed yet. The
	// operator needs RBAC permission to read it; see docs/guides/sources.md. Exactly one of resource
	// and prometheus must be set.
	// +optional
	Resource SourceResource `json:"resource,omitzero"` //nolint:kubeapilinter // omitzero omits the struct, so it needs no pointer.

	// prometheus makes the source read dates from the server in the planner's flag --prometheus-url.
	// Each series is one object, which all expressions read as series.labels and series.value instead of object. An item
	// keeps its date if its series disappears.
	// +optional
	Prometheus *SourcePrometheus `json:"prometheus,omitempty"`

	// read is the part of each object that the planner requests and caches: the whole Object, which is the
	// default, or only its Metadata. Expressions can read nothing else.
	// +optional
	Read SourcePart `json:"read,omitempty"`

	// certificates makes the source read the certificates in Secrets or ConfigMaps and discard all
	// other data, such as private keys. dueTimeExpression must then call certificateExpiries or
	// certificateExpiry. For Secrets, the planner needs the flag --read-tls-secrets. If omitted, a
	// source reads only the metadata of Secrets.
	// +optional
	Certificates *SourceCertificates `json:"certificates,omitempty"`

	// namespaceSelector restricts the source to objects in namespaces with matching labels. Defaults
	// to all namespaces. With prometheus, it selects the namespaces that namespaceExpression may return.
	// +optional
	NamespaceSelector *Selector `json:"namespaceSelector,omitempty"`

	// selector restricts the source to objects with matching labels. Defaults to all objects.
	// +optional
	Selector *Selector `json:"selector,omitempty"`

	// dueTimeExpression is a CEL expression that returns the date of an object, for example
	// `object.status.notAfter`. It can use the variables object, namespace, item and otherSources. The result is a
	// timestamp, a string such as 2027-03-01T09:00:00Z or 2027-03-01, or null. If the result is null
	// or a referenced field is missing, the object has no date. The result of certificateExpiries gives
	// one item for each expiry, which the other expressions can name with the variable certificate.
	// It is required with resource. With prometheus, it defaults to the value of the series.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	DueTimeExpression string `json:"dueTimeExpression,omitempty"`

	// dueAt is the time of day at which items are due, for example 09:00. For a timestamp, the item is
	// due at the last such time before it. For a date without a time, the item is due at this time on
	// that day. If omitted, items are due at the timestamp itself, or at 00:00 for a date without a
	// time.
	// +optional
	// +kubebuilder:validation:MinLength=5
	// +kubebuilder:validation:MaxLength=5
	// +kubebuilder:validation:XValidation:rule="self.matches('^([01][0-9]|2[0-3]):[0-5][0-9]$')",message="dueAt must be a time of day between 00:00 and 23:59, for example 09:00"
	DueAt string `json:"dueAt,omitempty"`

	// timeZone is the IANA time zone of dueAt and of dates without a UTC offset. Defaults to UTC.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`{{isZone}}`,message="timeZone must be an IANA time zone name, for example Europe/Berlin or UTC",optionalOldSelf=true
	TimeZone string `json:"timeZone,omitempty"`

	// titleExpression is a CEL expression that overrides the template's title, for example
	// `'Certificate ' + object.metadata.name + ' expires'`. It can use the variables object and
	// namespace.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	TitleExpression string `json:"titleExpression,omitempty"`

	// descriptionExpression is a CEL expression that overrides the template's description. It can use
	// the variables object and namespace.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	DescriptionExpression string `json:"descriptionExpression,omitempty"`

	// assigneeExpression is a CEL expression that overrides the template's assignee. It can use the
	// variables object and namespace.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	AssigneeExpression string `json:"assigneeExpression,omitempty"`

	// classNameExpression is a CEL expression that overrides the template's className. It can use the
	// variables object and namespace.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	ClassNameExpression string `json:"classNameExpression,omitempty"`

	// namespaceExpression is a CEL expression that returns the namespace for the item of a series, for
	// example `series.labels.?namespace`. It needs prometheus and namespaceSelector. If the result is
	// empty, or is no namespace that the selector matches, the item is created in itemNamespace.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	NamespaceExpression string `json:"namespaceExpression,omitempty"`

	// itemNamespace is the namespace in which items for series and cluster-scoped objects are created. Items for
	// namespaced objects are always created in the object's namespace. The item for a Namespace is
	// created in that namespace unless this field is set.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')`,message="itemNamespace must be a valid namespace name, for example platform"
	ItemNamespace string `json:"itemNamespace,omitempty"`

	// limitPerNamespace is the maximum number of items that the source creates in one namespace.
	// Defaults to 1000.
	// +optional
	// +kubebuilder:default=1000
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	LimitPerNamespace int32 `json:"limitPerNamespace,omitempty"`

	// keepWithdrawn is how long an item with a missed deadline stays in reports after the source has
	// withdrawn it, for example 2y. It must be between 1m and 520w, or up to 99mo or 9y,
	// but such an item is kept for at least 24 hours. Defaults to 400d.
	// +optional
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`{{isMonths "self"}} || {{between "self" "1m" "520w"}}`,message="keepWithdrawn must be a period such as 104w or 730d, between 1m and 520w, or months or years such as 3mo or 1y"
	KeepWithdrawn string `json:"keepWithdrawn,omitempty"`

	// suspend stops the source from creating and updating items.
	// +optional
	Suspend bool `json:"suspend,omitempty"`

	// template describes the items to create. It is reapplied to an open item when the object's date
	// changes, except for fields that a user has edited.
	// +optional
	Template WorkItemTemplate `json:"template,omitempty,omitzero"`
}

// WorkItemSourceStatus is the observed state of a WorkItemSource.
type WorkItemSourceStatus struct {
	// conditions contains the Ready condition. Reconciling and Stalled are present only while they are
	// True. ObjectsFailed is True while some objects cannot be processed, LimitReached while a
	// namespace has more dates than limitPerNamespace, ItemsOutdated while open items have values
	// from an earlier template, NamespacesNotFound while certificates.namespaces lists a missing one,
	// ExpiryHidden while an expired certificate hides a later one, Duplicate while another source with the same spec has the items,
	// CertificatesReplaced while a certificate has no open item because a later one replaces it, and
	// SeriesMissing while Prometheus no longer returns the series of some open items.
	// Degraded is present while dates may lack an item or notify no one, and gives the most severe cause.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(c, c.lastTransitionTime.getFullYear() >= 1970 && c.lastTransitionTime.getFullYear() <= 9999)",message="lastTransitionTime must be an RFC 3339 time such as 2026-12-01T09:00:00Z"
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// observedGeneration is the last metadata.generation that the operator reconciled.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// observedSelectors identifies the settings that selected the objects when the operator last updated
	// the items. Its format can change.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=71
	ObservedSelectors string `json:"observedSelectors,omitempty"`

	// objects is the number of selected objects.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	Objects int32 `json:"objects,omitempty"`

	// undated is the number of selected objects that have no date.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	Undated int32 `json:"undated,omitempty"`

	// openItems is the number of the source's items that are neither completed nor cancelled.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	OpenItems int32 `json:"openItems,omitempty"`

	// failed is the number of selected objects whose item could not be created or updated.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	Failed int32 `json:"failed,omitempty"`

	// outdatedItems is the number of open items that still have values from an earlier template.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	OutdatedItems int32 `json:"outdatedItems,omitempty"`

	// missingSeries is the number of series that have an open item, but that Prometheus no longer returns.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=2147483647
	MissingSeries int32 `json:"missingSeries,omitempty"`
}

// WorkItemSource creates WorkItems from dates in other Kubernetes objects or in Prometheus, such as the expiry time
// of a certificate. It is cluster-scoped.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Cluster,shortName=wisrc
// +kubebuilder:validation:XValidation:rule="self.metadata.name.size() <= 63",message="metadata.name must have at most 63 characters, because it is used as a label value on the items"
// +kubebuilder:printcolumn:name="Resource",type=string,JSONPath=`.spec.resource.resource`
// +kubebuilder:printcolumn:name="Objects",type=integer,JSONPath=`.status.objects`
// +kubebuilder:printcolumn:name="Undated",type=integer,JSONPath=`.status.undated`,description="Objects that have no date"
// +kubebuilder:printcolumn:name="Open",type=integer,JSONPath=`.status.openItems`,description="Number of items that are neither completed nor cancelled"
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Failed",type=integer,JSONPath=`.status.failed`,description="Objects whose item could not be created or updated"
// +kubebuilder:printcolumn:name="Problem",type=string,JSONPath=`.status.conditions[?(@.type=="Degraded")].reason`,description="Why some dates may have no item or notify no one"
// +kubebuilder:printcolumn:name="Missing",type=integer,priority=1,JSONPath=`.status.missingSeries`,description="Series that have an open item, but that Prometheus no longer returns"
// +kubebuilder:printcolumn:name="Query",type=string,priority=1,JSONPath=`.spec.prometheus.query`
type WorkItemSource struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec defines the objects to watch and how to derive WorkItems from them.
	// +required
	Spec WorkItemSourceSpec `json:"spec,omitzero"` //nolint:kubeapilinter // A CEL rule requires resource or prometheus.

	// status is the observed state of the source. Only the operator writes it.
	// +optional
	// +kubebuilder:default:={"observedGeneration":-1}
	// +structType=atomic
	Status WorkItemSourceStatus `json:"status,omitempty,omitzero"`
}

// WorkItemSourceList is a list of WorkItemSources.
//
// +kubebuilder:object:root=true
type WorkItemSourceList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	// Items are the WorkItemSources.
	Items []WorkItemSource `json:"items"`
}
