// Tests the sentences about the live cluster: its problems, what a request led to, what needs attention, and who is at
// work.
import { expect, test } from 'vitest';
import type { ClusterPicture, Episode } from '../../lab-cluster/index.ts';
import { crashOf, member, members, node, origin, pod, span } from '../dev/rows.ts';
import { labState } from '../dev/scene.ts';
import { Story } from '../testing/outline.ts';
import * as the from '../testing/pictures.ts';
import { needsAttention, overviewText } from './attention.ts';
import { lastRefusal, stateText, waitingClients } from './cluster-state.ts';
import { etcdText, etcdVerdict } from './etcd.ts';
import { outcomeCaption } from './outcome.ts';
import { noticesOf } from '../stories/notices/notices.ts';
import { captionOf } from './subject.ts';
import type { ViewState } from './view-state.ts';
import { scalingFlow } from '../dev/written-flows.ts';

/** A flow with one step, which tells the last operation among the spans. */
function lastStepOf({ spans }: Episode): typeof scalingFlow {
  const last = spans.findLast(({ did }) => did !== '');
  const told = {
    sentence: [{ strong: last?.kind === 'serve' ? 'etcd' : (last?.component ?? '') }, ` ${last?.did}.`],
    ...(last?.kind === 'serve' && { actors: [{ part: 'etcd' }] as const }),
    ...(last?.code === 400 && { isFailed: true as const }),
  };
  return { ...scalingFlow, steps: scalingFlow.steps.slice(0, last ? 1 : 0).map((step) => ({ ...step, ...told })) };
}

const after = (episode: Episode, rows: Partial<ClusterPicture> = {}, lab: Parameters<typeof labState>[0] = {}) =>
  the.stateWith(rows, {
    episode,
    flow: lastStepOf(episode),
    lab: labState({ newest: 1, timeUs: origin + 6_000_000, ...lab }),
  });
const down = (...names: string[]) => ({ components: the.nodes(2, names).components });
const machine = ['kubelet/node-2', 'containerd/node-2', 'kube-proxy/node-2'];
const lost = { nodes: [node('node-1', 0, 0), node('node-2', 0, 0, the.lostNode)] };
const status = (part: Partial<ClusterPicture['etcdStatus']>) => ({
  etcdStatus: { ...the.threeMembers.etcdStatus, ...part },
});
const healthy = members(
  member('etcd-0', 'follower', 4, 421),
  member('etcd-1', 'leader', 4, 421),
  member('etcd-2', 'follower', 4, 421),
);

