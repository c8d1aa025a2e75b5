// Tests which rules a user may grant to others, and how the missing ones are printed.
import { expect, test } from 'vitest';
import type { PolicyRule } from '../../../api/rbac/rules-and-subjects.ts';
import { compacted, ruleText, uncovered } from './covers.ts';

const pods = (more: Partial<PolicyRule> = {}): PolicyRule => ({
  apiGroups: [''],
  resources: ['pods'],
  verbs: ['get'],
  ...more,
});
const url = (path: string): PolicyRule => ({ nonResourceURLs: [path], verbs: ['get'] });

test.each<[string, PolicyRule, PolicyRule]>([
  ['verbs', pods({ verbs: ['*'] }), pods()],
  ['groups', pods({ apiGroups: ['*'] }), pods()],
  ['resources', pods({ resources: ['*'] }), pods({ resources: ['pods/log'] })],
  ['subresources', pods({ resources: ['*/log'] }), pods({ resources: ['pods/log'] })],
  ['objects', pods(), pods({ resourceNames: ['a'] })],
  ['names', pods({ resourceNames: ['a', 'b'] }), pods({ resourceNames: ['a'] })],
  ['paths', url('/logs/*'), url('/logs/today')],
])('a rule for more %s covers one for fewer, but not the reverse', (_, wide, narrow) => {
  expect([wide, narrow].map((owned) => uncovered([owned], [narrow]))).toEqual([[], []]);
  expect(uncovered([narrow], [wide])).toHaveLength(1);
});

test.each([
  [pods(), pods({ resources: ['pods/log'] })],
  [pods({ resources: ['*/log'] }), pods()],
  [pods({ resources: ['*'] }), url('/logs')],
  [url('/logs'), url('/logs/today')],
  [url('/logs/*'), url('/metrics')],
])('%j does not cover %j', (owned, wanted) => {
  expect(uncovered([owned], [wanted])).toEqual([wanted]);
});

test('several rules together cover a rule', () => {
  expect(uncovered([pods(), pods({ verbs: ['list'] })], [pods({ verbs: ['get', 'list'] })])).toEqual([]);
});

test('missing verbs are printed together for each resource and name', () => {
  const wanted = [
    pods({ verbs: ['get', 'list', 'watch'] }),
    pods({ verbs: ['delete'], resourceNames: ['a'] }),
    url('/logs'),
  ];
  expect(compacted(uncovered([pods()], wanted)).map(ruleText)).toEqual([
    '{NonResourceURLs:["/logs"], Verbs:["get"]}',
    '{APIGroups:[""], Resources:["pods"], Verbs:["list" "watch"]}',
    '{APIGroups:[""], Resources:["pods"], ResourceNames:["a"], Verbs:["delete"]}',
  ]);
});
