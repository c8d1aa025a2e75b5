// Tests which fields count as edited, and which old values an undo writes.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { parsePath, printPath } from '../../../api/shared/schema/field-path.ts';
import { fromYaml } from '../../../testing/fixtures/from-yaml.ts';
import {
  type EditedFields,
  editedFields,
  hasLaterEdit,
  locatedFields,
  mostSuspect,
  oldValues,
} from './edited-fields.ts';

const objectOf = (kind: string, fields: string): KubeObject =>
  ({
    apiVersion: kind === 'Deployment' ? 'apps/v1' : 'v1',
    kind,
    metadata: {},
    ...fromYaml<object>(fields),
  }) as KubeObject;
const container = (fields: string): string => `spec: {containers: [{name: a, ${fields}}]}`;

test.each([
  [
    'Service',
    'spec: {selector: {app: a}}',
    'spec: {selector: {app: b, tier: c}}',
    ['spec.selector.app', 'spec.selector.tier'],
  ],
  ['Service', 'spec: {ports: [{port: 1}]}', 'spec: {ports: [{port: 2}]}', ['spec.ports[0].port']],
  ['Service', 'spec: {ports: [{port: 1}]}', 'spec: {ports: [{port: 1}, {port: 2}]}', ['spec.ports']],
  ['Service', 'metadata: {labels: {a: b}}', 'metadata: {annotations: {a: b}}', []],
  [
    'Ingress',
    'metadata: {}',
    'metadata: {annotations: {a: b, kubectl.kubernetes.io/x: c}}',
    ['metadata.annotations.a'],
  ],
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
  ['a list that has gained an item', '{ports: [{port: 1}]}', '{ports: [{port: 1}, {port: 2}]}', 'spec.ports', true],
  ['an unchanged list', '{ports: [{port: 1}]}', '{ports: [{port: 1}]}', 'spec.ports', false],
  ['another wrong number', '{ports: [{port: 1}]}', '{ports: [{port: 2}]}', 'spec.ports[0].port', false],
])('tells whether an undo would lose later work in %s', (_, after, present, path, expected) => {
  const service = (spec: string): KubeObject => objectOf('Service', `spec: ${spec}`);
  expect(hasLaterEdit({ after: service(after) }, service(present), parsePath(path))).toBe(expected);
});

test('restores a map as a whole if the edit has removed it', () => {
  const [before, present] = [objectOf('ConfigMap', 'data: {a: b, c: d}'), objectOf('ConfigMap', 'metadata: {}')];
  expect(oldValues(before, present, [parsePath('data.a'), parsePath('data.c')])).toEqual([
    { path: ['data'], value: { a: 'b', c: 'd' } },
  ]);
});

const withPort = (port: string): KubeObject =>
  ({ ...objectOf('Service', `spec: {ports: [{${port}}]}`), metadata: { uid: 'a' } }) as KubeObject;
const field = (uid: string, path: string) => ({ object: { kind: 'Service', name: uid, uid }, path: parsePath(path) });
const TARGET = 'spec.ports[0].targetPort';

test.each([
  ['the changed field', 'port: 1, targetPort: 2', field('a', TARGET), [], { atCause: [TARGET], inEvidence: [TARGET] }],
  [
    'a list around it',
    'port: 1, targetPort: 2',
    field('a', 'spec.ports'),
    [],
    { atCause: [TARGET], inEvidence: [TARGET] },
  ],
  ['the whole object', 'port: 1, targetPort: 2', field('a', ''), [], { atCause: [], inEvidence: [] }],
  ['another object', 'port: 1, targetPort: 2', field('b', TARGET), [], { atCause: [], inEvidence: [] }],
  [
    'another object, after checking it',
    'port: 1, targetPort: 2',
    field('b', ''),
    [field('a', TARGET)],
    { atCause: [], inEvidence: [TARGET] },
  ],
  [
    'a targetPort that has only followed its port',
    'port: 2, targetPort: 2',
    field('a', TARGET),
    [],
    { atCause: [], inEvidence: [] },
  ],
])('locates an edit if the rule blames %s', (_, port, place, evidence, expected) => {
  const edit = { before: withPort('port: 1, targetPort: 1'), after: withPort(port) };
  const { atCause, inEvidence } = locatedFields(edit, edit.after, place, evidence);
  expect({ atCause: atCause.map(printPath), inEvidence: inEvidence.map(printPath) }).toEqual(expected);
});

const related: EditedFields = { fields: [['spec']], inEvidence: [], atCause: [] };
const checked = { ...related, inEvidence: related.fields };
const blamed = { ...checked, atCause: related.fields };

test.each([
  ['the edit at the cause', [related, checked, blamed], blamed],
  ['else the edit of a checked field', [related, checked], checked],
  ['else the only edit', [related], related],
  ['neither of two related edits', [related, related], undefined],
])('of the edits of one action, it suspects %s', (_, edits, expected) => {
  expect(mostSuspect(edits)).toBe(expected);
});
