// The chart that `helm create` writes. It has the files and the values that tutorials expect, in texts of our own.
import { type ChartTexts, connectionTestOf, headOf, helpersOf, optional } from './chart-texts.ts';

const VALUES = `# The defaults of this chart. Templates read them as .Values.NAME. Users replace them with --values FILE or --set NAME=VALUE.

# The number of pods. It has no effect while autoscaling is enabled.
replicaCount: 1

image:
  repository: nginx
  pullPolicy: IfNotPresent
  # Empty means the appVersion of Chart.yaml.
  tag: ""

# Secrets with the login to a private registry, such as [{name: registry-login}].
imagePullSecrets: []

# These replace the chart's name, or the whole name, in the names of the objects.
nameOverride: ""
fullnameOverride: ""

serviceAccount:
  # With false, the pods use an account that exists already.
  create: true
  # Whether the pods get the account's token.
  automount: true
  annotations: {}
  # Empty means the name of the other objects, or "default" if create is false.
  name: ""

podAnnotations: {}
podLabels: {}

# For the pod, such as {fsGroup: 101}.
podSecurityContext: {}

# For the container, such as {allowPrivilegeEscalation: false}.
securityContext: {}

service:
  # ClusterIP, NodePort or LoadBalancer.
  type: ClusterIP
  # The port of the Service and of the container.
  port: 80

# An Ingress needs an ingress controller in the cluster.
ingress:
  enabled: false
  className: ""
  annotations: {}
  hosts:
    - host: chart-example.local
      paths:
        - path: /
          pathType: ImplementationSpecific
  # Such as [{secretName: my-certificate, hosts: [chart-example.local]}].
  tls: []

# An HTTPRoute needs the Gateway API and a Gateway in the cluster.
httpRoute:
  enabled: false
  annotations: {}
  parentRefs:
    - name: gateway
      sectionName: http
  hostnames:
    - chart-example.local
  # Each rule sends its requests to the Service. It can also have filters.
  rules:
    - matches:
        - path:
            type: PathPrefix
            value: /headers

# Such as {requests: {cpu: 100m, memory: 64Mi}, limits: {memory: 128Mi}}.
resources: {}

livenessProbe:
  httpGet:
    path: /
    port: http
readinessProbe:
  httpGet:
    path: /
    port: http

# A target is a percentage of the request, so set resources.requests as well.
autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 100
  targetCPUUtilizationPercentage: 80
  # targetMemoryUtilizationPercentage: 80

# Volumes of the pod, and where the container mounts them.
volumes: []
volumeMounts: []

# These decide on which nodes the pods may run.
nodeSelector: {}
tolerations: []
affinity: {}
`;

const IGNORED = `# Helm neither reads nor packs the files that match one of these patterns.
.git/
.gitignore
.vscode/
.idea/
.DS_Store
*.swp
*.bak
*~
`;

export function starterChart(name: string): ChartTexts {
  return {
    'Chart.yaml': chartFile(name),
    'values.yaml': VALUES,
    '.helmignore': IGNORED,
    'templates/ingress.yaml': ingress(name),
    'templates/httproute.yaml': httpRoute(name),
    'templates/deployment.yaml': deployment(name),
    'templates/service.yaml': service(name),
    'templates/serviceaccount.yaml': serviceAccount(name),
    'templates/hpa.yaml': autoscaler(name),
    'templates/NOTES.txt': notes(name),
    'templates/_helpers.tpl': helpersOf(name) + accountHelper(name),
    'templates/tests/test-connection.yaml': connectionTestOf(name),
  };
}

function chartFile(name: string): string {
  return `apiVersion: v2
name: ${name}
description: A Helm chart for Kubernetes

# "application" can be installed. "library" only offers named templates to other charts.
type: application

# The version of this chart. Raise it when a template or a default changes.
version: 0.1.0

# The version of the program that it runs. Here it is also the default tag of the image.
appVersion: "1.16.0"
`;
}

function accountHelper(name: string): string {
  return `
{{/* The ServiceAccount of the pods. */}}
{{- define "${name}.serviceAccountName" -}}
{{- $fallback := .Values.serviceAccount.create | not | ternary "default" (include "${name}.fullname" .) -}}
{{ coalesce .Values.serviceAccount.name $fallback }}
{{- end }}
`;
}

