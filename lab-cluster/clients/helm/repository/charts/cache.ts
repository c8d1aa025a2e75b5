// The chart `cache` of the simulated repository: Redis in a StatefulSet, with a claim and a generated password.
import { type ChartTexts, headOf, helpersOf, optional } from './chart-texts.ts';

const VALUES = `image:
  repository: redis
  # Empty means the appVersion of the chart.
  tag: ""

auth:
  enabled: true
  # If it is empty, the first installation generates one, and upgrades keep it.
  password: ""

persistence:
  # Without a claim, the data is lost with the pod.
  enabled: true
  size: 1Gi
  # Empty means the default StorageClass.
  storageClass: ""

# The requests and limits of the container.
resources: {}

# These replace the chart's name, or the whole name, in the names of the objects.
nameOverride: ""
fullnameOverride: ""
`;

const SECRET = `{{- if .Values.auth.enabled -}}
{{- $stored := lookup "v1" "Secret" .Release.Namespace (include "cache.fullname" .) | dig "data" "password" "" | b64dec -}}
${headOf('cache', 'v1', 'Secret')}
data:
  password: {{ coalesce .Values.auth.password $stored (randAlphaNum 16) | toString | b64enc | quote }}
{{- end }}
`;

const SERVICE = `${headOf('cache', 'v1', 'Service')}
spec:
  clusterIP: None
  selector:
    {{- include "cache.selectorLabels" . | nindent 4 }}
  ports:
    - name: redis
      port: 6379
`;

const STATEFUL_SET = `${headOf('cache', 'apps/v1', 'StatefulSet')}
spec:
  serviceName: {{ include "cache.fullname" . }}
  replicas: 1
  selector:
    matchLabels:
      {{- include "cache.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "cache.selectorLabels" . | nindent 8 }}
    spec:
      containers:
        - name: redis
          image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
          args:
            - --appendonly
            - "yes"
          {{- if .Values.auth.enabled }}
            - --requirepass
            - $(REDISCLI_AUTH)
          env:
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  name: {{ include "cache.fullname" . }}
                  key: password
          {{- end }}
          ports:
            - name: redis
              containerPort: 6379
          readinessProbe:
            tcpSocket:
              port: redis
            periodSeconds: 2
${optional('resources', 'resources', 10)}
          volumeMounts:
            - name: data
              mountPath: /data
  {{- if not .Values.persistence.enabled }}
      volumes:
        - name: data
          emptyDir: {}
  {{- else }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
  {{- end }}
`;

const NOTES = `Redis listens on {{ include "cache.fullname" . }}.{{ .Release.Namespace }}:6379.
{{- if .Values.auth.enabled }} To read its password, run:

  kubectl get secret -n {{ .Release.Namespace }} {{ include "cache.fullname" . }} -o jsonpath='{.data.password}' | base64 -d
{{- end }}
`;

export function cacheCharts(): readonly ChartTexts[] {
  return [cache('1.1.0', '8.2'), cache('1.0.0', '7.4')];
}

function cache(version: string, appVersion: string): ChartTexts {
  return {
    'Chart.yaml': `apiVersion: v2\nappVersion: "${appVersion}"\ndescription: Redis with a password and a volume\nkeywords:\n- redis\n- database\nname: cache\ntype: application\nversion: ${version}\n`,
    'values.yaml': VALUES,
    'templates/NOTES.txt': NOTES,
    'templates/_helpers.tpl': helpersOf('cache'),
    'templates/secret.yaml': SECRET,
    'templates/service.yaml': SERVICE,
    'templates/statefulset.yaml': STATEFUL_SET,
    'README.md':
      '# cache\n\nRuns one Redis server. Its claim belongs to the StatefulSet, so "helm uninstall" leaves the data.\n',
  };
}
