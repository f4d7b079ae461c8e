{{- if not (include "joins" .) }}
{{- $metrics := .Values.controller.metrics | default dict }}
{{- if dig "podMonitor" "enabled" false $metrics }}
{{- if not $metrics.enabled }}
{{- fail "controller.metrics.podMonitor.enabled needs controller.metrics.enabled=true" }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "name" . }}-controller
  labels: {{- include "labels" . | nindent 4 }}
    {{- with $metrics.podMonitor.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector:
    matchLabels: {{- include "labels" . | nindent 6 }}
      app.kubernetes.io/component: controller
  podMetricsEndpoints:
    - port: metrics
      scheme: https
      # The job that the alerts and the dashboard expect.
      relabelings: [ { targetLabel: job, replacement: ziti } ]
      tlsConfig:
        # Prometheus connects to the pod's IP address. This name is in each controller's certificate.
        serverName: localhost
        ca: { secret: { name: {{ include "secret" . }}, key: tls.crt } }
{{- end }}
{{- end }}
