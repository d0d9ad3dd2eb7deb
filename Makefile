# Every tool is pinned below hack/tools: in versions.txt, or in a Go module of its own.

SHELL := /usr/bin/env bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help

MODULE := github.com/workitem-operator/workitem-operator
TOOLS := hack/tools
CONTROLLER_GEN := go tool -modfile=$(TOOLS)/controller-tools/go.mod controller-gen
KUSTOMIZE := go tool -modfile=$(TOOLS)/kustomize/go.mod kustomize
KUBECTL ?= kubectl
CHART := dist/chart

# The linter's name carries what it was built from, so a changed pin builds a new one and nothing else does.
LINT_SOURCES := $(addprefix $(TOOLS)/golangci-lint/,go.mod go.sum main.go)
LINT_ID = $(shell { cat $(LINT_SOURCES); go env GOVERSION; } | cksum | cut -d' ' -f1)
GOLANGCI_LINT = bin/golangci-lint-$(LINT_ID)

# The Kubernetes version of the local control plane, for example 1.30. See docs/development/testing.md for the default.
export ENVTEST_K8S_VERSION ?=
# The control plane's binaries are looked up when a recipe needs them, and installed the first time.
ASSETS = $$(go run ./cmd/devplane assets)

# RACE=1 turns on the race detector, which needs a C compiler.
RACE ?=
RACE_FLAG = $(if $(filter-out 0 false,$(RACE)),-race)
# How many packages are tested at once. With more on 2 busy cores, API requests outlast the tests' 5 s Leases.
TEST_JOBS ?= $(if $(RACE_FLAG),2,3)
# GOGC trades memory for CPU in the compiler, the API servers and the tests.
GO_TEST = $(RECEIVER_ENV) GOGC=400 go test $(RACE_FLAG) -shuffle=on -p $(TEST_JOBS)
# go test starts packages in argument order. These wait longest, so the others run in the meantime.
SLOW_PACKAGES := $(addprefix ./test/integration/,delivery dates install permissions) ./test/upgrade
# The interpreter and libraries for the sample receivers. Debian installs Flask for the system's Python only.
PYTHON ?= $(shell python3 -c 'import flask' 2>/dev/null && echo python3 || echo /usr/bin/python3)
RECEIVER_ENV = PYTHON="$(PYTHON)" NODE_PATH="$(CURDIR)/bin/node_modules$(if $(NODE_PATH),:$(NODE_PATH))"
# The longest that the tests of one package may take, on a slow machine.
TEST_TIMEOUT ?= 20m
# More flags for go test, for example TEST_FLAGS=-v.
TEST_FLAGS ?=
# How long each fuzz target runs.
FUZZTIME ?= 20s
# What deflake repeats: a regular expression of test names, in the packages PKG.
FOCUS ?= .
PKG ?= ./...

##@ General

.PHONY: help
help: ## List the targets.
	@awk 'BEGIN { FS = ":.*## " } \
	  /^##@ / { printf "\n%s\n", substr($$0, 5) } \
	  /^[a-z][a-z0-9-]*:.*## / { printf "  %-20s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

##@ Development

.PHONY: generate
generate: ## Write the DeepCopy methods of the API types.
	$(CONTROLLER_GEN) object:headerFile=hack/boilerplate.go.txt paths=./api/...

# role writes the ClusterRole of a part from the markers in its packages.
# The manager has a copy, and asks the API server whether it has these permissions.
role = $(CONTROLLER_GEN) rbac:roleName=workitem-operator-$(1) $(2) output:rbac:artifacts:config=config/rbac/$(1) \
  && cp config/rbac/$(1)/role.yaml internal/kube/auth/roles/$(1).yaml

.PHONY: manifests
manifests: ## Write the custom resource definitions and one role for each part of the manager.
	$(CONTROLLER_GEN) crd paths=./api/... output:crd:artifacts:config=config/crd/bases
	$(call role,workitem,paths=./controllers/workitem)
	$(call role,dispatcher,paths=./controllers/dispatcher paths=./controllers/provider)
	$(call role,planner,paths=./controllers/schedule paths=./controllers/source)
	$(call role,answers,paths=./internal/server/answers)
	$(call role,callers,paths=./controllers)
	$(CONTROLLER_GEN) rbac:roleName=workitem-operator-sharing paths=./internal/notify/sharing output:rbac:artifacts:config=config/rbac/sharing

