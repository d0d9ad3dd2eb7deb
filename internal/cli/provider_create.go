// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
)

// service is a type of provider as "provider create" makes it.
type service struct {
	// use is the name of the command, reaches who is told, and example how it is used.
	use, reaches, example string
	// details are what has to be known besides the credential, in the order in which they are asked.
	details []detail
	// credential is what is asked without showing it; a text for a prompt, or nothing if none is
	// needed with these answers.
	credential func(answers map[string]string) string
	// takes are the kinds of credentials that fit these answers; nil for any.
	takes func(answers map[string]string) []credentialKind
	// key is the credential's key in the Secret.
	key string
	// spec is the provider's. secret is where the credential is; nil if there is none.
	spec func(answers map[string]string, secret *v1alpha1.SecretSource) v1alpha1.NotificationProviderSpec
}

// detail is something that is told by a flag, or else asked.
type detail struct {
	flag, usage string
	// prompt is asked if the flag is missing; empty if it is never asked.
	prompt string
	// optional tells that no answer is one, too.
	optional bool
	// check says what is wrong with an answer; nil for nothing.
	check func(answer string) error
}

func newCreateProviderCommand(f *factory) *cobra.Command {
	var commands []*cobra.Command
	for _, s := range services {
		commands = append(commands, newServiceCommand(f, s))
	}
	return newGroup("create", "Make a notification provider, with the Secret that it needs", commands...)
}

func newServiceCommand(f *factory, s service) *cobra.Command {
	cmd := &cobra.Command{
		Use:   s.use + " NAME",
		Short: "For " + s.reaches,
		Long: `Make a notification provider for ` + s.reaches + `, and a Secret of the same name with its credential, which is
asked, or read from the standard input.`,
		Example: s.example,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return fmt.Errorf("give the notification provider one name, such as team-chat")
			}
			return nil
		},
	}
	w := &writing{output: addObjectOutput(cmd, nil), dry: addDryRun(cmd)}
	cmd.Flags().BoolVar(&w.replace, "replace", false, "replace a provider and a Secret that exist, for example for a new credential")
	given := map[string]*string{}
	for _, q := range s.details {
		given[q.flag] = cmd.Flags().String(q.flag, "", q.usage)
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := w.dry.validate(); err != nil {
			return err
		}
		name, err := objectName(v1alpha1.KindNotificationProvider, args[0])
		if err != nil {
			return err
		}
		if channel := given["channel"]; w.replace && channel != nil && *channel == "" {
			// Without a channel, Slack's credential would be taken for the URL of an incoming webhook.
			if *channel, err = getSlackChannel(cmd.Context(), f, name); err != nil {
				return err
			}
		}
		objects, err := s.objects(cmd.Context(), f, name, given)
		if err != nil {
			return err
		}
		return writeObjects(cmd.Context(), f, w, name, objects)
	}
	return cmd
}

// getSlackChannel is the channel of a provider; empty if it has none, or does not exist.
func getSlackChannel(ctx context.Context, f *factory, name string) (string, error) {
	namespace, err := f.namespace()
	if err != nil {
		return "", err
	}
	c, err := f.client()
	if err != nil {
		return "", err
	}
	p := &v1alpha1.NotificationProvider{}
	if err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, p); err != nil || p.Spec.Slack == nil {
		return "", client.IgnoreNotFound(err)
	}
	return p.Spec.Slack.Channel, nil
}

// ask asks what is not given besides the credential.
func (s service) ask(ctx context.Context, f *factory, given map[string]*string) (answers map[string]string, err error) {
	answers = map[string]string{}
	for _, q := range s.details {
		answers[q.flag] = *given[q.flag]
		if answers[q.flag] == "" && q.prompt != "" && (!q.optional || f.interactive()) {
			if answers[q.flag], err = promptForSetting(ctx, f, q); err != nil {
				return nil, err
			}
		}
		if q.check != nil {
			if err := q.check(answers[q.flag]); err != nil {
				return nil, err
			}
		}
	}
	return answers, nil
}

// objects asks what is not given, and returns what is to be made, in this order.
func (s service) objects(ctx context.Context, f *factory, name string, given map[string]*string) ([]client.Object, error) {
	namespace, err := f.namespace()
	if err != nil {
		return nil, err
	}
	answers, err := s.ask(ctx, f, given)
	if err != nil {
		return nil, err
	}
	meta := metav1.ObjectMeta{Name: name, Namespace: namespace}
	var objects []client.Object
	var source *v1alpha1.SecretSource
	var value string
	if prompt := s.credential(answers); prompt != "" {
		if value, err = promptSecret(ctx, f, prompt); err != nil {
			return nil, err
		}
		if err := checkCredential(value, prompt, name, s.takes(answers)); err != nil {
			return nil, err
		}
		objects = append(objects, &corev1.Secret{ObjectMeta: meta, StringData: map[string]string{s.key: value}})
		source = &v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: name, Key: s.key}}
	}
	p := &v1alpha1.NotificationProvider{ObjectMeta: meta, Spec: s.spec(answers, source)}
	return append(objects, p), tryOpening(p, value)
}