function deployment(name: string): string {
  const copied = (indent: number, fields: string): string =>
    fields
      .split(' ')
      .map((field) => optional(field, field, indent))
      .join('\n');
  return `${headOf(name, 'apps/v1', 'Deployment')}
spec:
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicaCount }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "${name}.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "${name}.labels" . | nindent 8 }}
        {{- range $key, $value := .Values.podLabels }}
        {{ $key }}: {{ quote $value }}
        {{- end }}
${optional('annotations', 'podAnnotations', 6)}
    spec:
      containers:
        - name: {{ .Chart.Name }}
          image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - name: http
              containerPort: {{ .Values.service.port }}
${copied(10, 'readinessProbe livenessProbe resources volumeMounts securityContext')}
      serviceAccountName: {{ include "${name}.serviceAccountName" . }}
${optional('securityContext', 'podSecurityContext', 6)}
${copied(6, 'volumes imagePullSecrets nodeSelector tolerations affinity')}
`;
}

function service(name: string): string {
  return `${headOf(name, 'v1', 'Service')}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "${name}.selectorLabels" . | nindent 4 }}
  ports:
    - name: http
      port: {{ .Values.service.port }}
      targetPort: http
`;
}

function serviceAccount(name: string): string {
  return `{{- if .Values.serviceAccount.create -}}
${headOf(name, 'v1', 'ServiceAccount').replace('.fullname"', '.serviceAccountName"')}
${optional('annotations', 'serviceAccount.annotations', 2)}
automountServiceAccountToken: {{ .Values.serviceAccount.automount }}
{{- end }}
`;
}

function ingress(name: string): string {
  return `{{- if .Values.ingress.enabled -}}
${headOf(name, 'networking.k8s.io/v1', 'Ingress')}
${optional('annotations', 'ingress.annotations', 2)}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  rules:
    {{- range $rule := .Values.ingress.hosts }}
    - host: {{ quote $rule.host }}
      http:
        paths:
          {{- range $entry := $rule.paths }}
          - path: {{ $entry.path }}
            pathType: {{ $entry.pathType }}
            backend:
              service:
                name: {{ include "${name}.fullname" $ }}
                port:
                  number: {{ $.Values.service.port }}
          {{- end }}
    {{- end }}
${optional('tls', 'ingress.tls', 2)}
{{- end }}
`;
}

function httpRoute(name: string): string {
  return `{{- if .Values.httpRoute.enabled -}}
${headOf(name, 'gateway.networking.k8s.io/v1', 'HTTPRoute')}
${optional('annotations', 'httpRoute.annotations', 2)}
spec:
${optional('parentRefs', 'httpRoute.parentRefs', 2)}
${optional('hostnames', 'httpRoute.hostnames', 2)}
  rules:
    {{- range $rule := .Values.httpRoute.rules }}
    - backendRefs:
        - name: {{ include "${name}.fullname" $ }}
          port: {{ $.Values.service.port }}
      {{- with pick $rule "matches" "filters" }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
    {{- end }}
{{- end }}
`;
}

function autoscaler(name: string): string {
  return `{{- if .Values.autoscaling.enabled -}}
{{- $targets := dict "cpu" .Values.autoscaling.targetCPUUtilizationPercentage "memory" .Values.autoscaling.targetMemoryUtilizationPercentage -}}
${headOf(name, 'autoscaling/v2', 'HorizontalPodAutoscaler')}
spec:
  minReplicas: {{ .Values.autoscaling.minReplicas }}
  maxReplicas: {{ .Values.autoscaling.maxReplicas }}
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ include "${name}.fullname" . }}
  metrics:
    {{- range $resource, $percentage := $targets }}
    {{- if $percentage }}
    - type: Resource
      resource:
        name: {{ $resource }}
        target:
          type: Utilization
          averageUtilization: {{ $percentage }}
    {{- end }}
    {{- end }}
{{- end }}
`;
}

function notes(name: string): string {
  return `{{- /* Helm prints this file after an installation or an upgrade. */ -}}
To reach the application, run:

  kubectl port-forward -n {{ .Release.Namespace }} service/{{ include "${name}.fullname" . }} 8080:{{ .Values.service.port }} &
  curl localhost:8080
{{- if .Values.ingress.enabled }}

Its Ingress answers for:
{{- range .Values.ingress.hosts }}
  {{ .host }}
{{- end }}
{{- end }}
`;
}
