{{- if not (include "joins" .) }}
{{- $public := .Values.controller.public | default dict }}
{{- if $public.address }}
{{- $service := $public.service | default dict }}
{{- $port := include "publicPort" . }}
# For browsers. Every controller serves the public name and the names of the web apps.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "name" . }}-public
  labels: {{- include "labels" . | nindent 4 }}
  {{- with $service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $service.type | default "LoadBalancer" }}
  {{- with $service.externalTrafficPolicy }}
  externalTrafficPolicy: {{ . }}
  {{- end }}
  selector: {{- include "labels" . | nindent 4 }}
    app.kubernetes.io/component: controller
  ports:
    - { name: https, port: {{ $port }}, targetPort: apis{{ if eq (toString $service.type) "NodePort" }}, nodePort: {{ $port }}{{ end }} }
    {{- if eq $port "443" }}
    # Leads http:// links to HTTPS, once there is a web app.
    - { name: http, port: 80, targetPort: 8080 }
    {{- end }}
{{- end }}
{{- end }}
