// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package points

import (
	"bytes"
	"regexp"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

const (
	// MemberPrefix precedes the number in the name of an item whose notification may be grouped.
	MemberPrefix = "member-"
	// KeySeparator joins the keys of a grouped request's members to the key under which its endpoint counts effects.
	KeySeparator = ","

	// groupCall is the point name of a grouped request.
	groupCall = "call.group"
	// tenantInfix separates a world's main namespace from the number of a tenant.
	tenantInfix = "-tenant-"
)

var memberNumber = regexp.MustCompile(MemberPrefix + "[0-9]+")

// omitMemberNumber removes the member's identity from a point name. Members are claimed and recorded concurrently, so
// their points are numbered in the order of arrival instead: the second claim is the same point whichever member it is for.
func omitMemberNumber(name string) string { return memberNumber.ReplaceAllString(name, "member") }

// worldNamespaceOf returns the main namespace of the world that a namespace belongs to.
func worldNamespaceOf(namespace string) string {
	main, _, _ := strings.Cut(namespace, tenantInfix)
	return main
}

// AddTenant adds a namespace to the world. It must be called before a manager starts. The objects of all namespaces are
// in one State, so their names must differ.
func (w *World) AddTenant() *framework.Env {
	w.T.Helper()
	ns := &corev1.Namespace{Name: w.Namespace + tenantInfix + strconv.Itoa(len(w.tenants))}
	w.Create(ns)
	tenant := &framework.Env{T: w.T, Client: w.Client, Journal: w.Journal, Gateway: w.Gateway, Namespace: ns.Name}
	w.tenants = append(w.tenants, tenant)
	return tenant
}

// Namespaces returns the world's main namespace, followed by those of its tenants.
func (w *World) Namespaces() []string {
	namespaces := []string{w.Namespace}
	for _, tenant := range w.tenants {
		namespaces = append(namespaces, tenant.Namespace)
	}
	return namespaces
}

// SetMembers declares the outboxes that may be grouped. The receiver then identifies them without API requests, which on
// a busy machine would make the request time out.
func (w *World) SetMembers(outboxes []*v1alpha1.NotificationOutbox) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.members = outboxes
}

// identifyMembers returns the point name of a request and an arrival for each member that it names, if any. Members are
// named after their outboxes, because their keys differ only in a UID.
func (w *World) identifyMembers(body []byte) (point string, arrivals []*Arrival) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, ob := range w.members {
		a := &Arrival{Name: "call." + Stem(ob.Name), Key: ob.Spec.IdempotencyKey, Body: body}
		switch {
		case hasPayloadOf(body, ob):
			a.Body = []byte(ob.Spec.Payload.Body)
			return a.Name, []*Arrival{a}
		case bytes.Contains(body, []byte(ob.Namespace+"/"+ob.Spec.WorkItemRef.Name)):
			a.IsGrouped = true
			arrivals = append(arrivals, a)
		}
	}
	return groupCall, arrivals
}
