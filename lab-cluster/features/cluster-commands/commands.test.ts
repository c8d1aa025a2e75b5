// Tests what each command asks of a cluster, and what it prints for the answers.
import { describe, expect, test } from 'vitest';
import { type ClusterCommand, parseClusterCommand } from './arguments.ts';
import { beginCommand } from './commands.ts';
import type { Page, Printed, Question } from './questions.ts';

/** Gives the answers in order. The context has the namespace `shop`. */
function run(line: string, ...answers: readonly unknown[]): Printed & { readonly asked: readonly Question[] } {
  const [name, ...args] = line.split(' ');
  const parsed = parseClusterCommand(name as ClusterCommand['command'], args);
  if (typeof parsed === 'string') throw new Error(parsed);
  const command = beginCommand(parsed, 'shop');
  const asked: Question[] = [];
  let step = command.next();
  while (step.done !== true) step = command.next(answers[asked.push(step.value) - 1]);
  return { asked, ...step.value };
}

const page = (code: number, body: object): Page => ({ code, text: JSON.stringify(body) });
const FOUND = page(200, {});
const MISSING = page(404, { message: 'pods "wbe" not found' });
const named = (...names: readonly string[]): Page =>
  page(200, { items: names.map((name) => ({ metadata: { name } })) });

const ROW = {
  id: 2,
  title: 'node-1 is off',
  repair: 'switch it on',
  state: 'active',
  seconds: 9,
  forecast: ['soon'],
  report: ['past'],
};
const APPLIED = [
  'Fault 2: node-1 is off. What will happen:',
  '  - soon',
  'See what happens with: kubelab fault report 2',
  'Repair it with: kubelab fault repair 2',
];

describe('why', () => {
  const why = { text: 'It waits.', steps: ['one', 'two'], next: 'Add a node.' };
  const definitions = page(200, {
    items: [
      {
        spec: {
          group: 'old.example',
          scope: 'Cluster',
          names: { kind: 'Raft', plural: 'rafts' },
          versions: [{ name: 'v1' }],
        },
      },
      {
        spec: {
          group: 'sea.example',
          scope: 'Cluster',
          names: { kind: 'Port', plural: 'ports' },
          versions: [{ name: 'v1', served: true }],
        },
      },
      {
        spec: {
          group: 'sea.example',
          scope: 'Namespaced',
          names: { kind: 'Boat', plural: 'boats', singular: 'ship', shortNames: ['bo'] },
          versions: [{ name: 'v1' }, { name: 'v2', served: true }],
        },
      },
    ],
  });

  test('prints the sentence, the facts and the advice', () => {
    expect(run('why pod/web', why)).toEqual({
      asked: [
        { method: 'why', params: { object: 'pods/shop/web' } },
        { method: 'why', params: { object: 'rejected:pods/shop/web' } },
      ],
      lines: ['It waits.', '  one', '  two', '  → Add a node.'],
      exitCode: 0,
    });
    expect(run('why etcd', { ...why, next: '' })).toMatchObject({
      lines: ['It waits.', '  one', '  two'],
      exitCode: 0,
    });
  });

  test.each([
    ['po/web -n other', 'pods/other/web'],
    ['pod/own/web -n other', 'pods/own/web'],
    ['deployment.apps/web', 'deployments/shop/web'],
    ['node/node-1', 'nodes/node-1'],
    ['etcd', 'etcd'],
    ['etcd-1', 'etcd/etcd-1'],
    ['etcd/etcd-1', 'etcd/etcd-1'],
  ])('%s names %s', (words, object) => {
    expect(run(`why ${words}`, why).asked[0]).toEqual({ method: 'why', params: { object } });
  });

  test.each([
    ['Boat/ada', 'boats.sea.example/shop/ada'],
    ['boats.sea.example/ada', 'boats.sea.example/shop/ada'],
    ['ship/ada', 'boats.sea.example/shop/ada'],
    ['bo/ada', 'boats.sea.example/shop/ada'],
    ['port/kiel', 'ports.sea.example/kiel'],
  ])('%s names the custom object %s', (words, object) => {
    expect(run(`why ${words}`, definitions, why).asked).toEqual([
      { path: '/apis/apiextensions.k8s.io/v1/customresourcedefinitions' },
      { method: 'why', params: { object } },
      { method: 'why', params: { object: `rejected:${object}` } },
    ]);
  });

  test('says that an object without an explanation has no problem, if it exists in the served version', () => {
    const { asked, lines } = run('why bo/ada', definitions, undefined, FOUND);
    expect([asked[2], lines]).toEqual([
      { path: '/apis/sea.example/v2/namespaces/shop/boats/ada' },
      ['bo/ada has no known problem.'],
    ]);
  });

  test.each([
    ['pod/wbe', [undefined, MISSING, named('database', 'web'), why], 'pods "wbe" not found. Did you mean web?'],
    ['pod/wbe', [undefined, MISSING, named('database'), why], 'pods "wbe" not found'],
    ['pod/wbe', [undefined, MISSING, page(403, {}), why], 'pods "wbe" not found'],
    ['pod/wbe', [undefined, page(403, { message: 'forbidden' }), named('web')], 'forbidden'],
    ['pod/wbe', [undefined, page(500, {})], 'the cluster answered with status 500'],
    ['pod/wbe', [undefined, { code: 502, text: 'Bad Gateway' }], 'the cluster answered with status 502'],
    [
      'pod/wbe',
      [undefined, MISSING, named(), undefined],
      'namespaces "shop" not found\n  → Create namespace shop:\n      kubectl create namespace shop',
    ],
    ['raft/a', [definitions], 'the server doesn\'t have a resource type "raft"'],
    ['boat/a', [page(403, {})], 'the server doesn\'t have a resource type "boat"'],
    ['deployment.batch/a', [definitions], 'the server doesn\'t have a resource type "deployment.batch"'],
    ['pod/', [], '"pod/" is not an object: write KIND/NAME, for example pod/web'],
    ['pod//a', [], '"pod//a" is not an object: write KIND/NAME, for example pod/web'],
    ['pod/a/b/c', [], '"pod/a/b/c" is not an object: write KIND/NAME, for example pod/web'],
    ['etcd-7', [undefined], 'etcd has no member "etcd-7". "kubelab why etcd" lists its members'],
  ])('fails for %s (%#)', (object, answers, message) => {
    expect(() => run(`why ${object}`, ...answers)).toThrow(new Error(message));
  });
});

