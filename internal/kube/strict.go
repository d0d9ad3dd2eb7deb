// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"fmt"
	"regexp"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// Strict makes the API server reject a write with unknown fields. By default it prunes them and
// reports success.
const Strict = client.FieldValidation(metav1.FieldValidationStrict)

// OutdatedCRDError reports that an installed CRD lacks some fields of this version.
type OutdatedCRDError struct {
	crd    string
	fields []string
	cause  error
}

// NewOutdatedCRDError returns the error for missing fields that were found without a rejected write.
func NewOutdatedCRDError(crd string, fields []string) error {
	return &OutdatedCRDError{crd: crd, fields: fields}
}

// Error omits the API server's message, which for a patch contains the whole object.
func (e *OutdatedCRDError) Error() string {
	return fmt.Sprintf("the CRD %s is outdated: it does not define %s; upgrade the operator, including its CRDs",
		e.crd, strings.Join(e.fields, ", "))
}

// Unwrap returns the API server's error, if there is one.
func (e *OutdatedCRDError) Unwrap() error { return e.cause }

var (
	// The API server has no status reason for this, only a message.
	strictError  = regexp.MustCompile(`strict decoding error: (unknown field "[^"]+"(, )?)+$`)
	unknownField = regexp.MustCompile(`"([^"]+)"`)
)

// DetectOutdatedCRD converts the rejection of a [Strict] write to one of the operator's resources,
// such as "workitems", into an [OutdatedCRDError]. Other errors are returned unchanged.
func DetectOutdatedCRD(err error, resource string) error {
	if !apierrors.IsBadRequest(err) && !apierrors.IsInvalid(err) {
		return err
	}
	message := strictError.FindString(err.Error())
	var fields []string
	for _, match := range unknownField.FindAllStringSubmatch(message, -1) {
		fields = append(fields, match[1])
	}
	if len(fields) == 0 {
		return err
	}
	return &OutdatedCRDError{crd: resource + "." + v1alpha1.GroupName, fields: fields, cause: err}
}
