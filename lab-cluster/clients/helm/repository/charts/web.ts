// The chart `web` of the simulated repository: nginx behind a Service, with an optional Ingress.
import { type ChartTexts, connectionTestOf, headOf, helpersOf, optional } from './chart-texts.ts';

const VALUES = `# The number of pods.
replicaCount: 1

image:
  repository: nginx
  # Empty means the appVersion of the chart.
  tag: ""
  pullPolicy: IfNotPresent

service:
  # ClusterIP, NodePort or LoadBalancer.
  type: ClusterIP
  port: 80
  # For NodePort and LoadBalancer. With 0, Kubernetes chooses the port.
  nodePort: 0

ingress:
  enabled: false
  className: ""
  host: web.example

# Further labels of the pods.
podLabels: {}

# The requests and limits of the container.
resources: {}

# These replace the chart's name, or the whole name, in the names of the objects.
nameOverride: ""
fullnameOverride: ""
`;

const SERVICE = `${headOf('web', 'v1', 'Service')}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "web.selectorLabels" . | nindent 4 }}
  ports:
    - name: http
      port: {{ .Values.service.port }}
      targetPort: http
      {{- if and .Values.service.nodePort (ne .Values.service.type "ClusterIP") }}
      nodePort: {{ .Values.service.nodePort }}
      {{- end }}
`;

const INGRESS = `{{- if .Values.ingress.enabled -}}
${headOf('web', 'networking.k8s.io/v1', 'Ingress')}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  rules:
    - host: {{ quote .Values.ingress.host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "web.fullname" . }}
                port:
                  name: http
{{- end }}
`;

const PAGE = `${headOf('web', 'v1', 'ConfigMap')}
data:
  index.html: {{ printf "%v\\n" .Values.message | quote }}
`;

const PAGE_CHECKSUM = `
      annotations:
        # A new message changes this, so the Deployment replaces its pods.
        checksum/page: {{ toString .Values.message | sha256sum }}`;

const PAGE_VOLUME = `
          volumeMounts:
            - name: page
              mountPath: /usr/share/nginx/html
      volumes:
        - name: page
          configMap:
            name: {{ include "web.fullname" . }}`;

const SCHEMA = {
  $schema: 'https://json-schema.org/draft/2020-12/schema',
  type: 'object',
  properties: {
    replicaCount: { type: 'integer', minimum: 0 },
    image: {
      type: 'object',
      required: ['repository'],
      properties: { pullPolicy: { enum: ['Always', 'IfNotPresent', 'Never'] } },
    },
    service: {
      type: 'object',
      properties: {
        type: { enum: ['ClusterIP', 'NodePort', 'LoadBalancer'] },
        port: { type: 'integer', minimum: 1, maximum: 65_535 },
      },
    },
    ingress: { type: 'object', properties: { enabled: { type: 'boolean' } } },
  },
};

const NOTES = `To see the page, run:

  kubectl port-forward -n {{ .Release.Namespace }} service/{{ include "web.fullname" . }} 8080:{{ .Values.service.port }} &
  curl localhost:8080
`;

const README = `# web

Runs nginx behind a Service. "helm show values" lists the settings.

- 1.1.0 adds the value "message", which is the text of the page.
- 2.0.0 checks the values against a schema.
`;

export function webCharts(): readonly ChartTexts[] {
  return [web('2.1.0-rc.1', '1.29'), web('2.0.0', '1.28'), web('1.1.0', '1.27'), web('1.0.0', '1.26')];
}

function web(version: string, appVersion: string): ChartTexts {
  const hasPage = version !== '1.0.0';
  return {
    'Chart.yaml': `apiVersion: v2\nappVersion: "${appVersion}"\ndescription: The web server nginx, with an optional Ingress\nkeywords:\n- nginx\n- http\nname: web\ntype: application\nversion: ${version}\n`,
    'values.yaml': hasPage ? `# The text of the page.\nmessage: Hello from Helm\n\n${VALUES}` : VALUES,
    ...(version.startsWith('2') && { 'values.schema.json': `${JSON.stringify(SCHEMA, undefined, 2)}\n` }),
    'templates/NOTES.txt': NOTES,
    'templates/_helpers.tpl': helpersOf('web'),
    ...(hasPage && { 'templates/configmap.yaml': PAGE }),
    'templates/deployment.yaml': hasPage ? deployment(PAGE_CHECKSUM, PAGE_VOLUME) : deployment('', ''),
    'templates/ingress.yaml': INGRESS,
    'templates/service.yaml': SERVICE,
    'templates/tests/test-connection.yaml': connectionTestOf('web'),
    'README.md': README,
  };
}

function deployment(annotations: string, volumes: string): string {
  return `${headOf('web', 'apps/v1', 'Deployment')}
spec:
  replicas: {{ .Values.replicaCount }}
  selector:
    matchLabels:
      {{- include "web.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "web.selectorLabels" . | nindent 8 }}
        {{- range $key, $value := .Values.podLabels }}
        {{ $key }}: {{ quote $value }}
        {{- end }}${annotations}
    spec:
      containers:
        - name: web
          image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - name: http
              containerPort: 80
          readinessProbe:
            httpGet:
              path: /
              port: http
            periodSeconds: 2
${optional('resources', 'resources', 10)}${volumes}
`;
}
