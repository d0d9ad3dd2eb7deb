{{/* The prefix of all resource names. Singleton resources use it as their full name. */}}
{{- define "workitem.fullname" -}}
{{- $release := .Release.Name | trunc 31 | trimSuffix "-" -}}
{{- $fullname := printf "%s-operator" ($release | trimSuffix "-operator") -}}
{{- with include "workitem.text" .Values.nameOverride -}}
{{- $fullname = contains . $release | ternary $release (printf "%s-%s" $release .) -}}
{{- end -}}
{{- include "workitem.text" .Values.fullnameOverride | default $fullname | trunc 40 | trimSuffix "-" -}}
{{- end -}}

{{/*
Converts a value to a string. Helm parses a numeric tag as a number, printed as 2.0261201e+07, and a label `true` as a boolean.
*/}}
{{- define "workitem.text" -}}
{{- if kindIs "string" . -}}
{{- . -}}
{{- else if not (kindIs "invalid" .) -}}
{{- toJson . -}}
{{- end -}}
{{- end -}}

{{/* Merges maps, such as labels, and converts their values to strings. Earlier maps take precedence. */}}
{{- define "workitem.strings" -}}
{{- $all := dict -}}
{{- range . -}}
{{- range $key, $value := . | default dict -}}
{{- if not (or (hasKey $all $key) (kindIs "invalid" $value)) -}}
{{- $_ := set $all $key (include "workitem.text" $value) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- with $all }}{{ toYaml . }}{{ end -}}
{{- end -}}

{{/*
Reports whether a feature such as metrics is enabled, which it is unless enabled is false. The feature's value is null if a
parent chart removes it or if all of its keys are commented out.
*/}}
{{- define "workitem.on" -}}
{{- $part := index (index . 0).Values (index . 1) | default dict -}}
{{- if ne (toString $part.enabled) "false" -}}true{{- end -}}
{{- end -}}

{{/*
Renders a file in files/, generated from config/ by kustomize, with this release's resource names and namespace. The
app.kubernetes.io/name label and the name of the leader election Lease do not change.
*/}}
{{- define "workitem.renamed" -}}
{{- $root := index . 0 -}}
{{- $fullname := include "workitem.fullname" $root -}}
{{- $root.Files.Get (index . 1)
  | replace "ame: workitem-operator-" (printf "ame: %s-" $fullname)
  | replace "\n  name: workitem-operator\n" (printf "\n  name: %q\n" $fullname)
  | replace "namespace: workitem-system" (printf "namespace: %q" $root.Release.Namespace) -}}
{{- end -}}

{{/* Renders a file in files/ with this release's names and labels. */}}
{{- define "workitem.generated" -}}
{{- $root := index . 0 -}}
{{- $documents := list -}}
{{- range include "workitem.renamed" . | splitList "\n---\n" -}}
{{- $object := fromYaml . -}}
{{- $_ := include "workitem.mergeLabels" (list $root $object.metadata.labels) | fromYaml | set $object.metadata "labels" -}}
{{- $documents = toYaml $object | append $documents -}}
{{- end -}}
{{- join "\n---\n" $documents -}}
{{- end -}}

{{/*
A generated NetworkPolicy with the API server ports and the extra rules. An empty apiServerPorts keeps the default ports, because
a rule without ports would allow all traffic.
*/}}
{{- define "workitem.networkPolicy" -}}
{{- $default := "    - port: 443\n    - port: 6443\n    - port: 8443\n" -}}
{{- $values := (index . 0).Values.networkPolicy | default dict -}}
{{- $ports := "" -}}
{{- range $values.apiServerPorts | default list -}}
{{- $ports = printf "%s    - port: %d\n" $ports (int .) -}}
{{- end -}}
{{- $policy := include "workitem.generated" . | replace $default ($ports | default $default) | fromYaml -}}
{{- $_ := $values.extraIngress | default list | concat $policy.spec.ingress | set $policy.spec "ingress" -}}
{{- $_ := $values.extraEgress | default list | concat $policy.spec.egress | set $policy.spec "egress" -}}
{{- toYaml $policy -}}
{{- end -}}

{{- define "workitem.image" -}}
{{- $image := .Values.image | default dict -}}
{{- $image.repository | default "ghcr.io/workitem-operator/manager" -}}
{{- /* A released chart pins the image by digest, unless image.tag is set. */ -}}
{{- $digest := index .Chart.Annotations "workitem.dev/image-digest" -}}
{{- if or $image.digest (and $digest (not $image.tag)) -}}
@{{ $image.digest | default $digest }}
{{- else -}}
:{{ include "workitem.text" $image.tag | default .Chart.AppVersion }}
{{- end -}}
{{- end -}}