test('each problem has a sentence, its facts, and the object or process that can solve it', async () => {
  const rows = (part: Partial<ClusterPicture>) => the.stateWith(part);
  const unanswered = the.rejected('connection refused', 503);
  const pods = [the.webPod('a', 'node-1', the.crashing), pod('solo', 'node-1', the.crashing)];
  const crashes = {
    pods,
    loops: [the.loop('web', 0, 1, { health: 'broken', healthReason: 'Error' })],
    problems: pods.map(crashOf),
  };
  const cutOff = healthy.etcd.map((row, index) => (index === 0 ? { ...row, absence: 'cut off' as const } : row));
  const process = (name: string) => ({ name, host: name, up: false, restarts: 0, watches: [], controllers: [] });
  const schedulers = ['control-plane', 'control-plane-2', 'control-plane-3'].map((host) => `kube-scheduler/${host}`);
  const scenes: Readonly<Record<string, ViewState>> = {
    'a refused request': after(
      the.rejected('Deployment.apps "web" is invalid: spec.replicas: Invalid value: -1: must be positive'),
    ),
    'a short name of a pod': after(the.rejected('pods "web-x2kqp" not found', 404, 'delete Pod web-x2kqp')),
    'a pod that does not exist': after(the.rejected('pods "solo" not found', 404, 'delete Pod solo'), {
      pods: [pod('solo', 'node-1')],
    }),
    'a timeout of etcd': after(the.rejected('etcdserver: request timed out', 500)),
    'no answer': after({ ...unanswered, spans: unanswered.spans.slice(0, 2) }),
    'a refused request, seen from the past': { ...after(unanswered), ...the.inThePast },
    'an alarm': rows({ ...healthy, ...status({ available: 3, alarms: ['NOSPACE'] }) }),
    'a member is cut off': rows({ etcd: cutOff, ...status({}) }),
    'a member is cut off, without quorum': rows({ etcd: cutOff, ...status({ available: 1 }) }),
    'no quorum, though every member runs': rows({ ...healthy, ...status({ available: 1 }) }),
    'a member is down, and has a process': rows({
      ...the.threeMembers,
      components: [{ ...process('etcd-0'), up: true }, process('etcd-2')],
    }),
    'a member is down, and has none': rows({ ...the.threeMembers, components: [{ ...process('etcd-2'), up: true }] }),
    'a member on a node is down': rows({
      ...the.threeMembers,
      etcd: the.threeMembers.etcd.map((row, at) => ({ ...row, host: `node-${at + 1}` })),
    }),
    'the only member is down': rows({ ...members(member('etcd-0', 'down', 2, 421)), ...down('etcd-0') }),
    'a node does not answer': rows({ ...lost, ...down('kubelet/node-1') }),
    'its kubelet is down': rows({ ...lost, ...down('kubelet/node-2') }),
    'its node is off': rows({ ...lost, ...down(...machine), pods: [] }),
    'its machine is off, and it is still Ready': rows(down(...machine)),
    'a node without processes is not ready': rows({
      nodes: [node('node-9', 0, 0, { ready: 'False', state: 'NotReady' })],
    }),
    'a node has no network plugin, and a machine has not joined': rows({
      nodes: [node('node-1', 0, 0, { ready: 'False', state: 'NotReady', lacksNetwork: true })],
      ...down('kubelet/node-2'),
    }),
    'a machine that is no node is off': rows({ components: [process('cloud-controller-manager'), process('dns')] }),
    'one of three schedulers is down': rows({ components: the.threeControlPlanes(schedulers.slice(0, 1)) }),
    'all of them, and the load balancer': rows({
      components: the.threeControlPlanes([...schedulers, 'api-load-balancer']),
    }),
    'a workload and a single pod crash': rows(crashes),
    'the same status without a verdict': rows({ ...crashes, problems: [] }),
  };
  const story = new Story();
  for (const [title, state] of Object.entries(scenes)) {
    const lines = noticesOf(state).flatMap(({ text, saw, decided, wrote, ...links }) => {
      const named = Object.entries(links).flatMap(([name, value]) =>
        value === '' ? [] : [`${name} ${typeof value === 'object' ? JSON.stringify(value) : value}`],
      );
      return [text, `  ${[saw, decided, wrote, named.join(', ')].join(' | ')}`.trimEnd()];
    });
    story.add(title, lines);
  }
  await story.matches(import.meta.dirname, 'problems');
});

/** A request about each object, which the API server accepts. */
function request(title: string, objects: readonly string[], ...more: Episode['spans']): Episode {
  const spans = objects.map((object, index) =>
    span(index + 1, 0, 'request', 'kubectl', 'create', object, 0, 10, { code: 201, did: `sent ${object}` }),
  );
  return the.episodeOf(
    title,
    [...spans, ...more],
    objects.length > 1 ? { writes: objects.map((_, index) => ({ root: index + 1, title })) } : {},
  );
}

