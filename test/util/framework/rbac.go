// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	"errors"
	"strings"

	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Allow grants a rule to a ServiceAccount in the test's namespace, using a Role and a RoleBinding named after it.
func (e *Env) Allow(account string, rule rbacv1.PolicyRule) {
	e.T.Helper()
	meta := metav1.ObjectMeta{Namespace: e.Namespace, Name: account}
	e.Create(&rbacv1.Role{ObjectMeta: meta, Rules: []rbacv1.PolicyRule{rule}})
	subject := e.accountSubject(account)
	e.Create(&rbacv1.RoleBinding{
		ObjectMeta: meta, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: account}, Subjects: []rbacv1.Subject{subject},
	})
	e.awaitPermission(subject, e.Namespace, rule)
}

// Bind grants an installed ClusterRole to a subject in the test's namespace.
func (e *Env) Bind(role string, subject rbacv1.Subject) {
	e.T.Helper()
	e.Create(&rbacv1.RoleBinding{
		Namespace: e.Namespace, Name: role + "-" + subject.Name,
		RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role}, Subjects: []rbacv1.Subject{subject},
	})
	e.awaitPermission(subject, e.Namespace, e.firstRule(role))
}

// BindClusterWide grants an installed ClusterRole cluster-wide to a ServiceAccount of the test's namespace.
func (e *Env) BindClusterWide(role, account string) {
	e.T.Helper()
	subject := e.accountSubject(account)
	e.Create(&rbacv1.ClusterRoleBinding{
		Name:    role + "-" + account,
		RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role}, Subjects: []rbacv1.Subject{subject},
	})
	e.awaitPermission(subject, "", e.firstRule(role))
}

func (e *Env) accountSubject(name string) rbacv1.Subject {
	return rbacv1.Subject{Kind: rbacv1.ServiceAccountKind, Namespace: e.Namespace, Name: name}
}

func (e *Env) firstRule(role string) rbacv1.PolicyRule {
	e.T.Helper()
	in := &rbacv1.ClusterRole{}
	if err := e.Client.Get(e.T.Context(), client.ObjectKey{Name: role}, in); err != nil || len(in.Rules) == 0 {
		e.T.Fatalf("ClusterRole %s has no rules: %v", role, err)
	}
	return in.Rules[0]
}

// awaitPermission waits until the API server authorizes the subject for a rule. The authorizer learns of a new binding
// through a watch and denies requests until then.
func (e *Env) awaitPermission(subject rbacv1.Subject, namespace string, rule rbacv1.PolicyRule) {
	e.T.Helper()
	spec := authorizationv1.SubjectAccessReviewSpec{User: subject.Name}
	switch subject.Kind {
	case rbacv1.ServiceAccountKind:
		spec.User = "system:serviceaccount:" + subject.Namespace + ":" + subject.Name
	case rbacv1.GroupKind:
		spec.Groups = []string{subject.Name}
	}
	if len(rule.NonResourceURLs) > 0 {
		spec.NonResourceAttributes = &authorizationv1.NonResourceAttributes{Path: rule.NonResourceURLs[0], Verb: rule.Verbs[0]}
	} else {
		resource, subresource, _ := strings.Cut(rule.Resources[0], "/")
		spec.ResourceAttributes = &authorizationv1.ResourceAttributes{
			Namespace: namespace, Verb: rule.Verbs[0], Group: rule.APIGroups[0], Resource: resource, Subresource: subresource,
		}
		if len(rule.ResourceNames) > 0 {
			spec.ResourceAttributes.Name = rule.ResourceNames[0]
		}
	}
	e.Eventually("the permission of "+subject.Name, Soon, func() error {
		review := &authorizationv1.SubjectAccessReview{Spec: spec}
		if err := e.Client.Create(e.T.Context(), review); err != nil {
			return err
		}
		if !review.Status.Allowed {
			return errors.New("the request is still denied")
		}
		return nil
	})
}
