// Compares RBAC, which uses indexes and caches, with a simple model that reads all bindings for each decision. Also
// tests escalation.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { PolicyRule, RoleRef, Subject } from '../../../api/rbac/rules-and-subjects.ts';
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import { type ApiLab, createApiLab } from '../../../testing/fixtures/api-lab.ts';
import type { Access } from './access.ts';

const RBAC = '/apis/rbac.authorization.k8s.io/v1';
const NAMESPACES = ['default', 'kube-public'];
const USERS: readonly UserInfo[] = [
  { name: 'alice', groups: ['developers', 'system:authenticated'] },
  { name: 'bob', groups: ['system:authenticated'] },
  { name: 'system:serviceaccount:default:robot', groups: ['system:serviceaccounts', 'system:authenticated'] },
];

const word = <T extends string>(...words: T[]): fc.Arbitrary<T> => fc.constantFrom(...words);
const some = (one: fc.Arbitrary<string>): fc.Arbitrary<string[]> => fc.array(one, { minLength: 1, maxLength: 2 });
const rule: fc.Arbitrary<PolicyRule> = fc.record(
  {
    verbs: some(word('get', 'list', 'create', '*', '*')),
    apiGroups: some(word('', 'apps', '*')),
    resources: some(word('pods', 'deployments', 'pods/log', '*/scale', '*')),
    resourceNames: fc.array(word('a', 'b'), { maxLength: 1 }),
  },
  { requiredKeys: ['verbs', 'apiGroups', 'resources'] },
);
const subject: fc.Arbitrary<Subject> = fc.constantFrom(
  { kind: 'User', apiGroup: 'rbac.authorization.k8s.io', name: 'alice' },
  { kind: 'User', apiGroup: 'rbac.authorization.k8s.io', name: 'bob' },
  { kind: 'Group', apiGroup: 'rbac.authorization.k8s.io', name: 'developers' },
  { kind: 'ServiceAccount', name: 'robot', namespace: 'default' },
);
const change = fc.record({
  what: word('role', 'clusterrole', 'binding', 'clusterbinding'),
  name: word('one'),
  namespace: word(...NAMESPACES),
  gone: word('yes', 'no', 'no', 'no').map((one) => one === 'yes'),
  rules: fc.array(rule, { minLength: 1, maxLength: 3 }),
  subjects: fc.array(subject, { minLength: 1, maxLength: 3 }),
  toCluster: fc.boolean(),
});
const access = fc.record({
  user: fc.constantFrom(...USERS),
  verb: word('get', 'list', 'create', 'delete'),
  group: word('', 'apps'),
  resource: word('pods', 'deployments'),
  subresource: word('', 'log', 'scale'),
  namespace: word('', ...NAMESPACES),
  name: word('', 'a', 'b'),
});

type Change = typeof change extends fc.Arbitrary<infer T> ? T : never;

interface Model {
  readonly roles: Map<string, readonly PolicyRule[]>;
  readonly bindings: Map<
    string,
    { readonly subjects: readonly Subject[]; readonly roleRef: RoleRef; readonly namespace: string }
  >;
}

/** Applies the change to the API server and to the simple model. */
function apply(lab: ApiLab, model: Model, { what, name, namespace, gone, rules, subjects, toCluster }: Change): void {
  const isCluster = what === 'clusterrole' || what === 'clusterbinding';
  const scope = isCluster ? RBAC : `${RBAC}/namespaces/${namespace}`;
  const isRole = what === 'role' || what === 'clusterrole';
  const plural = `${isCluster ? 'cluster' : ''}role${isRole ? '' : 'binding'}s`;
  const key = isCluster ? `/${name}` : `${namespace}/${name}`;
  lab.delete(`${scope}/${plural}/${name}`);
  model[isRole ? 'roles' : 'bindings'].delete(key);
  if (gone) return;
  const roleRef = {
    apiGroup: 'rbac.authorization.k8s.io',
    kind: isCluster || toCluster ? 'ClusterRole' : 'Role',
    name,
  };
  const made = lab.post(`${scope}/${plural}`, { metadata: { name }, ...(isRole ? { rules } : { roleRef, subjects }) });
  expect(made.code).toBe(201);
  if (isRole) model.roles.set(key, rules);
  else model.bindings.set(key, { subjects, roleRef, namespace: isCluster ? '' : namespace });
}

function modelAllows({ roles, bindings }: Model, request: Access): boolean {
  return [...bindings.values()].some(({ subjects, roleRef, namespace }) => {
    if (namespace !== '' && namespace !== request.namespace) return false;
    const mine = subjects.some(({ kind, name, namespace: home }) =>
      kind === 'Group'
        ? request.user.groups.includes(name)
        : request.user.name === (kind === 'User' ? name : `system:serviceaccount:${home}:${name}`),
    );
    const rules = roles.get(roleRef.kind === 'ClusterRole' ? `/${roleRef.name}` : `${namespace}/${roleRef.name}`) ?? [];
    return mine && rules.some((one) => fits(one, request));
  });
}

