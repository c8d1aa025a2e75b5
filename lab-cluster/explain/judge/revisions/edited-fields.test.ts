// Tests which fields count as edited, and which of their values must stay hidden.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { parsePath, printPath } from '../../../api/shared/schema/field-path.ts';
import { fromYaml } from '../../../testing/fixtures/from-yaml.ts';
import { editedFields, hasLaterEdit, isPrivateValue, oldValues } from './edited-fields.ts';

const objectOf = (kind: string, fields: string): KubeObject =>
  ({ apiVersion: kind === 'Deployment' ? 'apps/v1' : 'v1', kind, metadata: {}, ...fromYaml<object>(fields) }) as KubeObject;
const container = (fields: string): string => `spec: {containers: [{name: a, ${fields}}]}`;

test.each([
  ['Service', 'spec: {selector: {app: a}}', 'spec: {selector: {app: b, tier: c}}', ['spec.selector.app', 'spec.selector.tier']],
  ['Service', 'spec: {ports: [{port: 1}]}', 'spec: {ports: [{port: 2}]}', ['spec.ports[0].port']],
  ['Service', 'spec: {ports: [{port: 1}]}', 'spec: {ports: [{port: 1}, {port: 2}]}', ['spec.ports']],
  ['Service', 'metadata: {labels: {a: b}}', 'metadata: {annotations: {a: b}}', []],
  ['Ingress', 'metadata: {}', 'metadata: {annotations: {a: b, kubectl.kubernetes.io/x: c}}', ['metadata.annotations.a']],
  ['ConfigMap', 'data: {a: b}', 'metadata: {}', ['data.a']],
  ['Pod', container('args: [x, v]'), container('args: [x, z]'), ['spec.containers[0].args']],
  [
    'Deployment',
    `spec: {replicas: 1, template: {${container('image: a')}}}`,
    `spec: {replicas: 2, template: {${container('image: a')}}}`,
    [],
  ],
])('a %s that goes from "%s" to "%s" has the edited fields %j', (kind, old, next, fields) => {
  const [before, after] = [objectOf(kind, old), objectOf(kind, next)];
  expect(editedFields({ before, after }, after).map(printPath)).toEqual(fields);
});

test.each([
  ['has its old value again', '[{name: a, port: 1}]', []],
  ['has a third value', '[{name: a, port: 3}]', ['spec.ports[0].port']],
  ['has moved in its list', '[{name: b, port: 3}, {name: a, port: 2}]', []],
])('an edited field that now %s gives %j', (_, ports, fields) => {
  const service = (list: string): KubeObject => objectOf('Service', `spec: {ports: ${list}}`);
  const edit = { before: service('[{name: a, port: 1}]'), after: service('[{name: a, port: 2}]') };
  expect(editedFields(edit, service(ports)).map(printPath)).toEqual(fields);
});

test.each([
  ['Secret', 'data: {a: b}', 'data.a', true],
  ['ConfigMap', 'data: {colour: red}', 'data.colour', false],
  ['ConfigMap', 'data: {password: red}', 'data.password', true],
  ['Service', 'spec: {selector: {app: auth}}', 'spec.selector.app', false],
  ['Service', 'spec: {selector: {app: hush}}', 'spec.selector.app', true],
  ['Pod', container('env: [{name: DB_PASSWORD, value: red}]'), 'spec.containers[0].env[0].value', true],
  ['Pod', container('env: [{name: DB_PASSWORD, value: red}]'), 'spec.containers', true],
  ['Pod', container('readinessProbe: {exec: {command: [cli, -a, red]}}'), 'spec.containers[0].readinessProbe.exec', true],
  ['Pod', container('lifecycle: {preStop: {exec: {command: [cli, -a, red]}}}'), 'spec.containers[0].lifecycle', true],
  [
    'Pod',
    container('livenessProbe: {httpGet: {httpHeaders: [{name: Authorization, value: red}]}}'),
    'spec.containers[0].livenessProbe.httpGet',
    true,
  ],
  ['Pod', container('livenessProbe: {httpGet: {path: /up, port: 80}}'), 'spec.containers[0].livenessProbe.httpGet', false],
  ['Pod', container('env: [{name: DB_HOST, value: red}]'), 'spec.containers[0].env[0].value', false],
])('in a %s with "%s", %s is private: %s', (kind, fields, path, isPrivate) => {
  expect(isPrivateValue(objectOf(kind, fields), parsePath(path), (text) => text.replace('hush', '***'))).toBe(isPrivate);
});

test.each([
  ['a list that has gained an item', '{ports: [{port: 1}]}', '{ports: [{port: 1}, {port: 2}]}', 'spec.ports', true],
  ['an unchanged list', '{ports: [{port: 1}]}', '{ports: [{port: 1}]}', 'spec.ports', false],
  ['another wrong number', '{ports: [{port: 1}]}', '{ports: [{port: 2}]}', 'spec.ports[0].port', false],
])('tells whether an undo would lose later work in %s', (_, after, present, path, expected) => {
  const service = (spec: string): KubeObject => objectOf('Service', `spec: ${spec}`);
  expect(hasLaterEdit({ after: service(after) }, service(present), parsePath(path))).toBe(expected);
});

test('restores a map as a whole if the edit has removed it', () => {
  const [before, present] = [objectOf('ConfigMap', 'data: {a: b, c: d}'), objectOf('ConfigMap', 'metadata: {}')];
  expect(oldValues(before, present, [parsePath('data.a'), parsePath('data.c')])).toEqual([{ path: ['data'], value: { a: 'b', c: 'd' } }]);
});