test('without a problem, the caption says what the newest request led to, or how the workloads are', async () => {
  const web = request('apply', [the.WEB]);
  const loops = (...all: ClusterPicture['loops']) => ({ loops: all });
  const rolling = [the.webPod('a', 'node-1', { version: 'old' }), the.webPod('b', 'node-1', { version: 'new' })];
  const [old, fresh] = ['pods/shop/web-7d9f8c6b5-bbbbb', the.NEW_POD];
  const replaced = (title: string, object = old) =>
    request(
      title,
      [object],
      span(5, 1, 'decide', 'kubelet/node-1', 'stop', object, 11, 12, { did: 'stopped it' }),
      span(6, 1, 'decide', 'kube-scheduler', 'schedule', fresh, 13, 14, { did: 'bound it' }),
    );
  const exec = (code: number) =>
    the.episodeOf('exec', [span(1, 0, 'runtime', 'containerd/node-1', 'exec', old, 0, 1, { code, did: 'ran ls' })]);
  const site = 'websites.lab.example/shop/a';
  const two = loops(the.loop('web', 2, 2), the.loop('api', 1, 1));
  const scenes: Readonly<Record<string, ViewState>> = {
    'no workload of the user': the.stateWith({
      pods: rolling,
      ...loops(the.loop('dns', 0, 1, { namespace: 'kube-system' })),
    }),
    'the same during a lesson': the.stateWith(loops(), { lesson: { place: '', title: '', hidesCauses: false } }),
    'two workloads, at work': the.stateWith(two, { lab: labState({ idle: false }) }),
    'a rollout': the.stateWith({ pods: rolling, ...two }),
    'a rollout that lacks a pod': the.stateWith({ pods: rolling, ...loops(the.loop('web', 1, 2)) }),
    'a rollout while another workload starts': the.stateWith({
      pods: rolling,
      ...loops(the.loop('web', 2, 2), the.loop('api', 1, 2)),
    }),
    'its only pod does not exist yet': the.stateWith({ pods: [], ...loops(the.loop('web', 0, 1)) }),
    'its only pod starts': the.stateWith({
      pods: [the.webPod('a', 'node-1')],
      ...loops(the.loop('web', 0, 1)),
    }),
    'three pods start': the.stateWith(loops(the.loop('web', 2, 3))),
    'a workload is ready': after(web),
    'its pods start, and the request has later effects': after(
      request(
        'apply',
        [the.WEB],
        span(5, 1, 'sync', 'kubelet/node-1', 'sync', fresh, 11, 800),
        span(
          6,
          5,
          'reconcile',
          'horizontal-pod-autoscaler',
          'reconcile',
          'horizontalpodautoscalers/shop/api',
          900,
          5000,
        ),
      ),
    ),
    'a custom object is stored': after(
      request(
        'apply',
        [site],
        span(5, 1, 'serve', 'kube-apiserver', 'create', site, 1, 9, { code: 201, did: 'stored Website a' }),
      ),
      { assumptions: [{ object: site, title: 'Website a', texts: ['No controller is known.'], next: '' }] },
    ),
    'with one pod': after(web, loops(the.loop('web', 1, 1))),
    'with none': after(web, loops(the.loop('web', 0, 0))),
    'just under a minute later': after(web, {}, { timeUs: origin + 60_009_999 }),
    'a minute later': after(web, {}, { timeUs: origin + 60_010_000 }),
    'a minute later, while the request is open': after(
      request('apply', [the.WEB], span(9, 1, 'decide', 'a', 'wait', '', 10, 0, { endUs: -1 })),
      {},
      { timeUs: 1e9 },
    ),
    'after a newer request': after(web, {}, { newest: 2 }),
    'a Job': after(request('apply', ['jobs/shop/a']), loops(the.loop('a', 1, 1, { kind: 'Job' }))),
    'a CronJob': after(
      request('apply', ['cronjobs/shop/a']),
      loops(the.loop('a', 0, 0, { kind: 'CronJob', key: 'a' })),
    ),
    'a dry run': after(request('diff web', [the.WEB], span(9, 0, 'input', 'outside', 'dry-run', the.WEB, 0, 0))),
    'a file with one workload': after(request('apply', ['secrets/shop/a', the.WEB]), two),
    'the same, cut short': after({ ...request('apply', ['secrets/shop/a', the.WEB]), truncated: true }),
    'one object, cut short': after({ ...web, truncated: true }),
    'a file with two workloads': after(request('apply', ['deployments/shop/api', the.WEB]), two),
    'a Service with pods': after(request('apply', ['services/shop/web']), {
      services: [the.service('api', 0), the.service('web', 1)],
    }),
    'a Service without': after(request('apply', ['services/shop/web']), { services: [the.service('web', 0)] }),
    'a Service without an address': after(request('apply', ['services/shop/web']), {
      services: [{ ...the.service('web', 1), type: 'LoadBalancer', externalIp: '' }],
    }),
    'a served Ingress': after(request('apply', ['ingresses/shop/web']), {
      entrance: { object: 'ingresses/shop/web', label: '/', detail: 'web', canOpen: true, request: { path: '/' } },
    }),
    'a workload is scaled': after(request('patch', [`${the.WEB}/scale`])),
    'a pod without a workload starts': after(request('apply', [the.NEW_POD]), {
      pods: [the.webPod('x2kqp', 'node-2', the.starting)],
    }),
    'a deleted pod is replaced': after(replaced('delete Pod')),
    'its replacement starts': after(replaced('delete Pod'), { pods: [the.webPod('x2kqp', 'node-2', the.starting)] }),
    'its replacement is gone': after(replaced('delete Pod'), { pods: [] }),
    'a pod is created': after(replaced('apply Pod')),
    'a node is deleted': after(replaced('delete Node', 'nodes/node-3')),
    'a command succeeds': after(exec(0)),
    'a command fails': after(exec(1)),
    'a step fails with 400': after(
      the.episodeOf('fault', [span(1, 0, 'input', 'outside', 'fault', '', 0, 1, { code: 400, did: 'tried it' })]),
    ),
    'a request without steps': after(the.episodeOf('', [])),
  };
  const story = new Story();
  const lines = Object.entries(scenes).map(([title, state]) => {
    const { icon, tone, text, offer } = outcomeCaption(state);
    return `${title}: [${`${icon} ${tone}`.trim()}] ${text}${offer === undefined ? '' : ` ${JSON.stringify(offer)}`}`;
  });
  story.add('answers', lines);
  await story.matches(import.meta.dirname, 'outcomes');
});

