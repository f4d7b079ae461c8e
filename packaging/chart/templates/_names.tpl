{{- define "name" -}}
{{- if contains .Chart.Name .Release.Name }}{{ .Release.Name | trunc 40 | trimSuffix "-" }}{{ else }}{{ printf "%s-%s" .Release.Name .Chart.Name | trunc 40 | trimSuffix "-" }}{{ end }}
{{- end }}

{{- /* Whether the release joins an existing network. An empty value counts, because a failed 'invite >token' must not create a network. */}}
{{- define "joins" -}}
{{- if .Values.join }}yes{{ end }}
{{- end }}

{{- define "secret" -}}
{{ .Values.secret | default (include "name" .) }}
{{- end }}

{{- define "routerSecret" -}}
{{ .Values.router.tokenSecret | default (printf "%s-routers" (include "name" .)) }}
{{- end }}

{{- define "labels" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "controller" -}}
{{ .Values.controller.address | default (printf "%s-controller.%s.svc:1280" (include "name" .) .Release.Namespace) }}
{{- end }}

{{- /* Addresses of all controllers for routers and applications. */}}
{{- define "addresses" -}}
{{- $all := list (include "controller" .) }}
{{- range $i := untilStep 1 (int .Values.controller.replicas) 1 }}
{{- if le $i (len $.Values.controller.otherAddresses) }}
{{- $all = append $all (index $.Values.controller.otherAddresses (sub $i 1 | int)) }}
{{- else }}
{{- $all = append $all (printf "%s-controller-%d.%s.svc:1280" (include "name" $) $i $.Release.Namespace) }}
{{- end }}
{{- end }}
{{- join "," $all }}
{{- end }}

{{- /* Addresses of all controllers inside of the cluster. */}}
{{- define "members" -}}
{{- $all := list }}
{{- range $i := until (int .Values.controller.replicas) }}
{{- $all = append $all (printf "%s-controller-%d-cluster.%s.svc:1280" (include "name" $) $i $.Release.Namespace) }}
{{- end }}
{{- join "," $all }}
{{- end }}

{{- define "publicPort" -}}
{{ regexFind ":[0-9]+$" .Values.controller.public.address | trimPrefix ":" | default "443" }}
{{- end }}

{{- /* Lines for a node's config file. JSON is YAML too. */}}
{{- define "settings" -}}
{{- with .root.Values.loadBalancers }}
loadBalancers: {{ toJson . }}
{{- end }}
{{- $public := .public | default dict }}
{{- $acme := $public.acme | default dict }}
{{- if $public.address }}
{{- $host := splitList ":" $public.address | first | lower }}
{{- if contains (printf ",%s:" $host) (printf ",%s" (include "addresses" .root) | lower) }}
{{- fail (printf "controller.public.address: %s is also a controller's address, where identities trust only the network's CAs: choose another name" $host) }}
{{- end }}
{{- if eq (empty $acme.enabled) (empty $public.tlsSecret) }}
{{- fail "controller.public needs either acme.enabled=true or a tlsSecret" }}
{{- end }}
{{- $section := dict "address" $public.address "interface" "0.0.0.0:1280" }}
{{- if $acme.enabled }}
{{- $options := dict }}
{{- range $key, $value := pick $acme "email" "directory" }}{{ if $value }}{{ $_ := set $options $key $value }}{{ end }}{{ end }}
{{- $section = set $section "acme" $options }}
{{- else }}
{{- $section = merge $section (dict "cert" "/run/public/tls.crt" "key" "/run/public/tls.key") }}
{{- end }}
public: {{ toJson $section }}
{{- $gateway := dict "httpPort" (eq (include "publicPort" .root) "443" | ternary 8080 0) }}
{{- with $public.webDomain }}{{ $_ := set $gateway "domain" . }}{{ end }}
gateway: {{ toJson $gateway }}
{{- else if or $acme.enabled $public.tlsSecret $public.webDomain }}
{{- fail "controller.public needs an address, such as net.example.com" }}
{{- end }}
{{- end }}

{{- /* Where the pods of one kind run. By default on different machines, if there are enough. */}}
{{- define "placement" -}}
{{- $own := index .root.Values .component -}}
affinity:
{{- if $own.affinity }} {{ toJson $own.affinity }}
{{- else }}
  podAntiAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector: { matchLabels: { app.kubernetes.io/instance: {{ .root.Release.Name }}, app.kubernetes.io/component: {{ .component }} } }
{{- end }}
{{- range $key, $value := pick $own "nodeSelector" "tolerations" "topologySpreadConstraints" "priorityClassName" }}
{{- if $value }}
{{ $key }}: {{ toJson $value }}
{{- end }}
{{- end }}
{{- end }}

{{- define "podMetadata" -}}
{{- $own := index .root.Values .component -}}
labels: {{- include "labels" .root | nindent 2 }}
  app.kubernetes.io/component: {{ .component }}
  {{- with $own.podLabels }}{{ toYaml . | nindent 2 }}{{ end }}
{{- with $own.podAnnotations }}
annotations: {{ toJson . }}
{{- end }}
{{- end }}

{{- /* With Parallel, Kubernetes replaces the last pod even while another one is down, and does not ask the disruption budget. */}}
{{- define "refuseWhileDegraded" -}}
{{- if and .set (not .root.Values.upgradeWhileDegraded) }}
{{- $all := int .set.spec.replicas }}
{{- $ready := dig "status" "readyReplicas" 0 .set | int }}
{{- if and (gt $all 1) (lt $ready $all) }}
{{- fail (printf "only %d of %d pods of %s are ready, and an upgrade would stop another one: wait until all are ready. If this upgrade is the fix, add --set upgradeWhileDegraded=true" $ready $all .set.metadata.name) }}
{{- end }}
{{- end }}
{{- end }}

{{- /* Before 1.34, Kubernetes ignores minReadySeconds with Parallel. There the readiness probe does the waiting. */}}
{{- define "waitsInProbe" -}}
{{- if semverCompare "<1.34-0" .Capabilities.KubeVersion.Version }}yes{{ end }}
{{- end }}

{{- define "image" -}}
image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ ALL ] }
{{- end }}

{{- define "pod" -}}
securityContext:
  {{- toYaml .Values.podSecurityContext | nindent 2 }}
automountServiceAccountToken: false
enableServiceLinks: false
{{- with .Values.image.pullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
{{- end }}

{{/* Otherwise a drain waits for pods that may never be ready again. Kubernetes knows the field by default since 1.27. */}}
{{- define "evictUnready" -}}
{{- if semverCompare ">=1.27-0" .Capabilities.KubeVersion.Version }}unhealthyPodEvictionPolicy: AlwaysAllow{{ end }}
{{- end }}
