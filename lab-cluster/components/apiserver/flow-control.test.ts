// Tests which FlowSchema a request belongs to.
import { expect, test } from 'vitest';
import type { FlowSchema } from '../../api/flowcontrol/flow-schema/types.ts';
import type { Access } from './authz/access.ts';
import { classify } from './flow-control.ts';

const user = { name: 'system:serviceaccount:shop:robot', groups: ['robots'] };
const GET_POD = {
  user,
  verb: 'get',
  isResource: true,
  group: '',
  resource: 'pods',
  subresource: '',
  namespace: 'shop',
  path: '',
};
const PODS = { verbs: ['get'], apiGroups: [''], resources: ['pods'], namespaces: ['shop'] };
const EVERYONE = [{ group: { name: '*' } }];

function schema(name: string, matchingPrecedence: number, rule: object): FlowSchema {
  return {
    metadata: { name },
    spec: { matchingPrecedence, rules: [{ subjects: EVERYONE, resourceRules: [PODS], ...rule }] },
  } as unknown as FlowSchema;
}

const nameFor = (schemas: FlowSchema[], access: object = {}) =>
  classify(schemas, { ...GET_POD, ...access } as unknown as Access)?.metadata.name;
const matches = (rule: object, access?: object): boolean => nameFor([schema('a', 1, rule)], access) === 'a';

test('takes the matching schema with the lowest precedence, and the first of equal ones', () => {
  expect(nameFor([schema('a', 9, {}), schema('b', 5, {}), schema('c', 5, {}), schema('d', 1, { subjects: [] })])).toBe(
    'b',
  );
});

test.each([
  [{ user: { name: user.name } }, true],
  [{ user: { name: '*' } }, true],
  [{ user: { name: 'robots' } }, false],
  [{ group: { name: 'robots' } }, true],
  [{ group: { name: 'people' } }, false],
  [{ serviceAccount: { namespace: 'shop', name: 'robot' } }, true],
  [{ serviceAccount: { namespace: 'shop', name: 'rob' } }, false],
  [{ serviceAccount: { namespace: 'shop', name: '*' } }, true],
  [{ serviceAccount: { namespace: 'sho', name: '*' } }, false],
])('the subject %j matches: %s', (subject, expected) => {
  expect(matches({ subjects: [subject] })).toBe(expected);
});

test.each([
  [{}, { verb: 'list' }, false],
  [{}, { group: 'apps' }, false],
  [{}, { resource: 'secrets' }, false],
  [{}, { namespace: 'bank' }, false],
  [{}, { subresource: 'log' }, false],
  [{ resources: ['pods/log'] }, { subresource: 'log' }, true],
  [{ resources: ['*'] }, { subresource: 'log' }, true],
  [{ namespaces: ['*'] }, { namespace: 'bank' }, true],
  [{ namespaces: ['*'] }, { namespace: '' }, false],
  [{ clusterScope: true }, { namespace: '' }, true],
  [{}, { isResource: false }, false],
])('the resource rule %j matches %j: %s', (rule, access, expected) => {
  expect(matches({ resourceRules: [{ ...PODS, ...rule }] }, access)).toBe(expected);
});

test.each([
  ['*', 'get', '/version', true],
  ['/healthz', 'get', '/healthz', true],
  ['/healthz', 'post', '/healthz', false],
  ['/healthz', 'get', '/healthz/etcd', true],
  ['/healthz', 'get', '/healthzz', false],
  ['/healthz/*', 'get', '/healthz/etcd', true],
  ['/healthz/*', 'get', '/healthz', false],
])('a rule to get %s matches %s %s: %s', (url, verb, path, expected) => {
  expect(
    matches({ nonResourceRules: [{ verbs: ['get'], nonResourceURLs: [url] }] }, { isResource: false, verb, path }),
  ).toBe(expected);
});
