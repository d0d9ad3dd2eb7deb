##@ Image, chart and release

# The image's name and tag.
IMG ?= ghcr.io/workitem-operator/manager:dev
# The name and tag of the kubectl plugin's image, which also runs the board.
PLUGIN_IMG ?= ghcr.io/workitem-operator/kubectl-workitem:dev
# The version that the manager and the plugin report.
VERSION ?= $$(git describe --tags --always --abbrev=12 --dirty)
# The commit that an image reports, by default that of the checkout. A release ignores it.
COMMIT ?=
# Additional flags for hack/release/image.sh. See the script for the list.
IMAGE_FLAGS ?=
# SBOM=false builds the image without SBOMs, and does not install Syft.
SBOM ?= true
# The command that image-load passes the archive to.
IMAGE_LOAD ?= kind load image-archive
# The node architecture for image-load.
IMAGE_ARCH ?= $$(go env GOARCH)
# The container engine for docker-build and docker-push, such as podman or buildah.
CONTAINER_TOOL ?= docker
# The images that docker-build compiles in and runs on. The Dockerfile has the defaults.
BUILDER_IMAGE ?=
BASE_IMAGE ?=
# Additional flags for docker-build, such as --target plugin.
DOCKER_FLAGS ?=
# The repository that publishes a release. GitHub Actions sets both variables.
github_host = $(or $(GITHUB_SERVER_URL:https://%=%),github.com)
github_repository = $(or $(GITHUB_REPOSITORY),$(MODULE:github.com/%=%))
# An owner's name can have capitals, but an image's path cannot.
lowercase_owner = $(shell echo '$(github_repository)' | cut -d/ -f1 | LC_ALL=C tr A-Z a-z)
# A release pushes the images to REGISTRY/manager and REGISTRY/kubectl-workitem, and the chart to
# REGISTRY/charts/workitem-operator.
REGISTRY ?= ghcr.io/$(lowercase_owner)
# The output directory for a release, and the target platforms of the image and the kubectl plugin.
RELEASE ?= bin/release
PLATFORMS ?= linux/amd64,linux/arm64
PLUGIN_PLATFORMS ?= linux/amd64,linux/arm64,darwin/amd64,darwin/arm64,windows/amd64,windows/arm64
# Additional flags for cosign, such as --key. By default, cosign signs with the workflow's identity.
COSIGN_FLAGS ?=

IMAGE_TOOLS := bin/crane bin/go-licenses bin/ko
RELEASE_TOOLS := $(IMAGE_TOOLS) bin/goreleaser bin/helm bin/syft
commit = $$(git describe --always --abbrev=40 --exclude='*' --dirty)
BUILD_ENV = VERSION="$(VERSION)" COMMIT="$(commit)" SOURCE_DATE_EPOCH=$$(git log -1 --format=%ct || echo $(SOURCE_DATE_EPOCH))
ifneq ($(COMMIT),)
image docker-build: commit = $(COMMIT)
endif

require_version = $(if $(filter file,$(origin VERSION)),$(error VERSION is required. Example: make $@ VERSION=v1.2.3))
# release.sh writes checksums.txt last.
require_release = [[ -f "$(RELEASE)/checksums.txt" ]] && grep -qF '"$(VERSION)"' "$(RELEASE)/oci/index.json" || \
	{ echo "$(RELEASE) has no complete build of $(VERSION). Run make release VERSION=$(VERSION) first." >&2; exit 1; }

.PHONY: chart
chart: bin/helm ## Package the Helm chart in bin.
	bin/helm package $(CHART) --destination bin

.PHONY: image
image: $(IMAGE_TOOLS) $(if $(filter false,$(SBOM)),,bin/syft) ## Build the amd64 and arm64 image and its SBOMs in bin/image, and print its digest.
	@echo "Building the image. This takes about a minute, or several minutes the first time." >&2
	@$(BUILD_ENV) hack/release/image.sh -name "$(IMG)" -sbom $(SBOM) $(IMAGE_FLAGS)

.PHONY: image-load
image-load: ## Build the image for IMAGE_ARCH and load it into a cluster with IMAGE_LOAD.
	@hack/release/check-loader.sh $(IMAGE_LOAD)
	@$(MAKE) --no-print-directory image IMAGE_FLAGS="-platforms linux/$(IMAGE_ARCH) $(IMAGE_FLAGS)"
	$(IMAGE_LOAD) bin/image/image-linux-$(IMAGE_ARCH).tar

.PHONY: image-push
image-push: image ## Build the image and push it to IMG, using the credentials from docker login.
	bin/crane push bin/image/oci $(IMG)

.PHONY: plugin-image
plugin-image: ## Build the kubectl plugin's image in bin/plugin-image, and print its digest.
	@$(MAKE) --no-print-directory image IMG="$(PLUGIN_IMG)" IMAGE_FLAGS="-package ./cmd/kubectl-workitem -out bin/plugin-image $(IMAGE_FLAGS)"

.PHONY: plugin-image-push
plugin-image-push: plugin-image ## Build the kubectl plugin's image and push it to PLUGIN_IMG.
	bin/crane push bin/plugin-image/oci $(PLUGIN_IMG)

.PHONY: docker-build
docker-build: ## Build the image IMG from the Dockerfile with CONTAINER_TOOL.
	$(CONTAINER_TOOL) build --tag "$(IMG)" --build-arg VERSION="$(VERSION)" --build-arg COMMIT="$(commit)" \
	  $(if $(BUILDER_IMAGE),--build-arg BUILDER_IMAGE="$(BUILDER_IMAGE)") \
	  $(if $(BASE_IMAGE),--build-arg BASE_IMAGE="$(BASE_IMAGE)") $(DOCKER_FLAGS) .

# The prerequisite keeps make -j from pushing an older image while the build runs.
.PHONY: docker-push
docker-push: $(filter docker-build,$(MAKECMDGOALS)) ## Push the image IMG that docker-build has built.
	$(CONTAINER_TOOL) push "$(IMG)"

.PHONY: release
release: $(RELEASE_TOOLS) ## Build the artifacts for release VERSION, such as v1.2.3, in bin/release.
	@$(require_version)$(BUILD_ENV) hack/release/release.sh "$(RELEASE)" "$(REGISTRY)/manager" "$(PLATFORMS)" "$(PLUGIN_PLATFORMS)"

.PHONY: release-registry
release-registry: ## Print REGISTRY, which defaults to that of the owner in GITHUB_REPOSITORY.
	@echo "$(REGISTRY)"

.PHONY: release-push
release-push: bin/crane ## Push the images and the chart in bin/release to REGISTRY, using the credentials from docker login.
	@$(require_version)$(require_release)
	bin/crane push "$(RELEASE)/oci" $(REGISTRY)/manager:$(VERSION)
	bin/crane push "$(RELEASE)/oci-plugin" $(REGISTRY)/kubectl-workitem:$(VERSION)
	bin/crane push "$(RELEASE)/oci-chart" $(REGISTRY)/charts/workitem-operator:$(VERSION:v%=%)

.PHONY: release-sign
release-sign: bin/cosign bin/crane ## Sign the pushed images, SBOMs and chart, and the checksums in bin/release.
	hack/release/sign.sh "$(RELEASE)" $(REGISTRY) $(COSIGN_FLAGS)

.PHONY: release-page
release-page: ## Publish the artifacts in bin/release as GitHub release VERSION. Requires gh.
	@$(require_version)$(require_release)
	cd "$(RELEASE)" && gh release create $(VERSION) $(if $(findstring -,$(VERSION)),--prerelease) --repo $(github_host)/$(github_repository) --verify-tag --notes-file notes.md -- *.*

.PHONY: verify-release
verify-release: $(RELEASE_TOOLS) ## Check that a release is reproducible and inspect its artifacts. COLD=1 compiles everything twice.
	@go -C test/release test -tags release -count=1 -timeout 60m -v $(if $(COLD),-cold)

# Existing scripts call these two targets.
.PHONY: verify-image
verify-image: verify-release

.PHONY: plugin-archives
plugin-archives: bin/go-licenses bin/goreleaser
	@$(BUILD_ENV) hack/release/plugin.sh bin/plugin "$(PLUGIN_PLATFORMS)" tar.gz
	@cd bin/plugin && sha256sum *.tar.gz
