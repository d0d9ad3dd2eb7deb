// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	itemsPerTeam = 50
	// itemsKey starts the etcd key of every item.
	itemsKey = "/registry/workitem.dev/workitems/"
)

// seedTeams stores items with full histories in namespaces that the viewer can read. The API server validates one item, and its
// copies go directly to etcd, because validating thousands of histories is slow.
func (s *site) seedTeams(items int) {
	s.T.Helper()
	item := s.Item("model", wrappers.Notify("mail"), func(item *v1alpha1.WorkItem) {
		item.Labels = map[string]string{"category": "contract", "cost-center": "4711"}
		item.Spec.Description = strings.Repeat("Compare the supplier's terms with those of last year. ", 4)
		item.Spec.Assignee = "ada.lovelace@example.com"
		item.Spec.DueTime = wrappers.DueTime(time.Now().AddDate(0, 2, 0))
		item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}, {Before: "7d"}}
	})
	framework.ChangeStatus(s.Env, &v1alpha1.WorkItem{}, item.Name, fillStatus)
	item = s.GetItem(item.Name)
	s.remove(item)
	item.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("WorkItem"))
	item.ResourceVersion = ""

	prefix := fmt.Sprintf("seed-%.8s-", item.UID)
	s.T.Cleanup(func() {
		s.callEtcd("deleterange", map[string][]byte{"key": []byte(itemsKey + prefix), "range_end": []byte(itemsKey + prefix + "~")})
	})
	for i := range items {
		item.Namespace = fmt.Sprint(prefix, i/itemsPerTeam)
		if i%itemsPerTeam == 0 {
			s.createTeam(item.Namespace)
		}
		item.Name = fmt.Sprint("contract-", i)
		item.UID = uuid.NewUUID()
		item.Spec.Title = fmt.Sprint("Review supplier contract ", i)
		value, err := json.Marshal(item)
		if err != nil {
			s.T.Fatal(err)
		}
		s.callEtcd("put", map[string][]byte{"key": []byte(itemsKey + item.Namespace + "/" + item.Name), "value": value})
	}
}

func (s *site) createTeam(namespace string) {
	s.T.Helper()
	s.Create(&corev1.Namespace{Name: namespace})
	s.Create(&rbacv1.RoleBinding{
		Namespace: namespace, Name: "viewer",
		RoleRef:  rbacv1.RoleRef{Kind: "ClusterRole", Name: "workitem-viewer"},
		Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: "oidc:" + s.email("viewer")}},
	})
}

func (s *site) callEtcd(method string, request map[string][]byte) {
	s.T.Helper()
	body, err := json.Marshal(request)
	if err != nil {
		s.T.Fatal(err)
	}
	resp, err := http.Post(s.EtcdURL()+"/v3/kv/"+method, "application/json", bytes.NewReader(body))
	if err != nil {
		s.T.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()
	result, err := io.ReadAll(resp.Body)
	if err != nil || resp.StatusCode != http.StatusOK {
		s.T.Fatalf("etcd %s: got %s and %v, want 200: %s", method, resp.Status, err, result)
	}
}

// fillStatus gives an item the status after eight quarterly renewals, with as many history entries as the schema allows.
func fillStatus(item *v1alpha1.WorkItem) {
	const quarters = 8
	quartersAgo := func(n int) *metav1.Time { return wrappers.DueTime(item.Spec.DueTime.AddDate(0, -3*n, 0)) }
	h := &v1alpha1.History{StartTime: quartersAgo(quarters + 1), Observed: v1alpha1.ObservedSpec{DueTime: item.Spec.DueTime}}
	for n := quarters; n > 0; n-- {
		due := quartersAgo(n)
		action := v1alpha1.ActionRecord{
			Type: v1alpha1.ActionAcknowledged, By: "oidc:" + item.Spec.Assignee, Time: due, RecordedTime: due, DueTime: due,
			Note: "Asked the supplier for a new offer, which legal has to approve.",
		}
		for range history.MaxActions/quarters - 1 {
			h.Actions = append(h.Actions, action)
		}
		action.Type = v1alpha1.ActionCompleted
		action.NewDueTime = quartersAgo(n - 1)
		h.Actions = append(h.Actions, action)
		for range history.MaxDeliveries / quarters {
			h.Deliveries = append(h.Deliveries, v1alpha1.DeliveryRecord{
				Transition: v1alpha1.TransitionReminder, ProviderName: "mail", Recipient: v1alpha1.Recipient(item.Spec.Assignee),
				Result: v1alpha1.NotificationSent, Time: due, DueTime: due,
			})
		}
	}
	item.Status = v1alpha1.WorkItemStatus{
		Phase: v1alpha1.PhaseOpen, ObservedGeneration: item.Generation, Assignee: item.Spec.Assignee, Occurrence: 1, History: h,
		Conditions: []metav1.Condition{{Type: "Ready", Status: metav1.ConditionTrue, Reason: "NotDue", LastTransitionTime: *quartersAgo(1)}},
	}
	for _, provider := range []string{"mail", "chat", "manager"} {
		item.Status.Notifications = append(item.Status.Notifications, v1alpha1.Intent{
			OutboxName: "contract-overdue-" + provider, IdempotencyKey: string(uuid.NewUUID()), ProviderName: provider, Occurrence: 1,
			Transition: v1alpha1.TransitionOverdue, TransitionTime: quartersAgo(1), Phase: v1alpha1.NotificationSent,
		})
	}
}