describe('packet', () => {
  const dropped = { title: 'Request', verdict: 'no route', outcome: 'dropped', hops: [], namedBy: [] };

  test('prints each hop with its rule, and the addresses, in columns', () => {
    const hops = [
      {
        direction: 'out',
        place: 'node-1',
        title: 'DNAT',
        text: 'rewrites',
        source: 'a',
        destination: 'b',
        rule: '-j SEP',
      },
      { direction: 'back', place: 'pod', title: 'Reply', text: 'answers', source: 'b', destination: 'a', rule: '' },
    ];
    const namedBy = [
      { address: '10.96.0.1', what: 'cluster IP', by: 'the API server' },
      { address: '10.1', what: 'pod', by: 'CNI' },
    ];
    expect(
      run('packet svc/web', FOUND, { title: 'Request', verdict: 'answered', outcome: 'answered', hops, namedBy }),
    ).toEqual({
      asked: [{ path: '/api/v1/namespaces/shop/services/web' }, { method: 'packet', params: { service: 'shop/web' } }],
      lines: [
        'Request: answered',
        '',
        'The first packet:',
        '→ node-1  DNAT: rewrites  [a → b]',
        '            -j SEP',
        '← pod     Reply: answers  [b → a]',
        '',
        'Addresses:',
        '  10.96.0.1  cluster IP, assigned by the API server',
        '  10.1       pod, assigned by CNI',
      ],
      exitCode: 0,
    });
  });

  test.each([
    ['--from pod/a --port 81', '/api/v1/namespaces/far/pods/a', { fromPod: 'far/a', port: 81 }],
    ['--from node/a', '/api/v1/nodes/a', { fromNode: 'a' }],
  ])('checks both ends of a packet %s, and exits with 1 if no server answers', (flags, path, order) => {
    expect(run(`packet pod/web -n far ${flags}`, FOUND, FOUND, dropped)).toStrictEqual({
      asked: [
        { path: '/api/v1/namespaces/far/pods/web' },
        { path },
        { method: 'packet', params: { toPod: 'far/web', ...order } },
      ],
      lines: ['Request: no route'],
      exitCode: 1,
    });
  });

  test.each([
    ['deploy/web', 'packets go to a Service, a Pod, an Ingress, an HTTPRoute or a URL, not to the kind Deployment'],
    ['ftp://shop', '"ftp://shop" is not an http or https URL'],
    ['http://shop --path /a', 'a URL has its own host, port and path: leave out those flags'],
    ['ing/door --path a', '--path begins with /, unlike "a"'],
    ['ing/door --host a/b', '--host takes a name such as shop.example, not "a/b"'],
    ['ing/door --count 11', '--count takes 1 to 10, not "11"'],
    ['pod/web --from svc/a', '--from takes a Pod or a Node, not the kind Service'],
  ])('rejects %s', (words, message) => {
    expect(() => run(`packet ${words}`)).toThrow(new Error(message));
  });
});

