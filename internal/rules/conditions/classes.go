// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package conditions

// The messages of the reasons ClassNotFound and NobodyToNotify in a Degraded condition.
const (
	ClassNotFound = Template("the WorkItemClass $1 does not exist or the operator cannot read it, so only values that were already " +
		"inherited apply; create the class, correct spec.className or the namespace's annotation workitem.dev/class, " +
		"or set spec.notify without spec.className")
	NamespaceZoneUnknown = Template("the namespace's annotation workitem.dev/time-zone has the unknown time zone $1, " +
		"so it is ignored; use $2")
	NobodyToNotify = "the item has a date but no provider, so it notifies no one; " +
		"set spec.notify or spec.className, or set spec.notify to [] if that is intended"
)
