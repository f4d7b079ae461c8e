{{- if not (or .Values.router.tokenSecret (include "joins" .)) }}
{{- $kept := lookup "v1" "Secret" .Release.Namespace (include "routerSecret" .) }}
# The chart's routers enroll with this token. A new one does no harm, because only enrollments read it.
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "routerSecret" . }}
  labels: {{- include "labels" . | nindent 4 }}
type: Opaque
data:
  token: {{ dig "data" "token" "" $kept | default (randAlphaNum 48 | b64enc) }}
{{- end }}
