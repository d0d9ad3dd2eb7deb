// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

const expiresExpression = "object.metadata.annotations['expires']"

// configMapSpec configures a source to read the expires and owner annotations of ConfigMaps and to notify "pager".
func configMapSpec(s *v1alpha1.WorkItemSourceSpec) {
	s.Resource = v1alpha1.SourceResource{Version: "v1", Resource: "configmaps"}
	s.DueTimeExpression, s.AssigneeExpression = expiresExpression, "object.metadata.annotations['owner']"
	s.Template.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "pager"}}
}

func createConfigMap(env *framework.Env, name, expires string) {
	env.T.Helper()
	env.Create(&corev1.ConfigMap{Name: name, Namespace: env.Namespace, Annotations: map[string]string{"expires": expires}})
}

// annotateLicense sets an annotation of the ConfigMap "license", or removes it if value is empty.
func annotateLicense(env *framework.Env, key, value string) {
	env.T.Helper()
	framework.Change(env, &corev1.ConfigMap{}, "license", func(cm *corev1.ConfigMap) {
		metav1.SetMetaDataAnnotation(&cm.ObjectMeta, key, value)
		if value == "" {
			delete(cm.Annotations, key)
		}
	})
}

func formatDay(n int) string { return day(n).Format(time.RFC3339) }

func editSource(env *framework.Env, name string, change func(*v1alpha1.WorkItemSourceSpec)) {
	env.T.Helper()
	framework.Change(env, &v1alpha1.WorkItemSource{}, name, func(s *v1alpha1.WorkItemSource) { change(&s.Spec) })
}

// awaitReason waits until the Ready condition has a reason for the current generation, and returns it.
func awaitReason(env *framework.Env, name, reason string) metav1.Condition {
	env.T.Helper()
	return findCondition(awaitSource(env, name, name+" reports "+reason, func(s *v1alpha1.WorkItemSource) bool {
		return s.Status.ObservedGeneration == s.Generation && findCondition(s, v1alpha1.ConditionReady).Reason == reason
	}), v1alpha1.ConditionReady)
}
