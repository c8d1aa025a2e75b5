// Tests the answer and the explanation of each kind of subject: what they say, and where their buttons lead.
import { describe, expect, test } from 'vitest';
import type { EtcdDetails, Explanation } from '../../lab-cluster/index.ts';
import { crashOf, node, origin, pod } from '../dev/rows.ts';
import { labState } from '../dev/scene.ts';
import { pictureOf, selectedName } from '../store/subject.ts';
import type { ViewState } from '../store/view-state.ts';
import { button, click, enter, find, fire, pass, texts } from '../testing/browser.ts';
import { componentSubject, inspect, objectSubject } from '../testing/explanations.ts';
import { connect } from '../testing/open-view.ts';
import { Story } from '../testing/outline.ts';
import * as the from '../testing/pictures.ts';
import { scalingFlow } from '../dev/written-flows.ts';

type Scenes = Readonly<Record<string, readonly [ViewState, Partial<Explanation>?]>>;

async function tell(
  name: string,
  scenes: Scenes,
  selector = '.card-head,.card-body>*,.explanation>div>*',
): Promise<void> {
  const view = await connect(the.smallScene);
  const story = new Story('.cells,.role-mark,.kl-tile');
  for (const [title, [state, explanation]] of Object.entries(scenes)) {
    await inspect(view, state, explanation);
    story.changes(title, selector);
  }
  await story.matches(import.meta.dirname, `inspector-${name}`);
}

const past = { goal: the.inThePast.goal };
/** The picture of that instant has arrived. */
const shownPast = { ...the.inThePast, cursor: the.inThePast.goal };
const roleTexts = { plain: 'It picks nodes.', port: 'It plans berths.' };
const mark = (id: number, isHere = true) => ({
  id,
  name: `mark ${id}`,
  timeUs: id,
  revision: id,
  isHere,
  isFork: false,
  isExact: true,
});
const withMarks = (amount: number) =>
  labState({
    ...the.smallScene.lab,
    revision: 425,
    past: { timeline: 1, bookmarks: Array.from({ length: amount }, (_, id) => mark(id + 1, id !== 1)) },
  });
const broken = {
  ...the.nodes(2, ['kube-scheduler']),
  pods: [the.webPod('x2kqp', 'node-2', the.crashing)],
  loops: [the.loop('web', 0, 1, { health: 'broken', healthReason: 'CrashLoopBackOff' })],
  problems: [crashOf(the.webPod('x2kqp', 'node-2', the.crashing))],
};
const secondProblem = { subject: { kind: 'cluster-now', problem: 1 } } as const;
const source = { object: the.WEB, file: 'web.yaml' };
const refusal = { lab: the.smallScene.lab, episode: the.rejected("name must match `[a-z]+` or '-'") };
const localPorts = [{ service: 'shop/web', port: 80, address: '10.96.0.7', local: 'http://127.0.0.1:8080' }];
const reasons = [
  { text: 'the container of web-7d9f8c6b5-x2kqp at 10.244.2.17:80 exits', span: 0, object: the.NEW_POD },
  { text: 'its database is down', span: 7 },
  { text: 'you applied web.yaml', span: 0 },
];
const why = { text: 'Pod web-x2kqp crashes.', next: 'read its log with `kubectl logs`' };

