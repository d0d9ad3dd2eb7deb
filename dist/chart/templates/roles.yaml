{{- $parts := list (include "workitem.generated" (list . "files/roles/workitem.yaml")) (include "workitem.generated" (list . "files/roles/dispatcher.yaml")) }}
{{- if include "workitem.answers" . }}
{{- $parts = include "workitem.generated" (list . "files/roles/answers.yaml") | append $parts }}
{{- end }}
{{ include "workitem.generated" (list . "files/roles/callers.yaml") }}
---
{{ include "workitem.generated" (list . "files/roles/election.yaml") }}
{{- if include "workitem.on" (list . "userRoles") }}
---
{{ include "workitem.generated" (list . "files/roles/users.yaml") }}
{{- end }}
{{- range .Values.watchNamespaces | default list }}
{{- $here := printf "\n  namespace: %q\nrules:" (include "workitem.text" .) }}
{{- range $parts }}
---
{{ . | replace "kind: ClusterRole" "kind: Role" | replace "\nrules:" $here }}
{{- end }}
{{- else }}
{{- range $parts }}
---
{{ . }}
{{- end }}
---
{{ include "workitem.generated" (list . "files/roles/sharing.yaml") }}
---
{{ include "workitem.generated" (list . "files/roles/classes.yaml") }}
{{- end }}
{{- if include "workitem.plans" . }}
---
{{ include "workitem.generated" (list . "files/roles/planner.yaml") }}
---
{{ include "workitem.generated" (list . "files/planner-bindings.yaml") }}
{{- end }}
