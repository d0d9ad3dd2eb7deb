// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// completionTimeout limits the list request for shell completion.
const completionTimeout = 3 * time.Second

// kinds describes the kinds whose objects are named in arguments.
var kinds = map[string]struct {
	// displayName and listCommand are shown in usage errors.
	displayName, listCommand string
	// aliases are the plural and short names.
	aliases []string
}{
	v1alpha1.KindWorkItem:             {"work item", "list", []string{"workitems", "wi"}},
	v1alpha1.KindNotificationOutbox:   {"notification", "outbox list", []string{"notificationoutboxes", "nob"}},
	v1alpha1.KindNotificationProvider: {"notification provider", "provider list", []string{"notificationproviders", "np"}},
	v1alpha1.KindWorkItemSchedule:     {"schedule", "schedule list", []string{"workitemschedules", "wis", "schedule", "schedules"}},
}

// IsKind reports whether word, such as workitems.workitem.dev, refers to kind.
func IsKind(word, kind string) bool {
	word, group, qualified := strings.Cut(strings.ToLower(word), ".")
	isOwnGroup := group == v1alpha1.GroupName || group == v1alpha1.GroupVersion.Version+"."+v1alpha1.GroupName
	if qualified && !isOwnGroup {
		return false
	}
	return word == strings.ToLower(kind) || slices.Contains(kinds[kind].aliases, word)
}

// TrimKind removes a leading kind argument, as in "complete workitem x". An object whose name is also a kind name can
// be written as workitem/workitem.
func TrimKind(kind string, args []string) []string {
	if len(args) > 1 && IsKind(args[0], kind) {
		return args[1:]
	}
	return args
}

// RequireNames returns a validator that requires at least one name.
func RequireNames(kind string) cobra.PositionalArgs {
	return func(_ *cobra.Command, args []string) error {
		if len(args) == 0 {
			return fmt.Errorf("specify a %s name (see %q)", kinds[kind].displayName, "kubectl workitem "+kinds[kind].listCommand)
		}
		return nil
	}
}

// RequireOneName returns a validator that requires exactly one name.
func RequireOneName(kind string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if n := len(TrimKind(kind, args)); n > 1 {
			return fmt.Errorf("expected one %s name, got %d", kinds[kind].displayName, n)
		}
		return RequireNames(kind)(cmd, args)
	}
}

// ParseName returns the object name in arg. It also accepts the output of `-o name`: workitem.workitem.dev/x.
func ParseName(kind, arg string) (string, error) {
	prefix, name, found := strings.Cut(arg, "/")
	if !found {
		return arg, nil
	}
	if name == "" || !IsKind(prefix, kind) {
		return "", UsageErrorf("%q is not a %s; use NAME or %s/NAME", arg, kind, strings.ToLower(kind))
	}
	return name, nil
}

// ParseSharedName parses a cross-namespace provider reference such as platform/pager.
func ParseSharedName(kind, arg string) (namespace, name string, shared bool) {
	if kind != v1alpha1.KindNotificationProvider {
		return "", "", false
	}
	namespace, name, _ = strings.Cut(arg, "/")
	if namespace == "" || name == "" {
		return "", "", false
	}
	if IsKind(namespace, kind) {
		return "", "", false // In np/pager, the prefix is the kind.
	}
	return namespace, name, true
}

// ForEachName calls do once for each distinct name in args. It continues after a failure and aggregates the errors.
// The name of a provider may have the form NAMESPACE/NAME.
func ForEachName(kind string, args []string, do func(name string) error) error {
	names := make([]string, 0, len(args))
	for _, arg := range TrimKind(kind, args) {
		name, err := ParseName(kind, arg)
		if _, _, isShared := ParseSharedName(kind, arg); isShared {
			name = arg
		} else if err != nil {
			return err // A usage error: do nothing.
		}
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	var errs []error
	for _, name := range names {
		errs = append(errs, do(name))
	}
	return utilerrors.NewAggregate(errs)
}

// CompleteNames returns a shell completion function for the object names of a kind. It completes at most limit
// arguments; 0 means unlimited. For providers, a prefix such as platform/ selects that namespace.
func CompleteNames(f *Factory, kind string, limit int) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, toComplete string) ([]cobra.Completion, cobra.ShellCompDirective) {
		if len(args) > 0 && IsKind(args[0], kind) {
			args = args[1:]
		}
		if limit > 0 && len(args) >= limit {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		owner := ""
		prefix, _, hasPrefix := strings.Cut(toComplete, "/")
		if kind == v1alpha1.KindNotificationProvider && hasPrefix && !IsKind(prefix, kind) {
			owner = prefix
		}
		names, err := listNames(f, cmd, kind, owner)
		if err != nil {
			cobra.CompErrorln(err.Error())
			return nil, cobra.ShellCompDirectiveError
		}
		names = slices.DeleteFunc(names, func(name string) bool {
			return !strings.HasPrefix(name, toComplete) || slices.Contains(args, name)
		})
		return names, cobra.ShellCompDirectiveNoFileComp
	}
}

// listNames lists the objects of a kind as OWNER/NAME, or the names in the current namespace if owner is empty.
func listNames(f *Factory, cmd *cobra.Command, kind, owner string) ([]string, error) {
	c, namespace, err := f.ClientAndNamespace()
	if err != nil {
		return nil, err
	}
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(kind + "List"))
	timeout := int64(completionTimeout / time.Second)
	withTimeout := &client.ListOptions{Raw: &metav1.ListOptions{TimeoutSeconds: &timeout}}
	if err := c.List(cmd.Context(), list, client.InNamespace(cmp.Or(owner, namespace)), withTimeout); err != nil {
		return nil, err
	}
	names := make([]string, 0, len(list.Items))
	for i := range list.Items {
		names = append(names, path.Join(owner, list.Items[i].Name))
	}
	return names, nil
}
