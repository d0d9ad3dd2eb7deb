// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package flowcontrol

import (
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

var (
	groupName   = types.NamespacedName{Name: "group/a"}
	windowStart = time.Date(2026, 12, 1, 9, 0, 0, 0, time.UTC)
)

const window = 30 * time.Second

// newMember returns the candidate for "namespace/name".
func newMember(key string) Candidate {
	namespace, name, _ := strings.Cut(key, "/")
	return Candidate{Key: types.NamespacedName{Namespace: namespace, Name: name}, Namespace: namespace}
}

func joinAll(gs *Groups, after time.Duration, keys ...string) {
	for _, key := range keys {
		gs.Join(groupName, window, newMember(key), windowStart.Add(after))
	}
}

func expectReady(t *testing.T, gs *Groups, n int, after time.Duration, want ...string) {
	t.Helper()
	var got []string
	for _, c := range gs.Peek(groupName, n, windowStart.Add(after)).Ready {
		got = append(got, c.Key.String())
	}
	if !slices.Equal(got, want) {
		t.Errorf("after %s, the ready members are %v, want %v", after, got, want)
	}
}

func TestMembersAreReadyWhenTheirWindowCloses(t *testing.T) {
	t.Parallel()
	gs := &Groups{}
	joinAll(gs, 0, "a/first")
	joinAll(gs, window-time.Second, "a/second", "a/first")
	expectReady(t, gs, 9, window-time.Second)
	joinAll(gs, window, "a/third")
	expectReady(t, gs, 9, window, "a/first", "a/second")
	expectReady(t, gs, 9, 2*window, "a/first", "a/second", "a/third")
}

func TestAWindowStaysOpenWhenItsMemberIsReplaced(t *testing.T) {
	t.Parallel()
	gs := &Groups{}
	joinAll(gs, 0, "a/repeat-1")
	gs.Concede(newMember("a/repeat-1").Key, windowStart.Add(window/2))
	expectReady(t, gs, 9, window/2)
	joinAll(gs, window/2, "a/repeat-2")
	expectReady(t, gs, 9, window, "a/repeat-2")
}

func TestNamespacesTakeTurnsAcrossMessages(t *testing.T) {
	t.Parallel()
	gs := &Groups{}
	joinAll(gs, 0, "c/1", "b/2", "b/1", "a/3", "a/2", "a/1")
	expectReady(t, gs, 9, window, "a/1", "b/1", "c/1", "a/2", "b/2", "a/3")
	expectReady(t, gs, 2, window, "a/1", "b/1") // Peek uses up no turn.
	gs.Leave(newMember("a/1").Key)
	gs.Leave(newMember("b/1").Key)
	expectReady(t, gs, 2, window, "c/1", "a/2")
}

func TestAnOutboxIsInOneGroupAndIdleGroupsAreDropped(t *testing.T) {
	t.Parallel()
	gs, other, member := &Groups{}, types.NamespacedName{Name: "group/b"}, newMember("a/1")
	joinAll(gs, 0, "a/1")
	gs.Join(other, 0, member, windowStart)
	expectReady(t, gs, 9, window)
	if !gs.Concede(member.Key, windowStart) || gs.Concede(member.Key, windowStart) {
		t.Error("the member was not conceded exactly once")
	}
	if state := gs.Peek(other, 9, windowStart); !state.Contested.Equal(windowStart) || len(gs.byName)+len(gs.members) != 0 {
		t.Errorf("state %+v, with %d groups and %d members left", state, len(gs.byName), len(gs.members))
	}
}

func TestMemberMovesWhenItsUrgencyChanges(t *testing.T) {
	t.Parallel()
	gs := &Groups{}
	raise := func(key string, urgency int, after time.Duration) {
		c := newMember(key)
		c.Urgency = urgency
		gs.Join(groupName, window, c, windowStart.Add(after))
	}
	joinAll(gs, 0, "a/1", "a/2", "a/3")
	raise("a/2", 1, window/2)
	expectReady(t, gs, 9, window, "a/2", "a/1", "a/3")
	raise("a/3", 2, window)
	expectReady(t, gs, 9, window, "a/3", "a/2", "a/1")
}

func TestMemberThatCannotWaitClosesTheWindowEarly(t *testing.T) {
	t.Parallel()
	gs := &Groups{}
	joinAll(gs, 0, "a/1", "a/2")
	gs.Join(groupName, time.Second, newMember("a/2"), windowStart)
	expectReady(t, gs, 9, time.Second, "a/1", "a/2")
}
