// Tests breakpoints, call stacks and searches on the history of one small rollout. Only the set-up changes the cluster.
import { beforeAll, describe, expect, test } from 'vitest';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ScriptRunner } from '../computer/script-runner.ts';
import { readBreakpoint } from './breakpoint.ts';
import { framesOfNewestStep, framesOfWrite } from './frames.ts';
import { finishFrames, lastWrite, revisionOfValue } from './search.ts';
import { isWriter, type Write, writesSince } from './write.ts';

let cluster: Cluster;
let writes: readonly Write[];

beforeAll(() => {
  cluster = bootedCluster({ workers: 1 });
  const start = cluster.revision;
  new ScriptRunner(cluster).run(`
    kubectl create configmap web-one --from-literal=color=red
    kubectl create configmap web-two -n kube-public
    kubectl label configmap web-one a.b/c=d
    kubectl patch configmap web-one -p 'data: {color: dark blue}'
    kubectl annotate configmap web-one note=a
    kubectl delete configmap web-two -n kube-public
    kubectl create deployment shop --image=nginx
    sleep 800`);
  writes = writesSince(cluster, start);
});

const withoutHashes = (text: string): string =>
  text.replace(/shop-\w+-\w+/, 'shop-POD').replace(/shop-[a-z\d]+/, 'shop-SET');

function hitsOf(text: string): readonly Write[] {
  const breakpoint = readBreakpoint(text, cluster);
  if (typeof breakpoint === 'string') throw new Error(breakpoint);
  return writes.filter(breakpoint);
}

function firstHit(text: string): Write {
  const [write] = hitsOf(text);
  if (write === undefined) throw new Error(`no write hits ${text}`);
  return write;
}

describe('a breakpoint', () => {
  // The numbers count the six commands for ConfigMaps.
  test.each([
    ['change configmap', [1, 2, 3, 4, 5, 6]],
    ['  change cm/web-two  ', [2, 6]],
    ['change cm/web', []],
    ['change cm/default/*', [1, 3, 4, 5]],
    ['change cm/*-one', [1, 3, 4, 5]],
    ['change cm/w*-*o', [2, 6]],
    ['change cm/w*x*o', []],
    ['change cm/eb*', []],
    ['change cm/web-*two', [2, 6]],
    ['change cm/web-t*two', []],
    ['change cm/*two*o', []],
    ['change secret/web-one', []],
    ['change cm data.color', [1, 4]],
    ['change cm data.color = red', [1]],
    ['change cm data.color == "dark blue"', [4]],
    ['change cm data.color=*', [1]],
    ['change cm metadata.labels["a.b/c"]', [3]],
  ])('"%s" stops at the writes %j', (text, numbers) => {
    const all = writes.filter(({ plural }) => plural === 'configmaps');
    expect(hitsOf(text).map((write) => all.indexOf(write) + 1)).toEqual(numbers);
  });

  test.each([
    ['event scheduled', ['Scheduled']],
    ['event Pull* pod/shop-*', ['Pulling', 'Pulled']],
    ['event * deployment/default/shop', ['ScalingReplicaSet']],
    ['event * deployment/kube-public/shop', []],
    ['event Scheduled node', []],
  ])('"%s" stops at the events %j', (text, reasons) => {
    expect(hitsOf(text).map(({ after }) => (after as { reason?: string }).reason)).toEqual(reasons);
  });

  test.each([
    ['write kubectl', ['configmaps', 'deployments']],
    ['write deployment-controller', ['deployments', 'events', 'replicasets']],
    ['write kube-controller-manager', ['deployments', 'events', 'pods', 'replicasets']],
    ['write kube-scheduler', ['events', 'pods']],
    ['write kubelet', ['events', 'nodes', 'pods']],
    ['write kubelet/node-1', ['events', 'nodes', 'pods']],
    ['write service-controller', []],
  ])('"%s" stops at writes of %j, and never at a Lease', (text, plurals) => {
    expect([...new Set(hitsOf(text).map(({ plural }) => plural))].sort()).toEqual(plurals);
  });

  test('a process stands for its parts only on its own machine', () => {
    const { sender } = firstHit('write deployment-controller');
    const names = [
      `kube-controller-manager/${sender?.host}`,
      'kube-controller-manager/other',
      'cloud-controller-manager',
      'constructor',
    ];
    expect(names.map((name) => isWriter(name, sender))).toEqual([true, false, false, false]);
    expect(isWriter('kubectl', undefined)).toBe(false);
  });

  const FORMS =
    'a breakpoint has the form "event REASON [OBJECT]", "change OBJECT [FIELD [= VALUE]]" or "write COMPONENT"';
  const NO_FIELD =
    'is not a field. Examples are spec.replicas, status.conditions[type=Ready].status and metadata.labels["a.b/c"]';

  test.each([
    ...['', 'stop pod', 'event', 'event Killing pod web', 'change', 'write', 'write kubelet now'].map((text) => [
      text,
      FORMS,
    ]),
    [
      'write kube',
      'no component is named kube. Examples are kube-scheduler, deployment-controller, kubelet/node-1 and kubectl',
    ],
    ['change pud/web', 'the cluster has no kind pud. Name an object like pod/web or pods/default/web-*'],
    ['change pod/a/b/c', 'pod/a/b/c must have the form pod/NAME or pod/NAMESPACE/NAME'],
    ['event Killing pod/', 'pod/ must have the form pod/NAME or pod/NAMESPACE/NAME'],
    ['change node/a/b', 'node/a/b must have the form node/NAME'],
    ['change pod spec.nodeName > a', `spec.nodeName > a ${NO_FIELD}`],
    ['change pod = a', `= a ${NO_FIELD}`],
    ['change pod/web spec.node.name', 'a Pod has no field spec.node'],
    ['change pod status.conditions[type=Ready].state', 'a Pod has no field status.conditions.0.state'],
  ])('"%s" is rejected', (text, problem) => {
    expect(readBreakpoint(text, cluster)).toBe(problem);
  });
});

