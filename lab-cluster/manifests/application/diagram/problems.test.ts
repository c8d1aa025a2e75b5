// Tests the place, the note and the sentence of problems.
import { expect, test } from 'vitest';
import type { Problem } from '../../../pictures/diagram-types.ts';
import { manifest, service, workload } from '../links/testing.ts';
import { inFuture } from './future.ts';
import { previewOf, runningDiagramOf } from './testing.ts';

function noteOf({ line, card, title, wrong, near }: Problem): string {
  const rows = [wrong, near].flatMap((row) => (row === undefined ? [] : [`${row.label} ${row.value}`]));
  return [(line ?? card)?.replaceAll('/default/', '/'), title, ...rows].join(' | ');
}

const caller = workload('reports', 'image: nginx, env: [{name: DB_ADDR, value: "db:80"}]');
const policy = (rule: string): string =>
  manifest('NetworkPolicy', 'db', `spec: {podSelector: {matchLabels: {app: db}}, ingress: [{${rule}}]}`);
const typo = [
  service('web', '{port: 80}', 'selector: {app: wbe}'),
  workload('web', 'image: nginx', { spec: 'replicas: 3' }),
];

test.each<readonly [readonly string[], string]>([
  [typo, 'services/web>deployments/web | The selector matches no pod. | Selector app=wbe | 3 pods app=web'],
  [
    [service('web'), workload('web', 'image: "example/web:1", ports: [{containerPort: 8080}]')],
    'services/web>deployments/web | No container declares this port. | targetPort 80 | containerPort 8080',
  ],
  [
    [
      workload('mailer', 'image: nginx, env: [{name: P, valueFrom: {secretKeyRef: {name: smtp, key: password}}}]'),
      manifest('Secret', 'smtp', 'stringData: {smtp-password: x}'),
    ],
    'deployments/mailer>secrets/smtp | Secret smtp lacks this key. | Wants password | Has smtp-password',
  ],
  [
    [workload('web', 'image: nginx, envFrom: [{configMapRef: {name: setings}}]'), manifest('ConfigMap', 'settings')],
    'deployments/web>configmaps/setings | No ConfigMap has this name. | Wants setings | Exists settings',
  ],
  [
    [workload('web', 'image: nginx, env: [{name: CART_ADDR, value: "carst:80"}]'), service('carts', '{port: 80}', '')],
    'deployments/web>services/carst | No Service has this name. | CART_ADDR carst | Exists carts',
  ],
  [
    [caller, service('db'), workload('db'), policy('from: [{podSelector: {matchLabels: {app: web}}}]')],
    'deployments/reports>services/db | The policy will drop this call. | Caller app=reports | Allows app=web',
  ],
  [
    [caller, service('db'), workload('db'), policy('ports: [{port: 5432}]')],
    'deployments/reports>services/db | The policy will drop this call. | Port 80 | Allows 5432',
  ],
  [
    [workload('db', 'image: "postgres:17"')],
    'deployments/db | The program will exit on startup. | Not set POSTGRES_PASSWORD',
  ],
  [
    [workload('web', 'image: nginx, resources: {limits: {memory: 512m}}')],
    'deployments/web | The unit is wrong. | memory 512m | Should be 512Mi',
  ],
])('a mistake has its place and its note %#', (manifests, note) => {
  expect(previewOf(manifests.join('\n---\n')).problems.map(noteOf)).toEqual([note]);
});

test('the problem of a dropped call opens the rule of the policy', () => {
  const yaml = [caller, service('db'), workload('db'), policy('from: [{podSelector: {matchLabels: {app: web}}}]')].join(
    '\n---\n',
  );
  const { problems } = previewOf(yaml, {
    placeOf: ({ kind }, path) => ({ file: `${kind} ${path.join('.')}`, line: 1 }),
  });
  expect(problems.map(({ object, place }) => [object, place?.file])).toEqual([
    ['networkpolicies/default/db', 'NetworkPolicy spec.ingress.0.from.0.podSelector.matchLabels.app'],
  ]);
});

test('a preview speaks of the future, and a cluster of the present, with the same keys', () => {
  const [planned, running] = [previewOf, runningDiagramOf].map((draw) => draw(typo.join('\n---\n')).problems[0]);
  expect(planned?.sentence).toBe(
    'Service web will have no endpoints: no pod has the label app=wbe, but there is app=web.',
  );
  expect(running).toEqual({
    ...planned,
    sentence: 'Service web has no endpoints: no pod has the label app=wbe, but there is app=web.',
  });
});

test.each([
  ['cannot start', 'will not start', 'may not start'],
  ['is not programmed', 'will not be programmed', 'may not be programmed'],
  ['never becomes ready', 'will never become ready', 'may never become ready'],
  ['does not scale', 'will not scale', 'may not scale'],
  ['reaches no server', 'will reach no server', 'may reach no server'],
  ['probably loses some requests', 'will probably lose some requests', 'will probably lose some requests'],
  ['is rejected or gets no requests', 'will be rejected or get no requests', 'may be rejected or get no requests'],
  ['applies to no pod', 'will apply to no pod', 'may apply to no pod'],
])('"%s" has a sure and an unsure future', (state, sure, unsure) => {
  expect([inFuture(state, 'fails'), inFuture(state, 'may-fail')]).toEqual([sure, unsure]);
});

test('an object without a card gets one for its problem', () => {
  const target = 'scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}';
  const { cards, problems } = runningDiagramOf(
    manifest('HorizontalPodAutoscaler', 'web', `spec: {${target}, maxReplicas: 2}`),
  );
  expect([cards.map(({ key }) => key), problems.map(({ card }) => card)]).toEqual(
    Array(2).fill(['horizontalpodautoscalers/default/web']),
  );
});

test('the value of a Secret appears nowhere in the diagram', () => {
  const diagram = previewOf(
    [
      workload('web', 'image: nginx, envFrom: [{secretRef: {name: urls}}]'),
      manifest(
        'Secret',
        'urls',
        'stringData: {CART_URL: "http://me:hunter2@carst:80", DB_URL: "postgres://me:hunter2@db:4711/x"}',
      ),
      service('carts', '{port: 80}', ''),
      service('db', '{port: 5432}', ''),
    ].join('\n---\n'),
  );
  expect(diagram.problems.map(({ title }) => title)).toEqual([
    'No Service has this name.',
    'The Service lacks this port.',
  ]);
  expect(JSON.stringify(diagram)).not.toMatch(/hunter2|carst|4711/);
});

test('two variables from one missing Secret are one problem', () => {
  const env = ['a', 'b'].map((key) => `{name: ${key}, valueFrom: {secretKeyRef: {name: smtp, key: ${key}}}}`);
  const { problems } = runningDiagramOf(workload('mailer', `image: nginx, env: [${env.join()}]`));
  expect(problems.map(noteOf)).toEqual(['deployments/mailer>secrets/smtp | No Secret has this name. | Wants smtp']);
});
