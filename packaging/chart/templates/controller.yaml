{{- if not (include "joins" .) }}
{{- $name := include "name" . }}
{{- $replicas := int .Values.controller.replicas }}
{{- if not (has $replicas (list 1 3 5)) }}
{{- fail (printf "controller.replicas: %d (expected: 1, 3 or 5, because an even number tolerates no more failures than one fewer)" $replicas) }}
{{- end }}
{{- $now := lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-controller" $name) }}
{{- /* With OrderedReady, the first controller would wait for a majority, and Kubernetes for the first controller. Earlier charts had it, and it cannot be
changed. Values that 'helm upgrade --reuse-values' took from an earlier chart lack the newer keys. */}}
{{- $policy := .Values.controller.podManagementPolicy | default "Parallel" }}
{{- $metrics := .Values.controller.metrics | default dict }}
{{- $public := .Values.controller.public | default dict }}
{{- if $now }}
{{- $policy = $now.spec.podManagementPolicy }}
{{- if lt $replicas (int $now.spec.replicas) }}
{{- fail (printf "controller.replicas: %d, but %d controllers are running, and the remaining ones would lose quorum: remove the last ones with 'agent cluster remove', run 'kubectl scale statefulset %s-controller --replicas=%d', and rerun this command" $replicas (int $now.spec.replicas) $name $replicas) }}
{{- end }}
{{- end }}
{{- if and (gt $replicas 1) (eq $policy "OrderedReady") }}
{{- if and $now (not (contains "6262" (toJson (dig "spec" "template" "" $now)))) }}
{{- fail "the controller has no cluster port yet: upgrade it with controller.replicas=1 first" }}
{{- end }}
{{- fail (printf "the controller's StatefulSet has podManagementPolicy OrderedReady, which cannot start an HA cluster: follow the steps for an earlier chart in CHANGELOG.md, which share its signing CA and then delete the StatefulSet %s-controller, but not its pod. Then rerun this command with controller.podManagementPolicy=Parallel" $name) }}
{{- end }}
{{- include "refuseWhileDegraded" (dict "root" . "set" $now) }}
{{- $addresses := include "addresses" . | splitList "," }}
{{- range $i := until $replicas }}
{{- $port := index $addresses $i | splitList ":" | last | int }}
# For routers and applications. Each controller has a service of its own, because a router keeps a connection to each.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-controller{{ if $i }}-{{ $i }}{{ end }}
  labels: {{- include "labels" $ | nindent 4 }}
  {{- with $.Values.controller.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $.Values.controller.service.type }}
  {{- with $.Values.controller.service.externalTrafficPolicy }}
  externalTrafficPolicy: {{ . }}
  {{- end }}
  selector: {{- include "labels" $ | nindent 4 }}
    app.kubernetes.io/component: controller
    statefulset.kubernetes.io/pod-name: {{ $name }}-controller-{{ $i }}
  ports:
    - { name: apis, port: {{ $port }}, targetPort: apis }
    {{- if ne $port 1280 }}
    # Nodes and applications may know the controller by the name of this service.
    - { name: inside, port: 1280, targetPort: apis }
    {{- end }}
---
# For the other controllers, and for the chart's routers. Never open to the outside.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-controller-{{ $i }}-cluster
  labels: {{- include "labels" $ | nindent 4 }}
spec:
  # A controller that waits for the others is not ready.
  publishNotReadyAddresses: true
  selector: {{- include "labels" $ | nindent 4 }}
    app.kubernetes.io/component: controller
    statefulset.kubernetes.io/pod-name: {{ $name }}-controller-{{ $i }}
  ports:
    - { name: apis, port: 1280, targetPort: apis }
    - { name: cluster, port: 6262, targetPort: cluster }
---
{{- end }}
# Only controllers may use the cluster port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-controller
  labels: {{- include "labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "labels" . | nindent 6 }}
      app.kubernetes.io/component: controller
  policyTypes: [ Ingress ]
  ingress:
    # Some networks do not know ranges, and take their first port only.
    - ports: [ { port: 1280 }, { port: 8080 }, { port: 9090 }, { port: 1, endPort: 6261 }, { port: 6263, endPort: 65535 } ]
    - ports: [ { port: 6262 } ]
      from:
        - podSelector:
            matchLabels: {{- include "labels" . | nindent 14 }}
              app.kubernetes.io/component: controller
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}-controller
  labels: {{- include "labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "labels" . | nindent 6 }}
      app.kubernetes.io/component: controller
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}-controller
  labels: {{- include "labels" . | nindent 4 }}
spec:
  serviceName: {{ $name }}-controller
  replicas: {{ $replicas }}
  podManagementPolicy: {{ $policy }}
  # A controller that lacks the leader's changes says so after ten seconds.
  minReadySeconds: 15
  selector:
    matchLabels: {{- include "labels" . | nindent 6 }}
      app.kubernetes.io/component: controller
  template:
    metadata: {{- include "podMetadata" (dict "root" . "component" "controller") | nindent 6 }}
    spec:
      {{- include "pod" . | nindent 6 }}
      {{- include "placement" (dict "root" . "component" "controller") | nindent 6 }}
      containers:
        - name: controller
          {{- include "image" . | nindent 10 }}
          command: [ start-node, controller ]
          env:
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: ZITI_PEKKO_ADDRESS, value: {{ include "addresses" . | quote }} }
            - { name: ZITI_PEKKO_PORT, value: "1280" }
            - { name: ZITI_PEKKO_CLUSTER, value: "$(POD)-cluster.{{ .Release.Namespace }}.svc:6262" }
            - { name: ZITI_PEKKO_CONTROLLERS, value: {{ include "members" . | quote }} }
            - { name: ZITI_PEKKO_DOMAIN, value: {{ $name }}-controller.{{ .Release.Namespace }}.svc }
            - { name: ZITI_PEKKO_AUTHORITY, value: /run/authority }
            - { name: ZITI_PEKKO_PASSWORD, value: /run/authority/password }
            - { name: ZITI_PEKKO_TRUSTED, value: "{{ $name }}-router-*" }
            - { name: ZITI_PEKKO_ROUTER_TOKEN, value: /run/routers/token }
            - { name: ZITI_PEKKO_HEAP, value: {{ .Values.controller.heap | quote }} }
            {{- if .Values.controller.authorities }}
            - { name: SSL_CERT_FILE, value: /run/authorities/ca.crt }
            {{- end }}
            {{- if $metrics.enabled }}
            - { name: ZITI_PEKKO_METRICS, value: "9090" }
            {{- end }}
            {{- with include "settings" (dict "root" . "public" $public) | trim }}
            - { name: ZITI_PEKKO_SETTINGS, value: {{ quote . }} }
            {{- end }}
            {{- with .Values.controller.env }}{{ toYaml . | nindent 12 }}{{ end }}
          ports:
            - { name: apis, containerPort: 1280 }
            - { name: cluster, containerPort: 6262 }
            {{- if $metrics.enabled }}
            - { name: metrics, containerPort: 9090 }
            {{- end }}
          # Looks for the open port without a connection, which the controller would log.
          startupProbe: { exec: { command: [ health ] }, periodSeconds: 2, failureThreshold: 150 }
          readinessProbe: { httpGet: { path: "/health-checks/ready?allowStale=true", port: apis, scheme: HTTPS }, periodSeconds: 10, timeoutSeconds: 5{{ if and (gt $replicas 1) (include "waitsInProbe" .) }}, successThreshold: 3{{ end }} }
          livenessProbe: { httpGet: { path: /health-checks/live, port: apis, scheme: HTTPS }, periodSeconds: 20, timeoutSeconds: 5 }
          resources: {{- toYaml .Values.controller.resources | nindent 12 }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/{{ .Chart.Name }} }
            - { name: authority, mountPath: /run/authority, readOnly: true }
            - { name: routers, mountPath: /run/routers, readOnly: true }
            - { name: tmp, mountPath: /tmp }
            {{- if .Values.controller.authorities }}
            - { name: authorities, mountPath: /run/authorities, readOnly: true }
            {{- end }}
            {{- if $public.tlsSecret }}
            - { name: public, mountPath: /run/public, readOnly: true }
            {{- end }}
      volumes:
        - { name: authority, secret: { secretName: {{ include "secret" . }} } }
        - { name: routers, secret: { secretName: {{ include "routerSecret" . }} } }
        - { name: tmp, emptyDir: {} }
        {{- with .Values.controller.authorities }}
        - { name: authorities, configMap: { name: {{ . }} } }
        {{- end }}
        {{- with $public.tlsSecret }}
        # The network must start without it, for example while cert-manager orders the certificate.
        - { name: public, secret: { secretName: {{ quote . }}, optional: true } }
        {{- end }}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ ReadWriteOnce ]
        {{- with .Values.controller.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources: { requests: { storage: {{ .Values.controller.storage }} } }
{{- end }}