.PHONY: dist
dist: manifests ## Write dist/install.yaml, the whole installation in one file, dist/crds.yaml, and what the chart takes from config.
	@mkdir -p dist $(CHART)/files/roles
	$(KUSTOMIZE) build config/crd >dist/crds.yaml
	$(KUSTOMIZE) build config/default >dist/install.yaml
	cp dist/crds.yaml $(CHART)/files/crds.yaml
	$(KUSTOMIZE) build config/network >$(CHART)/files/networkpolicy.yaml
	$(KUSTOMIZE) build config/policy >$(CHART)/files/policies.yaml
	$(KUSTOMIZE) build config/prometheus >$(CHART)/files/prometheus.yaml
	$(KUSTOMIZE) build config/grafana >$(CHART)/files/grafana.yaml
	$(KUSTOMIZE) build config/planner/network >$(CHART)/files/planner-network.yaml
	$(KUSTOMIZE) build config/planner/rbac >$(CHART)/files/planner-bindings.yaml
	$(KUSTOMIZE) build config/answers/network >$(CHART)/files/answers-network.yaml
	@for role in answers callers dispatcher election planner sharing users workitem; do \
	  $(KUSTOMIZE) build config/rbac/$$role >$(CHART)/files/roles/$$role.yaml; \
	done

.PHONY: fmt
fmt: $(GOLANGCI_LINT) ## Format the Go files.
	$(GOLANGCI_LINT) fmt

.PHONY: lint
lint: lint-workflows lint-shell $(GOLANGCI_LINT) ## Run the linters. The first run builds them, which takes some minutes.
	$(GOLANGCI_LINT) run

.PHONY: lint-workflows
lint-workflows: bin/actionlint ## Lint the GitHub workflows.
	bin/actionlint

.PHONY: lint-shell
lint-shell: ## Lint the shell scripts, if ShellCheck is installed.
	@if command -v shellcheck >/dev/null; then git ls-files -z '*.sh' .ci/run | xargs -0 shellcheck --external-sources --severity=warning; \
	else echo 'Skipped the shell linter: ShellCheck is missing. Run make test-tools.'; fi

.PHONY: vulncheck
vulncheck: bin/govulncheck ## Report known vulnerabilities that the manager or the plugin can reach. It needs internet access.
	bin/govulncheck ./cmd/manager ./cmd/kubectl-workitem

.PHONY: lint-fix
lint-fix: $(GOLANGCI_LINT) ## Run the linters and apply the fixes they suggest.
	$(GOLANGCI_LINT) run --fix

