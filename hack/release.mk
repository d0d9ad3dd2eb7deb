##@ Image, chart and release

# The name that the image gets in the archives.
IMG ?= ghcr.io/workitem-operator/manager:dev
# What the manager says it is. The same version, commit and Go give the same digest.
VERSION ?= $$(git describe --tags --always --abbrev=12 --dirty)
# More flags for hack/tools/release, which documents them.
IMAGE_FLAGS ?=
# The command that image-load gives the archive to.
IMAGE_LOAD ?= kind load image-archive
# The architecture of the nodes that image-load is for.
IMAGE_ARCH ?= $$(go env GOARCH)
# Where a release's image is, as manager, and its chart, as charts/workitem-operator.
REGISTRY ?= ghcr.io/workitem-operator
# The directory of a release, and what its image and its kubectl plugin are built for.
RELEASE ?= bin/release
PLATFORMS ?= linux/amd64,linux/arm64
PLUGIN_PLATFORMS ?= linux/amd64,linux/arm64,darwin/amd64,darwin/arm64,windows/amd64,windows/arm64

comma := ,

# named fails unless somebody has said which version.
named = $(if $(filter file,$(origin VERSION)),$(error Say which version: make $@ VERSION=v1.2.3))

# build runs hack/tools/release for this commit. Paths in its flags are absolute.
build = version="$(VERSION)"; commit=$$(git describe --always --abbrev=40 --exclude='*' --dirty); \
	SOURCE_DATE_EPOCH=$$(git log -1 --format=%ct) go -C $(TOOLS)/release run . \
	  -source $(CURDIR) -version "$$version" -commit "$$commit"

.PHONY: chart
chart: bin/helm ## Pack the Helm chart as an archive in bin.
	bin/helm package $(CHART) --destination bin

.PHONY: image
image: ## Build the image for amd64 and arm64 into bin/image, without a container engine, and print its digest.
	@echo "Building the image: seconds, or some minutes the first time." >&2
	@$(build) -out $(CURDIR)/bin/image -name $(IMG) $(IMAGE_FLAGS)

.PHONY: image-load
image-load: image ## Load the image into a cluster, by IMAGE_LOAD.
	$(IMAGE_LOAD) bin/image/image-linux-$(IMAGE_ARCH).tar

.PHONY: image-push
image-push: image ## Push the image for all platforms to the registry that IMG names, with the credentials of docker login.
	go -C $(TOOLS)/release tool crane push $(CURDIR)/bin/image/oci $(IMG)

.PHONY: release
release: ## Make all files of the release VERSION, such as v1.2.3, in bin/release.
	@$(named)$(build) -out $(abspath $(RELEASE)) -name "$(REGISTRY)/manager:$$version" -platforms $(PLATFORMS) -plugins $(PLUGIN_PLATFORMS)

.PHONY: release-push
release-push: ## Push the image and the chart of bin/release to REGISTRY, with the credentials of docker login.
	$(named)go -C $(TOOLS)/release tool crane push $(abspath $(RELEASE))/oci $(REGISTRY)/manager:$(VERSION)
	go -C $(TOOLS)/release tool crane push $(abspath $(RELEASE))/oci-chart $(REGISTRY)/charts/workitem-operator:$(VERSION:v%=%)

.PHONY: release-page
release-page: ## Publish the files of bin/release on GitHub, with gh, as the page of the tag VERSION.
	$(named)cd $(RELEASE) && gh release create $(VERSION) $(if $(findstring -,$(VERSION)),--prerelease) --repo $(MODULE:github.com/%=%) --verify-tag --notes-file notes.md -- *.*

.PHONY: verify-release
verify-release: bin/helm ## Make a release twice, with the plugin for this platform only, and compare every byte; COLD=1 compiles all of it twice.
	HELM=$(CURDIR)/bin/helm go -C $(TOOLS)/release test -count=1 -timeout 60m -v . $(if $(COLD),-cold)

# These two are for scripts that call them; a release has both.
.PHONY: verify-image
verify-image: verify-release

.PHONY: plugin-archives
plugin-archives:
	@mkdir -p bin/plugin; version="$(VERSION)"; \
	for platform in $(subst $(comma), ,$(PLUGIN_PLATFORMS)); do \
	  dir=$$(mktemp -d); export CGO_ENABLED=0 GOOS=$${platform%/*} GOARCH=$${platform#*/}; \
	  go build -trimpath -ldflags="-s -w -X $(MODULE)/internal/version.version=$$version" -o "$$dir/" ./cmd/kubectl-workitem; \
	  cp LICENSE cmd/kubectl-workitem/kubectl_complete-workitem "$$dir"; \
	  tar -C "$$dir" -czf "bin/plugin/kubectl-workitem_$${GOOS}_$$GOARCH.tar.gz" .; rm -r "$$dir"; \
	done
	@cd bin/plugin && sha256sum *.tar.gz
