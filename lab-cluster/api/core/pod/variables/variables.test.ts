// Tests which value a container's variable gets, and what the command of an exec probe becomes.
import { expect, test } from 'vitest';
import type { Container } from '../spec/container.ts';
import { type DataEntry, expandProbeCommand, resolveVariables, variableEntriesOf } from './variables.ts';

type Settings = Pick<Container, 'env' | 'envFrom'>;

const OBJECTS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  map: { A: 'map' },
  secret: { A: 'secret' },
  empty: {},
};
const FROM_MAP = { configMapRef: { name: 'map' } };
const FROM_SECRET = { secretRef: { name: 'secret' } };
const keyOf = (name: string, optional = false) => ({
  name: 'A',
  valueFrom: { secretKeyRef: { name, key: 'A', optional } },
});

function resolved(container: Settings) {
  const dataOf = ({ object }: DataEntry) =>
    object.name in OBJECTS ? new Map(Object.entries(OBJECTS[object.name] ?? {})) : undefined;
  return resolveVariables(variableEntriesOf(container), { dataOf, services: new Map([['DB_PORT', 'tcp']]) });
}

test.each<[string, Settings, object]>([
  ['a later envFrom wins', { envFrom: [FROM_MAP, FROM_SECRET] }, { A: 'secret' }],
  ['env wins over envFrom', { env: [{ name: 'A', value: 'own' }], envFrom: [FROM_MAP] }, { A: 'own' }],
  ['a prefix renames the keys', { envFrom: [{ ...FROM_MAP, prefix: 'X_' }] }, { X_A: 'map' }],
  [
    'a missing optional key leaves the earlier value',
    { env: [keyOf('empty', true)], envFrom: [FROM_MAP] },
    { A: 'map' },
  ],
  [
    'an unknown object hides the earlier value',
    { env: [keyOf('unknown', true)], envFrom: [FROM_MAP] },
    { A: undefined },
  ],
  [
    'a value uses earlier variables and those of Services',
    { env: [{ name: 'A', value: '$(A) $(DB_PORT)' }], envFrom: [FROM_MAP] },
    { A: 'map tcp' },
  ],
  [
    'a value cannot use a later variable',
    { env: [{ name: 'B', value: '$(A)' }, keyOf('secret')] },
    { B: '$(A)', A: 'secret' },
  ],
])('%s', (_, container, texts) => {
  const variables = [...resolved(container).variables.values()];
  expect(Object.fromEntries(variables.map(({ name, text }) => [name, text]))).toStrictEqual(texts);
});

test('a text is secret if it refers to a Secret, even through another variable', () => {
  const { expand } = resolved({ env: [keyOf('secret'), { name: 'URL', value: 'db://$(A)' }] });
  expect(expand('--url=$(URL)')).toMatchObject({ text: '--url=db://secret', isSecret: true });
  expect(expand('$$(URL)')).toMatchObject({ text: '$(URL)', isSecret: false });
});

test('an exec probe gets written values, nothing for valueFrom, and the reference itself for any other variable', () => {
  const env = [keyOf('secret'), { name: 'B', value: 'b' }, { name: 'C', value: '$(B)' }];
  expect(expandProbeCommand(['$(A)', '$(B)', '$(C)', '$(D)', '$$HOME'], { env })).toEqual([
    '',
    'b',
    '$(B)',
    '$(D)',
    '$HOME',
  ]);
});