describe('the call stack', () => {
  const titlesOf = (text: string): readonly string[] =>
    framesOfWrite(cluster, firstHit(text)).map(({ title }) => withoutHashes(title).replace(/ \(revision \d+\)$/, ''));

  test('of a binding leads through the controllers to the command of the user', () => {
    expect(titlesOf('change pod spec.nodeName')).toEqual([
      'Scheduler changed Pod shop-POD',
      'Scheduler: schedule Pod shop-POD',
      'ReplicaSet controller created Pod shop-POD',
      'ReplicaSet controller: reconcile ReplicaSet shop-SET',
      'Deployment controller created ReplicaSet shop-SET',
      'Deployment controller: reconcile Deployment shop',
      'You created Deployment shop',
      'You: create Deployment shop',
    ]);
  });

  test('begins with the write, its changed fields and the object after it', () => {
    const write = firstHit('change cm data.color = dark blue');
    expect(framesOfWrite(cluster, write)[0]).toMatchObject({
      title: `You changed ConfigMap web-one (revision ${write.revision})`,
      component: 'You',
      timeUs: cluster.nowUs,
      name: 'configmaps/default/web-one',
      object: { data: { color: 'dark blue' } },
      changes: [{ path: 'data.color' }],
      isEnded: true,
    });
  });

  test('of a deletion shows the object as it was', () => {
    const [frame] = hitsOf('change cm/web-two')
      .slice(1)
      .flatMap((write) => framesOfWrite(cluster, write));
    expect(frame).toMatchObject({
      title: expect.stringMatching(/^You deleted ConfigMap .*web-two/),
      object: { metadata: { name: 'web-two' } },
    });
  });

  test('shows for a step the object that it saw, and shares its texts with its write', () => {
    const [write, step] = framesOfWrite(cluster, firstHit('change pod spec.nodeName'));
    expect(step).toMatchObject({
      name: write?.name,
      step: write?.step,
      decided: write?.decided,
      changes: [],
      object: { kind: 'Pod' },
    });
    expect(step?.decided).toContain('node-1');
    expect(step?.object).not.toHaveProperty('spec.nodeName');
  });

  test('of an idle cluster is that of its last heartbeat', () => {
    expect(cluster.nowUs - (framesOfNewestStep(cluster)[0]?.timeUs ?? 0)).toBeLessThan(10_000_000);
  });

  test('gets the texts of an unfinished step from a run that goes on', () => {
    const own = bootedCluster({ workers: 1 });
    const template = { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'web', image: 'nginx' }] } };
    const body = { metadata: { name: 'web' }, spec: { selector: { matchLabels: { app: 'web' } }, template } };
    const start = own.revision;
    own.apply({ type: 'api', request: { method: 'POST', path: '/apis/apps/v1/namespaces/default/deployments', body } });
    expect(framesOfNewestStep(own).at(-1)).toMatchObject({ name: 'deployments/default/web', object: undefined });
    const created = (): Write | undefined => writesSince(own, start).find(({ plural }) => plural === 'replicasets');
    while (created() === undefined) own.step();
    const frames = framesOfWrite(own, created() as Write);
    const startUs = own.nowUs;
    const finished = finishFrames(own, frames);
    expect(frames[0]).toMatchObject({ isEnded: false, wrote: '' });
    expect(finished[0]).toMatchObject({
      title: frames[0]?.title,
      isEnded: false,
      wrote: expect.stringContaining('ReplicaSet'),
    });
    expect(finished.filter(({ isEnded }) => isEnded)).toEqual(frames.filter(({ isEnded }) => isEnded));
    expect(own.nowUs - startUs).toBeLessThan(100_000);
  });
});

describe('a search', () => {
  test('finds the newest wanted write between two revisions, without these, also far back', () => {
    const [first = 0, second = 0, third = 0] = hitsOf('change configmap').map(({ revision }) => revision);
    const find = (after: number, before: number): number | undefined =>
      lastWrite(cluster, after, before, ({ revision }) => [first, second, third].includes(revision))?.revision;
    expect(cluster.revision - third).toBeGreaterThan(256);
    expect([find(0, cluster.revision), find(0, third), find(first, second), find(second - 1, second + 1)]).toEqual([
      third,
      second,
      undefined,
      second,
    ]);
    expect([255, 256, 257, 258].map((distance) => find(0, third + distance))).toEqual([third, third, third, third]);
  });

  test.each([
    ['data.color', 'change cm data.color = dark blue'],
    ['metadata.name', 'change cm/web-one'],
    ['', 'change cm metadata.annotations'],
  ])('finds the write that gave the field "%s" its value', (field, breakpoint) => {
    expect(revisionOfValue(cluster, 'configmaps/default/web-one', field)).toBe(firstHit(breakpoint).revision);
  });

  test.each([
    ['configmaps/default/none', '', 'the cluster has never had ConfigMap none'],
    ['configmaps/default/web-one', 'data.size', 'ConfigMap web-one has never had a value in data.size'],
    ['configmaps/default/web-one', 'data = 1', 'data = 1 is not a field.'],
  ])('fails for %s "%s"', (object, field, message) => {
    expect(() => revisionOfValue(cluster, object, field)).toThrow(message);
  });
});
