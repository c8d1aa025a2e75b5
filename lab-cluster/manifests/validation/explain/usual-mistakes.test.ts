// Tests the mistakes that people often make. Model-labelled golden files have the mark, the sentence and the fixes of
// each.
import { expect, test } from 'vitest';
import { checkManifest } from '../../../index.ts';
import { expectCaseFile } from '../../../testing/fixtures/case-file.ts';
import { problemLines } from '../../../testing/fixtures/problem-lines.ts';
import { deployment, manifest, pod } from '../assist/testing.ts';
import { readManifest } from '../read-manifest.ts';
import { changed } from '../yaml-edits.ts';

const indented = (lines: string, spaces: number): string => lines.replace(/^/gm, ' '.repeat(spaces));
const container = (lines: string): string => pod(`${indented(lines, 6)}\n`);
const withSpec =
  (kind: string, apiVersion?: string) =>
  (lines: string): string =>
    manifest(kind, 'a', `spec:\n${indented(lines, 2)}`, apiVersion);
const service = withSpec('Service');
const ingress = withSpec('Ingress', 'networking.k8s.io/v1');
const backend = (lines: string): string => ingress(`defaultBackend:\n${indented(lines, 2)}`);
const JOB = 'template:\n  spec:\n    restartPolicy: Never\n    containers: [{ name: a, image: busybox }]';
const cron = (schedule: string): string =>
  withSpec('CronJob', 'batch/v1')(`schedule: ${schedule}\njobTemplate:\n  spec:\n${indented(JOB, 4)}`);
const data = (lines: string, kind = 'ConfigMap'): string => manifest(kind, 'a', `data:\n${indented(lines, 2)}`);
const web = deployment('web', 'app: web');

