// Holds the picture of a denied request against the API server: repairing the gap that it shows must allow the request.
import { beforeAll, expect, test } from 'vitest';
import { flowOf } from '../../../cluster/observe/observe-flow.ts';
import { apply } from '../../../testing/fixtures/flow-scenarios.ts';
import { cardOf, type StepAbout, stepsAbout, subjectLab } from '../../../testing/fixtures/subject-lab.ts';

interface Case {
  readonly setup: string;
  readonly request: string;
  readonly card: readonly string[];
  /** The texts of the caller, the binding and the role. */
  readonly boxes: readonly [string, string, string];
  readonly repair: string;
}

const ROBOT = '--as=system:serviceaccount:default:robot';
const BIND = 'kubectl create rolebinding reads --role=reader --serviceaccount=default:robot';
const REFUSED = 'The API server refused with 403: ';
const role = (flags: string): string => `kubectl create role reader ${flags}`;
const add = (field: string, value: string, kind = 'role'): string =>
  `kubectl patch ${kind} reader --type=json -p '[{"op":"add","path":"/rules/0/${field}/-","value":"${value}"}]'`;
const CALLER = 'ServiceAccount | robot | the caller';
const BINDING = 'RoleBinding | reads | in namespace default';

const CASES: Readonly<Record<string, Case>> = {
  'a missing verb': {
    setup: `${role('--verb=get,watch --resource=pods')}; ${BIND}`,
    request: `get pods ${ROBOT}`,
    card: [
      `${REFUSED}Role reader lacks the verb list.`,
      'The Role has: verbs: [get, watch]',
      'It needs: verbs: [get, watch, list]',
    ],
    boxes: [CALLER, BINDING, 'Role | reader | get | watch | list | on pods | missing'],
    repair: add('verbs', 'list'),
  },
  'a user without a binding': {
    setup: '',
    request: 'get pods --as=jane',
    card: [
      `${REFUSED}no role allows jane to list pods in namespace default.`,
      'Missing: a binding that gives jane a role',
      'The role needs: resources: [pods], verbs: [list]',
    ],
    boxes: [
      'User | jane | the caller',
      'RoleBinding | missing | jane needs one',
      'Role | none bound | must allow list on pods',
    ],
    repair: 'kubectl create rolebinding reads --clusterrole=view --user=jane',
  },
  'a binding whose Role does not exist': {
    setup: BIND,
    request: `get pods ${ROBOT}`,
    card: [`${REFUSED}RoleBinding reads names Role reader, which does not exist.`],
    boxes: [CALLER, BINDING, 'Role | reader | does not exist'],
    repair: role('--verb=list --resource=pods'),
  },
  'a Role about other resources': {
    setup: `${role('--verb=get --resource=configmaps')}; ${BIND}`,
    request: `get pods ${ROBOT}`,
    card: [
      `${REFUSED}no role allows ServiceAccount robot to list pods in namespace default.`,
      'The Role has: resources: [configmaps]',
    ],
    boxes: [CALLER, BINDING, 'Role | reader | list | on pods | missing | get | on configmaps'],
    repair: `${add('verbs', 'list')}; ${add('resources', 'pods')}`,
  },
  'a binding in another namespace': {
    setup: `${role('--verb=list --resource=pods')}; ${BIND}`,
    request: `get pods -n shop ${ROBOT}`,
    card: [
      `${REFUSED}RoleBinding reads grants this only in the namespace default.`,
      'The binding is in: namespace default',
      'The request is for: namespace shop',
    ],
    boxes: [
      'ServiceAccount | robot | in namespace default',
      'RoleBinding | reads | only in namespace default',
      'Role | reader | list | on pods',
    ],
    repair: `${role('--verb=list --resource=pods')} -n shop; ${BIND} -n shop`,
  },
  'a binding that names the account in another namespace': {
    setup: `${role('--verb=list --resource=pods')}; kubectl create rolebinding reads --role=reader --serviceaccount=shop:robot`,
    request: `get pods ${ROBOT}`,
    card: [
      `${REFUSED}no role allows ServiceAccount robot to list pods in namespace default; RoleBinding reads names it in the namespace shop.`,
      'The binding names: ServiceAccount robot in namespace shop',
      'The caller is: ServiceAccount robot in namespace default',
    ],
    boxes: [
      'ServiceAccount | robot | in namespace default',
      'RoleBinding | reads | names robot in shop',
      'Role | reader | list | on pods',
    ],
    repair: `kubectl delete rolebinding reads; ${BIND}`,
  },
  'a group with a ClusterRole': {
    setup:
      'kubectl create clusterrole reader --verb=get --resource=nodes; kubectl create clusterrolebinding reads --clusterrole=reader --group=ops',
    request: 'get nodes --as=jane --as-group=ops',
    card: [`${REFUSED}ClusterRole reader lacks the verb list.`, 'The ClusterRole has: verbs: [get]'],
    boxes: [
      'User | jane | in group ops',
      'ClusterRoleBinding | reads | cluster-wide',
      'ClusterRole | reader | get | list | on nodes | missing',
    ],
    repair: add('verbs', 'list', 'clusterrole'),
  },
  'the group of all accounts in a namespace': {
    setup: `${role('--verb=get --resource=pods')}; kubectl create rolebinding reads --role=reader --group=system:serviceaccounts:default`,
    request: `get pods ${ROBOT}`,
    card: [`${REFUSED}Role reader lacks the verb list.`],
    boxes: ['ServiceAccount | robot | in its group', BINDING, 'Role | reader | get | list | on pods | missing'],
    repair: add('verbs', 'list'),
  },
  'an object outside resourceNames': {
    setup: `${role('--verb=get --resource=configmaps --resource-name=menu')}; ${BIND}`,
    request: `get configmap kube-root-ca.crt ${ROBOT}`,
    card: [
      `${REFUSED}Role reader allows this only for the objects in resourceNames.`,
      'The Role has: resourceNames: [menu]',
      'It needs: resourceNames: [menu, kube-root-ca.crt]',
    ],
    boxes: [CALLER, BINDING, 'Role | reader | menu | kube-root-ca.crt | only these configmaps | missing'],
    repair: add('resourceNames', 'kube-root-ca.crt'),
  },
  'a subresource': {
    setup: `${role('--verb=get --resource=pods')}; ${BIND}`,
    request: `logs web ${ROBOT}`,
    card: [
      `${REFUSED}Role reader has pods, and not pods/log.`,
      'The Role has: resources: [pods]',
      'It needs: resources: [pods, pods/log]',
    ],
    boxes: [CALLER, BINDING, 'Role | reader | pods | pods/log | may get | missing'],
    repair: add('resources', 'pods/log'),
  },
  'a wrong API group': {
    setup: `${apply(`apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: reader}
rules: [{apiGroups: [""], resources: [deployments], verbs: [list]}]`)}${BIND}`,
    request: `get deployments ${ROBOT}`,
    card: [`${REFUSED}Role reader has apiGroups [""], and deployments are in "apps".`, 'The Role has: apiGroups: [""]'],
    boxes: [CALLER, BINDING, 'Role | reader | "" | apps | deployments of API group | missing'],
    repair: add('apiGroups', 'apps'),
  },
};

