// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package version

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	appsclient "k8s.io/client-go/kubernetes/typed/apps/v1"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	build "github.com/workitem-operator/workitem-operator/internal/telemetry/version"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

const (
	// operatorSelector, operatorNamespace and operatorContainer match the manifests and the Helm chart.
	operatorSelector  = "app.kubernetes.io/name=workitem-operator"
	operatorNamespace = "workitem-system"
	operatorContainer = "manager"
	// lookupTimeout keeps an unreachable cluster from delaying the plugin's own version.
	lookupTimeout = 10 * time.Second
)

// report is the output of the command.
type report struct {
	Client   clientVersion       `json:"client"`
	Operator []deploymentVersion `json:"operator,omitempty"`
}

// clientVersion is build.Info with JSON names.
type clientVersion struct {
	Version   string `json:"version"`
	Commit    string `json:"commit"`
	GoVersion string `json:"goVersion"`
	Platform  string `json:"platform"`
}

// deploymentVersion describes one of the operator's Deployments.
type deploymentVersion struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// Version is the image's tag. It is empty if the image has none.
	Version string `json:"version,omitempty"`
	Image   string `json:"image"`
}

// NewCommand returns the "version" command.
func NewCommand(f *cmdutil.Factory) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "version",
		Short: "Show the versions of the plugin and the operator",
		Long: `Show the version of the plugin, and the image tag of each of the operator's Deployments. An image
that has only a digest is shown in full.

The command searches all namespaces. If you lack the permission, it searches the namespace from -n, or
` + operatorNamespace + `. If it cannot find the operator, it prints a warning and still succeeds.`,
		Example: `  # Show both versions
  kubectl workitem version

  # Show the plugin's version without contacting a cluster
  kubectl workitem version --client`,
		Args: cobra.NoArgs,
	}
	output := printers.AddValueOutput(cmd)
	isClientOnly := cmd.Flags().Bool("client", false, "show only the plugin's version, without contacting a cluster")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		r := report{Client: clientVersion(build.Get())}
		var lookupErr error
		if !*isClientOnly {
			r.Operator, lookupErr = findOperator(cmd.Context(), f)
		}
		if err := output.Print(f.Out, r, r.write); err != nil {
			return err
		}
		f.Warn("the operator's version is unknown", lookupErr)
		return cmd.Context().Err()
	}
	return cmd
}

// findOperator uses a typed client, because API discovery would ignore the timeout.
func findOperator(ctx context.Context, f *cmdutil.Factory) ([]deploymentVersion, error) {
	config, err := f.RESTConfig()
	if err != nil {
		return nil, err
	}
	apps, err := appsclient.NewForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("connecting to the API server: %w", err)
	}
	ctx, stop := context.WithTimeout(ctx, lookupTimeout)
	defer stop()
	options := metav1.ListOptions{LabelSelector: operatorSelector}
	where := "the cluster"
	list, err := apps.Deployments(metav1.NamespaceAll).List(ctx, options)
	if apierrors.IsForbidden(err) {
		namespace := cmp.Or(*f.ConfigFlags.Namespace, operatorNamespace)
		where = "namespace " + namespace
		list, err = apps.Deployments(namespace).List(ctx, options)
	}
	if err != nil {
		message, _ := cmdutil.ClassifyError(err, f.APIServer())
		return nil, errors.New(message)
	}
	if len(list.Items) == 0 {
		return nil, fmt.Errorf("%s has no Deployment with the label %s", where, operatorSelector)
	}
	found := make([]deploymentVersion, len(list.Items))
	for i := range list.Items {
		found[i] = describeDeployment(&list.Items[i])
	}
	return found, nil
}

func describeDeployment(d *appsv1.Deployment) deploymentVersion {
	containers := d.Spec.Template.Spec.Containers // The API server requires at least one.
	image := containers[0].Image
	if i := slices.IndexFunc(containers, func(c corev1.Container) bool { return c.Name == operatorContainer }); i >= 0 {
		image = containers[i].Image
	}
	name, _, _ := strings.Cut(image, "@")
	_, tag, _ := strings.Cut(path.Base(name), ":") // A colon before the last slash starts the registry's port.
	return deploymentVersion{Namespace: d.Namespace, Name: d.Name, Version: tag, Image: image}
}

func (r report) write(w io.Writer) error {
	lines := []string{"Client: " + build.Info(r.Client).String()}
	for _, d := range r.Operator {
		shown := display.Sanitize(cmp.Or(d.Version, d.Image))
		lines = append(lines, fmt.Sprintf("Operator: %s (Deployment %s/%s)", shown, d.Namespace, d.Name))
	}
	_, err := fmt.Fprintln(w, strings.Join(lines, "\n"))
	return err
}
