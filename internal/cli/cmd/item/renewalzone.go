// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"errors"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
)

const zoneOmittedWarning = "Warning: the WorkItem CRD does not define spec.renewal.timeZone, so the next due date can depend on the " +
	"time zone of the user who renews; upgrade the operator, including its CRDs"

// writeWithOptionalZone calls write, and calls it again without spec.renewal.timeZone if the CRD is outdated. The plugin adds
// that field by itself, so it must not make --renew fail with the CRD of an earlier release.
func writeWithOptionalZone(item *v1alpha1.WorkItem, write func() error) (isZoneOmitted bool, err error) {
	err = write()
	_, isCRDOutdated := errors.AsType[*kube.OutdatedCRDError](err)
	renewal := item.Spec.Renewal
	if !isCRDOutdated || renewal == nil || renewal.TimeZone == "" {
		return false, err
	}
	renewal.TimeZone = ""
	err = write()
	return err == nil, err
}
