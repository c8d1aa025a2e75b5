// A stand-in for Bitnami's library chart `common`, from which many charts take their names, labels and images.
// Simplified: it has only the usual helpers. Those for validation, affinity and resource presets give nothing.
import type { Dependency } from './chart.ts';

const SHORT = 'trunc 63 | trimSuffix "-"';
/** Older releases take the chart's context itself, and newer ones a map with it. */
const TOP = '{{ $top := .context | default . }}';
const LABELS = `${TOP}{{ $own := include "common.tplvalues.render" (dict "value" (.customLabels | default dict) "context" $top) | fromYaml }}
{{- $_ := merge $own (dict "app.kubernetes.io/name" (include "common.names.name" $top) "app.kubernetes.io/instance" $top.Release.Name) }}`;
const PULL_SECRETS = `${TOP}{{ $all := (.global | default ($top.Values).global).imagePullSecrets | default list }}
{{- range .images }}{{ $all = concat $all (.pullSecrets | default list) }}{{ end }}
{{- if $all }}imagePullSecrets:{{ range uniq $all }}
  - name: {{ if kindIs "map" . }}{{ .name }}{{ else if $.context }}{{ tpl . $top }}{{ else }}{{ . }}{{ end }}{{ end }}{{ end }}`;

const fullName = (values: string, name: string, release: string): string =>
  `{{ $part := (${values}).nameOverride | default ${name} }}{{ $both := ternary ${release} (print ${release} "-" $part) (contains $part ${release}) }}
{{- (${values}).fullnameOverride | default $both | ${SHORT} }}`;

/** A key lists the names that share a text. */
const HELPERS = {
  'names.name': `{{ .Values.nameOverride | default .Chart.Name | ${SHORT} }}`,
  'names.chart': `{{ print .Chart.Name "-" .Chart.Version | replace "+" "_" | ${SHORT} }}`,
  'names.fullname': fullName('.Values', '.Chart.Name', '.Release.Name'),
  'names.dependency.fullname': fullName('.chartValues', '.chartName', '.context.Release.Name'),
  'names.namespace': '{{ .Values.namespaceOverride | default .Release.Namespace }}',
  'names.fullname.namespace': `{{ print (include "common.names.fullname" .) "-" (include "common.names.namespace" .) | ${SHORT} }}`,
  'labels.matchLabels': `${LABELS}{{ pick $own "app.kubernetes.io/name" "app.kubernetes.io/instance" | toYaml }}`,
  'labels.standard': `${LABELS}{{ merge $own (dict "app.kubernetes.io/managed-by" "Helm" "helm.sh/chart" (include "common.names.chart" $top)) | toYaml }}`,
  'tplvalues.render': `{{ $text := .value }}{{ if not (kindIs "string" $text) }}{{ $text = toYaml $text }}{{ end }}
{{- if contains "{{" $text }}{{ tpl $text .context }}{{ else }}{{ $text }}{{ end }}`,
  'tplvalues.merge': `{{ $all := dict }}{{ range compact .values }}
{{- $_ := merge $all (include "common.tplvalues.render" (dict "value" . "context" $.context) | fromYaml) }}{{ end }}{{ toYaml $all }}`,
  'images.image': `{{ with (.global).imageRegistry | default .imageRoot.registry }}{{ . }}/{{ end }}{{ .imageRoot.repository }}
{{- with .imageRoot.digest }}@{{ . }}{{ else }}:{{ .imageRoot.tag | default (.chart).AppVersion }}{{ end }}`,
  'images.version': '{{ .chart.AppVersion }}',
  'images.pullSecrets images.renderPullSecrets': PULL_SECRETS,
  'storage.class': `{{ with coalesce (.global).storageClass .persistence.storageClass (.global).defaultStorageClass -}}
storageClassName: {{ trimPrefix "-" . | quote }}{{ end }}`,
  'compatibility.renderSecurityContext': '{{ toYaml (omit .secContext "enabled") }}',
  'ingress.backend': `service:
  name: {{ .serviceName }}
  port:
    {{ ternary "name" "number" (kindIs "string" .servicePort) }}: {{ .servicePort }}`,
  'ingress.supportsPathType ingress.supportsIngressClassname': 'true',
  'capabilities.kubeVersion':
    '{{ coalesce (.Values.global).kubeVersion .Values.kubeVersion .Capabilities.KubeVersion.Version }}',
  'capabilities.deployment.apiVersion capabilities.statefulset.apiVersion capabilities.daemonset.apiVersion': 'apps/v1',
  'capabilities.ingress.apiVersion capabilities.networkPolicy.apiVersion': 'networking.k8s.io/v1',
  'capabilities.cronjob.apiVersion capabilities.job.apiVersion': 'batch/v1',
  'capabilities.rbac.apiVersion': 'rbac.authorization.k8s.io/v1',
  'capabilities.policy.apiVersion': 'policy/v1',
  'capabilities.hpa.apiVersion': 'autoscaling/v2',
  'affinities.pods affinities.nodes resources.preset capabilities.psp.supported': '',
  'warnings.rollingTag warnings.resources warnings.modifiedImages errors.insecureImages': '',
};

/** Undefined for any other dependency. Several libraries have this name. */
export function commonLibraryText({ name, repository }: Dependency): string | undefined {
  if (name !== 'common' || !repository.includes('bitnami')) return undefined;
  return Object.entries(HELPERS)
    .flatMap(([names, text]) => names.split(' ').map((each) => `{{ define "common.${each}" }}${text}{{ end }}`))
    .join('\n');
}
