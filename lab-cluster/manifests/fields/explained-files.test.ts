// Tests what the table of fields says about files.
import { describe, expect, test } from 'vitest';
import { rowAt, rows } from './table.ts';
import { everyField, explained, explainedFields, FILE, manifestFile } from '../../testing/fixtures/explained-text.ts';
import { fieldsOf } from './written-fields.ts';

const DEPLOYMENT = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          ports:
            - containerPort: 80
`;
const SERVICE = `apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
    - port: 8080
      targetPort: 80
`;

function noteOf(text: string, field: string): string | undefined {
  return explained(text).fieldAt(FILE, text.lastIndexOf(field))?.note;
}

test('the sample uses every row', () => {
  const used = manifestFile(everyField())
    .documents()
    .flatMap(({ document }) =>
      document.content.objects.flatMap(({ object }) =>
        [...fieldsOf(document).values()].map(({ path }) => rowAt(object, path)),
      ),
    );
  expect(rows.filter((row) => !used.includes(row)).map(({ kinds, pattern }) => `${kinds.join()} ${pattern}`)).toEqual(
    [],
  );
});

test('the sentences about the sample are whole, and repeat no secret', async () => {
  const fields = explainedFields(everyField());
  const texts = new Set(
    fields.map(({ object, path, note, card }) => `${object.kind} ${path.slice(-3).join('.')}\n  ${note}\n  ${card}\n`),
  );
  const text = [...texts].join('');
  expect(text).not.toMatch(/hunter2|aHVudGVyMg|undefined|NaN|\[object|\S {2}| [.,](?:\s|$)/);
  await expect(text).toMatchFileSnapshot(`${import.meta.dirname}/testdata/sentences.txt`);
});

test('a selector knows the label in another file, the components that act on it, and its part of the picture', () => {
  const start = SERVICE.indexOf('app: web');
  expect(explained(SERVICE, { '/app/pods.yaml': DEPLOYMENT }).fieldAt(FILE, start + 6)).toMatchObject({
    start,
    end: start + 'app: web'.length,
    line: 7,
    note: 'Send requests to the ready pods with this label (line 13 of pods.yaml).',
    card: 'Service web sends its requests to the ready pods that have the label app=web.',
    partners: [{ role: 'label', file: '/app/pods.yaml', line: 13, object: { kind: 'Deployment', name: 'web' } }],
    actors: ['endpointslice-controller'],
    part: 'labels',
  });
});

test.each([
  [SERVICE.replace('8080', '80'), '      targetPort: 80'],
  [SERVICE.replace(/8080\n.*/, '80'), '    - port: 80'],
])('a container port must match the targetPort, and the port only if there is none (%#)', (service, expected) => {
  const text = `${DEPLOYMENT}---\n${service}`;
  const { partners = [] } = explained(text).fieldAt(FILE, text.indexOf('containerPort')) ?? {};
  expect(partners.map(({ line }) => text.split('\n')[line - 1])).toEqual([expected]);
});

test('a selector that matches nothing has no partner', () => {
  const text = `${DEPLOYMENT}---\n${SERVICE.replace('app: web', 'app: wbe')}`;
  expect(explained(text).fieldAt(FILE, text.indexOf('app: wbe'))?.partners).toEqual([]);
});

test('in flow style, the position chooses the field', () => {
  const text = SERVICE.replace(/- port.*\n.*/, '- { port: 8080, targetPort: 80 }');
  const files = explained(text);
  const fieldAt = (word: string): unknown => files.fieldAt(FILE, text.indexOf(word))?.path.at(-1);
  expect(['- {', '8080', 'targetPort'].map(fieldAt)).toEqual(['port', 'port', 'targetPort']);
});

test('the items of a List are explained', () => {
  const text = `apiVersion: v1\nkind: List\nitems:\n- ${DEPLOYMENT.replaceAll('\n', '\n  ')}`;
  expect(noteOf(text, 'replicas')).toBe('Keep 3 pods running. If one goes, start another.');
});

test('a custom kind with the name of a built-in one gets none of its sentences', () => {
  const text = SERVICE.replace('apiVersion: v1', 'apiVersion: serving.knative.dev/v1');
  expect([noteOf(text, 'kind'), noteOf(text, 'targetPort')]).toEqual([undefined, undefined]);
});

test('an error silences its own line and its siblings, but not the rest of the object', () => {
  const text = SERVICE.replace('targetPort: 80', 'targetPort: [80]');
  expect([noteOf(text, 'targetPort'), noteOf(text, 'port: 8080')]).toEqual([undefined, undefined]);
  expect(noteOf(text, 'app: web')).toBe('Send requests to the ready pods with this label.');
});

describe('a note follows the value and its siblings', () => {
  test.each([
    ['replicas: 3', 'replicas: 0', 'replicas', 'Run no pods for now.'],
    ['replicas: 3', 'replicas: 1', 'replicas', 'Keep 1 pod running. If it goes, start another.'],
    [
      'replicas: 3',
      'strategy: { rollingUpdate: { maxUnavailable: 10%, maxSurge: 0 } }',
      'maxUn',
      'rounded down, but at least 1',
    ],
    ['replicas: 3', 'strategy: { rollingUpdate: { maxSurge: 1 } }', 'maxSurge', 'run up to 1 extra pod.'],
    [
      'nginx:1.27',
      'localhost:5000/shop/web',
      'image',
      'Run shop/web, in whichever version has the tag latest, from localhost:5000.',
    ],
    ['nginx:1.27', `nginx:1.27@sha256:${'a'.repeat(64)}`, 'image', 'exactly the build with this digest'],
    [
      '1.27',
      '1.27\n          livenessProbe: { tcpSocket: { port: 80 }, periodSeconds: 0 }',
      'period',
      'Check every 10 seconds.',
    ],
    [
      '1.27',
      '1.27\n          readinessProbe: { tcpSocket: { port: 80 }, failureThreshold: 1 }',
      'failure',
      'After one failure, mark the pod as not ready.',
    ],
    [
      '      containers',
      '      hostNetwork: true\n      dnsPolicy: ClusterFirst\n      containers',
      'dnsPolicy',
      'as the node does',
    ],
  ])('in a Deployment with %j as %j', (from, to, field, note) => {
    expect(noteOf(DEPLOYMENT.replace(from, to), field)).toContain(note);
  });

  test.each([
    ['      targetPort: 80\n', '', 'port: 8080', 'and reach the same port of a pod'],
    ['targetPort: 80', 'targetPort: http', 'targetPort', 'on the port called http'],
    ['spec:', 'spec:\n  clusterIP: None', 'port: 8080', 'Clients call the pods directly'],
    ['spec:', 'spec:\n  type: ExternalName\n  externalName: db.example', 'app: web', 'has no effect'],
    ['  selector:\n    app: web\n', '', 'targetPort', 'Without a selector'],
    ['app: web', 'app: web\n    tier: front', 'tier', 'with all these labels'],
  ])('in a Service with %j as %j', (from, to, field, note) => {
    expect(noteOf(SERVICE.replace(from, to), field)).toContain(note);
  });

  test('a rule of a NetworkPolicy has no effect if policyTypes lacks its direction', () => {
    const text = `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: db }
spec:\n  podSelector: {}\n  policyTypes: [Ingress]\n  egress:\n    - ports: [{ port: 53 }]\n`;
    expect(noteOf(text, 'port: 53')).toBe('This has no effect, because policyTypes doesn’t list Egress.');
  });
});