describe('machine, component and control-plane', () => {
  test('a change of a machine says what follows, and shows its fault', () => {
    expect(run('machine node-1 off', { isChanged: true, fault: ROW })).toEqual({
      asked: [{ method: 'setMachine', params: { machine: 'node-1', change: 'switchOff' } }],
      lines: [
        'node-1 is switched off. Within 50 s its node is NotReady, and 300 s later its pods are evicted.',
        ...APPLIED,
      ],
      exitCode: 0,
    });
  });

  test('a stopped component says how to start it, and shows its fault', () => {
    expect(run('component etcd-0 stop', { isChanged: true, isSupervised: false, fault: ROW })).toEqual({
      asked: [{ method: 'setComponent', params: { process: 'etcd-0', isRunning: false } }],
      lines: ['etcd-0 is stopped. Start it with: kubelab component etcd-0 start', ...APPLIED],
      exitCode: 0,
    });
  });

  test.each([
    ['machine node-1 on', { isChanged: false }, 'node-1 is already switched on.'],
    ['machine etcd-1 unplug', { isChanged: true }, 'etcd-1 is unplugged.'],
    ['machine load-balancer plug-in', { isChanged: true }, 'load-balancer is plugged in.'],
    [
      'component a stop',
      { isChanged: true, isSupervised: true },
      'a is stopped. It runs in a container, which the kubelet restarts',
    ],
    ['component a start', { isChanged: true }, 'a is started.'],
    ['component a start', { isChanged: false }, 'a is already running.'],
    ['component a stop', { isChanged: false }, 'a is already stopped.'],
  ])('%s after %j prints one line', (line, answer, printed) => {
    expect(run(line, answer).lines).toEqual([printed]);
  });

  test.each([
    ['add', {}, 'joins'],
    ['remove b', { remove: 'b' }, 'leaves'],
  ])('control-plane %s names the node', (words, params, verb) => {
    expect(run(`control-plane ${words}`, { node: 'b' })).toStrictEqual({
      asked: [{ method: 'changeControlPlane', params }],
      lines: [`b ${verb} the control plane. That takes a few seconds. Follow it with: kubectl get nodes --watch`],
      exitCode: 0,
    });
  });
});

describe('fault', () => {
  const over = { ...ROW, state: 'over' };
  const kind = (name: string, more = {}): object => ({
    name,
    summary: `does ${name}`,
    targets: [],
    parameters: [],
    ...more,
  });
  const kinds = [kind('off'), kind('cut-link')];
  const overview = [
    'Faults ("kubelab fault list NAME" has their targets and flags):',
    '  off       does off',
    '  cut-link  does cut-link',
    '',
  ];
  const numbers = (count: number): readonly string[] => Array.from({ length: count }, (_, at) => String(at));
  const FOR = '  --for: repairs the fault after this time, such as 30s';

  test.each([
    ['list', { kinds, faults: [over] }, [...overview, 'No fault is active.']],
    ['list', { kinds, note: 'A drill hides them.' }, [...overview, 'A drill hides them.']],
    ['list', { kinds, faults: [over, ROW] }, [...overview, 'Active:', '  2  node-1 is off, for 9 s']],
    ['list off', { kinds: [kind('off')] }, ['off: does off', '  Targets: none', FOR]],
    ['forecast off', { faults: [ROW] }, ['If node-1 is off:', '  - soon', 'To repair: switch it on.']],
    ['apply off', { faults: [ROW] }, APPLIED],
    ['apply off', { faults: [over] }, APPLIED.slice(0, -1)],
    ['report', { faults: [ROW] }, ['Fault 2: node-1 is off (active for 9 s). What happened:', '  past']],
    ['report', { faults: [over] }, ['Fault 2: node-1 is off (over after 9 s). What happened:', '  past']],
    ['report', {}, ['The cluster has had no fault.']],
    ['report', { note: 'A drill hides them.' }, ['A drill hides them.']],
    [
      'repair 2',
      { faults: [over], staying: 'One stays.' },
      ['Fault 2 was repaired after 9 s (node-1 is off). What happened:', '  past', 'One stays.'],
    ],
    ['repair 2', {}, ['No such fault is active.']],
    ['repair all', {}, ['No fault is active.']],
    [
      'backup',
      { backup: { name: 'b', keys: 5, revision: 7 } },
      ['The backup b has 5 keys, at revision 7.', 'Restore it with: kubelab fault apply restore-backup b'],
    ],
  ])('prints the answer to "%s" (%#)', (words, answer, lines) => {
    expect(run(`fault ${words}`, { kinds: [], faults: [], ...answer })).toMatchObject({
      asked: [{ method: 'setFault' }],
      lines,
      exitCode: 0,
    });
  });

  test('lists at most 30 targets or choices', () => {
    const parameters = [
      { name: 'to', summary: 'the other end', default: '0', rule: '', choices: numbers(31) },
      { name: 'ms', summary: 'the delay', default: '5', rule: '1 to 9', choices: [] },
    ];
    expect(
      run('fault list off', { kinds: [kind('off', { targets: numbers(30), parameters })], faults: [] }).lines,
    ).toEqual([
      'off: does off',
      `  Targets: ${numbers(30).join(', ')}`,
      `  --to: the other end. Takes ${numbers(30).join(', ')} and more (default: 0)`,
      '  --ms: the delay. Takes 1 to 9 (default: 5)',
      FOR,
    ]);
  });
});
