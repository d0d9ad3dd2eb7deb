// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/kube"
)

// providerType is a type of provider as "provider create" makes it.
type providerType struct {
	// use is the name of the command, reaches who is told, and example how it is used.
	use, target, example string
	// settings are what has to be known besides the credential, in the order in which they are asked.
	settings []setting
	// credentialPrompt is what is asked without showing it; a text for a prompt, or nothing if none is
	// needed with these answers.
	credentialPrompt func(answers map[string]string) string
	// credentialKinds are the kinds of credentials that fit these answers; nil for any.
	credentialKinds func(answers map[string]string) []credentialKind
	// secretKey is the credential's key in the Secret.
	secretKey string
	// spec is the provider's. secret is where the credential is; nil if there is none.
	spec func(answers map[string]string, secret *v1alpha1.SecretSource) v1alpha1.NotificationProviderSpec
}

// setting is something that is told by a flag, or else asked.
type setting struct {
	flag, usage string
	// prompt is asked if the flag is missing; empty if it is never asked.
	prompt string
	// optional tells that no answer is one, too.
	optional bool
	// validate says what is wrong with an answer; nil for nothing.
	validate func(answer string) error
}

func newCreateCommand(f *cmdutil.Factory) *cobra.Command {
	var commands []*cobra.Command
	for _, s := range providerTypes {
		commands = append(commands, newCreateTypeCommand(f, s))
	}
	return cmdutil.NewGroup("create", "Make a notification provider, with the Secret that it needs", commands...)
}

func newCreateTypeCommand(f *cmdutil.Factory, s providerType) *cobra.Command {
	cmd := &cobra.Command{
		Use:   s.use + " NAME",
		Short: "For " + s.target,
		Long: `Make a notification provider for ` + s.target + `, and a Secret of the same name with its credential, which is
asked, or read from the standard input.`,
		Example: s.example,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return fmt.Errorf("give the notification provider one name, such as team-chat")
			}
			return nil
		},
	}
	w := &writeOptions{output: printers.AddObjectOutput(cmd, nil), dry: cmdutil.AddDryRunFlag(cmd)}
	cmd.Flags().BoolVar(&w.replace, "replace", false, "replace a provider and a Secret that exist, for example for a new credential")
	given := map[string]*string{}
	for _, opt := range s.settings {
		given[opt.flag] = cmd.Flags().String(opt.flag, "", opt.usage)
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := w.dry.Validate(); err != nil {
			return err
		}
		name, err := cmdutil.ParseName(v1alpha1.KindNotificationProvider, args[0])
		if err != nil {
			return err
		}
		if channel := given["channel"]; w.replace && channel != nil && *channel == "" {
			// Without a channel, Slack's credential would be taken for the URL of an incoming webhook.
			if *channel, err = getSlackChannel(cmd.Context(), f, name); err != nil {
				return err
			}
		}
		objects, err := s.buildObjects(cmd.Context(), f, name, given)
		if err != nil {
			return err
		}
		return writeObjects(cmd.Context(), f, w, name, objects)
	}
	return cmd
}

// getSlackChannel is the channel of a provider; empty if it has none, or does not exist.
func getSlackChannel(ctx context.Context, f *cmdutil.Factory, name string) (string, error) {
	namespace, err := f.Namespace()
	if err != nil {
		return "", err
	}
	c, err := f.Client()
	if err != nil {
		return "", err
	}
	p := &v1alpha1.NotificationProvider{}
	if err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, p); err != nil || p.Spec.Slack == nil {
		return "", client.IgnoreNotFound(err)
	}
	return p.Spec.Slack.Channel, nil
}

// collectSettings asks what is not given besides the credential.
func (s providerType) collectSettings(ctx context.Context, f *cmdutil.Factory, given map[string]*string) (values map[string]string, err error) {
	values = map[string]string{}
	for _, opt := range s.settings {
		values[opt.flag] = *given[opt.flag]
		if values[opt.flag] == "" && opt.prompt != "" && (!opt.optional || f.IsInteractive()) {
			if values[opt.flag], err = promptForSetting(ctx, f, opt); err != nil {
				return nil, err
			}
		}
		if opt.validate != nil {
			if err := opt.validate(values[opt.flag]); err != nil {
				return nil, err
			}
		}
	}
	return values, nil
}