let lab: ReturnType<typeof subjectLab>;

beforeAll(() => {
  lab = subjectLab({ workers: 1 });
  lab.run(
    'kubectl create serviceaccount robot; kubectl create namespace shop; kubectl run web --image=nginx; sleep 10',
  );
});

function denial(setup: string, request: string) {
  lab.run('kubectl delete role/reader rolebinding/reads -n shop --ignore-not-found');
  lab.run(
    `kubectl delete role/reader rolebinding/reads clusterrole/reader clusterrolebinding/reads --ignore-not-found\n${setup}\nsleep 2`,
  );
  const flow = lab.act(`kubectl ${request}`, 2);
  return { flow, step: stepsAbout(flow, 'access')[0] as StepAbout<'access'> };
}

test.each(Object.entries(CASES))(
  '%s is drawn, and its repair allows the request',
  (_, { setup, request, card, boxes, repair }) => {
    const { flow, step } = denial(setup, request);
    expect(cardOf(step).slice(0, card.length)).toEqual(card);
    const { textOf } = lab.painted(flow, step);
    expect(['caller', 'binding', 'role'].map(textOf)).toEqual(boxes);
    expect(lab.painted(flow, step, [500, 264]).scrolls).toBe(false);
    expect(flow.steps.at(-1)?.subject).toEqual(step.subject);
    expect(lab.run(`kubectl ${request}`)).toContain('Forbidden');
    expect(lab.run(`${repair}\nsleep 2\nkubectl ${request}`)).not.toContain('Forbidden');
  },
);

