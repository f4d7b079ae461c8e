{{- $own := .Values.tunneler | default dict }}
{{- $join := .Values.join | default dict }}
{{- $joins := include "joins" . }}
{{- $name := include "name" . }}
{{- $runs := or (lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-tunneler" $name)) (lookup "apps/v1" "Deployment" .Release.Namespace (printf "%s-tunneler" $name)) }}
{{- if and $runs (not $joins) (not (lookup "v1" "Service" .Release.Namespace (printf "%s-controller" $name))) }}
{{- fail "this release has joined a network, and without the values of 'join' it would leave that and create a new one: add --reuse-values, or pass them again" }}
{{- end }}
{{- if or $joins (int $own.replicas) }}
{{- if not (or $joins $own.tokenSecret) }}
{{- fail "tunneler.replicas needs tunneler.tokenSecret: the name of a Secret whose key 'token' holds what 'invite' printed. To join an existing network instead, set join.token" }}
{{- end }}
{{- $home := printf "/var/lib/%s/up" .Chart.Name }}
{{- /* The audience of a service account's token must be spelled as the network does. */}}
{{- $url := regexReplaceAll "(:443)?/*(#|$)" ($join.url | default "") "${2}" }}
{{- $options := concat (list "--home" $home "--allow-name=none" "--allow-route=none") ($own.options | default list) }}
{{- range $own.allowTargets }}{{ $options = append $options (printf "--allow-target=%s" .) }}{{ end }}
{{- $env := $own.env | default list }}
{{- $mounts := list (dict "name" "data" "mountPath" (dir $home)) (dict "name" "tmp" "mountPath" "/tmp") }}
{{- if $own.authorities }}
{{- $env = prepend $env (dict "name" "SSL_CERT_FILE" "value" "/run/authorities/ca.crt") }}
{{- $mounts = append $mounts (dict "name" "authorities" "mountPath" "/run/authorities" "readOnly" true) }}
{{- end }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}-tunneler
  labels: {{- include "labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  {{- include "evictUnready" . | nindent 2 }}
  selector:
    matchLabels: {{- include "labels" . | nindent 6 }}
      app.kubernetes.io/component: tunneler
---
apiVersion: apps/v1
# By a rule, a pod joins at each start, and keeps nothing.
kind: {{ if $join.rule }}Deployment{{ else }}StatefulSet{{ end }}
metadata:
  name: {{ $name }}-tunneler
  labels: {{- include "labels" . | nindent 4 }}
spec:
  {{- if not $join.rule }}
  serviceName: {{ $name }}-tunneler
  podManagementPolicy: Parallel
  {{- end }}
  replicas: {{ regexMatch "^[0-9]+$" (toString $own.replicas) | ternary $own.replicas 1 }}
  # All controllers learn of its terminators.
  minReadySeconds: 10
  selector:
    matchLabels: {{- include "labels" . | nindent 6 }}
      app.kubernetes.io/component: tunneler
  template:
    metadata: {{- include "podMetadata" (dict "root" . "component" "tunneler") | nindent 6 }}
    spec:
      {{- include "pod" . | nindent 6 }}
      {{- include "placement" (dict "root" . "component" "tunneler") | nindent 6 }}
      {{- if $join.rule }}
      serviceAccountName: {{ $name }}-tunneler
      {{- else }}
      initContainers:
        # Enrolls once with each token. The identity is on a volume, because the tunneler rewrites it when it renews its certificate.
        - name: enroll
          {{- include "image" . | nindent 10 }}
          command:
            - sh
            - -ec
            - |
              former=$(ls {{ $home }}/identities/*.json 2>/dev/null) || true
              if ! {{ .Chart.Name }} up "$@" --enroll-only; then
                # A token that has expired must not stop a replica that needs none.
                [ -n "$former" ]
                # A wrong option fails without the token too.
                while [ "$1" != --home ]; do shift; done
                {{ .Chart.Name }} up "$@" --enroll-only >/dev/null 2>&1
                echo "warning: the token was not used, so this replica keeps its identity"
              elif [ "$former" != "$(ls {{ $home }}/identities/*.json)" ]; then
                # The former identity may be revoked, and the pod would then never be ready.
                for file in $former; do mv "$file" "$file.old"; done
              fi
              # 'up' would keep a limit that the values no longer have.
              rm -f {{ $home }}/limits
            - enroll
          args: {{ concat (list $url "/run/token/token" | compact) $options | toJson }}
          env:
            {{- with $join.token }}
            # Another token restarts the pods.
            - { name: TOKEN_CHECKSUM, value: {{ sha256sum . | trunc 12 | quote }} }
            {{- end }}
            {{- with $env }}{{ toYaml . | nindent 12 }}{{ end }}
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {{ toJson ($own.resources | default dict) }}
          volumeMounts:
            - { name: token, mountPath: /run/token, readOnly: true }
            {{- toYaml $mounts | nindent 12 }}
      {{- end }}
      containers:
        - name: tunneler
          {{- include "image" . | nindent 10 }}
          args: {{ concat (list "up") (empty $join.rule | ternary list (list $url "--join" $join.rule "--oidc-token-file" "/run/token/token")) $options | toJson }}
          env:
            - { name: ZITI_PEKKO_HEAP, value: {{ $own.heap | default "" | quote }} }
            - { name: ZITI_PEKKO_READY_PORT, value: "1281" }
            {{- with $env }}{{ toYaml . | nindent 12 }}{{ end }}
          # This loopback port listens while the tunneler has all its terminators.
          readinessProbe: { exec: { command: [ health, "1281" ] }, periodSeconds: 5, timeoutSeconds: 5{{ if include "waitsInProbe" . }}, successThreshold: 3{{ end }} }
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {{ toJson ($own.resources | default dict) }}
          volumeMounts:
            {{- if $join.rule }}
            - { name: token, mountPath: /run/token, readOnly: true }
            {{- end }}
            {{- toYaml $mounts | nindent 12 }}
      volumes:
        {{- if $join.rule }}
        # Each token works once, and a container that restarts needs the next one. This is the shortest life that Kubernetes allows.
        - { name: token, projected: { sources: [ { serviceAccountToken: { audience: {{ quote $url }}, expirationSeconds: 600, path: token } } ] } }
        - { name: data, emptyDir: {} }
        {{- else }}
        # The Secret may be deleted when all replicas have enrolled.
        - { name: token, secret: { secretName: {{ $join.tokenSecret | default $own.tokenSecret | default (printf "%s-token" $name) | quote }}, optional: true } }
        {{- end }}
        - { name: tmp, emptyDir: {} }
        {{- with $own.authorities }}
        - { name: authorities, configMap: { name: {{ quote . }} } }
        {{- end }}
  {{- if not $join.rule }}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ ReadWriteOnce ]
        {{- with $own.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources: { requests: { storage: {{ $own.storage | default "100Mi" }} } }
  {{- end }}
{{- end }}
