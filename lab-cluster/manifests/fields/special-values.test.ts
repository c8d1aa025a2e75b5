// Tests the sentences for values and siblings that change what a field means.
import { expect, test } from 'vitest';
import { explained, FILE } from '../../testing/fixtures/explained-text.ts';

function manifest(apiVersion: string, kind: string, body: string): string {
  return `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { name: web, labels: { team: shop } }\n${body}\n`;
}

function pod(container: string, spec = ''): string {
  return manifest('v1', 'Pod', `spec: { ${spec}containers: [{ name: app, image: "app:dev", ${container} }] }`);
}

function job(spec: string, podSpec = ''): string {
  const template = `{ spec: { ${podSpec}restartPolicy: Never, containers: [{ name: app, image: app }] } }`;
  return manifest('batch/v1', 'Job', `spec: { ${spec}, template: ${template} }`);
}

function service(spec: string): string {
  return manifest('v1', 'Service', `spec: { ${spec} }`);
}

function role(rule: string): string {
  return manifest('rbac.authorization.k8s.io/v1', 'Role', `rules: [{ apiGroups: [""], ${rule} }]`);
}

/** The note and the card of the field that begins where `field` last appears. Empty if it has none. */
function sentencesOf(text: string, field: string): string {
  const start = text.lastIndexOf(field);
  const found = explained(text).fieldAt(FILE, start);
  return found?.start === start ? `${found.note} ${found.card}` : '';
}

test('the command that finds an object by its label names the kind', () => {
  expect(sentencesOf(service('ports: [{ port: 80 }]'), 'team')).toContain('kubectl get service -l team=shop');
});

test('an image that is never pulled comes from the node, and a tag such as dev is not called a version', () => {
  const text = pod('imagePullPolicy: Never');
  expect(sentencesOf(text, 'image:')).toContain('Run app, with the tag dev, from the node’s own images.');
});

test('an ordinary init container is not said to run first, or to serve a Service', () => {
  const init = '{ name: one, image: app }, { name: two, image: app, ports: [{ name: http, containerPort: 80 }] }';
  const text = pod('tty: true', `initContainers: [${init}], `);
  expect(sentencesOf(text, 'name: two')).toContain('The init container two must succeed before');
  expect(sentencesOf(text, 'name: http')).toContain('Services ignore the ports');
});

test.each(['http://me:hunter2@db/', '/health#hunter2', '/health;token=hunter2'])('a probe never repeats %s', (path) => {
  const sentences = sentencesOf(pod(`livenessProbe: { httpGet: { path: "${path}", port: 80 } }`), 'path');
  expect(sentences).toContain('Request this path.');
  expect(sentences).not.toContain('hunter2');
});

test('a probe with a host does not call the pod', () => {
  const text = pod('livenessProbe: { httpGet: { host: db.example, port: 80 } }');
  expect(sentencesOf(text, 'port')).toContain('at the address in its host field');
});

test('a variable can refer to an earlier one, or to the limit of another container', () => {
  expect(sentencesOf(pod('env: [{ name: A, value: "$(B)" }]'), 'value')).toContain('fills in each $(NAME)');
  const text = pod('env: [{ name: A, valueFrom: { resourceFieldRef: { containerName: db, resource: limits.cpu } } }]');
  expect(sentencesOf(text, 'resource:')).toContain('the limits.cpu of container db');
});

test('dropping all capabilities spares the added ones, and does nothing to a privileged container', () => {
  const added = pod('securityContext: { capabilities: { drop: [ALL], add: [CHOWN] } }');
  expect(sentencesOf(added, 'drop')).toContain('except those under add');
  const privileged = pod('securityContext: { privileged: true, capabilities: { drop: [ALL] } }');
  expect(sentencesOf(privileged, 'drop')).toContain('This has no effect');
});

test('a volume with an empty list of items has every key', () => {
  const text = pod('tty: true', 'volumes: [{ name: files, configMap: { name: settings, items: [] } }], ');
  expect(sentencesOf(text, 'name: settings')).toContain('Turn each key of');
});

test('stringData wins over data', () => {
  const text = manifest('v1', 'Secret', 'stringData: { user: a }\ndata: { user: Yg== }');
  expect(sentencesOf(text, 'user')).toContain('This value isn’t used');
});