test('names no duration for an action whose last steps are missing', () => {
  const episode = request('apply', [the.WEB], span(5, 1, 'sync', 'kubelet/node-1', 'sync', the.NEW_POD, 11, 800));
  expect(outcomeCaption(after(episode)).text).toContain('after your request');
  expect(outcomeCaption(after({ ...episode, truncated: true })).text).not.toContain('after your request');
});

test('shows no green tick while the last step is waiting', () => {
  const episode = request('apply', ['persistentvolumeclaims/shop/data']);
  const flow = lastStepOf(episode);
  const toneAfter = (name: string) =>
    outcomeCaption({ ...after(episode), flow: { ...flow, steps: flow.steps.map((step) => ({ ...step, name })) } }).tone;
  expect(['Store', 'Waiting'].map(toneAfter)).toEqual(['ok', '']);
});

test('a client that waits comes before all problems, and says why it waits', () => {
  const waits = (lab: Parameters<typeof labState>[0]) =>
    the.stateWith(down('kube-scheduler'), { lab: labState({ waiting: ['GET /a from b from helm'], ...lab }) });
  expect(
    [{ paused: true }, { speed: 0.1 }, { speed: 1 }, { speed: 'max' as const }].map(
      (lab) => captionOf(waits(lab)).text,
    ),
  ).toEqual([
    '**helm** is waiting for a response to GET /a from b. The cluster is paused.',
    '**helm** is waiting for a response to GET /a from b. The cluster is running slowly.',
    'You stopped the **Scheduler**: new pods get no node.',
    'You stopped the **Scheduler**: new pods get no node.',
  ]);
  expect(waitingClients(waits({ paused: true, waiting: ['GET /a'] }))).toEqual([
    { client: 'A client', request: 'GET /a' },
  ]);
  expect([waitingClients({ lab: null }), waitingClients({ lab: undefined })]).toEqual([[], []]);
});

