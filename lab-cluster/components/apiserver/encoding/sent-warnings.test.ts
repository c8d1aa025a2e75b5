// Tests of the warnings that a client gets with an answer.
import { expect, test } from 'vitest';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';
import { sentWarnings } from './sent-warnings.ts';

test('sends equal warnings once, and omits those that a header cannot contain', () => {
  expect(sentWarnings(['a', 'b', 'a', '', 'two\nlines'])).toEqual(['a', 'b']);
});

test('truncates each warning if all together are too long for headers', () => {
  const long = Array.from({ length: 5 }, (_, at) => String(at) + 'ü'.repeat(1000));
  expect(sentWarnings(long)).toEqual(long.map((text) => text.slice(0, 256)));
  expect(sentWarnings(Array.from({ length: 100 }, (_, at) => String(at).padStart(300, 'x'))).length).toBe(16);
});

test('a strict decoder reports at most 100 errors', () => {
  const lab = createApiLab();
  const unknown = Object.fromEntries(Array.from({ length: 1000 }, (_, at) => [`u${at}`, 1]));
  const body = JSON.stringify({ metadata: { name: 'a' }, ...unknown });
  const request = {
    method: 'POST' as const,
    path: '/api/v1/namespaces/default/configmaps',
    headers: { 'content-type': 'application/json' },
    body,
  };
  const { message } = lab.ask({ ...request, query: { fieldValidation: 'Strict' } }).body as { message: string };
  expect(message.split('unknown field').length - 1).toBe(100);
  expect(lab.ask(request).warnings?.length).toBe(100);
});
