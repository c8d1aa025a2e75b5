// Tests of what a JSON patch may do beyond RFC 6902.
import { expect, it } from 'vitest';
import { jsonPatch } from './json-patch.ts';

it('replaces a field that does not exist, if the object around it does', () => {
  const replace = (path: string): unknown => jsonPatch({ spec: { list: [1] } }, [{ op: 'replace', path, value: 2 }]);
  expect(replace('/spec/paused')).toEqual({ ok: true, value: { spec: { list: [1], paused: 2 } } });
  expect(replace('/metadata/labels')).toMatchObject({ ok: false, status: { code: 422 } });
  expect(replace('/spec/list/1')).toMatchObject({ ok: false, status: { code: 422 } });
});
