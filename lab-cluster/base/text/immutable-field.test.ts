// Tests which refusals count as an immutable field, and the harm of each way out.
import { expect, test } from 'vitest';
import { isImmutable, recreationAdvice } from './immutable-field.ts';

test.each([
  ['Invalid value: {"app":"a"}: field is immutable', true],
  ['Forbidden: updates to parameters are forbidden.', true],
  ['ConfigMap "immutable" is invalid: data[a b]: Invalid value: "cannot change"', false],
])('%s: %s', (message, expected) => {
  expect(isImmutable({ message })).toBe(expected);
});

test.each([
  ['PersistentVolumeClaim', 'deletes-data'],
  ['clusters.postgresql.cnpg.io', 'deletes-data'],
  ['deployments', 'downtime'],
  ['services', 'downtime'],
  ['storageclasses', 'none'],
])('the advice for %s has the harm %s', (kind, harm) => {
  expect(recreationAdvice(kind).harm).toBe(harm);
});

test('the advice for a StatefulSet does not take for granted that its selector has changed', () => {
  expect(recreationAdvice('StatefulSet').text).toMatch(/resize existing claims yourself\. If you change the selector/);
});