test('problems lead to each other, a solved one gives way to the last, and the trace fills in a missing result', () => {
  const wrote = (id: number, kind: 'decide' | 'runtime', object: string, text: string) =>
    span(id, 1, kind, `part-${id}`, 'mark', object, id, id + 1, { wrote: text });
  const spans = [
    wrote(2, 'decide', 'nodes/node-2', 'a taint'),
    wrote(3, 'decide', 'nodes/node-2', ''),
    wrote(4, 'runtime', 'nodes/node-2', 'an exit'),
    wrote(5, 'decide', '', 'other'),
  ];
  const state = after(request('kill', [the.WEB], ...spans), { ...lost, ...down('kube-scheduler', 'kube-apiserver') });
  const at = (problem: number) => captionOf({ ...state, subject: { kind: 'cluster-now', problem } });
  expect([0, 1, 7].map(at).map(({ problem, wrote: result }) => [problem?.index, result])).toEqual([
    [0, 'A taint.'],
    [1, ''],
    [2, ''],
  ]);
});

test.each([
  [0, 'Work is still pending.'],
  [1, 'A controller is at work.'],
  [2, 'A controller and B controller are at work.'],
  [3, 'A controller, B controller and 1 more are at work.'],
])('with %i open steps the state is: %s', (open, text) => {
  const steps = 'abc'
    .split('')
    .map((name, index) =>
      span(index + 5, 1, 'decide', `${name}-controller`, 'work', '', 1, 2, index < open ? { endUs: -1 } : {}),
    );
  expect(stateText(after(request('apply', [the.WEB], ...steps), {}, { idle: false }))).toBe(text);
});

test('a request is refused from code 400 on, once it has ended, and a retry that succeeds ends the refusal', () => {
  const sent = (id: number, code: number, part = {}) =>
    span(id, 0, 'request', 'kubectl', 'create', the.WEB, id, id + 1, { code, ...part });
  const code = (spans: Episode['spans'], part: Partial<Episode> = {}) =>
    lastRefusal(after(the.episodeOf('', spans, part)))?.code;
  const file = { writes: [] };
  expect([code([sent(1, 400)]), code([sent(1, 399)]), code([sent(1, 400, { endUs: -1 })]), code([])]).toEqual([
    400,
    undefined,
    undefined,
    undefined,
  ]);
  expect([
    code([sent(1, 409), sent(2, 200)], file),
    code([sent(1, 409), sent(2, 200, { object: 'other' })], file),
  ]).toEqual([undefined, 409]);
});

test('etcd says who leads and how many members it can lose', () => {
  const stale = [
    { ...member('etcd-0', 'leader', 9, 1), absence: 'cut off' as const },
    member('etcd-1', 'leader', 3, 1),
    member('etcd-2', 'leader', 4, 1),
  ];
  const leaderless = members(member('etcd-0', 'candidate', 5, 1), member('etcd-1', 'follower', 5, 1));
  const pictures = [
    healthy,
    { ...healthy, etcd: stale, ...status({ voters: 2 }) },
    leaderless,
    members(member('etcd-0', 'candidate', 5, 1)),
    { ...healthy, ...status({ alarms: ['CORRUPT'] }) },
  ];
  expect(pictures.map((picture) => [etcdVerdict(picture), etcdText(picture)])).toEqual([
    ['', '**etcd-1** leads in term 4, and 3 of 3 members are available. etcd can lose 1 member.'],
    ['', '**etcd-2** leads in term 4, and 2 of 2 voting members are available. One failure stops all writes.'],
    ['no leader', '**etcd** has no leader. Writes wait until its members have elected one.'],
    ['', '**etcd** has no leader. Writes wait until its members have elected one.'],
    ['CORRUPT', '**etcd** rejects writes: the alarm CORRUPT is active. Its members have inconsistent data.'],
  ]);
});