test('the policies of a Job can overrule its counts', () => {
  const indexed = 'completionMode: Indexed, completions: 3, successPolicy: { rules: [{ succeededCount: 1 }] }';
  expect(sentencesOf(job(indexed), 'completions')).toContain('before all have succeeded');
  const rules = '[{ action: Ignore, onExitCodes: { operator: In, values: [3] } }]';
  const text = job(`backoffLimit: 0, podFailurePolicy: { rules: ${rules} }`);
  expect(sentencesOf(text, 'backoffLimit')).toContain('can make exceptions');
});

test('the hostname of a pod is explained, unless an Indexed Job replaces it', () => {
  expect(sentencesOf(job('completions: 1', 'hostname: box, '), 'hostname')).toContain('the host name is box');
  expect(sentencesOf(job('completions: 1, completionMode: Indexed', 'hostname: box, '), 'hostname')).toBe('');
});

test('a Service without labels to select promises no pods', () => {
  const text = service('selector: {}, ports: [{ port: 80, targetPort: 81 }]');
  expect(sentencesOf(text, 'kind')).toContain('addresses that are listed separately');
  expect(sentencesOf(text, 'targetPort')).toContain('Without a selector');
  expect(sentencesOf(service('clusterIP: None'), 'clusterIP')).toContain('in its EndpointSlices');
});

test('with the Local policy, a node port works only on the nodes with a pod', () => {
  const text = service('type: NodePort, externalTrafficPolicy: Local, ports: [{ port: 80, nodePort: 30080 }]');
  expect(sentencesOf(text, 'nodePort')).toContain('any node that runs one of its pods');
});

test('the wildcard of an Ingress covers one level of subdomains', () => {
  const text = manifest('networking.k8s.io/v1', 'Ingress', 'spec: { rules: [{ host: "*.shop.example" }] }');
  expect(sentencesOf(text, 'host')).toContain('direct subdomains of shop.example');
});

test('a rule allows its verbs only in its API groups, and for requests with its names', () => {
  const core = role('resources: [deployments], verbs: [get]');
  expect(sentencesOf(core, 'verbs')).toContain('get on deployments in the core API group');
  const named = role('resources: [pods], resourceNames: [web], verbs: [create]');
  expect(sentencesOf(named, 'verbs')).toContain('doesn’t allow an ordinary create request');
});

test.each([
  ['type: LoadBalancer', 'type', ['kube-apiserver', 'service-controller']],
  ['type: NodePort', 'type', ['kube-apiserver']],
  ['clusterIP: None', 'clusterIP', ['coredns']],
  ['selector: { app: web }', 'name: http', ['endpointslice-controller', 'kube-proxy']],
  ['clusterIP: None', 'name: http', []],
])('in a Service with %s, the components that act on %s are %j', (spec, field, actors) => {
  const text = service(`${spec}, ports: [{ port: 80, name: http }]`);
  expect(explained(text).fieldAt(FILE, text.lastIndexOf(field))?.actors).toEqual(actors);
});

test('two resources in one string are not taken for a list', () => {
  const text = role('resources: ["pods, services"], verbs: [get]');
  expect(sentencesOf(text, 'resources')).toMatch(/^“pods, services” counts as one name, and matches nothing/);
  expect(sentencesOf(text, 'verbs')).not.toContain('allows get on');
});

test('a budget of 100% allows no eviction', () => {
  const text = manifest('policy/v1', 'PodDisruptionBudget', 'spec: { minAvailable: 100% }');
  expect(sentencesOf(text, 'minAvailable')).toContain('Allow no eviction of a ready pod.');
});

test('the maximum of a LimitRange applies to what a claim asks for', () => {
  const spec = 'spec: { limits: [{ type: PersistentVolumeClaim, max: { storage: 1G } }] }';
  const text = manifest('v1', 'LimitRange', spec);
  expect(sentencesOf(text, 'storage')).toContain('Reject a claim that asks for more than 1 gigabyte');
});

test('the protocol of an ExternalName Service has no effect', () => {
  const text = service('type: ExternalName, externalName: db.example, ports: [{ port: 80, protocol: TCP }]');
  expect(sentencesOf(text, 'protocol')).toContain('This has no effect');
});