/** Each has one mistake. */
const CASES: readonly string[] = [
  ...[
    'ports:\n-containerPort: 80',
    'ports:\n  -containerPort: 80\n   name: a',
    'ports:\n- containerPort:80',
    'ports:\n- 80',
    'ports:\n- "80:80"',
    'ports:\n- port: 80',
    'ports:\n  containerPort: 80\n  name: a',
    'ports:\ncontainerPort: 80',
    'containerPort: 80',
    'ports\n- containerPort: 80',
    'ports: - containerPort: 80',
    'ports:\n- containerPort: 80\n- name: a',
    'ports:\n- containerPort: 80\n  targetPort: 80',
    'ports:\n- containerPort: ${PORT}',
    'ports:\n- containerPort: 80 // web',
    'ports:\n- { containerPort: 80, name: prometheus-metrics }',
    'env:\n  A: b\n  C: d',
    'env:\n- A=b',
    'env:\n- A: b',
    'env:\n- name: A\n- value: b',
    'env:\n- name: A\nvalue: b',
    'env:\n- name: A\n  value: b\n  - name: C\n    value: d',
    'env:\n- name: A\n  secretKeyRef: { name: a, key: b }',
    'env:\n- name: A\n  value:\n    secretKeyRef: { name: a, key: b }',
    'env:\n- name: A\n  valueFrom:\n  secretKeyRef:\n    name: a\n    key: b',
    'env:\n- name: A\n  value: "b\n- name: C\n  value: "d"',
    'env:\n- name: A\n  value: "C:\\dir"',
    'envFrom:\n- configMapRef: a',
    'command: ["a" "b"]',
    'command: ["a", "b"\ntty: true',
    'command: ["a", "b]',
    'command: "a", "b"',
    'args:\n- echo a: b',
    'args:\n  --verbose',
    'args:\n- |\n  a\nb c',
    'resources:\n  cpu: 1\n  memory: 1Gi',
    'resources:\nlimits:\n  cpu: 1',
    'resources:\n  limits:\n  cpu: 1',
    'limits:\n  cpu: 1',
    'resources:\n  limits:\n    cpu: 1\n    requests:\n      cpu: 1',
    'resources:\n  limits:\n    memory: 128MB',
    'resources:\n  limits:\n    memroy: 1Gi',
    'resources:\n  limits: { cpu: 1 }\n  requests:\n    cpu: 2',
    'livenessProbe:\n  path: /\n  port: 80',
    'livenessProbe:\n  periodSeconds: 5',
    'livenessProbe:\n  httpGet:\n    port: "80"',
    'livenessProbe:\n  exec: [ls]',
    'livenessProbe:\n  httpGet: { path: / }',
    'privileged: true',
    'securityContext:\n  fsGroup: 1',
    'imagePullSecrets:\n- name: a\ntty: true',
    'volumeMounts:\n- { name: a, mountPath: /a }',
    'tty = true',
    '...',
  ].map(container),
  pod('  securityContext:\n    capabilities: { drop: [ALL] }\n'),
  pod('  imagePullSecrets: a\n'),
  pod('  volumes:\n  - name: a\n    secret:\n      name: b\n'),
  pod('  volumes:\n  - name: a\n    hostPath: /a\n'),
  pod('  volumes:\n  - name: a\n    claimName: b\n'),
  pod('  nodeSelector:\n  - a: b\n'),
  pod('    name: b\n      image: b\n'),
  pod('').replace('      image', '    - image'),
  pod('').replace('      image', '    image'),
  pod('').replace('  containers:\n', ''),
  pod('').replace('spec:\n', ''),
  pod('').replace('metadata:', 'metadata: a'),
  pod('').replace('nginx', 'nginx: 1.27'),
  pod('').replace('kind: ', 'kind:'),
  ` ${pod('')}`,
  `$ cat pod.yaml\n${pod('')}`,
  JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }, undefined, 2).replace(
    'Map",',
    'Map"',
  ),
  deployment('web', 'app: web', 'app: wbe'),
  web.replace('  selector:\n    matchLabels:\n  ', 'selector:\n  matchLabels:\n'),
  web.replace('  name: web', '  labels:\n    a: b\n    name: web'),
  container('env:\n  name: A\n  value: b\n- name: C'),
  web.replace('kind: Deployment\n', ''),
  web.replace('    spec:', '  spec:'),
  web.replace('    spec:\n', ''),
  web.replace('  template:', '    template:'),
  web.replace('      app: web', '    app: web'),
  web.replace('      labels:\n  ', ''),
  web.replace(/ {4}metadata:\n.*\n.*\n/, ''),
  web.replace('  template:\n', ''),
  `${web}      restartPolicy: Never\n`,
  `${web}      replicas: 2\n`,
  web.replace('spec:', 'spec:\n  strategy: Recreate'),
  web.replace('spec:', 'spec:\n  serviceAccountName: a'),
  ...[
    'selector:\n  matchLabels:\n    app: a',
    'type: Nodeport',
    'clusterIP: none',
    'selector: a',
    '  nodePort: 30080',
    '  type: NodePort',
    '- targetPort: 80',
    'targetPort: 80',
  ].map((lines) => service(`ports:\n- port: 80\n${lines}`)),
  service('ports:\n- port: 80000'),
  service('ports:\n- targetPort: 80'),
  service('port: 80\ntargetPort: 80'),
  manifest('Service', 'Hello_App', 'spec: { ports: [{ port: 80 }] }'),
  backend('serviceName: a\nservicePort: 80'),
  backend('service:\n  name: a\n  port: 80'),
  backend('service:\n  name: a'),
  ingress('rules:\n- host: https://example.com/'),
  ingress('rules:\n- host: *.example.com'),
  cron('*/5 * * * *'),
  cron('"0 0 * * * *"'),
  cron('"0 24 * * *"'),
  cron('“0 1 * * *”'),
  withSpec('CronJob', 'batch/v1')(`schedule: "@daily"\n${JOB}`),
  withSpec('Job', 'batch/v1')(JOB).replace('name: a\n', 'name: A_\n'),
  withSpec('PersistentVolumeClaim')('accessModes: ReadWriteOnce\nresources: { requests: { storage: 1Gi } }'),
  withSpec('PersistentVolumeClaim')('accessModes: [ReadWriteOnce]\ncapacity: { storage: 1Gi }'),
  withSpec('ConfigMap')('data: { a: b }'),
  data('a=b\nc=d'),
  data('a.yaml:\n  b: c'),
  data('a.conf: |\nserver {\n  listen 80;\n}'),
  data('a b: c'),
  data('a: top-secret', 'Secret'),
  data('a: 1234', 'Secret'),
  data(`a: ${'YWJj'.repeat(19)}\nYQ==\nb: YQ==`, 'Secret'),
  `${data('a: ENC[AES256_GCM,data:YQ==]', 'Secret')}sops: { version: 3.9.0 }\n`,
  data('a.conf: |\n  server {\n  }\n}'),
  container('securityContext:\n  runAsUser: 1\n  fsGroup: 1\nresources:\n  limits:\n    cpu: 1'),
  container('probes:\n  readiness: { enabled: true }'),
  pod('    - name: LOG_LEVEL\n      value: debug\n'),
  pod(
    '  affinity:\n    nodeAffinity:\n      preferredDuringSchedulingIgnoredDuringExecution:\n        nodeSelectorTerms: []\n',
  ),
  pod('').replace('spec:', 'spec:-'),
  pod('').replace('name: a', 'name: a:'),
  web.replace('Deployment', 'DaemonSet').replace(/ {2}selector:\n.*\n.*\n/, ''),
  `${web.replace('Deployment', 'StatefulSet')}  updateStrategy:\n    type: Recreate\n`,
  manifest('Template', 'a', 'objects: []'),
  service('ports:\n- port: 80\n  $patch: delete'),
  container('tty: "\\e[2J"'),
];

