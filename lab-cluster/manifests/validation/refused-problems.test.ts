// Tests which part of the YAML is underlined for an error of the server.
import { expect, test } from 'vitest';
import type { Status } from '../../index.ts';
import { refusedProblems } from './refused-problems.ts';

const text = `apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  containers:
    - name: first
      image: nginx
    - name: second
      image: nginx
      command: [sleep]
`;

function refusal(causes: readonly { reason: string; message: string; field: string }[], message = 'no'): Status {
  const details = causes.length === 0 ? {} : { details: { causes } };
  return {
    apiVersion: 'v1',
    kind: 'Status',
    metadata: {},
    status: 'Failure',
    reason: 'Invalid',
    message,
    code: 422,
    ...details,
  };
}

const underlined = (status: Status): readonly string[] =>
  refusedProblems(text, status).map(({ start, end, message }) => `${text.slice(start, end)} | ${message}`);

test('underlines each cause at its field, also in list items', () => {
  const causes = [
    { reason: 'FieldValueInvalid', message: 'Invalid value: "nginx": too old', field: 'spec.containers[1].image' },
    { reason: 'FieldValueForbidden', message: 'Forbidden: not here', field: 'spec.containers[1].command' },
    { reason: 'FieldValueRequired', message: 'Required value', field: 'spec.containers[0].resources.limits' },
  ];
  expect(underlined(refusal(causes))).toEqual([
    'nginx | spec.containers[1].image: Invalid value: "nginx": too old',
    'command | spec.containers[1].command: Forbidden: not here',
    '- name: first | spec.containers[0].resources.limits: Required value'.replace('- ', ''),
  ]);
});

test('underlines the name of the object for an error without causes', () => {
  const message = 'pods "web" is forbidden: exceeded quota: small';
  expect(underlined(refusal([], message))).toEqual([`web | ${message}`]);
});

test('underlines a namespace that does not exist', () => {
  const status: Status = { ...refusal([]), reason: 'NotFound', details: { kind: 'namespaces', name: 'shop' } };
  const inShop = text.replace('  name: web', '$&\n  namespace: shop');
  expect(refusedProblems(inShop, status).map(({ start, end }) => inShop.slice(start, end))).toEqual(['shop']);
});

test('underlines something also in a text that does not parse', () => {
  expect(refusedProblems('{', refusal([], 'no'))).toHaveLength(1);
});

test.each([
  [
    'exceeded quota: small, requested: pods=1',
    'This exceeds the ResourceQuota `small`. Request less, or raise the quota.',
  ],
  ['no PriorityClass with name high was found', 'The PriorityClass `high` does not exist. Create it first.'],
])('explains the refusal %s, and keeps its text', (why, explanation) => {
  const original = `pods "web" is forbidden: ${why}`;
  expect(refusedProblems(text, refusal([], original))).toMatchObject([{ explanation, original }]);
});

test('takes the expected type from the message if the schema is unknown', () => {
  const message = 'Invalid value: "string": crew in body must be of type integer: "string"';
  const status = refusal([{ reason: 'FieldValueTypeInvalid', field: 'crew', message }]);
  const [problem] = refusedProblems('apiVersion: sea.example/v1\nkind: Boat\ncrew: two\n', status);
  expect(problem?.explanation).toBe('`crew` must be of type `integer`.');
});