{{/*
The manager's environment variables. AUTOMEMLIMIT sets the Go soft memory limit as a fraction of the container's
memory limit.
*/}}
{{- define "workitem.env" -}}
{{- $ours := dict "name" "AUTOMEMLIMIT" "value" "0.9" -}}
{{- range .Values.env | default list }}
{{- if eq (toString .name) $ours.name }}{{ $ours = dict }}{{ end }}
- name: {{ quote .name }}
  {{- if .valueFrom }}
  valueFrom:
    {{- toYaml .valueFrom | nindent 4 }}
  {{- else }}
  value: {{ include "workitem.text" .value | quote }}
  {{- end }}
{{- end }}
{{- with $ours }}
- name: {{ .name }}
  value: {{ quote .value }}
{{- end }}
{{- end -}}

{{/* The name suffix and component of each Deployment, as JSON. */}}
{{- define "workitem.parts" -}}
{{- if .Values.split -}}
[{"suffix": "-workitem", "component": "workitem"}, {"suffix": "-dispatcher", "component": "dispatcher"}
{{- else -}}
[{"suffix": "", "component": "manager"}
{{- end -}}
{{- if include "workitem.plans" . -}}
, {"suffix": "-planner", "component": "planner"}
{{- end -}}
{{- if include "workitem.answers" . -}}
, {"suffix": "-answers", "component": "answers"}
{{- end -}}
]
{{- end -}}

{{/* The watched namespaces as a JSON list of strings. */}}
{{- define "workitem.watchNamespaces" -}}
{{- $watched := list -}}
{{- range .Values.watchNamespaces | default list -}}
{{- $watched = include "workitem.text" . | append $watched -}}
{{- end -}}
{{- toJson $watched -}}
{{- end -}}

{{/* Reports whether the planner is deployed. It cannot be restricted to specific namespaces. */}}
{{- define "workitem.plans" -}}
{{- if not .Values.watchNamespaces -}}{{ include "workitem.on" (list . "planner") }}{{- end -}}
{{- end -}}

{{/* Reports whether answer links are enabled. */}}
{{- define "workitem.answers" -}}
{{- if (.Values.answers | default dict).enabled -}}true{{- end -}}
{{- end -}}

{{/* Reports whether the board is deployed. */}}
{{- define "workitem.board" -}}
{{- if (.Values.board | default dict).enabled -}}true{{- end -}}
{{- end -}}

{{/* The prefix of the board's users. */}}
{{- define "workitem.userPrefix" -}}
{{- (.Values.board | default dict).prefix | default "oidc:" -}}
{{- end -}}

{{/* The name of the Secret with the signing keys for answer links. */}}
{{- define "workitem.answerKeys" -}}
{{- include "workitem.text" (.Values.answers | default dict).secretName | default (printf "%s-answers" (include "workitem.fullname" .)) -}}
{{- end -}}

{{/* The security context of every container. */}}
{{- define "workitem.securityContext" -}}
{{- $defaults := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) -}}
{{- .Values.securityContext | default dict | mergeOverwrite $defaults | toYaml -}}
{{- end -}}

{{/* The pod settings that all Deployments share. */}}
{{- define "workitem.podSettings" -}}
{{- $root := index . 0 }}
{{- $component := index . 1 }}
{{- $priority := $root.Values.priorityClass | default dict }}
{{- with $root.Values.imagePullSecrets }}
imagePullSecrets:
{{- range . }}
- name: {{ include "workitem.text" (kindIs "map" . | ternary . (dict "name" .)).name | quote }}
{{- end }}
{{- end }}
{{- if $priority.create }}
priorityClassName: {{ include "workitem.fullname" $root | quote }}
{{- else if $priority.name }}
priorityClassName: {{ include "workitem.text" $priority.name | quote }}
{{- end }}
securityContext:
  {{- $defaults := dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault") }}
  {{- $root.Values.podSecurityContext | default dict | mergeOverwrite $defaults | toYaml | nindent 2 }}
{{- with $root.Values.nodeSelector }}
nodeSelector:
  {{- include "workitem.strings" (list .) | nindent 2 }}
{{- end }}
{{- with $root.Values.tolerations }}
tolerations:
{{- toYaml . | nindent 0 }}
{{- end }}
affinity:
  {{- if $root.Values.affinity }}
  {{- toYaml $root.Values.affinity | nindent 2 }}
  {{- else }}
  podAntiAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
    - weight: 100
      podAffinityTerm:
        topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels:
            {{- include "workitem.selectorLabels" $component | nindent 12 }}
  {{- end }}
topologySpreadConstraints:
{{- if $root.Values.topologySpreadConstraints }}
{{- toYaml $root.Values.topologySpreadConstraints | nindent 0 }}
{{- else }}
- maxSkew: 1
  topologyKey: topology.kubernetes.io/zone
  whenUnsatisfiable: ScheduleAnyway
  labelSelector:
    matchLabels:
      {{- include "workitem.selectorLabels" $component | nindent 6 }}
{{- end }}
{{- end -}}