const problemsOf = (text: string) => readManifest(text, checkManifest, 'manifest', undefined, 'command').problems;

function reportOf(text: string): readonly string[] {
  const problems = problemsOf(text);
  const fix = problems[0]?.fixes[0];
  const left = fix === undefined ? [] : problemsOf(changed(text, fix.changes)).map(({ code }) => code);
  const lines = problems.flatMap((problem) => problemLines(text, problem));
  return left.length === 0 ? lines : [...lines, `  after the first fix: ${left.join(', ')}`];
}

test('gives one sentence for each usual mistake, at the line to change', async () => {
  const rows = CASES.flatMap((text) => {
    expect(problemsOf(text), text).toHaveLength(1);
    return reportOf(text);
  });
  await expect(`${rows.join('\n')}\n`).toMatchFileSnapshot(`${import.meta.dirname}/../testdata/usual-mistakes.txt`);
});

/** The first word of a case says where its lines stand. */
const PLACES: Readonly<Record<string, (lines: string) => string>> = {
  container,
  data,
  pod: (lines) => pod(`${indented(lines, 2)}\n`),
  metadata: (lines) => manifest('ConfigMap', 'a', indented(lines, 2)),
  deployment: (lines) => `${web}${indented(lines, 2)}\n`,
  service,
  ingress,
  schedule: cron,
};

function textOfCase(line: string): string {
  const [place = '', ...words] = line.split(' ');
  const lines = words.join(' ').replaceAll('⏎', '\n').replaceAll('⇥', '\t');
  const [kind = '', apiVersion] = place.split('@');
  return PLACES[place]?.(lines) ?? manifest(kind, 'a', lines, apiVersion);
}

test('explains and fixes the rarer forms of these mistakes', () =>
  expectCaseFile(`${import.meta.dirname}/../testdata/rarer-mistakes.txt`, (line) => reportOf(textOfCase(line))));

