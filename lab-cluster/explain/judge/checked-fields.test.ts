// Tests which fields are the evidence of a cause, and which of their values must stay hidden.
import { expect, test } from 'vitest';
import { parsePath, printPath } from '../../api/shared/schema/field-path.ts';
import { readObjectLine } from '../../testing/fixtures/object-line.ts';
import { checkedFields, isPrivateValue } from './checked-fields.ts';
import type { Facts } from './question.ts';

const SECRET = `Secret login: data: {word: ${btoa('hush')}}`;
const pod = (fields: string): string => `Pod p: spec: {containers: [{name: a, image: acme/api, ${fields}}]}`;
const variable = (name: string, value: string): string => pod(`env: [{name: ${name}, value: "${value}"}]`);
const VALUE = 'spec.containers[0].env[0].value';
const HEADER = 'livenessProbe: {httpGet: {httpHeaders: [{name: X-Code, value: red}]}}';

test.each([
  ['Secret s: data: {a: b}', 'data.a', true],
  ['ConfigMap c: data: {colour: red}', 'data.colour', false],
  ['ConfigMap c: data: {password: red}', 'data.password', true],
  ['Ingress i: annotations: {token: red}', 'metadata.annotations.token', true],
  ['Boat b: spec: {token: red}', 'spec.token', true],
  ['Boat b: spec: {colour: red}', 'spec.colour', false],
  ['Service s: spec: {selector: {app: auth}}', 'spec.selector.app', false],
  ['Service s: spec: {selector: {app: hush}}', 'spec.selector.app', false],
  ['ConfigMap c: data: {colour: hush}', 'data.colour', true],
  [variable('DB_PASSWORD', 'red'), VALUE, true],
  [variable('DB_LOGIN', 'red'), VALUE, true],
  [variable('DB_LOGIN', 'red'), 'spec.containers', true],
  [variable('DB_PASSWORD', 'red'), 'spec.containers[0].env[0].name', false],
  [variable('DB_HOST', 'red'), VALUE, false],
  [variable('AUTH_URL', 'http://auth:8080'), VALUE, false],
  [variable('DB_URL', 'postgres://shop:red@db'), VALUE, true],
  [
    pod('env: [{name: A, valueFrom: {secretKeyRef: {name: login, key: word}}}]'),
    `${VALUE}From.secretKeyRef.key`,
    false,
  ],
  [pod('args: [-a, red]'), 'spec.containers[0].args', true],
  [pod('lifecycle: {preStop: {exec: {command: [cli, -a, red]}}}'), 'spec.containers[0].lifecycle', true],
  [pod(HEADER), 'spec.containers[0].livenessProbe.httpGet', true],
  [pod('livenessProbe: {httpGet: {path: /up, port: 80}}'), 'spec.containers[0].livenessProbe.httpGet', false],
])('in "%s", %s is private: %s', (line, path, isPrivate) => {
  const { first, source } = readObjectLine(`${line} | ${SECRET}`);
  expect(isPrivateValue(first, parsePath(path), source)).toBe(isPrivate);
});

function evidenceOf(line: string, facts: Facts): readonly string[] {
  const { first, source } = readObjectLine(line);
  const [mistake] = source.application().mistakesOf(first);
  return checkedFields({ ...facts, mistake }, first, source).map(({ object, path, value, omitted }) =>
    [object.name, printPath(path), omitted ?? JSON.stringify(value)].join(' ').trim(),
  );
}

const citing = (object: string, path: string): Facts => ({ cited: [{ object, path: parsePath(path) }] });

test.each<[string, string, Facts, readonly string[]]>([
  ['only the object if no field is at fault', pod(''), {}, ['p']],
  ['a field of a container', pod(''), { container: 'a', field: ['image'] }, ['p spec.containers[0].image "acme/api"']],
  ['only the pod if it lacks the container', pod(''), { container: 'b', field: ['image'] }, ['p']],
  ['a field that is not set', pod(''), { field: ['nodeSelector'] }, ['p spec.nodeSelector unset']],
  [
    'no long value',
    pod(`workingDir: ${'a/'.repeat(200)}`),
    { container: 'a', field: ['workingDir'] },
    ['p spec.containers[0].workingDir long'],
  ],
  [
    'no value of a Secret',
    `${pod('')} | ${SECRET}`,
    citing('secrets/default/login', 'data.word'),
    ['login data.word private', 'p'],
  ],
  [
    'a cited field of its own object once',
    'Service s: spec: {type: NodePort}',
    citing('services/default/s', 'spec.type'),
    ['s spec.type "NodePort"'],
  ],
  ['no cited object that is gone', pod(''), citing('services/default/gone', 'spec.type'), ['p']],
  [
    'both ends of a mistake',
    '+Service s selector: {app: wbe} | +Deployment web',
    {},
    ['s spec.selector {"app":"wbe"}', 's spec.selector.app "wbe"', 'web'],
  ],
])('the evidence has %s', (_, line, facts, expected) => {
  expect(evidenceOf(line, facts)).toEqual(expected);
});
