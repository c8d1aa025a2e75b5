// Tests the header that says from which applied file a request comes.
import { expect, test } from 'vitest';
import { splitFileMark, withFileMark } from './file-mark.ts';

const request = { method: 'POST', path: '/', headers: { accept: '*/*' } } as const;
const file = { id: 7, objects: 2, name: 'my app.yaml' };

test('the server gets back the request and the file', () => {
  expect(splitFileMark(withFileMark(request, file))).toEqual({ request, file });
});

test('reads, and files with one object, get no mark', () => {
  const read = { ...request, method: 'GET' } as const;
  expect([withFileMark(read, file), withFileMark(request, { ...file, objects: 1 }), withFileMark(request, undefined)]).toEqual([
    read,
    request,
    request,
  ]);
});

test('a mark that cannot be read is dropped', () => {
  expect(splitFileMark({ ...request, headers: { ...request.headers, 'kubelab-file': 'x' } })).toEqual({ request });
  expect(splitFileMark(request)).toEqual({ request });
});