test('what needs attention is etcd, nodes, processes, workloads and one pod for each reason, in this order', () => {
  const listed = (rows: Partial<ClusterPicture>) =>
    needsAttention(the.pictureWith(rows)).map(({ name, text }) => `${name}: ${text}`);
  const system = { namespace: 'kube-system' };
  const loops = [
    the.loop('web', 1, 3),
    the.loop('dns', 0, 1, system),
    the.loop('proxy', 0, 1, { ...system, health: 'broken', reason: 'crashes' }),
  ];
  const pods = [
    ...the.webPods(2, 'node-1', the.crashing),
    the.webPod('late', '', { status: 'Pending', dots: ['waiting'] }),
    the.webPod('new', 'node-1', the.starting),
  ];
  expect(listed({ ...the.noQuorum, ...lost, ...down('etcd-0', 'kube-scheduler'), loops, pods })).toEqual([
    'etcd: no quorum',
    'node-2: NotReady, no heartbeat 50 s',
    'etcd-0: down',
    'Scheduler: down',
    'web: 2 to go',
    'proxy: crashes',
    'web-7d9f8c6b5-1p000: exit code 1',
    'web-7d9f8c6b5-late: Pending',
  ]);
  expect(listed({ ...members(member('etcd-0', 'down', 2, 421)), ...down('etcd-0') })).toEqual(['etcd: down']);
  expect(
    listed({ pods: the.webPods(20, 'node-1', the.crashing).map((row) => ({ ...row, reason: row.name })) }),
  ).toHaveLength(16);
  expect(
    overviewText(the.pictureWith({ pods: [pod('done', 'node-1', { status: 'Completed', dots: ['ended'] })] })),
  ).toBe('2 of 2 nodes ready, no pods.');
});

test('an assumed workload gets no green after a scale or a deleted pod', () => {
  const assumptions = [{ object: the.WEB, title: 'Deployment web', texts: ['The image starts.'], next: '' }];
  const pods = the.small.pods.map((row) => ({ ...row, isAssumed: true as const }));
  const episodes = [
    request('scale', [`${the.WEB}/scale`]),
    request(
      'delete Pod old',
      ['pods/shop/old'],
      span(5, 1, 'decide', 'kube-scheduler', 'schedule', the.NEW_POD, 11, 12),
    ),
  ];
  const tones = (rows: Partial<ClusterPicture>) => episodes.map((episode) => outcomeCaption(after(episode, rows)).tone);
  expect([...tones({}), ...tones({ assumptions, pods })]).toEqual(['ok', 'ok', '', '']);
});

test('a result with a caveat shows it, and has no tick', () => {
  const claim = 'persistentvolumeclaims/default/data';
  const stored = span(5, 1, 'serve', 'kube-apiserver', 'create', claim, 1, 9, { code: 201, did: 'stored the claim' });
  const episode = request('apply', [claim], stored);
  const flow = lastStepOf(episode);
  const caveat = 'The claim is still Pending.';
  const steps = flow.steps.map((step) => ({ ...step, caveat }));
  expect(outcomeCaption(after(episode))).toMatchObject({ icon: 'check', tone: 'ok' });
  expect(outcomeCaption({ ...after(episode), flow: { ...flow, steps } })).toMatchObject({
    icon: 'half',
    tone: '',
    caveat,
  });
});

test('a flow that recovered from a failed step shows its verdict, and has no tick', () => {
  const episode = request(
    'apply',
    ['pods/default/live'],
    span(5, 1, 'serve', 'kube-apiserver', 'create', 'pods/default/live', 1, 9, { did: 'stored it' }),
  );
  const flow = lastStepOf(episode);
  const steps = flow.steps.flatMap((step) => [
    { ...step, isFailed: true } as const,
    step,
    { ...step, sentence: ['It runs again.'], isVerdict: true } as const,
  ]);
  expect(outcomeCaption({ ...after(episode), flow: { ...flow, steps } })).toMatchObject({
    icon: 'warning',
    tone: '',
    text: 'It runs again.',
  });
});