.PHONY: verify
verify: generate dist ## Check that generated files and every go.mod are up to date and committed.
	@for dir in . $(TOOLS)/*/; do \
	  echo "go mod tidy -diff in $$dir"; \
	  go -C "$$dir" mod tidy -diff; \
	done
	git diff --exit-code
	@new=$$(git ls-files --others --exclude-standard -- api config dist); \
	if [[ -n "$$new" ]]; then printf 'Generated, but not committed:\n%s\n' "$$new" >&2; exit 1; fi

.PHONY: verify-compatibility
verify-compatibility: bin/apidiff ## Check that no released Go API, CRD field, flag, command, column, metric, chart value or make target has changed.
	@export APIDIFF=$(CURDIR)/bin/apidiff; $(call proof,compatibility)

##@ Tests

.PHONY: test
test: ## Run all unit and integration tests; RACE=1 turns on the race detector.
	@echo "Running all tests. The slowest packages start first, so the first result takes a few minutes." >&2
	-@$(MAKE) --silent bin/mailpit
	@assets=$(ASSETS); KUBEBUILDER_ASSETS="$$assets" $(GO_TEST) -timeout $(TEST_TIMEOUT) $(TEST_FLAGS) $(SLOW_PACKAGES) ./test/... ./...
	@$(RECEIVER_ENV) hack/test-tools.sh

.PHONY: test-unit
test-unit: ## Run the tests that need no API server.
	-@$(MAKE) --silent bin/mailpit
	@env -u KUBEBUILDER_ASSETS $(GO_TEST) -timeout $(TEST_TIMEOUT) $(TEST_FLAGS) ./api/... ./internal/... ./controllers/... ./test/controlplane
	@$(RECEIVER_ENV) hack/test-tools.sh

.PHONY: test-integration
test-integration: ## Run the tests that need an API server; ENVTEST_K8S_VERSION=1.30 selects its version.
	@assets=$(ASSETS); KUBEBUILDER_ASSETS="$$assets" $(GO_TEST) -timeout $(TEST_TIMEOUT) $(TEST_FLAGS) $(SLOW_PACKAGES) ./test/...
	@$(RECEIVER_ENV) hack/test-tools.sh

.PHONY: test-tools
test-tools: bin/mailpit ## Install Chromium, Flask, Express and ShellCheck, without which some checks are skipped.
	@$(RECEIVER_ENV) hack/test-tools.sh install

.PHONY: test-fuzz
test-fuzz: ## Run each fuzz target for FUZZTIME.
	@grep -rHoE --include='*_test.go' '^func Fuzz[A-Za-z0-9_]+' api cmd controllers internal test 2>/dev/null \
	  | sed -E 's|^(.*)/[^/]*:func (.*)$$|\1 \2|' \
	  | while read -r dir name; do \
	      echo "$$name in $$dir"; \
	      go test -run='^$$' -fuzz="^$$name$$" -fuzztime=$(FUZZTIME) "./$$dir"; \
	    done

.PHONY: deflake
deflake: ## Repeat the tests FOCUS of the packages PKG until one fails.
	@assets=$(ASSETS); round=1; \
	while KUBEBUILDER_ASSETS="$$assets" $(GO_TEST) -count=1 -timeout $(TEST_TIMEOUT) -run '$(FOCUS)' $(TEST_FLAGS) $(PKG); do \
	  echo "round $$((round++)) passed"; \
	done; \
	echo "round $$round failed" >&2; exit 1

.PHONY: cli-docs
cli-docs: ## Record what the kubectl plugin shows into docs/reference/cli.md, unless only times or column widths differ.
	@assets=$(ASSETS); KUBEBUILDER_ASSETS="$$assets" go test -count=1 ./test/integration/cli -write

##@ Proofs

# proof runs all tests of a package below test, those that take minutes too, and shows what they print.
# PROOF_FLAGS are more flags for them; the package's documentation has them.
PROOF_FLAGS ?=
proof = assets=$(ASSETS); KUBEBUILDER_ASSETS="$$assets" WORKITEM_TEST_FULL=1 \
	go -C test/$(1) test -count=1 -timeout 60m $(PROOF_FLAGS)

.PHONY: failure-map
failure-map: ## Measure every failure window in three designs and compare with docs/development/failure-windows.md.
	@$(call proof,failuremap)

.PHONY: test-faults
test-faults: ## Try a crash and every error at every request of the main scenarios.
	@$(call proof,faults)

.PHONY: test-chaos
test-chaos: ## Kill, stop, part and delay manager processes, and count what was lost or repeated.
	@$(call proof,chaos)

.PHONY: test-chart
test-chart: bin/helm bin/kustomize ## Lint the chart, compare it with config, and install, upgrade and remove it; WRITE=1 writes its table and golden file.
	@export HELM=$(CURDIR)/bin/helm KUSTOMIZE=$(CURDIR)/bin/kustomize; \
	$(call proof,chart) $(if $(WRITE),-write)

.PHONY: test-observability
test-observability: bin/prometheus bin/collector bin/kube-state-metrics ## Break the manager beside a real Prometheus, see each alert ring, and follow traces to a real collector; the first run builds them.
	@$(call proof,observability)

.PHONY: test-e2e
test-e2e: bin/helm ## Install the manager in a real cluster, disturb it there, and count what was lost or repeated; KEEP=1 keeps the cluster.
	@test/e2e/run.sh $(PROOF_FLAGS)

.PHONY: test-model
test-model: ## Explore every state that a model of the protocol can reach.
	@go -C test/model test -count=1 -timeout 60m -full $(PROOF_FLAGS)

.PHONY: test-mutations
test-mutations: ## Take out one mechanism after the other, and see a named test fail each time.
	@go run ./test/mutations $(PROOF_FLAGS)

##@ Performance

# BENCH=full measures with more items and for longer. BENCH_FLAGS are more flags; "go run ./test/bench -h" has them.
BENCH ?= core
BENCH_FLAGS ?=
# How long make soak runs.
DURATION ?= 30m

.PHONY: bench
bench: ## Measure the manager beside a bare client on a real API server; BENCH=full measures everything.
	@go run ./test/bench $(if $(filter full,$(BENCH)),-full) $(BENCH_FLAGS)

.PHONY: bench-gate
bench-gate: ## Check ratios and counts that hold on any machine: requests per delivery and while idle, nothing lost or doubled.
	@go run ./test/bench -gate $(BENCH_FLAGS)

.PHONY: soak
soak: ## Make, complete and delete items for DURATION while managers are killed, and say what has grown.
	@go run ./test/bench -soak $(DURATION) $(BENCH_FLAGS)

##@ Build and run

.PHONY: build
build: ## Build the manager as bin/manager.
	CGO_ENABLED=0 go build -trimpath -ldflags='-s -w' -o bin/manager ./cmd/manager

.PHONY: plugin
plugin: ## Build the kubectl plugin as bin/kubectl-workitem, with the script that completes it.
	CGO_ENABLED=0 go build -trimpath -ldflags='-s -w' -o bin/ ./cmd/kubectl-workitem
	cp cmd/kubectl-workitem/kubectl_complete-workitem bin/

.PHONY: run
run: ## Run the manager against a local control plane until interrupted.
	@echo "Building what runs here: seconds, or 2 minutes the first time." >&2
	@go build -ldflags=-w -o bin/demo ./cmd/demo && exec bin/demo run

.PHONY: demo
demo: ## Show work items becoming overdue, and their notifications arriving by webhook, chat and e-mail.
	@echo "The demo takes about a minute, and 2 more the first time, when it has to be built." >&2
	@go build -ldflags=-w -o bin/demo ./cmd/demo && exec bin/demo

.PHONY: pictures
pictures: ## Draw the README's pictures: the page for answers, and an e-mail and a chat from what the last demo sent. It needs chromium.
	@go run ./hack/pictures

.PHONY: picture-board
picture-board: ## Draw what "kubectl workitem board" shows of an item whose call two processes made. It needs chromium.
	@go run ./hack/pictures board

.PHONY: picture-outage
picture-outage: bin/prometheus ## Record an outage of ten minutes, and draw what the dashboard shows of it. It needs chromium.
	@assets=$(ASSETS); KUBEBUILDER_ASSETS="$$assets" \
	  WORKITEM_TEST_FULL=1 go test ./test/observability -count=1 -timeout 30m -run TestRecordAnOutage -record $(CURDIR)/bin/outage.json
	@go run ./hack/pictures outage

.PHONY: devplane
devplane: ## Run a local control plane with the custom resources until interrupted.
	@go run ./cmd/devplane up

##@ Cluster

.PHONY: cluster-up
cluster-up: ## Start a real cluster of one node on this machine, or check the one that E2E_KUBECONFIG names.
	@hack/cluster/cluster.sh up

.PHONY: cluster-down
cluster-down: ## End that cluster and everything in it.
	@hack/cluster/cluster.sh down

.PHONY: cluster-kubeconfig
cluster-kubeconfig: ## Print the path of the cluster's kubeconfig.
	@hack/cluster/cluster.sh kubeconfig

##@ Deployment

.PHONY: deploy
deploy: ## Install the manager, with everything that it needs, in the cluster of the current kubectl context.
	$(KUBECTL) apply --server-side -f dist/install.yaml

.PHONY: undeploy
undeploy: ## Remove the manager from that cluster; the definitions and all their objects stay.
	$(KUBECTL) delete --ignore-not-found -f dist/install.yaml -l app.kubernetes.io/name=workitem-operator

.PHONY: install
install: ## Install the custom resource definitions in the cluster of the current kubectl context.
	$(KUSTOMIZE) build config/crd | $(KUBECTL) apply -f -

.PHONY: uninstall
uninstall: ## Remove the custom resource definitions, and with them every object, from that cluster.
	$(KUSTOMIZE) build config/crd | $(KUBECTL) delete --ignore-not-found -f -

include hack/release/release.mk

$(addprefix bin/,$(shell awk '/^[a-z]/ { print $$1 }' $(TOOLS)/versions.txt)): $(TOOLS)/versions.txt
	@hack/install-tool.sh $(@F)

# promtool comes with it. Service discoveries are left out, because no test needs them and they take long to build.
bin/prometheus: $(TOOLS)/prometheus/go.mod $(TOOLS)/prometheus/go.sum
	@echo "Building Prometheus as $@. This happens once per version and takes some minutes." >&2
	@go build -modfile=$< -buildvcs=false -tags remove_all_sd -ldflags='-s -w' -o bin/ \
	  github.com/prometheus/prometheus/cmd/prometheus github.com/prometheus/prometheus/cmd/promtool

bin/collector: $(wildcard $(TOOLS)/collector/*)
	@echo "Building an OpenTelemetry Collector as $@. This happens once per version and takes some minutes." >&2
	@go -C $(TOOLS)/collector build -buildvcs=false -ldflags='-s -w' -o $(CURDIR)/$@ .

bin/kube-state-metrics: $(TOOLS)/kube-state-metrics/go.mod $(TOOLS)/kube-state-metrics/go.sum
	@echo "Building kube-state-metrics as $@. This happens once per version and takes a minute or two." >&2
	@go build -modfile=$< -buildvcs=false -ldflags='-s -w' -o $@ k8s.io/kube-state-metrics/v2

bin/apidiff: $(TOOLS)/apidiff/go.mod $(TOOLS)/apidiff/go.sum
	@go build -modfile=$< -buildvcs=false -o $@ golang.org/x/exp/cmd/apidiff

bin/kustomize: $(TOOLS)/kustomize/go.mod $(TOOLS)/kustomize/go.sum
	@go build -modfile=$< -buildvcs=false -o $@ sigs.k8s.io/kustomize/kustomize/v5

# bin/golangci-lint is the name for people and editors.
bin/golangci-lint-%:
	@echo "Building the linter as $@. This happens once per version and takes some minutes." >&2
	@rm -f bin/golangci-lint bin/golangci-lint-*
	CGO_ENABLED=0 go -C $(TOOLS)/golangci-lint build -trimpath -buildvcs=false -o $(CURDIR)/$@ .
	@ln -s $(@F) bin/golangci-lint
