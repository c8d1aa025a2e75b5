// Tests which placeholders are filled, and with what.
import { expect, test } from 'vitest';
import { configMapText, deploymentText } from '../../../testing/fixtures/project-files.ts';
import { filledText, writtenRange } from './fills.ts';
import { fillsIn, hasTemplateLogic, type Variables } from './placeholders.ts';
import { standInValue } from './stand-in-values.ts';

const values = new Map([
  ['SET', 'a.b.c'],
  ['EMPTY', ''],
  ['HIDDEN', undefined],
]);
const pipeline: Variables = { values, filler: 'pipeline', hasStandIns: true };
const secret = (value: string): string => configMapText('a', `\n  key: ${value}`).replace('ConfigMap', 'Secret');
const custom = (line: string): string =>
  `apiVersion: example.com/v1\nkind: Site\nmetadata: {name: a}\nspec:\n  ${line}`;
const container = (line: string): string => `${deploymentText('a')}          ${line}`;

test.each([
  ['nginx:${TAG}', 'nginx:latest'],
  ['nginx:${TAG:-1.27}', 'nginx:1.27'],
  ['nginx:${SET:-1}', 'nginx:a.b.c'],
  ['nginx:__SET__', 'nginx:a.b.c'],
  ['<IMAGE>', 'registry.example.com/image'],
  ['"{{ api_image }}"', '"registry.example.com/api"'],
  ['$REGISTRY/web:$(Build.Id)', 'registry.example.com/web:latest'],
  ['${PREFIX}web', 'registry.example.com/web'],
  ['${ID}.example.com:${PORT}/web', 'id.example.com:5000/web'],
  ['example.com/PROJECT_ID/web:TAG', 'example.com/project-id/web:latest'],
  ['example.com/[PROJECT]/web:{tag}', 'example.com/project/web:latest'],
  ['{IMAGE}', 'registry.example.com/image'],
  ['web:1-SNAPSHOT', 'web:1-SNAPSHOT'],
  ['your-name/web', 'your-name/web'],
  ['web@#{Digest}#', `web@sha256:${'0'.repeat(64)}`],
  ['web # <old>', 'web # <old>'],
])('fills the image %s', (written, filled) => {
  const text = deploymentText('a', written);
  expect(filledText(text, fillsIn(text, pipeline))).toBe(deploymentText('a', filled));
});

test.each<readonly [string, readonly string[]]>([
  [deploymentText('${APP_NAME}', 'web:${TAG}'), ['${APP_NAME} app-name rejected', '${TAG} latest']],
  [container('ports: [{containerPort: ${PORT}}]'), ['${PORT} 8080 rejected']],
  [container('terminationMessagePolicy: <POLICY>'), ['<POLICY>  rejected']],
  [container('resources: {limits: {memory: "${A}Gi", cpu: "${B}m"}}'), ['${A} 1 rejected', '${B} 512 rejected']],
  [container('volumeMounts: [{name: a, mountPath: "${HOME}/a"}]'), ['${HOME} /home']],
  [container('args: ["${A}", "{{ b }}"]'), []],
  [container('env: [{name: A, value: {{ port }} }]'), ['{{ port }} port rejected']],
  [configMapText('a', '{a: <b>}'), []],
  [secret('<password>'), ['<password> c3RhbmQtaW4tMDEyMzQ1Njc4OS1hYmNkZWZnaGlqa2w= rejected']],
  [secret('change-me-123'), ['data.key c3RhbmQtaW4tMDEyMzQ1Njc4OS1hYmNkZWZnaGlqa2w= rejected']],
  [secret('${KEY:-YQ==}'), ['${KEY} YQ== rejected']],
  ...['xxxxx', '"***"', '[REDACTED]', 'TODO_FILL'].map(
    (mask) => [secret(mask), [expect.stringMatching(/^data.key c3.* rejected$/) as string]] as const,
  ),
  [container('workingDir: /(?<name>a)/{ID}'), []],
  [secret('pa$SWORD'), []],
  [secret('$ecret'), []],
  [custom('host: www.${DOMAIN}'), ['${DOMAIN} domain.example.com rejected']],
  [custom('host: ${NO}.example.com'), ['${NO} value rejected']],
  [custom('host: "{{ name }}"'), []],
  [custom('url: ${REPO}'), ['${REPO} https://example.com rejected']],
  [custom('query: ${A}'), []],
  [configMapText('${A}').replace('ConfigMap', 'CustomResourceDefinition'), []],
])('gives the stand-ins of case %#', (text, expected) => {
  expect(
    fillsIn(text, pipeline).map((fill) => `${fill.placeholder} ${fill.text}${fill.isRejected ? ' rejected' : ''}`),
  ).toEqual(expected);
  expect(fillsIn(text, { ...pipeline, hasStandIns: false })).toEqual([]);
});

test.each([
  ['${SET} $SET $${SET} <SET>', 'a.b.c $SET ${SET} <SET>'],
  ['a${NONE}', 'a'],
  ['${NONE:=b} ${EMPTY:-c} ${SET:=d} ${NONE:=${SET}}', 'b c a.b.c a.b.c'],
  ['${SET/./-} ${SET//./-}', 'a-b.c a-b-c'],
  ['${HIDDEN}', 'hidden'],
  ['${SET^^}', 'set'],
  [
    '${SET} # kustomize.toolkit.fluxcd.io/substitute: disabled',
    '${SET} # kustomize.toolkit.fluxcd.io/substitute: disabled',
  ],
])('substitutes %s as Flux does', (written, filled) => {
  const text = custom(`a: ${written}`);
  const fills = fillsIn(text, { ...pipeline, filler: 'flux' });
  expect([filledText(text, fills), fills.some(({ isRejected }) => isRejected)]).toEqual([
    custom(`a: ${filled}`),
    false,
  ]);
});

test.each(
  Object.entries({
    'metadata.labels.port': 'a',
    'data..dockerconfigjson': 'e30=',
    'dockerConfig.data': '{}',
    'dockerConfig.name': 'a',
    nodePort: 0,
    maxReplicas: 100,
    replicas: 1,
    sizeLimit: '1Gi',
    periodSeconds: 60,
    runAsUser: 1000,
    enabled: false,
    'requests.cpu': 0,
    'limits.cpu': 4,
    subPath: 'a',
    tag: 'latest',
  }),
)('the stand-in of %s is %j', (key, value) => {
  expect(standInValue([...key.split('.'), 0], 'A')).toBe(value);
});

test.each([
  [0, 2, 0, 2],
  [2, 4, 2, 8],
  [3, 3, 2, 8],
  [4, 5, 8, 9],
  [9, 10, 10, 11],
])('leads from %i-%i back to %i-%i', (from, to, start, end) => {
  const fills = [
    { start: 2, end: 8, text: 'ab' },
    { start: 9, end: 10, text: 'long' },
  ];
  expect(writtenRange({ start: from, end: to }, fills)).toEqual({ start, end });
});

test('tells the logic of a template from a template in a value', () => {
  const texts = ['{% if a %}\na: b', 'name: a-{{ .Release.Name }}', 'a: "{{ if .b }}c{{ end }}"', 'a: {{ b }}'];
  expect(texts.map(hasTemplateLogic)).toEqual([true, true, false, false]);
});
