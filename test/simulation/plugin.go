// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"encoding/json"
	"maps"
	"reflect"
	"strings"
	"time"

	"github.com/spf13/cobra"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmd/export"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmd/item"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// user is a person who runs the plugin or opens a page.
type user struct {
	name string
	zone *time.Location
}

// zonedClock is the fake clock, as a machine in a time zone reads it.
type zonedClock struct {
	clock.RealClock

	zone *time.Location
}

// Now implements clock.Clock.
func (c zonedClock) Now() time.Time { return time.Now().In(c.zone) }

// session is the client of the plugin and the pages. It writes to its own copy of the items, so the caller can compare
// several ways to make a request before it stores one result. The methods that it lacks panic.
type session struct {
	client.WithWatch

	user  user
	store store
}

func (w *world) newSession(u user) *session {
	copied := maps.Clone(w.store.objects)
	copied[v1alpha1.KindWorkItem] = maps.Clone(copied[v1alpha1.KindWorkItem])
	return &session{user: u, store: store{objects: copied, version: w.store.version, watch: func(string, change) {}}}
}

// commands has the plugin's commands by name. Building its whole tree would take longer than the rest of a sequence.
var commands = map[string]func(*cmdutil.Factory) *cobra.Command{
	"ack": item.NewAckCommand, "cancel": item.NewCancelCommand, "complete": item.NewCompleteCommand, "reopen": item.NewReopenCommand,
	"reschedule": item.NewRescheduleCommand, "snooze": item.NewSnoozeCommand,
	"explain": item.NewExplainCommand, "export": export.NewCommand, "list": item.NewListCommand, "timeline": item.NewTimelineCommand,
}

// runPlugin runs a command, and returns what it printed and whether it succeeded.
func (s *session) runPlugin(ctx context.Context, args ...string) (out, errOut string, ok bool) {
	var stdout, stderr strings.Builder
	f := cmdutil.NewFactory(genericiooptions.IOStreams{Out: &stdout, ErrOut: &stderr})
	f.Clock = zonedClock{zone: s.user.zone}
	f.NewClient = func(*cmdutil.Factory) (client.WithWatch, error) { return s, nil }
	root := &cobra.Command{SilenceErrors: true, SilenceUsage: true}
	f.AddFlags(root)
	root.AddCommand(commands[args[0]](f))
	cmdutil.MarkFailures(root)
	root.SetArgs(append([]string{"-n", itemNamespace}, args...))
	cmd, err := root.ExecuteContextC(ctx)
	if err != nil {
		cmdutil.ReportError(f, cmd, err)
	}
	return stdout.String(), stderr.String(), err == nil
}

// Get implements client.Client.
func (s *session) Get(_ context.Context, key client.ObjectKey, obj client.Object, _ ...client.GetOption) error {
	found, err := s.store.objects.find(obj, key)
	if err != nil {
		return err
	}
	reflect.ValueOf(obj).Elem().Set(reflect.ValueOf(found.DeepCopyObject()).Elem())
	return nil
}

// List implements client.Client. It ignores field selectors, which only reduce the size of a response.
func (s *session) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	o := (&client.ListOptions{}).ApplyOptions(options)
	var items []runtime.Object
	for _, obj := range s.store.objects.list(kindOf(list)) {
		isInNamespace := o.Namespace == "" || o.Namespace == obj.GetNamespace()
		hasLabels := o.LabelSelector == nil || o.LabelSelector.Matches(labels.Set(obj.GetLabels()))
		if isInNamespace && hasLabels {
			items = append(items, copyObject(obj))
		}
	}
	return meta.SetList(list, items)
}

// Watch implements client.WithWatch. It reports no events, because the board is started anew for each visit.
func (*session) Watch(context.Context, client.ObjectList, ...client.ListOption) (watch.Interface, error) {
	return watch.NewFake(), nil
}

// Create implements client.Client for the review with which the plugin looks up the user's name.
func (s *session) Create(_ context.Context, obj client.Object, _ ...client.CreateOption) error {
	if _, ok := obj.(*authorizationv1.SelfSubjectAccessReview); ok {
		return nil // The board lacks the role for editing.
	}
	review, ok := obj.(*authenticationv1.SelfSubjectReview)
	if !ok {
		return s.store.create(obj)
	}
	review.Status.UserInfo.Username = s.user.name
	return nil
}

// Patch implements client.Client for a patch that leads to the item obj. The encoding drops zones and fractions of a second.
func (s *session) Patch(_ context.Context, obj client.Object, _ client.Patch, _ ...client.PatchOption) error {
	encoded, err := json.Marshal(obj)
	if err != nil {
		return err
	}
	decoded := &v1alpha1.WorkItem{}
	if err := json.Unmarshal(encoded, decoded); err != nil {
		return err
	}
	return s.store.update(decoded, false)
}

// findItem returns a copy of an item, or nil.
func (o objects) findItem(name string) *v1alpha1.WorkItem {
	found, _ := o[v1alpha1.KindWorkItem][client.ObjectKey{Namespace: itemNamespace, Name: name}].(*v1alpha1.WorkItem)
	return found.DeepCopy()
}

func formatTimestamp(t time.Time) string { return t.UTC().Format(time.RFC3339) }
