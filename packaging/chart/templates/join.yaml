{{- $name := include "name" . }}
{{- $join := .Values.join | default dict }}
{{- $own := .Values.tunneler | default dict }}
{{- $controller := lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-controller" $name) }}
{{- if include "joins" . }}
{{- if $controller }}
{{- fail "this release runs a network of its own, which 'join' would stop: install another release, or set tunneler.tokenSecret for a tunneler in this network" }}
{{- end }}
{{- $ways := list $join.token $join.tokenSecret $join.rule $own.tokenSecret | compact | len }}
{{- if gt $ways 1 }}
{{- fail "set only one of join.token, join.tokenSecret, join.rule and tunneler.tokenSecret. With --reuse-values, set the former one to ''" }}
{{- end }}
{{- if and (not $ways) (not (lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-tunneler-0" $name))) }}
{{- fail "'join' needs a token, but join.token is missing or empty: run 'invite k8s >token' on the server, and add --set-file join.token=token" }}
{{- end }}
{{- if and $join.rule (not $join.url) }}
{{- fail "join.rule needs join.url: the network's URL, as 'ci add' prints it" }}
{{- end }}
{{- with $join.token }}
{{- if not (contains "eyJ" .) }}
{{- fail "join.token has no token (expected: what 'invite' printed). To read it from a file, use --set-file instead of --set" }}
{{- end }}
{{- if and (contains "--allow-target" .) (not $own.allowTargets) }}
{{- fail "the line in join.token has --allow-target, which the pod would not follow: set tunneler.allowTargets to these targets" }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-token
  labels: {{- include "labels" $ | nindent 4 }}
type: Opaque
data:
  token: {{ b64enc . }}
{{- end }}
{{- if $join.rule }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}-tunneler
  labels: {{- include "labels" . | nindent 4 }}
automountServiceAccountToken: false
{{- end }}
{{- end }}