describe('the cluster', () => {
  test('is explained by its state, its problems and the last request that was refused', async () => {
    const manyDown = the.nodes(
      3,
      the
        .nodes(3)
        .components.slice(5)
        .map(({ name }) => name),
    );
    await tell('cluster', {
      'a new cluster': [the.stateWith({ pods: [], loops: [the.loop('dns', 2, 2, { namespace: 'kube-system' })] })],
      'a process is down': [the.stateWith(broken)],
      'a workload crashes': [
        the.stateWith(broken, { ...secondProblem, sources: [source], faultyLines: { [`${the.WEB} spec`]: 19 } }),
        { reasons, why, command: 'kubectl logs web' },
      ],
      'its file is unknown': [the.stateWith(broken, secondProblem)],
      'a request was refused': [the.stateWith({}, refusal)],
      'nine processes are down': [the.stateWith(manyDown)],
      'eight are down': [the.stateWith({ ...manyDown, components: manyDown.components.slice(0, -1) })],
    });
  });

  test('has its place in time and its bookmarks in the past', async () => {
    const { episode, ...lab } = { ...refusal, lab: withMarks(0) };
    const at = (timeUs: number) =>
      ({
        subject: { kind: 'cluster-past', timeUs },
        goal: { at: 'past', timeUs },
        cursor: { at: 'past', timeUs },
      }) as const;
    await tell('past', {
      'without a request': [the.stateWith({ loops: [] }, { ...lab, ...shownPast })],
      'eight bookmarks': [the.stateWith({}, { lab: withMarks(8), episode, ...at(origin - 1) })],
      'nine bookmarks': [the.stateWith({}, { lab: withMarks(9), episode, ...at(origin - 1) })],
    });
  });

  test('links to its problems, their causes and their files', async () => {
    const view = await connect(the.smallScene);
    const subjects = [];
    await inspect(
      view,
      the.stateWith(broken, { ...secondProblem, sources: [source], faultyLines: { [`${the.WEB} spec`]: 19 } }),
      {
        title: 'Pod web',
        reasons,
        command: 'kubectl logs web',
      },
    );
    for (const name of ['Next', 'Scheduler', 'web', 'The container', 'Its database']) {
      await click(button(name));
      subjects.push(selectedName(view.state) || view.state.subject);
    }
    const now = { kind: 'cluster-now', problem: 0 };
    const cause = { kind: 'cause', span: 7, text: 'its database is down', scene: now };
    expect(subjects).toEqual([now, 'kube-scheduler', the.WEB, the.NEW_POD, cause]);
    for (const name of ['You applied', 'Edit web.yaml', 'Copy command']) await click(button(name));
    await inspect(view, the.stateWith(broken, secondProblem));
    await click(button('Open YAML'));
    await inspect(view, the.stateWith(broken));
    for (const name of ['Restart', 'Next']) await click(button(name));
    expect([view.state.levels, view.state.requestSearch, view.state.subject]).toEqual([
      [],
      'Pod web',
      secondProblem.subject,
    ]);
    expect([view.sent(), view.asked()]).toEqual([
      [
        { type: 'openSource', object: the.WEB, file: 'web.yaml', line: 19 },
        { type: 'copy', text: 'kubectl logs web' },
        { type: 'openYaml', object: the.NEW_POD },
      ],
      ['restart {"process":"kube-scheduler"}'],
    ]);
  });

  test('links to bookmarks and to the request, and continues from the past', async () => {
    const arrived = () => ({ state: the.smallScene.lab });
    const view = await connect(the.smallScene, { answers: { fork: arrived, restore: arrived, goToBookmark: arrived } });
    await inspect(
      view,
      the.stateWith({}, { lab: withMarks(2), episode: the.scaling, flow: scalingFlow, ...shownPast }),
    );
    for (const name of ['mark 1', 'Continue from here', 'Restore this revision', 'mark 2']) await click(button(name));
    expect([view.asked(), pictureOf(view.state).step]).toEqual([
      ['fork {"timeUs":1}', 'restore {"timeUs":1}', 'goToBookmark {"id":2}'],
      0,
    ]);
    await inspect(view, the.stateWith({}, refusal));
    await click(button('apply Deployment web'));
    expect(view.asked('flow')).toContain('flow {"root":3}');
  });
});

