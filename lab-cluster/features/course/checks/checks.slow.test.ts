// Tests the verdict of each kind of check on one cluster, which only the set-up changes.
import { beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { lessonFrom } from '../../../testing/course/lesson-from.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ScriptRunner } from '../../computer/script-runner.ts';
import type { Check, World } from '../check.ts';
import type { Interaction } from '../interactions.ts';
import { shownState } from '../misses/shown-state.ts';
import { Progress } from '../progress.ts';
import { testCheck } from './registry.ts';

let cluster: Cluster;

beforeAll(() => {
  cluster = bootedCluster({ workers: 2 });
  const { exitCode, output } = new ScriptRunner(cluster).run(`set -e
    kubelab fault apply switch-off node-2; kubelab fault repair all; kubectl cordon node-2
    kubectl create deployment shop --image=nginx
    kubectl run web --image=nginx:1.27 --port=80 -l app=web,tier=front; kubectl expose pod web
    kubectl run crash --image=busybox -l app=web -- sh -c 'echo no database; export -z A=1; exit 1'
    kubectl create configmap old; sleep 2; kubectl create configmap new --from-literal=color=red
    kubectl create configmap far -n kube-public
    kubectl create secret generic leaving; kubectl patch secret leaving -p 'metadata: {finalizers: [a.example/b]}'
    kubectl delete secret leaving --wait=false
    kubectl create role reader --verb=get --resource=pods,pods/log --resource-name=web
    kubectl create rolebinding reader --role=reader --user=ann --group=dev --serviceaccount=kube-public:robot
    kubectl create clusterrole nodes --verb=list --resource=nodes
    kubectl create clusterrolebinding nodes --clusterrole=nodes --user=bob --group=system:serviceaccounts:shop
    kubectl create role all --verb=get --resource='*'; kubectl create rolebinding all --role=all --user=eve
    etcdctl put color red; sleep 40; kubelab fault apply switch-off node-2`);
  expect(exitCode, output).toBe(0);
});

function checkOf(fields: string): Check {
  return lessonFrom({ tasks: [{ goals: [{ title: 'G', ...(parse(`{${fields}}`) as object) }] }] }).tasks[0]?.goals[0]
    ?.check as Check;
}

/** `+` if the check holds or else `-`, and then its text. */
function verdict(check: string | Check, more: Partial<World> = {}): string {
  const world: World = {
    cluster,
    interactions: [],
    marks: new Map(),
    doubt: undefined,
    isEarned: undefined,
    test: (inner) => testCheck(inner, world),
    ...more,
  };
  const { holds, text, isLost } = world.test(typeof check === 'string' ? checkOf(check) : check);
  return `${holds ? '+' : isLost === true ? 'lost' : '-'} ${text}`;
}

const READY = "o.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')";
const ROBOT = 'system:serviceaccount:kube-public:robot';
const ETCD = 'etcd has 1 member, and 1 can vote together.';

test.each([
  ['object: cm/new', '+ ConfigMap new exists.'],
  ['object: cm/far', '- There is no ConfigMap far in the namespace default, only in kube-public.'],
  ["object: cm/far, namespace: '*'", '+ ConfigMap far exists.'],
  ['object: pods, namespace: shop, labels: a=b', '- There is no Pod with the labels a=b in the namespace shop.'],
  ['object: node/node-1, namespace: shop', '+ Node node-1 exists.'],
  ['object: boats.sea.example', '- The cluster does not serve boats.sea.example.'],
  ['object: cm/new, count: 0', '- ConfigMap new exists, which the goal does not allow.'],
  ['object: secret/leaving, count: 0', '+ There is no Secret leaving.'],
  ['object: secret/leaving, labels: a=b', '- There is no Secret leaving with the labels a=b.'],
  [
    "object: secret/leaving, where: 'has(object.metadata.deletionTimestamp)'",
    '+ Secret leaving has metadata.deletionTimestamp 2026-01-01T00:00:06Z.',
  ],
  ['object: pod/web, labels: tier=back', '- Pod web has tier=front, not tier=back.'],
  ['object: pod/web, labels: team=a', '- Pod web does not have team=a.'],
  ...Object.entries({
    3: '',
    2: '2',
    '>=3': '',
    '>3': 'at least 4',
    '> 2': '',
    '<=3': '',
    '<3': 'at most 2',
    '<4': '',
  }).map(([count, needed]) => [
    `object: pods, count: '${count}'`,
    needed === '' ? '+ There are 3 such pods.' : `- There are 3 such pods, but the goal needs ${needed}.`,
  ]),
  ['object: pod/web, count: 2', '- There is 1 such Pod, but the goal needs 2.'],
  ['object: cm/new, has: {data: {color: blue}}', '- ConfigMap new has data.color red, not blue.'],
  [
    'object: cm, has: {data: {size: big}}',
    '- 0 of 3 configmaps match. ConfigMap new has no data.size, which must be big.',
  ],
  [
    'object: cm, count: 2, where: "object.metadata.name == \'old\'"',
    '- 1 of 3 configmaps matches, but the goal needs 2.',
  ],
  ['object: cm, where: "object.metadata.name == \'none\'"', '- No ConfigMap meets this goal.'],
  [
    'object: deploy/shop, has: {status: {readyReplicas: 2}}',
    '- Deployment shop asks for 1 pod, and has 1 ready. The goal needs 2 ready pods.',
  ],
  ['object: deploy/shop, condition: Available', '+ Deployment shop has the condition Available.'],
  ['object: deploy/shop, condition: Available=False', '- Deployment shop has Available=True, not False.'],
  ['object: cm/new, condition: Ready', '- ConfigMap new has no condition Ready.'],
  [
    "object: deploy/shop, where: 'object.spec.replicas > 1'",
    '- Deployment shop has spec.replicas 1, but the goal needs more than 1.',
  ],
  [
    'object: pod/web, where: "object.spec.containers[0].image.endsWith(\'28\')"',
    '- Pod web has spec.containers[0].image nginx:1.27, but the goal needs a value that ends with 28.',
  ],
  [
    "object: pod/web, where: 'object.spec.containers.size() > 1'",
    '- Pod web has spec.containers web, but the goal needs more than 1 item.',
  ],
  [
    "object: pod/web, where: 'object.kind == object.apiVersion'",
    '- Pod web has kind Pod and apiVersion v1, but the goal needs something else.',
  ],
  [
    "object: deploy/shop, where: 'object.status.replicas > object.spec.replicas'",
    '- Deployment shop has status.replicas 1 and spec.replicas 1, but the goal needs something else.',
  ],
  [
    "object: deploy/shop, where: 'object.status.replicas == 1 && object.spec.paused'",
    '- Deployment shop has no spec.paused, but the goal needs the value true.',
  ],
  [
    'object: ns/default, where: "object.status.phase == \'Terminating\'"',
    '- Namespace default has status.phase Active, but the goal needs Terminating.',
  ],
  [
    "object: svc/web, where: 'has(object.status.loadBalancer.ingress)'",
    '- Service web has no status.loadBalancer.ingress, but the goal needs this field.',
  ],
  [
    "object: endpointslice/kubernetes, where: 'object.endpoints.size() > 1'",
    '- EndpointSlice kubernetes has 1 ready endpoint, but the goal needs more than 1 item.',
  ],
  ["object: pods, labels: app=web, together: 'objects.size() == 2'", '+ There are 2 such pods.'],
  [
    "object: pods, labels: app=web, together: 'objects.size() == 1'",
    '- The cluster has 2 pods, but the goal needs a different combination.',
  ],
  [
    `object: pods, labels: app=web, together: "objects.all(o, ${READY})"`,
    '- The cluster has 1 Pod not ready and 1 Pod ready, but the goal needs a different combination.',
  ],
  [
    'object: pods, labels: app=web, together: "objects.all(o, o.spec.containers[0].image == \'a\')"',
    '- The cluster has 1 Pod with spec.containers[0].image busybox and 1 Pod with spec.containers[0].image nginx:1.27, but the goal needs a different combination.',
  ],
  [
    'object: nodes, together: "objects.all(o, has(o.image))"',
    '- The cluster has 2 nodes with no image, but the goal needs a different combination.',
  ],

  ['logs: pods, contains: no data, matches: base$', '+ The log of Pod crash has "no database".'],
  [
    'logs: pod/crash, contains: no data, previous: true, container: crash',
    '+ The previous log of container crash in Pod crash has "no database".',
  ],
  [
    'logs: pod/crash, contains: no data, container: other',
    '- The log of container other in Pod crash is empty, but the goal needs a line with "no data".',
  ],
  [
    'logs: pod/crash, contains: no data, matches: ^data',
    '- The log of Pod crash ends with "no database", but the goal needs a line with "data".',
  ],
  [
    'logs: pod/web, matches: ., previous: true',
    '- The previous log of Pod web is empty, but the goal needs the line that the task describes.',
  ],
  ['logs: pod/none, contains: a', '- There is no Pod none.'],

  ['can: get, resource: pods/log, name: web, as: ann', '+ ann may get pods/log in default.'],
  ['can: get, resource: pods, as: ann', '- ann may not get pods in default.'],
  ['can: get, resource: pods, name: web, as: ann, namespace: shop', '- ann may not get pods in shop.'],
  ["can: get, resource: pods, name: web, as: ann, namespace: '*'", '- ann may not get pods in the whole cluster.'],
  ['can: get, resource: po, name: web, as: joe, groups: [dev]', '+ joe may get pods in default.'],
  [`can: get, resource: pods, name: web, as: '${ROBOT}'`, `+ ${ROBOT} may get pods in default.`],
  ['can: get, resource: pods, name: web, as: robot', '- robot may not get pods in default.'],
  ['can: list, resource: nodes, as: bob', '+ bob may list nodes in the whole cluster.'],
  ['can: get, resource: nodes, as: eve', '- eve may not get nodes in the whole cluster.'],
  [
    "can: list, resource: nodes, as: 'system:serviceaccount:shop:a'",
    '+ system:serviceaccount:shop:a may list nodes in the whole cluster.',
  ],
  ['mayOnly: [get], as: ann', '+ ann has no other permissions.'],
  ['mayOnly: [get], resources: [pods, pods/log], as: ann', '+ ann has no other permissions.'],
  ['mayOnly: [get], resources: [pods], as: ann', '- ann may also get pods/log in default.'],
  ['mayOnly: [list], as: ann', '- ann may also get pods in default.'],
  ['mayOnly: [get], as: ann, namespace: shop', '- ann may also get pods in default.'],
  ['mayOnly: [get], as: eve', '- eve may also get * in default.'],
  ['mayOnly: [list], as: bob', '- bob may also list nodes in the whole cluster.'],
  ["mayOnly: [list], as: bob, namespace: '*'", '+ bob has no other permissions.'],

  [
    'object: pod/web, where: "object.spec.containers.exists(c, c.name == \'a\' && has(c.args))", wanted: arguments',
    '- Pod web has spec.containers (name web, no args), but the goal needs arguments.',
  ],
  [
    'not: {object: cm/new, has: {data: {color: red}}}, wanted: another color',
    '- ConfigMap new has data.color red, but the goal needs another color.',
  ],
  ['running: etcd', '+ etcd runs.'],
  ['running: kubelet/node-1', '+ kubelet/node-1 runs.'],
  ['running: kubelet/node-2', '- kubelet/node-2 does not run.'],
  ['etcd: {quorum: true, members: 1, available: 1, leader: any, alarm: none, key: color, value: red}', `+ ${ETCD}`],
  ['etcd: {leader: etcd-0}', `+ ${ETCD}`],
  ...['quorum: false', 'members: 3', 'available: 0'].map((field) => [`etcd: {${field}}`, `- ${ETCD}`]),
  ['etcd: {leader: etcd-1}', '- etcd-0 leads etcd.'],
  ['etcd: {alarm: NOSPACE}', '- etcd has no alarm.'],
  ['etcd: {key: colo}', '- etcd has no key colo.'],
  ['etcd: {key: color, value: blue}', '- The key color has the value red, not blue.'],
  ['fault: cut-link', '- The cluster has had no fault cut-link.'],
  ['fault: any, target: node-1, is: repaired', '- The cluster has had no fault on node-1.'],

  ['not: {object: cm/new}', '- ConfigMap new exists, which the goal does not allow.'],
  ['not: {object: cm/a}', '+ There is no ConfigMap a.'],
  ['any: [{object: cm/a}, {object: cm/new}]', '+ ConfigMap new exists.'],
  ['any: [{object: cm/a}, {object: cm/b}]', '- There is no ConfigMap a.'],
  ['all: [{object: cm/new}, {object: cm/b}]', '- There is no ConfigMap b.'],
  ['all: [{object: cm/new}, {object: cm/old}]', '+ ConfigMap new exists.'],
  ['reach: svc/none', '- There is no Service none.'],
  ['reach: svc/web, from: {object: pod/none}', '- There is no Pod none.'],
])('{%s}', (fields, expected) => {
  expect(verdict(fields)).toBe(expected);
});

test.each([
  ['object: pod/crash, condition: Ready', /^- Pod crash: /],
  ['fault: switch-off, target: node-2', /^\+ Active: .*node-2/],
  ['fault: any, is: repaired', /^- Active: .*node-2/],
  ['reach: svc/web, from: {object: node/node-1}', /^\+ .*web/],
  ['reach: pod/web, port: 81, from: {object: node/node-1}', /^- A connection to Pod web fails\. .*81/],
  ['reach: svc/web, port: 81, from: {object: pod/web}', /^- .*81/],
])('{%s} takes its text from the cluster', (fields, pattern) => {
  expect(verdict(fields)).toMatch(pattern);
});

test('a goal that waits for a crashing pod names the cause, which a drill conceals with both values', () => {
  const tasks = [{ goals: [{ title: 'G', object: 'pod/crash', condition: 'Ready' }] }];
  const [inLesson, inDrill] = (['lesson', 'drill'] as const).map((kind) => {
    const progress = new Progress({ ...lessonFrom({ tasks }), kind }, cluster);
    const goal = shownState(progress).tasks[0]?.goals[0];
    progress.stop();
    return goal;
  });
  expect(inLesson).toMatchObject({
    found: expect.stringContaining('code 1'),
    miss: { wanted: 'True', actual: 'False', cause: expect.stringContaining('code 1') },
  });
  expect(inDrill).toEqual({ isMet: false, found: '', isLost: false });
});

describe('checks of what the learner did', () => {
  const request = (verb: string, resource: string, name: string, code: number): Interaction => ({
    type: 'request',
    verb,
    resource,
    name,
    code,
    eventCount: 1,
  });
  const interactions: readonly Interaction[] = [
    request('list', 'pods', '', 200),
    request('get', 'pods/log', 'we', 404),
    request('delete', 'nodes', 'a', 404),
    request('create', 'secrets', '', 404),
    request('patch', 'services', 'web', 400),
    { type: 'packet', outcome: 'refused', verdict: 'Closed.', eventCount: 1 },
    { type: 'packet', outcome: 'dropped', verdict: 'Lost.', eventCount: 1 },
    { type: 'output', text: 'one\ntwo\n', eventCount: 1 },
  ];

  test.each([
    ['requested: read, resource: po', '+ You sent such a request for pods.'],
    ['requested: get, resource: pods', '- You have not sent this request yet.'],
    ['requested: read, resource: svc', '- You have not sent this request yet.'],
    ['requested: any, resource: svc, name: db', '- You have not sent this request yet.'],
    ['requested: any, resource: svc, name: web, code: 400', '+ You sent such a request for services.'],
    ['requested: patch, resource: svc', '- Your last request failed with status 400.'],
    [
      'requested: list, resource: pods, code: 403',
      '- Your last request succeeded, but this goal needs a different response.',
    ],
    ['requested: create, resource: secrets', '- Your last request failed with status 404.'],
    ['requested: delete, resource: nodes', '- Your last request failed, because a was not found.'],
    [
      'requested: get, resource: pods/log',
      '- Your last request failed, because we was not found. The cluster view shortens names; kubectl get pods shows the full ones.',
    ],
    ['sent: refused', '+ Closed.'],
    ['sent: any', '+ Lost.'],
    ['sent: answered', '- Lost.'],
    ['printed: ^two$', '+ The terminal has shown it.'],
    ['printed: three', '- The terminal has not shown it yet.'],
  ])('{%s}', (fields, expected) => {
    expect(verdict(fields, { interactions })).toBe(expected);
  });

  test('a miss does not give away the text', () => {
    const world = { interactions } as unknown as World;
    expect(testCheck(checkOf('printed: three'), world).miss).toEqual({
      wanted: 'the output that the task asks for',
      actual: 'not in your terminal yet',
    });
  });

  test('a text that is not earned does not count', () => {
    expect(verdict('printed: one', { interactions: [...interactions], isEarned: () => false })).toMatch(
      /^- The terminal has shown the text, but it did not come from/,
    );
  });
});

describe('checks about time', () => {
  const SENT: readonly Interaction[] = [{ type: 'packet', outcome: 'answered', verdict: 'Fine.', eventCount: 1 }];
  const NOT_YET = 'You have not sent a request yet.';

  /** The verdicts while the inner check holds or not. Before each, the remembered instants become 10 seconds older. */
  function history(fields: string, states: readonly boolean[]): readonly string[] {
    const [check, marks] = [checkOf(fields), new Map() as World['marks']];
    return states.map((holds) => {
      for (const [key, mark] of marks) marks.set(key, { ...mark, timeUs: mark.timeUs - 10_000_000 });
      return verdict(check, { marks, interactions: holds ? SENT : [] });
    });
  }

  test('once stays true', () => {
    expect(history('once: {sent: any}', [false, true, false])).toEqual([`- ${NOT_YET}`, '+ Fine.', '+ Fine.']);
  });

  test('always stays lost', () => {
    const lost = `lost It did not hold the whole time. ${NOT_YET}`;
    expect(history('always: {sent: any}', [true, false, true])).toEqual(['+ Fine.', lost, lost]);
  });

  test('holds counts again after an interruption', () => {
    const [none, half] = ['- It has held for 0 of 20 seconds.', '- It has held for 10 of 20 seconds.'];
    expect(history('holds: {sent: any}, for: 20s', [true, true, false, true, true, true])).toEqual([
      none,
      half,
      `- ${NOT_YET}`,
      none,
      half,
      '+ Fine.',
    ]);
  });

  test.each([
    ['once: {not: {object: cm/a}}', '- Doubt.'],
    ['holds: {object: cm/new}, for: 0s', '- Doubt.'],
    ['once: {running: etcd}', '+ etcd runs.'],
  ])('{%s} while the objects are in doubt', (fields, expected) => {
    expect(verdict(fields, { doubt: 'Doubt.' })).toBe(expected);
  });
});
