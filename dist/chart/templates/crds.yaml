{{- if include "workitem.on" (list . "crds") }}
{{- /* The CRDs are templates because Helm never upgrades the files in crds/. */}}
{{ .Files.Get "files/crds.yaml" | replace "\n  annotations:\n" "\n  annotations:\n    helm.sh/resource-policy: keep\n" }}
{{- end }}