describe('an object', () => {
  test('is explained with its data and what the user can do', async () => {
    const pods = [
      ...the.webPods(5, 'node-1'),
      pod('solo', 'node-1', the.starting),
      the.webPod('z', '', { ...the.unschedulable, version: 'new' }),
    ];
    const rows = { pods, nodes: [node('node-1', 25, 50), node('node-2', 25, 50, the.lostNode)] };
    const seven = { ...rows, pods: [...pods, pod('other', 'node-1')] };
    const svc = { services: [the.service('web', 2)] };
    await tell('objects', {
      'a pod, before the answer': [the.stateWith({}, objectSubject(the.NEW_POD))],
      'a pod that crashes': [
        the.stateWith(broken, objectSubject(the.NEW_POD)),
        { title: 'Pod web-x2kqp', why, reasons: reasons.slice(1) },
      ],
      'a pod without a node, in the past': [
        the.stateWith(rows, { ...objectSubject('pods/shop/web-7d9f8c6b5-z'), ...past }),
        { saw: 'It waits' },
      ],
      'a pod that is gone': [the.stateWith({}, objectSubject('pods/other/web-7d9f8c6b5-x2kqp')), { saw: 'It is gone' }],
      'a node with six pods': [the.stateWith(rows, { ...objectSubject('nodes/node-1'), ...past }), { saw: 'Ready' }],
      'a node with seven': [the.stateWith(seven, { ...objectSubject('nodes/node-1'), ...past }), { saw: 'Ready' }],
      'the node with the only problem': [
        the.stateWith({ nodes: rows.nodes }, { ...objectSubject('nodes/node-2'), ...past }),
        { saw: 'Lost' },
      ],
      'a node that is gone': [the.stateWith({}, { ...objectSubject('nodes/node-9'), ...past }), { saw: 'Gone' }],
      'a Service with a problem': [
        the.stateWith(svc, { ...objectSubject('services/shop/web'), localPorts }),
        { title: 'Service web', why: { text: 'Service web has no pods.', next: '' } },
      ],
    });
  });

  test('opens a problem with its cause, and folds the scores of the node that it got', async () => {
    const view = await connect(the.smallScene);
    const scheduler = {
      chosen: 'node-1',
      message: '',
      nodes: [{ node: 'node-1', feasible: true, total: 1, verdicts: [] }],
    };
    const causes = [{ text: 'the image does not exist', span: 0, isCause: true as const }, ...reasons.slice(2)];
    const headings = async (chosen: string) => {
      await inspect(view, the.stateWith(broken, objectSubject(the.NEW_POD)), {
        why,
        reasons: causes,
        scheduler: { ...scheduler, chosen } as never,
      });
      return [texts('.explanation h2'), texts('summary')];
    };
    const sentences = ['Cause', 'What you can do', 'What led to this'];
    expect(await headings('node-1')).toEqual([sentences, ['The filters and scores behind node-1']]);
    expect(await headings('')).toEqual([sentences, ['The first plugin that rejected each node']]);
  });

  test('closes a selected Service', async () => {
    const view = await connect(the.smallScene);
    await inspect(view, the.stateWith({}, { ...objectSubject('services/shop/web'), localPorts }));
    view.conductor.selectObject(the.NEW_POD);
    await click(button('Clear selection'));
    expect(selectedName(view.state)).toBe('');
  });
});