// buildObjects asks what is not given, and returns what is to be made, in this order.
func (s providerType) buildObjects(ctx context.Context, f *cmdutil.Factory, name string, given map[string]*string) ([]client.Object, error) {
	namespace, err := f.Namespace()
	if err != nil {
		return nil, err
	}
	values, err := s.collectSettings(ctx, f, given)
	if err != nil {
		return nil, err
	}
	meta := metav1.ObjectMeta{Name: name, Namespace: namespace}
	var objects []client.Object
	var source *v1alpha1.SecretSource
	var value string
	if prompt := s.credentialPrompt(values); prompt != "" {
		if value, err = cmdutil.PromptSecret(ctx, f, prompt); err != nil {
			return nil, err
		}
		if err := checkCredential(value, prompt, name, s.credentialKinds(values)); err != nil {
			return nil, err
		}
		objects = append(objects, &corev1.Secret{ObjectMeta: meta, StringData: map[string]string{s.secretKey: value}})
		source = &v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: name, Key: s.secretKey}}
	}
	p := &v1alpha1.NotificationProvider{ObjectMeta: meta, Spec: s.spec(values, source)}
	return append(objects, p), validateSender(p, value)
}

// writeOptions says how objects are written, and shown.
type writeOptions struct {
	output  *printers.ObjectOutput
	dry     *cmdutil.DryRun
	replace bool
}

// writeObjects makes or replaces a provider with its Secret, and shows them.
func writeObjects(ctx context.Context, f *cmdutil.Factory, w *writeOptions, name string, objects []client.Object) error {
	operation, do := "created", func(ctx context.Context, c client.Client, objects []client.Object) error {
		return createAll(ctx, f, c, objects)
	}
	if w.replace {
		operation, do = "replaced", replaceAll
	}
	if !w.dry.IsClient() {
		// A format that does not exist is found before anything is made.
		if _, err := w.output.Printer(f, ""); err != nil {
			return err
		}
		c, err := f.Client()
		if err != nil {
			return err
		}
		if err := do(ctx, w.dry.WrapClient(c), objects); err != nil {
			return err
		}
	}
	if err := w.output.Print(f, w.dry.FormatOperation(operation), objects...); err != nil {
		return err
	}
	if !w.dry.IsEnabled() && !w.replace {
		f.Notef(`try it: kubectl workitem provider test %s`, name)
	}
	return nil
}

// createAll makes objects one after the other. If one is refused, those before it are taken back: a
// command that is corrected and repeated must not find them.
func createAll(ctx context.Context, f *cmdutil.Factory, c client.Client, objects []client.Object) error {
	for i, obj := range objects {
		err := c.Create(ctx, obj)
		if err == nil {
			continue
		}
		if !kube.Refused(err) && !apierrors.IsAlreadyExists(err) {
			return err // It may have been made, and then it needs the others.
		}
		for _, existing := range objects[:i] {
			uid := existing.GetUID()
			if undo := c.Delete(ctx, existing, client.Preconditions{UID: &uid}); client.IgnoreNotFound(undo) != nil {
				f.Notef("the Secret %s was made, and could not be deleted again: %v", existing.GetName(), undo)
			}
		}
		if apierrors.IsAlreadyExists(err) {
			return fmt.Errorf("%w: choose another name, or add --replace", err)
		}
		return err
	}
	return nil
}

// promptForSetting asks a question on the terminal. Where nobody can be asked, the flag is needed.
func promptForSetting(ctx context.Context, f *cmdutil.Factory, opt setting) (string, error) {
	if !f.IsInteractive() {
		return "", cmdutil.UsageErrorf("--%s is needed: %s", opt.flag, strings.ReplaceAll(opt.usage, "`", ""))
	}
	return cmdutil.PromptLine(ctx, f, opt.prompt, opt.optional)
}
