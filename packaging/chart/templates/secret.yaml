{{- $name := include "name" . }}
{{- if not (or .Values.secret (include "joins" .)) }}
{{- $kept := lookup "v1" "Secret" .Release.Namespace $name }}
{{- /* 'helm template' would make another authority each time, which no node trusts. It knows no kinds. Argo CD names it those whose objects can be listed,
so look for a kind without a list: only Helm itself learns it from the cluster. */}}
{{- if not (or $kept (.Capabilities.APIVersions.Has "authorization.k8s.io/v1/SelfSubjectAccessReview")) }}
{{- fail "without cluster access the network's root CA cannot be looked up, and each run would generate a new one: create a Secret with tls.crt, tls.key and password, and add --set secret=NAME" }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "labels" . | nindent 4 }}
  annotations:
    # The network's nodes and identities trust this authority for as long as the network lives.
    helm.sh/resource-policy: keep
type: Opaque
data:
  {{- if $kept }}
  {{- toYaml $kept.data | nindent 2 }}
  {{- else }}
  {{- if and .Values.password (lt (len .Values.password) 15) }}
  {{- fail (printf "password has %d characters (expected: at least 15, or none for a generated one)" (len .Values.password)) }}
  {{- end }}
  {{- $authority := genCAWithKey $name 3650 (genPrivateKey "ecdsa") }}
  tls.crt: {{ $authority.Cert | b64enc }}
  tls.key: {{ $authority.Key | b64enc }}
  password: {{ .Values.password | default (randAlphaNum 24) | b64enc }}
  {{- end }}
{{- end }}
