// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"cmp"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datesource"
)

var (
	namespaces = corev1.SchemeGroupVersion.WithResource("namespaces")
	secrets    = corev1.SchemeGroupVersion.WithResource("secrets")
	crds       = schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"}
)

// feedKey specifies what a feed reads.
type feedKey struct {
	kind schema.GroupVersionResource
	// namespace is empty for all namespaces.
	namespace string
	// readsCertificates is set if the feed has the certificates in the objects, and no other data.
	readsCertificates bool
	// secretType and secretKeys select the certificates in Secrets. The keys are separated by spaces.
	secretType, secretKeys string
	// isMetadataOnly is set if the API server sends only the metadata of the objects.
	isMetadataOnly bool
	// series is set instead of all other fields for the feed of a source that reads Prometheus. No other source shares it.
	series *datesource.Source
}

func (k feedKey) isSecrets() bool { return k.kind.GroupResource() == secrets.GroupResource() }

// newFeedKey returns the key of a source's feed for all namespaces.
func newFeedKey(spec *v1alpha1.WorkItemSourceSpec, rules *datesource.Source) feedKey {
	if spec.Prometheus != nil {
		return feedKey{series: rules}
	}
	key := feedKey{kind: schema.GroupVersionResource(spec.Resource), readsCertificates: spec.Certificates != nil}
	if key.kind.Group == "" {
		key.kind.Version = cmp.Or(key.kind.Version, "v1") // The core group has no other version.
	}
	switch key.kind.GroupResource() {
	case secrets.GroupResource():
		key.isMetadataOnly = !key.readsCertificates // Their data must stay out of this process.
	case crds.GroupResource():
		key.isMetadataOnly = true // Their schemas are large.
	case namespaces.GroupResource():
		key.isMetadataOnly = false // Every source already shares the feed that has them whole.
	default:
		key.isMetadataOnly = spec.Read == v1alpha1.SourcePartMetadata
	}
	if key.readsCertificates && key.isSecrets() {
		key.secretType = cmp.Or(spec.Certificates.SecretType, string(corev1.SecretTypeTLS))
		key.secretKeys = strings.Join(datesource.ListKeptKeys(spec.Certificates), " ")
	}
	return key
}
