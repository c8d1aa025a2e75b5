// Tests who may call lab methods over HTTPS, and how they answer.
import { expect, test } from 'vitest';
import type { ApiRequest } from '../index.ts';
import { LAB_PATH, SERVED_METHODS } from './gateway.ts';
import { answerMethod } from './served-methods.ts';

const why: ApiRequest = {
  method: 'POST',
  path: `${LAB_PATH}why`,
  body: '{"object":"etcd"}',
  user: { name: 'a', groups: ['b', 'system:masters'] },
};
const echo = (method: string, params: unknown): unknown => [method, params];

test('the administrator gets the result of the method as JSON', async () => {
  expect((await answerMethod(why, echo)).raw).toEqual({
    contentType: 'application/json',
    text: '{"result":["why",{"object":"etcd"}]}',
  });
  expect((await answerMethod({ ...why, body: undefined }, echo)).raw?.text).toBe('{"result":["why",null]}');
});

test.each<[string, Partial<ApiRequest>, number, string]>([
  [
    'another user',
    { user: { name: 'system:masters', groups: ['b'] } },
    403,
    'only the administrator of the cluster may do this',
  ],
  ['a method of the editor', { path: `${LAB_PATH}start` }, 404, `the methods are ${SERVED_METHODS.join(', ')}`],
  ['a GET', { method: 'GET' }, 405, `${LAB_PATH}why takes only POST`],
  ['a body that is not JSON', { body: '{' }, 400, 'JSON'],
])('%s is refused', async (_name, change, code, message) => {
  expect(await answerMethod({ ...why, ...change }, echo)).toMatchObject({
    code,
    body: { code, message: expect.stringContaining(message) },
  });
});
