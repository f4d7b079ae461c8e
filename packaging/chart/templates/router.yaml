{{- if not (include "joins" .) }}
{{- $name := include "name" . }}
{{- include "refuseWhileDegraded" (dict "root" . "set" (lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-router" $name))) }}
{{- $public := .Values.router.addresses | default list }}
{{- $service := .Values.router.service | default dict }}
{{- if gt (len $public) (int .Values.router.replicas) }}
{{- fail (printf "router.addresses has %d addresses, but router.replicas is %d (expected: at most one address for each router)" (len $public) (int .Values.router.replicas)) }}
{{- end }}
{{- range $i, $address := $public }}
# For applications outside the cluster. Each router has a service of its own, because an application chooses its routers.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-router-{{ $i }}
  labels: {{- include "labels" $ | nindent 4 }}
  {{- with $service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $service.type | default "LoadBalancer" }}
  {{- with $service.externalTrafficPolicy }}
  externalTrafficPolicy: {{ . }}
  {{- end }}
  selector: {{- include "labels" $ | nindent 4 }}
    app.kubernetes.io/component: router
    statefulset.kubernetes.io/pod-name: {{ $name }}-router-{{ $i }}
  ports:
    {{- $port := splitList ":" $address | last | int }}
    - { name: edge, port: {{ $port }}, targetPort: edge{{ if eq (toString $service.type) "NodePort" }}, nodePort: {{ $port }}{{ end }} }
---
{{- end }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-router
  labels: {{- include "labels" . | nindent 4 }}
spec:
  # Each router has an address of its own.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "labels" . | nindent 4 }}
    app.kubernetes.io/component: router
  ports:
    - { name: edge, port: 3022 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}-router
  labels: {{- include "labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  {{- include "evictUnready" . | nindent 2 }}
  selector:
    matchLabels: {{- include "labels" . | nindent 6 }}
      app.kubernetes.io/component: router
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}-router
  labels: {{- include "labels" . | nindent 4 }}
spec:
  serviceName: {{ $name }}-router
  replicas: {{ .Values.router.replicas }}
  podManagementPolicy: Parallel
  # The links to the other routers take some seconds.
  minReadySeconds: 20
  selector:
    matchLabels: {{- include "labels" . | nindent 6 }}
      app.kubernetes.io/component: router
  template:
    metadata: {{- include "podMetadata" (dict "root" . "component" "router") | nindent 6 }}
    spec:
      {{- include "pod" . | nindent 6 }}
      {{- include "placement" (dict "root" . "component" "router") | nindent 6 }}
      # A router drains for up to 8 s after SIGTERM.
      terminationGracePeriodSeconds: 30
      initContainers:
        # Enrolls the router, and ends. So the router never sees the token, with which a thief could enroll another one.
        - name: token
          {{- include "image" . | nindent 10 }}
          command: [ start-node, token ]
          env:
            - { name: ZITI_PEKKO_ROUTER, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: ZITI_PEKKO_ADDRESS, value: "$(ZITI_PEKKO_ROUTER).{{ $name }}-router.{{ .Release.Namespace }}.svc:3022" }
            - { name: ZITI_PEKKO_CONTROLLER, value: "{{ $name }}-controller-0-cluster.{{ .Release.Namespace }}.svc:1280" }
            - { name: ZITI_PEKKO_CA, value: /run/authority/tls.crt }
            - { name: ZITI_PEKKO_ROUTER_TOKEN, value: /run/routers/token }
            {{- with $public }}
            - { name: ZITI_PEKKO_PUBLIC, value: {{ join "," . | quote }} }
            {{- end }}
          resources: {{- toYaml .Values.router.resources | nindent 12 }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/{{ .Chart.Name }} }
            - { name: authority, mountPath: /run/authority, readOnly: true }
            - { name: routers, mountPath: /run/routers, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      containers:
        - name: router
          {{- include "image" . | nindent 10 }}
          command: [ start-node, router ]
          env:
            - { name: ZITI_PEKKO_ROUTER, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: ZITI_PEKKO_ADDRESS, value: "$(ZITI_PEKKO_ROUTER).{{ $name }}-router.{{ .Release.Namespace }}.svc:3022" }
            - { name: ZITI_PEKKO_CONTROLLER, value: "{{ $name }}-controller-0-cluster.{{ .Release.Namespace }}.svc:1280" }
            - { name: ZITI_PEKKO_HEALTH, value: "8443" }
            - { name: ZITI_PEKKO_HEAP, value: {{ .Values.router.heap | quote }} }
            {{- with $public }}
            - { name: ZITI_PEKKO_PUBLIC, value: {{ join "," . | quote }} }
            {{- end }}
            {{- with include "settings" (dict "root" .) | trim }}
            - { name: ZITI_PEKKO_SETTINGS, value: {{ quote . }} }
            {{- end }}
            {{- with .Values.router.env }}{{ toYaml . | nindent 12 }}{{ end }}
          ports:
            - { name: edge, containerPort: 3022 }
            - { name: health, containerPort: 8443 }
          # Looks for the open port without a connection, which the router would log.
          startupProbe: { exec: { command: [ health ] }, periodSeconds: 2, failureThreshold: 150 }
          readinessProbe: { httpGet: { path: /health-checks/ready, port: health, scheme: HTTPS }, periodSeconds: 5, timeoutSeconds: 5{{ if include "waitsInProbe" . }}, successThreshold: 5{{ end }} }
          livenessProbe: { exec: { command: [ health ] }, periodSeconds: 20, timeoutSeconds: 5 }
          resources: {{- toYaml .Values.router.resources | nindent 12 }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/{{ .Chart.Name }} }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: authority
          secret:
            secretName: {{ include "secret" . }}
            # The key of the authority and the password stay with the controller.
            items: [ { key: tls.crt, path: tls.crt } ]
        - { name: routers, secret: { secretName: {{ include "routerSecret" . }} } }
        - { name: tmp, emptyDir: {} }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ ReadWriteOnce ]
        {{- with .Values.router.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources: { requests: { storage: {{ .Values.router.storage }} } }
{{- end }}