describe('a component', () => {
  const restarted = (times: number, down: readonly string[] = []) => ({
    components: the.nodes(2, down).components.map((row) => ({ ...row, restarts: times })),
  });
  const three = (...down: readonly string[]) => ({ components: the.threeControlPlanes(down) });

  test('is explained with its role, its processes and its data flow', async () => {
    const scheduler = componentSubject('kube-scheduler');
    await tell('components', {
      'the scheduler': [the.stateWith({}, scheduler), { roleTexts }],
      'down, with another analogy': [
        the.stateWith(restarted(1, ['kube-scheduler']), { ...scheduler, analogy: 'port' }),
        { roleTexts },
      ],
      'down in the past, without a text for the analogy': [
        the.stateWith(restarted(2, ['kube-scheduler']), { ...scheduler, ...past, analogy: 'office' }),
        { roleTexts },
      ],
      'the controller manager, before the answer': [
        the.stateWith(restarted(2), componentSubject('kube-controller-manager')),
      ],
      'three API servers': [
        the.stateWith(three('kube-apiserver/control-plane-2'), componentSubject('kube-apiserver')),
        {},
      ],
      'three schedulers': [the.stateWith(three(), scheduler), { roleTexts }],
      'one of them is down': [
        the.stateWith(three('kube-scheduler/control-plane'), componentSubject('kube-scheduler/control-plane')),
        {},
      ],
      'the internet client': [the.stateWith({}, componentSubject('internet')), {}],
    });
  });

  test('is killed, restarted and given faults with its buttons, and links to its parts', async () => {
    const view = await connect(the.smallScene);
    await inspect(view, the.stateWith({}, componentSubject('kube-controller-manager')), { roleTexts });
    for (const name of ['Stop this process', 'More faults…', 'Namespace']) await click(button(name));
    await enter('select', 'port');
    expect([selectedName(view.state), view.state.analogy]).toEqual(['namespace-controller', 'port']);
    await inspect(view, the.stateWith(restarted(0, ['kube-scheduler']), componentSubject('kube-scheduler')));
    await click(button('Restart this process'));
    await inspect(view, the.stateWith(three(), componentSubject('kube-scheduler')));
    await click(button('control-plane-2: leads'));
    expect([view.asked(), view.sent(), selectedName(view.state)]).toEqual([
      ['kill {"process":"kube-controller-manager"}', 'restart {"process":"kube-scheduler"}'],
      [
        { type: 'applyFault', wish: { target: 'kube-controller-manager' } },
        { type: 'setAnalogy', analogy: 'port' },
      ],
      'kube-scheduler/control-plane-2',
    ]);
  });

  test('keeps the keys of the choice of an analogy from the view, and shows the chosen one', async () => {
    const view = await connect(the.smallScene);
    const reached: string[] = [];
    addEventListener('keydown', ({ key }) => reached.push(key));
    for (const analogy of ['plain', 'contractor'] as const)
      await inspect(view, the.stateWith({}, { ...componentSubject('kube-scheduler'), analogy }), { roleTexts });
    await fire('select', 'keydown', { key: 'End' });
    expect([reached, find<HTMLSelectElement>('select').value]).toEqual([[], 'contractor']);
  });
});

describe('etcd', () => {
  const line = (level: string, msg: string) =>
    JSON.stringify({ level, ts: '2026-06-01T12:00:01.250Z', logger: 'raft', msg, term: '4' });
  const details = (name: string, sizeBytes: number, logLines: readonly string[] = []) => ({
    name,
    id: `id-of-${name}`,
    lastIndex: 1204,
    commitIndex: 1203,
    appliedIndex: 1202,
    sizeBytes,
    logLines,
  });
  const entries = [
    { index: 1203, term: 4, verb: 'elect', object: '', isCommitted: true, holders: ['etcd-0', 'etcd-1'] },
    { index: 1204, term: 4, verb: 'put', object: '/registry/pods/shop/web', isCommitted: false, holders: ['etcd-1'] },
  ];
  const etcd: EtcdDetails = {
    members: [
      details('etcd-0', 999_499),
      details('etcd-1', 999_500, [line('info', 'became leader'), line('warn', 'lost a peer')]),
    ],
    entries,
    troubles: ['etcd-2 is down.'],
  };

  test('is explained with its members, its log and the log lines of a member', async () => {
    const single = { members: [details('etcd-0', 20_000)], entries: entries.slice(0, 1), troubles: [] };
    const stopped = {
      ...the.threeMembers,
      components: [{ name: 'etcd-2', host: 'etcd-2', up: false, restarts: 0, watches: [], controllers: [] }],
    };
    const alarm = { etcdStatus: { ...the.small.etcdStatus, alarms: ['NOSPACE' as const] } };
    await tell('etcd', {
      'a single member': [
        the.stateWith({}, componentSubject('etcd')),
        { etcd: single, roleTexts: { plain: 'It stores.' } },
      ],
      'its alarm, before the answer': [the.stateWith(alarm, componentSubject('etcd-0'))],
      'the leader of three': [
        the.stateWith(stopped, componentSubject('etcd-1')),
        { etcd, why: { text: '', next: 'kubelab restart etcd-2' } },
      ],
      'a member that is down': [
        the.stateWith(stopped, componentSubject('etcd-2')),
        { etcd: { ...etcd, entries: [], troubles: [] } },
      ],
      'the same in the past': [the.stateWith(stopped, { ...componentSubject('etcd-2'), ...past }), {}],
      'all three': [the.stateWith(the.threeMembers, componentSubject('etcd')), {}],
      'a member without quorum': [the.stateWith(the.noQuorum, componentSubject('etcd-0')), {}],
      'the lost quorum as a problem': [the.stateWith(the.noQuorum), {}],
    });
  });

  test('links to each member, and marks which members hold an entry', async () => {
    const view = await connect(the.smallScene);
    await inspect(view, the.stateWith(the.threeMembers, componentSubject('etcd')), { etcd });
    await click(button('etcd-1'));
    const cells = [...document.querySelectorAll('.cells rect')].map((cell) => cell.classList[0]);
    expect([selectedName(view.state), cells]).toEqual(['etcd-1', ['empty', 'full', 'full', 'full']]);
  });
});

