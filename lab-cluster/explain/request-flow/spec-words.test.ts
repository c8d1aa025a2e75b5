// Tests the words that come from an object's spec alone: routes, NetworkPolicies and the settings of containers.
import { expect, test } from 'vitest';
import type { Container } from '../../api/core/pod/spec/container.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { fromYaml } from '../../testing/fixtures/from-yaml.ts';
import { settingSentences } from './container-settings.ts';
import { allowedText } from './policy-rules.ts';
import { routeChange } from './route-rules.ts';

const route = (kind: string, spec: string): KubeObject =>
  fromYaml(`kind: ${kind}, metadata: {name: shop}, spec: {${spec}}`);

test.each([
  ['Ingress', 'defaultBackend: {resource: {kind: Bucket, name: files}}', 'requests without a rule to Bucket files'],
  [
    'Ingress',
    'rules: [{host: a, http: {paths: [{backend: {service: {name: web, port: {name: http}}}}]}}]',
    'a/ to Service web:http',
  ],
  [
    'HTTPRoute',
    'hostnames: [a, b], rules: [{backendRefs: [{name: web, port: 80}]}]',
    'a/ to Service web:80, and b/ to Service web:80',
  ],
  [
    'HTTPRoute',
    'rules: [{backendRefs: [{name: a, weight: 9}, {name: b}]}]',
    'path / to Service a (weight 9) and Service b (weight 1)',
  ],
  [
    'HTTPRoute',
    'hostnames: [a, b, c], rules: [{}]',
    'a/ to no backend, and b/ to no backend. The change has 1 more rule',
  ],
  ['HTTPRoute', 'rules: [{filters: [{type: RequestRedirect}]}]', 'path / to a redirect'],
  [
    'HTTPRoute',
    'rules: [{matches: [{path: {value: /v}, method: GET, headers: [{name: a, value: b}]}]}]',
    'path /v with GET, a=b to no backend',
  ],
])('words the rules of a new %s: %s', (kind, spec, rules) => {
  expect(routeChange(route(kind, spec), undefined, false)).toBe(`${kind} shop asks to send ${rules}.`);
});

test('names only the rules of a route that have changed', () => {
  const one = route('HTTPRoute', 'hostnames: [a], rules: [{}]');
  const two = route('HTTPRoute', 'hostnames: [a, b], rules: [{}]');
  expect(routeChange(two, one, false)).toBe('HTTPRoute shop now asks to send b/ to no backend.');
  expect(routeChange(one, two, false)).toBe('HTTPRoute shop no longer asks to send b/ to no backend.');
  expect(routeChange(one, one, true)).toBe('HTTPRoute shop no longer asks to send a/ to no backend.');
  expect(routeChange(one, one, false)).toBeUndefined();
});

test.each([
  ['', 'no egress'],
  ['{ports: [{port: 53}]}, {}', 'all egress'],
  ['{ports: [{port: 80, endPort: 90}, {protocol: UDP}]}', 'only egress to anywhere on 80-90/TCP and */UDP'],
  ['{to: [{ipBlock: {cidr: 10.0.0.0/8}}, {podSelector: {}}]}', 'only egress to 10.0.0.0/8 or pods in its namespace'],
  [
    '{to: [{namespaceSelector: {matchLabels: {a: b}}}], ports: [{port: 80}]}',
    'only egress to pods in namespaces with a=b on 80/TCP',
  ],
  ['{to: [{podSelector: {}}, {podSelector: {}}, {podSelector: {}}]}', 'only egress that matches its rule'],
  ['{ports: [{port: 1}]}, {ports: [{port: 2}]}, {ports: [{port: 3}]}', 'only egress that matches its 3 rules'],
])('says what the egress rules [%s] allow', (rules, text) => {
  expect(allowedText(fromYaml(`egress: [${rules}]`), 'Egress')).toBe(text);
});

test.each([
  [
    'resources: {limits: {cpu: 1, memory: 1Gi}}',
    '',
    'The kernel throttles it at 1 CPU and kills it above 1Gi of memory.',
  ],
  [
    'securityContext: {privileged: true, capabilities: {drop: [ALL]}}',
    '',
    'The securityContext runs it in privileged mode.',
  ],
  [
    'securityContext: {capabilities: {drop: [ALL], add: [KILL]}}',
    '',
    'The securityContext runs it without the default capabilities, with the added capability KILL.',
  ],
  [
    'securityContext: {capabilities: {drop: [MKNOD], add: [KILL, CHOWN]}}',
    '',
    'The securityContext runs it without MKNOD, with the added capabilities KILL and CHOWN.',
  ],
  ['env: [{name: A}]', '', 'The spec sets the variable A.'],
  ['env: [{name: A}, {name: B}]', '', 'The spec sets the variables A and B.'],
  ['', 'serviceAccountName: robot', 'The pod’s identity is ServiceAccount robot.'],
  ['', 'automountServiceAccountToken: false', 'No ServiceAccount token is mounted automatically.'],
])('words the setting %s%s', (fields, spec, sentence) => {
  const pod = fromYaml<Pod>(`metadata: {}, spec: {containers: [{${fields}}], ${spec}}`);
  expect(settingSentences(pod, fromYaml<Container>(fields))).toEqual([sentence]);
});
