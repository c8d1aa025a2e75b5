// Tests the stand-in for Bitnami's library chart.
import { expect, test } from 'vitest';
import {
  chartFiles,
  configMapText,
  errorPlaces,
  gapLines,
  projectWith,
} from '../../../testing/fixtures/project-files.ts';

const projectOf = (call: string, repository = 'oci://example.com/bitnamicharts'): ReturnType<typeof projectWith> =>
  projectWith(
    chartFiles(
      'web',
      configMapText('a', `\n  a: {{ include "common.${call.replace(' ', '" ')} | toJson }}`),
      'image: {registry: a.example, repository: web, tag: 1, pullSecrets: [a, {name: b}]}\nmore: {a: "{{ .Chart.Name }}"}',
      `dependencies:\n- {name: common, version: 2.x, repository: "${repository}"}`,
    ),
    { chart: { release: 'shop', set: [], valueFiles: [] } },
  );

test.each([
  ['names.fullname.namespace .', 'shop-web-default'],
  ['names.dependency.fullname (dict "chartName" "shop" "chartValues" .Values.db "context" $)', 'shop'],
  ['labels.matchLabels .', 'app.kubernetes.io/instance: shop\napp.kubernetes.io/name: web'],
  [
    'labels.standard (dict "customLabels" .Values.more "context" $)',
    'a: web\napp.kubernetes.io/instance: shop\napp.kubernetes.io/managed-by: Helm\napp.kubernetes.io/name: web\nhelm.sh/chart: web-1.0.0',
  ],
  ['tplvalues.merge (dict "values" (list .Values.more .Values.db "a: 1\\nb: 2") "context" $)', 'a: web\nb: 2'],
  ['images.image (dict "imageRoot" .Values.image "global" .Values.global)', 'a.example/web:1'],
  [
    'images.pullSecrets (dict "images" (list .Values.image) "global" .Values.global)',
    'imagePullSecrets:\n  - name: a\n  - name: b',
  ],
  ['images.renderPullSecrets (dict "images" (list .Values.more) "context" $)', ''],
  ['storage.class (dict "persistence" (dict "storageClass" "-") "global" .Values.global)', 'storageClassName: ""'],
  ['ingress.backend (dict "serviceName" "a" "servicePort" 80)', 'service:\n  name: a\n  port:\n    number: 80'],
  ['capabilities.statefulset.apiVersion .', 'apps/v1'],
])('renders %s, and still names the dependency', (call, expected) => {
  const project = projectOf(call);
  const [part] = project.applications.flatMap(({ parts }) => parts);
  expect(part && 'rendered' in part && part.rendered.text()).toContain(`a: ${JSON.stringify(expected)}`);
  expect([gapLines(project), errorPlaces(project)]).toEqual([['dependency: common, web/Chart.yaml:5, unchecked'], []]);
  expect(part?.leftOut?.[0]?.text).toContain('a simplified version');
});

test.each([
  ['secrets.lookup .', undefined],
  ['compatibility.renderSecurityContext 1', undefined],
  ['names.name .', 'https://example.com'],
])('leaves out a template with %s from %s, without blaming it', (call, repository) => {
  const project = projectOf(call, repository);
  expect([gapLines(project)[1], errorPlaces(project)]).toEqual([expect.stringMatching(/^template: /), []]);
});
