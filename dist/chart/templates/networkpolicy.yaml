{{- if include "workitem.on" (list . "networkPolicy") }}
{{ include "workitem.networkPolicy" (list . "files/networkpolicy.yaml") }}
{{- if include "workitem.plans" . }}
---
{{- $policy := include "workitem.networkPolicy" (list . "files/planner-network.yaml") | fromYaml }}
{{- $prometheus := (.Values.planner | default dict).prometheus | default dict }}
{{- with $prometheus.url }}
{{- $url := urlParse . }}
{{- $port := regexFind ":[0-9]+$" $url.host | trimPrefix ":" | default (eq $url.scheme "https" | ternary 443 80) | int }}
{{- $ports := list (dict "port" $port) (dict "port" ($prometheus.podPort | default 9090 | int)) | uniq }}
{{- /* The manager's rule for receivers has every address except those of cloud metadata services. */}}
{{- $receivers := (include "workitem.generated" (list $ "files/networkpolicy.yaml") | fromYaml).spec.egress | last }}
{{- $_ := dict "to" $receivers.to "ports" $ports | append $policy.spec.egress | set $policy.spec "egress" }}
{{- end }}
{{ toYaml $policy }}
{{- end }}
{{- if include "workitem.answers" . }}
---
{{ include "workitem.networkPolicy" (list . "files/answers-network.yaml") }}
{{- end }}
{{- end }}
