// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// GroupName is the API group of every kind of this package.
const GroupName = "workitem.dev"

// GroupVersion is the group and version of every kind of this package.
var GroupVersion = schema.GroupVersion{Group: GroupName, Version: "v1alpha1"}

// SchemeBuilder collects the functions that register this package's kinds.
var SchemeBuilder = runtime.NewSchemeBuilder(addKnownTypes)

// AddToScheme registers this package's kinds with a scheme.
var AddToScheme = SchemeBuilder.AddToScheme

func addKnownTypes(scheme *runtime.Scheme) error {
	scheme.AddKnownTypes(GroupVersion,
		&WorkItem{}, &WorkItemList{},
		&NotificationOutbox{}, &NotificationOutboxList{},
		&NotificationProvider{}, &NotificationProviderList{},
		&WorkItemSchedule{}, &WorkItemScheduleList{},
		&WorkItemSource{}, &WorkItemSourceList{},
		&WorkItemClass{}, &WorkItemClassList{},
	)
	metav1.AddToGroupVersion(scheme, GroupVersion)
	return nil
}