test.each([
  'data: a: hunter2',
  'data: hunter2\n  a: YQ==',
  'data:\n  a: YQ==\n  hunter2=\n  b: YQ==',
  'data:\n  -a=hunter2',
])('keeps the value out of all texts about a Secret with %j', (fields) => {
  const texts = problemsOf(manifest('Secret', 'a', fields)).flatMap(({ message, explanation, fixes }) => [
    message,
    explanation,
    ...fixes.map(({ title }) => title),
  ]);
  expect(texts).not.toEqual([]);
  expect(texts.join()).not.toContain('hunter2');
});

test.each([
  [container('workingDir: "a'), 'This quote is never closed. (yaml: found unexpected end of stream)'],
  [container('workingDir: @a'), 'This document cannot be read: yaml: found character that cannot start any token'],
  [container('ttty: true'), 'unknown field "spec.containers[0].ttty". Did you mean "tty"?'],
  [data('a:b'), 'A space is missing after `a:`.'],
  [pod('').replace('kind: Pod\n', ''), 'kind not set: it names the type of the object.'],
])('keeps the message that scripts read (%#)', (text, message) => {
  expect(problemsOf(text)).toMatchObject([{ message }]);
});

test.each([
  [
    '{ key: a, operator: NotIn, values: [c] }, { key: tier, operator: In, values: [back] }',
    'Set the label `tier: back`.',
  ],
  ['{ key: tier, operator: Exists }', 'Set the label `tier`.'],
  ['{ key: a, operator: DoesNotExist }', 'Remove the label `a`.'],
])('names the label that the expressions %s are about', (expressions, start) => {
  const template = 'template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: a, image: nginx }] } }';
  const text = withSpec('ReplicaSet', 'apps/v1')(`selector: { matchExpressions: [${expressions}] }\n${template}`);
  expect(problemsOf(text)).toMatchObject([{ explanation: expect.stringContaining(start) }]);
});

test('finds the restart policy of a Job in its container', () => {
  const text = withSpec(
    'Job',
    'batch/v1',
  )('template: { spec: { containers: [{ name: a, image: busybox, restartPolicy: Never }] } }');
  expect(problemsOf(text)).toMatchObject([{ explanation: expect.stringMatching(/^Move `restartPolicy`/) }]);
});

test('reports each of two variables without a name', () => {
  expect(problemsOf(container('env:\n- A: b\n- C: d'))).toHaveLength(2);
});

test('reports mistakes of syntax, version, spelling, type and value together', () => {
  const text = deployment('Hello_App', 'app: web', 'app: wbe')
    .replace('apps/v1', 'extensions/v1beta1')
    .replace('spec:', 'spec:\n\treplcas: 2')
    .replace('8080', '"8080"')
    .replace(
      'image: nginx',
      ' image: nginx\n          imagePullPolicy:always\n          resources: { limits: { memory: 128MB } }',
    );
  const marked = problemsOf(text).map(({ start, end }) => text.slice(start, end));
  expect(marked).toEqual([
    'extensions/v1beta1',
    'Hello_App',
    '\t',
    'replcas',
    'wbe',
    'image',
    'imagePullPolicy:',
    'always',
    '128MB',
    '"8080"',
  ]);
});

test.each([
  ['container command: [sh, -c]⏎args: echo a', '- echo a'],
  ['container livenessProbe: {httpGet: /up, port: 80}', 'httpGet: { path: /up, port: 80 }'],
  ['Secret stringData: {a: 1}', '{a: "1"}'],
  [
    'HorizontalPodAutoscaler@autoscaling/v2beta1 spec:⏎  maxReplicas: 2⏎  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}⏎' +
      '  metrics:⏎  - type: Object⏎    object:⏎      target: {kind: Service, name: a}⏎      metricName: hits⏎      selector: {}⏎      targetValue: 5',
    'describedObject: {kind: Service, name: a}',
  ],
])('the first fix makes %s valid', (line, part) => {
  const text = textOfCase(line);
  const fixed = changed(text, problemsOf(text)[0]?.fixes[0]?.changes ?? []);
  expect(fixed).toContain(part);
  expect(problemsOf(fixed)).toEqual([]);
});
