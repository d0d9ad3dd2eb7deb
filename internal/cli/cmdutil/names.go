// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/client-go/rest"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// completionTimeout limits how long shell completion blocks the prompt, including the time to connect.
const completionTimeout = 5 * time.Second

// kinds describes the kinds whose objects are named in arguments.
var kinds = map[string]struct {
	// displayName and listCommand are shown in usage errors.
	displayName, listCommand string
	// resource is the plural, and aliases are the short names.
	resource string
	aliases  []string
}{
	v1alpha1.KindWorkItem:             {"work item", "list", "workitems", []string{"wi"}},
	v1alpha1.KindNotificationOutbox:   {"notification", "outbox list", "notificationoutboxes", []string{"nob"}},
	v1alpha1.KindNotificationProvider: {"notification provider", "provider list", "notificationproviders", []string{"np"}},
	v1alpha1.KindWorkItemSchedule:     {"schedule", "schedule list", "workitemschedules", []string{"wis", "schedule", "schedules"}},
}

// IsKind reports whether word, such as workitems.workitem.dev, refers to kind.
func IsKind(word, kind string) bool {
	word, group, qualified := strings.Cut(strings.ToLower(word), ".")
	isOwnGroup := group == v1alpha1.GroupName || group == v1alpha1.GroupVersion.Version+"."+v1alpha1.GroupName
	if qualified && !isOwnGroup {
		return false
	}
	return word == strings.ToLower(kind) || word == kinds[kind].resource || slices.Contains(kinds[kind].aliases, word)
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
		names, err := listNames(cmd.Context(), f, kind, owner)
		names = slices.DeleteFunc(names, func(name string) bool { return slices.Contains(args, name) })
		return completeFrom(names, err, toComplete)
	}
}

// CompleteNamespaces returns a shell completion function for the names of namespaces.
func CompleteNamespaces(f *Factory) cobra.CompletionFunc {
	return func(cmd *cobra.Command, _ []string, toComplete string) ([]cobra.Completion, cobra.ShellCompDirective) {
		names, err := readNames(cmd.Context(), f, func(r *rest.Request) { r.AbsPath("/api/v1/namespaces") })
		return completeFrom(names, err, toComplete)
	}
}

func completeFrom(names []string, err error, prefix string) ([]cobra.Completion, cobra.ShellCompDirective) {
	if err != nil {
		cobra.CompErrorln(err.Error())
		return nil, cobra.ShellCompDirectiveError
	}
	return slices.DeleteFunc(names, func(name string) bool { return !strings.HasPrefix(name, prefix) }), cobra.ShellCompDirectiveNoFileComp
}

// listNames lists the objects of a kind as OWNER/NAME, or the names in the current namespace if owner is empty.
func listNames(ctx context.Context, f *Factory, kind, owner string) ([]string, error) {
	namespace, err := f.Namespace()
	if err != nil {
		return nil, err
	}
	names, err := readNames(ctx, f, func(r *rest.Request) { r.Namespace(cmp.Or(owner, namespace)).Resource(kinds[kind].resource) })
	for i, name := range names {
		names[i] = path.Join(owner, name)
	}
	return names, err
}

// readNames requests a table without objects. A list of metadata would consist mostly of managedFields.
func readNames(ctx context.Context, f *Factory, setPath func(*rest.Request)) ([]string, error) {
	c, err := f.newRESTClient()
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, completionTimeout)
	defer cancel()
	request := c.Get().
		SetHeader("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io").
		Param("includeObject", string(metav1.IncludeNone))
	setPath(request)
	result := request.Do(ctx)
	if err := result.Error(); err != nil {
		return nil, err
	}
	body, _ := result.Raw() // Its error is the same, without the API server's message.
	var table metav1.Table
	if err := json.Unmarshal(body, &table); err != nil {
		return nil, fmt.Errorf("decoding the names: %w", err)
	}
	names := make([]string, 0, len(table.Rows))
	for _, row := range table.Rows {
		names = append(names, fmt.Sprint(row.Cells[0])) // The API server puts the name first.
	}
	return names, nil
}
