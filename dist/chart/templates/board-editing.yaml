{{- if and (include "workitem.board" .) .Values.board.editing }}
{{ include "workitem.generated" (list . "files/board-editing.yaml") }}
{{- end }}
