// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/server/signin"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// countingInformer counts the objects that its readers list.
type countingInformer struct {
	cache.SharedIndexInformer

	listed int
}

func (i *countingInformer) GetStore() cache.Store { return i.GetIndexer() }

func (i *countingInformer) GetIndexer() cache.Indexer {
	return countingIndexer{Indexer: i.SharedIndexInformer.GetIndexer(), listed: &i.listed}
}

type countingIndexer struct {
	cache.Indexer

	listed *int
}

func (i countingIndexer) List() []any {
	objects := i.Indexer.List()
	*i.listed += len(objects)
	return objects
}

func TestOwnersFollowTheItemsWithoutAScan(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		must := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		assigned := func(namespace, name, owner string) *v1alpha1.WorkItem {
			item := wrappers.MakeWorkItem(name, namespace).Obj()
			item.Spec.Assignee = owner
			return item
		}
		audit := assigned("ops", "audit", "ada")
		rent := assigned("ops", "rent", "ada")
		digest := assigned("ops", "digest", "dan")
		digest.Labels = map[string]string{v1alpha1.LabelDigest: "true"}
		digest.Annotations = map[string]string{v1alpha1.AnnotationDigestTime: "2027-01-01T09:00:00Z"}
		scheme := runtime.NewScheme()
		must(v1alpha1.AddToScheme(scheme))
		c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(
			audit, rent, digest, assigned("ops", "keys", "org/security"), assigned("ops", "tax", ""), assigned("ops-eu", "visa", "eve"),
		).Build()

		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		b := &server{Client: c, Clock: clock.RealClock{}}
		must(b.startMirrors(ctx, &client.ListOptions{}))
		synctest.Wait()
		informer := &countingInformer{SharedIndexInformer: b.items.informer}
		b.items.informer = informer
		expectOwners := func(step string, want ...string) {
			t.Helper()
			synctest.Wait()
			if got := b.listOwners("ops", &signin.User{Name: "zoe"}); !slices.Equal(got, want) {
				t.Errorf("after %s: got the owners %q, want %q", step, got, want)
			}
		}

		expectOwners("the start", "ada", "org/security", "zoe")
		audit.Spec.Assignee = "bob"
		must(c.Update(ctx, audit))
		expectOwners("an assignment", "ada", "bob", "org/security", "zoe")
		must(c.Delete(ctx, rent))
		expectOwners("a deletion", "bob", "org/security", "zoe")
		if informer.listed != 0 {
			t.Errorf("got %d listed items, want none", informer.listed)
		}
	})
}