describe('a step, a cause and a packet', () => {
  const step = (number: number) =>
    the.stateWith(
      {},
      { subject: { kind: 'step', number, timeUs: origin, walk: undefined }, ...past, flow: scalingFlow },
    );
  const cause = the.stateWith(
    {},
    { subject: { kind: 'cause', span: 16, text: 'It bound web-7d9f8c6b5-x2kqp', scene: secondProblem.subject } },
  );
  const packet = (walk: ReturnType<typeof the.walkOf>) =>
    the.stateWith({}, { subject: { kind: 'packet', walk }, localPorts });
  const walk = the.walkOf(['client', 'load balancer', 'node-1', 'x2kqp@node-2'], { sent: { service: 'shop/web' } });

  test('have an answer with what was observed, decided and written', async () => {
    const { chain: _, ...toPod } = the.walkOf(['9fjtl@node-1', 'x2kqp@node-2']);
    const rows = [{ endpoint: '10.244.2.17:80', probability: 1, share: 1, chosen: true }];
    const hops = walk.hops.slice(0, 3).map((hop, index) => ({
      ...hop,
      ...[
        { title: 'Client 203.0.113.7', source: '203.0.113.7:4000' },
        { title: 'forwards' },
        { title: 'KUBE-SVC', rule: '-j KUBE-SEP' },
      ][index],
    }));
    const back = hops.slice(0, 1).map((hop) => ({ ...hop, place: '', direction: 'back' as const }));
    const namedBy = [{ address: '10.96.0.7', what: 'Service', by: 'API server' }];
    await tell('steps', {
      'the first step': [step(1)],
      'a step with a table': [step(4), { saw: 'a new pod' }],
      'a cause, before the answer': [cause],
      'a cause': [cause, { saw: 'a new pod', decided: 'take node-2', wrote: 'a Binding' }],
      'a packet': [
        packet({
          ...walk,
          hops: [...hops, ...walk.hops.slice(3), ...back],
          namedBy,
          chain: { service: 'shop/web', chain: 'KUBE-SVC-WEB', rows },
        }),
      ],
      'a packet to a pod': [packet(toPod)],
      'a lost packet': [
        packet({ ...toPod, outcome: 'dropped', verdict: 'A NetworkPolicy of default/web dropped it.', hops: [] }),
      ],
    });
  });

  test('lead to the replay of a cause', async () => {
    const view = await connect(the.smallScene);
    await inspect(view, cause);
    await click(button('Show in its replay'));
    expect(view.asked('episode').at(-1)).toBe('episode {"root":16,"limit":600}');
  });
});

test('the explanation keeps its scroll position for its subject', async () => {
  const view = await connect(the.smallScene);
  const state = the.stateWith({}, objectSubject(the.NEW_POD));
  await inspect(view, state, {});
  find('.explanation').scrollTop = 80;
  await fire('.explanation', 'scroll');
  await pass(150);
  expect(view.state.scroll.inspector).toEqual({ key: `object ${the.NEW_POD}`, top: 80 });
  await inspect(view, the.stateWith());
  expect(find('.explanation').scrollTop).toBe(0);
});