// writing says how objects are written, and shown.
type writing struct {
	output  *objectOutput
	dry     *dryRun
	replace bool
}

// writeObjects makes or replaces a provider with its Secret, and shows them.
func writeObjects(ctx context.Context, f *factory, w *writing, name string, objects []client.Object) error {
	operation, do := "created", func(ctx context.Context, c client.Client, objects []client.Object) error {
		return createAll(ctx, f, c, objects)
	}
	if w.replace {
		operation, do = "replaced", replaceAll
	}
	if !w.dry.client() {
		// A format that does not exist is found before anything is made.
		if _, err := w.output.printer(f, ""); err != nil {
			return err
		}
		c, err := f.client()
		if err != nil {
			return err
		}
		if err := do(ctx, w.dry.with(c), objects); err != nil {
			return err
		}
	}
	if err := w.output.print(f, w.dry.done(operation), objects...); err != nil {
		return err
	}
	if !w.dry.isEnabled() && !w.replace {
		f.notef(`try it: kubectl workitem provider test %s`, name)
	}
	return nil
}

// createAll makes objects one after the other. If one is refused, those before it are taken back: a
// command that is corrected and repeated must not find them.
func createAll(ctx context.Context, f *factory, c client.Client, objects []client.Object) error {
	for i, obj := range objects {
		err := c.Create(ctx, obj)
		if err == nil {
			continue
		}
		if !kube.Refused(err) && !apierrors.IsAlreadyExists(err) {
			return err // It may have been made, and then it needs the others.
		}
		for _, made := range objects[:i] {
			uid := made.GetUID()
			if undo := c.Delete(ctx, made, client.Preconditions{UID: &uid}); client.IgnoreNotFound(undo) != nil {
				f.notef("the Secret %s was made, and could not be deleted again: %v", made.GetName(), undo)
			}
		}
		if apierrors.IsAlreadyExists(err) {
			return fmt.Errorf("%w: choose another name, or add --replace", err)
		}
		return err
	}
	return nil
}

// replaceAll puts a provider and its Secret in the place of those of the same names, or makes them. What
// else is set in them stays.
func replaceAll(ctx context.Context, c client.Client, objects []client.Object) error {
	for _, obj := range objects {
		var err error
		key := client.ObjectKeyFromObject(obj)
		switch made := obj.(type) {
		case *corev1.Secret:
			values := made.StringData
			if err = c.Get(ctx, key, made); err == nil {
				made.StringData = values
			}
		case *v1alpha1.NotificationProvider:
			spec := made.Spec
			if err = c.Get(ctx, key, made); err == nil {
				err = settle(&made.Spec, spec)
			}
		}
		switch {
		case apierrors.IsNotFound(err):
			err = c.Create(ctx, obj)
		case err == nil:
			err = c.Update(ctx, obj)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// alternatives are the fields of a type of provider that one takes the place of.
var alternatives = map[string][]string{
	"url": {"urlFrom"}, "urlFrom": {"url"}, "webhookURLFrom": {"tokenFrom", "channel"}, "tokenFrom": {"webhookURLFrom"},
}

// settle writes what was asked for into the spec of a provider that exists. If it is of the same type, what
// nobody was asked for stays, such as its channel or its headers.
func settle(spec *v1alpha1.NotificationProviderSpec, wanted v1alpha1.NotificationProviderSpec) error {
	old := *spec
	spec.Type, spec.Webhook, spec.Slack = wanted.Type, wanted.Webhook, wanted.Slack
	spec.MicrosoftTeams, spec.PagerDuty, spec.Email = wanted.MicrosoftTeams, wanted.PagerDuty, wanted.Email
	if old.Type != wanted.Type {
		return nil
	}
	var before, after map[string]any
	for from, to := range map[*v1alpha1.NotificationProviderSpec]*map[string]any{&old: &before, &wanted: &after} {
		content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(from)
		if err != nil {
			return fmt.Errorf("reading the provider: %w", err)
		}
		*to = content
	}
	for member, fields := range after {
		stays, isMember := before[member].(map[string]any)
		given, also := fields.(map[string]any)
		if !isMember || !also || !slices.Contains([]string{"webhook", "slack", "microsoftTeams", "pagerDuty", "email"}, member) {
			continue
		}
		for field := range given {
			for _, other := range alternatives[field] {
				delete(stays, other)
			}
		}
		maps.Copy(stays, given)
		var merged v1alpha1.NotificationProviderSpec
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(map[string]any{member: stays}, &merged); err != nil {
			return fmt.Errorf("writing the provider: %w", err)
		}
		spec.Webhook, spec.Slack, spec.MicrosoftTeams = merged.Webhook, merged.Slack, merged.MicrosoftTeams
		spec.PagerDuty, spec.Email = merged.PagerDuty, merged.Email
	}
	return nil
}