function fits({ verbs, apiGroups = [], resources = [], resourceNames = [] }: PolicyRule, request: Access): boolean {
  const resource = request.subresource === '' ? request.resource : `${request.resource}/${request.subresource}`;
  const any = request.subresource === '' ? [] : [`*/${request.subresource}`];
  return (
    [request.verb, '*'].some((verb) => verbs.includes(verb)) &&
    [request.group, '*'].some((group) => apiGroups.includes(group)) &&
    [resource, '*', ...any].some((one) => resources.includes(one)) &&
    (resourceNames.length === 0 || resourceNames.includes(request.name))
  );
}

test('decides like a model that reads all bindings, after every change', async () => {
  const lab = createApiLab();
  const seen = { allowed: 0, refused: 0 };
  await fc.assert(
    fc.property(
      fc.array(fc.tuple(change, fc.array(access, { minLength: 5, maxLength: 5 })), { minLength: 8, maxLength: 16 }),
      (steps) => {
        const model: Model = { roles: new Map(), bindings: new Map() };
        for (const kind of ['role', 'clusterrole', 'binding', 'clusterbinding'] as const)
          for (const name of ['one'] as const)
            for (const namespace of NAMESPACES)
              apply(lab, model, { what: kind, name, namespace, gone: true, rules: [], subjects: [], toCluster: false });
        for (const [step, asks] of steps) {
          apply(lab, model, step);
          for (const ask of asks) {
            const request: Access = { ...ask, isResource: true, path: '', fieldSelector: '' };
            const expected = modelAllows(model, request);
            seen[expected ? 'allowed' : 'refused']++;
            expect(lab.server.authorizers.authorize(request).decision).toBe(expected ? 'allow' : 'none');
          }
        }
      },
    ),
    { numRuns: 12, seed: 7 },
  );
  expect(Math.min(seen.allowed, seen.refused)).toBeGreaterThan(20);
});

describe('granting permissions', () => {
  const lab = createApiLab();
  const alice = { name: 'alice', groups: [] };
  const roles = `${RBAC}/namespaces/default/roles`;
  const bindings = `${RBAC}/namespaces/default/rolebindings`;
  const manage = {
    apiGroups: ['rbac.authorization.k8s.io'],
    resources: ['roles', 'rolebindings'],
    verbs: ['create', 'update'],
  };
  lab.post(roles, { metadata: { name: 'manager' }, rules: [manage] });
  lab.post(bindings, {
    metadata: { name: 'manager' },
    roleRef: { kind: 'Role', name: 'manager' },
    subjects: [{ kind: 'User', name: 'alice' }],
  });
  const asAlice = (path: string, body: unknown) => lab.ask({ method: 'POST', path, body, user: alice });

  test('requires that the user has them, and the error lists the missing ones with merged verbs', () => {
    const rules = [{ apiGroups: [''], resources: ['secrets', 'pods'], verbs: ['list', 'get'] }, manage];
    const refused = asAlice(roles, { metadata: { name: 'more' }, rules });
    expect(refused).toMatchObject({
      code: 403,
      body: {
        message:
          'roles.rbac.authorization.k8s.io "more" is forbidden: user "alice" (groups=["system:authenticated"]) is attempting to grant RBAC permissions not currently held:\n' +
          '{APIGroups:[""], Resources:["pods"], Verbs:["list" "get"]}\n{APIGroups:[""], Resources:["secrets"], Verbs:["list" "get"]}',
      },
    });
    expect(asAlice(roles, { metadata: { name: 'same' }, rules: [manage] }).code).toBe(201);
  });

  test('requires the same when a binding grants them', () => {
    const binding = {
      metadata: { name: 'b' },
      roleRef: { kind: 'ClusterRole', name: 'system:basic-user' },
      subjects: [],
    };
    expect(asAlice(bindings, binding).code).toBe(201);
    const more = asAlice(bindings, {
      ...binding,
      metadata: { name: 'c' },
      roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
    });
    expect(more.code).toBe(403);
    const nobody = asAlice(bindings, {
      ...binding,
      metadata: { name: 'd' },
      roleRef: { kind: 'ClusterRole', name: 'nobody' },
    });
    expect(nobody).toMatchObject({
      code: 404,
      body: { message: 'clusterrole.rbac.authorization.k8s.io "nobody" not found' },
    });
  });

  test.each([
    [{}, 500, 'unsupported role reference kind: ""'],
    [{ roleRef: { kind: 'User', name: 'x' } }, 500, 'unsupported role reference kind: "User"'],
    [{ roleRef: { kind: 'ClusterRole' } }, 400, 'Name parameter required.'],
  ])('rejects a binding that names no role: %j', (parts, code, message) => {
    const metadata = { name: 'incomplete' };
    expect(asAlice(bindings, { metadata, ...parts })).toMatchObject({ code, body: { message } });
  });

  test('is allowed to users with the verb `bind` for the role', () => {
    const bind = {
      apiGroups: ['rbac.authorization.k8s.io'],
      resources: ['clusterroles'],
      resourceNames: ['system:kube-dns'],
      verbs: ['bind'],
    };
    lab.patch(`${roles}/manager`, { rules: [manage, bind] }, 'merge');
    const binding = {
      metadata: { name: 'e' },
      roleRef: { kind: 'ClusterRole', name: 'system:kube-dns' },
      subjects: [],
    };
    expect(asAlice(bindings, binding).code).toBe(201);
  });
});