test('what does not exist is dashed, and nothing else is', () => {
  const isDashed = (setup: string): readonly boolean[] => {
    const { flow, step } = denial(setup, `get pods ${ROBOT}`);
    return ['caller', 'binding', 'role'].map(
      (key) => lab.painted(flow, step).partOf(key)?.markup.includes('stroke-dasharray') === true,
    );
  };
  expect([isDashed(''), isDashed(BIND)]).toEqual([
    [false, true, true],
    [false, false, true],
  ]);
});

test('a replay shows the Role as it was at the request, and says it in words', () => {
  const { flow, step } = denial(`${role('--verb=get --resource=pods')}; ${BIND}`, `get pods ${ROBOT}`);
  lab.run('kubectl delete role reader; sleep 2');
  expect(stepsAbout(flowOf(lab.cluster, flow.root), 'access')[0]?.subject).toEqual(step.subject);
  expect(lab.painted(flow, step).spoken).toBe(
    'May ServiceAccount robot list pods in namespace default? No: 403 Forbidden. RoleBinding reads in namespace default gives Role reader to ' +
      'ServiceAccount robot in namespace default. The role does not allow it: on pods: get; missing: list.',
  );
});

test('the no of can-i has the same picture, without a 403', () => {
  const { flow, step } = denial(`${role('--verb=get --resource=pods')}; ${BIND}`, `auth can-i delete pods ${ROBOT}`);
  expect(lab.painted(flow, step).textOf('question')).toBe(
    'No | May ServiceAccount robot delete pods in namespace default?',
  );
});

test('long names, a built-in ClusterRole with many rules, and a path are drawn without clipping', () => {
  const user = `${'a-very-long-name.'.repeat(6)}jane@example.com`;
  const binding = `kubectl create rolebinding reads --clusterrole=view --user=${user}`;
  expect(denial(binding, `delete pod web --as=${user}`).step.subject).toMatchObject({
    gap: 'verbs',
    grant: { role: { name: 'view' } },
  });
  expect(denial(binding, `get secrets --as=${user}`).step.subject.grant?.role.name).toBe('view');
  expect(denial(binding, `get --raw /metrics --as=${user}`).step.subject).toMatchObject({
    gap: 'binding',
    wish: 'get /metrics',
  });
});

test('a 403 of admission is no matter of roles', () => {
  lab.run('kubectl create quota none --hard=configmaps=0 -n shop; sleep 5');
  expect(stepsAbout(lab.act('kubectl create configmap extra -n shop', 2), 'access')).toEqual([]);
});

test.each([
  [role('--verb=get --resource=configmaps --resource-name=menu'), 'delete configmap other'],
  [`${role('--verb=get --resource=pods')}; ${add('resources', 'deployments')}`, 'delete deployment web'],
])('a rule that lacks two things is not drawn as lacking one: %s', (setup, request) => {
  const { step } = denial(`${setup}; ${BIND}`, `${request} ${ROBOT}`);
  expect(step.subject.gap).toBe('rule');
  expect(cardOf(step)[0]).toContain('no role allows ServiceAccount robot to delete');
});

test('a role that has pods is not blamed for a typo when the request is for nodes', () => {
  const { step } = denial(
    'kubectl create clusterrolebinding reads --clusterrole=view --user=jane',
    'get nodes --as=jane',
  );
  expect(cardOf(step)[0]).toBe(`${REFUSED}no role allows jane to list nodes at the cluster scope.`);
});