test('a role that allows nothing passes the escalation check, and then fails validation', () => {
  const lab = createApiLab();
  lab.post(`${RBAC}/clusterroles`, {
    metadata: { name: 'maker' },
    rules: [{ apiGroups: ['rbac.authorization.k8s.io'], resources: ['clusterroles'], verbs: ['create'] }],
  });
  lab.post(`${RBAC}/clusterrolebindings`, {
    metadata: { name: 'maker' },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'maker' },
    subjects: [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name: 'alice' }],
  });
  const body = {
    metadata: { name: 'idle' },
    rules: [{ apiGroups: [''], resources: ['pods'] }, { nonResourceURLs: ['/healthz'] }],
  };
  expect(
    lab.ask({ method: 'POST', path: `${RBAC}/clusterroles`, body, user: { name: 'alice', groups: [] } }).body,
  ).toMatchObject({
    message:
      'ClusterRole.rbac.authorization.k8s.io "idle" is invalid: [rules[0].verbs: Required value: verbs must contain at least one value, rules[1].verbs: Required value: verbs must contain at least one value]',
  });
});

test('an error names the missing role of a binding', () => {
  const lab = createApiLab();
  const bindings = `${RBAC}/namespaces/default/rolebindings`;
  lab.post(bindings, {
    metadata: { name: 'lost' },
    roleRef: { kind: 'Role', name: 'lost' },
    subjects: [{ kind: 'User', name: 'alice' }],
  });
  const response = lab.ask({
    method: 'GET',
    path: '/api/v1/namespaces/default/pods',
    user: { name: 'alice', groups: [] },
  });
  expect(response.body).toMatchObject({
    message:
      'pods is forbidden: User "alice" cannot list resource "pods" in API group "" in the namespace "default": RBAC: role.rbac.authorization.k8s.io "lost" not found',
  });
});

test('permission for one name allows a list of that object, but not a deletecollection', () => {
  const lab = createApiLab();
  const user = { name: 'alice', groups: [] };
  const maps = '/api/v1/namespaces/default/configmaps';
  lab.post(`${RBAC}/namespaces/default/roles`, {
    metadata: { name: 'one' },
    rules: [
      {
        apiGroups: [''],
        resources: ['configmaps'],
        resourceNames: ['mine'],
        verbs: ['list', 'watch', 'deletecollection'],
      },
    ],
  });
  lab.post(`${RBAC}/namespaces/default/rolebindings`, {
    metadata: { name: 'one' },
    roleRef: { kind: 'Role', name: 'one' },
    subjects: [{ kind: 'User', name: 'alice' }],
  });
  const query = { fieldSelector: 'metadata.name=mine' };
  expect(lab.ask({ method: 'GET', path: maps, query, user }).code).toBe(200);
  expect(lab.ask({ method: 'GET', path: maps, user }).code).toBe(403);
  expect(lab.ask({ method: 'DELETE', path: maps, query, user })).toMatchObject({
    code: 403,
    body: {
      message:
        'configmaps is forbidden: User "alice" cannot deletecollection resource "configmaps" in API group "" in the namespace "default"',
    },
  });
});

test('an error escapes HTML in user names', () => {
  const user = { name: '<b>&', groups: [] };
  expect(createApiLab().ask({ method: 'GET', path: '/api/v1/nodes', user }).body).toMatchObject({
    message:
      'nodes is forbidden: User "&lt;b&gt;&amp;" cannot list resource "nodes" in API group "" at the cluster scope',
  });
});

test.each([
  ['get', 403],
  ['*', 404],
])('with the verb %s, OPTIONS on the proxy of a missing pod gets %i', (verb, code) => {
  const lab = createApiLab();
  const metadata = { name: 'one' };
  lab.post(`${RBAC}/clusterroles`, {
    metadata,
    rules: [{ apiGroups: [''], resources: ['pods/proxy'], verbs: [verb] }],
  });
  lab.post(`${RBAC}/clusterrolebindings`, {
    metadata,
    roleRef: { kind: 'ClusterRole', name: 'one' },
    subjects: [{ kind: 'User', name: 'alice' }],
  });
  const path = '/api/v1/namespaces/default/pods/web/proxy/';
  expect(lab.ask({ method: 'OPTIONS' as 'GET', path, user: { name: 'alice', groups: [] } }).code).toBe(code);
});
