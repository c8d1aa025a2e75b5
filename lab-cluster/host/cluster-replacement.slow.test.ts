// Tests minikube and kind in a terminal of the editor: the question, and what saving and time travel do afterwards.
import { expect, test } from 'vitest';
import { diagramWithoutCauses } from '../explain/symptoms/diagram.ts';
import type { KubeObject } from '../api/shared/object/object.ts';
import type { NodeSize } from '../components/node/node-size.ts';
import { createApplication } from '../manifests/application/application.ts';
import { diagramOf } from '../manifests/application/diagram/diagram.ts';
import { objectsBeside } from '../manifests/validation/warnings/cluster-objects.ts';
import { HostedLab } from '../testing/fixtures/hosted-lab.ts';
import type { ListChange } from './stored/record-folder.ts';
import { storedClusters } from './stored/stored-cluster.ts';

/** Returns a function that types keys, and resolves with the output up to the next prompt or question. */
async function openTerminal(lab: HostedLab): Promise<(text: string) => Promise<string>> {
  let seen = 0;
  await lab.call('openTerminal', { terminal: 1, columns: 300, rows: 24, history: [] }, 100);
  return async (text) => {
    let output = '';
    await lab.call('typeInTerminal', { terminal: 1, text: `${text}\r` });
    for (let round = 0, isDone = false; round < 300 && !isDone; round++) {
      await lab.platform.advance(200);
      for (const { change } of lab.events('terminal').slice(seen)) {
        seen++;
        if (change.type === 'output') output += change.text;
        isDone ||= change.type === 'line' || output.endsWith('[y/N] ');
      }
    }
    return output;
  };
}

async function openWindow(lists: Map<string, unknown[]>, size: NodeSize = {}) {
  const write = async (changes: readonly ListChange[]): Promise<void> => {
    for (const { name, from, values } of changes)
      lists.set(name, [...(lists.get(name) ?? []).slice(0, from), ...values]);
  };
  const folder = { read: async (name: string) => lists.get(name) ?? [], write, close: async () => {} };
  const lab = new HostedLab({
    openSaved: storedClusters(async () => folder, { nowMs: () => 0, dateMs: () => 0, after: () => () => {} }),
  });
  await lab.ask('keep', { dir: 'a', holder: 'tab', afresh: false });
  await lab.ask('start', { workers: 1, timeOfDay: true, ...size });
  return { lab, type: await openTerminal(lab) };
}

test('asks before it replaces a used cluster, and the new one can be rewound, replayed and reloaded', async () => {
  const lists = new Map<string, unknown[]>();
  const { lab, type } = await openWindow(lists);
  await type('kubectl create configmap old');
  expect(await type('minikube start & wait')).toContain('A background job cannot ask');
  for (const line of ['echo | kind create cluster | cat', 'bash -c "timeout 99 minikube start"']) {
    expect(await type(line)).toContain('[y/N]');
    await type('n');
  }
  expect(await type('minikube start --nodes 2')).toContain('including configmap/old.');
  expect(await type('')).toContain('The cluster has not changed');
  expect(await type('minikube start --nodes 2 < /dev/null\rkubectl create configmap kept')).toContain('[y/N]');
  expect(await type('y')).toContain('runs on minikube and minikube-m02');
  await type('kubectl create service loadbalancer web --tcp=80; minikube tunnel & sleep 2');
  await type('curl localhost; kill %1; sleep 1');
  await lab.platform.advance(5000);
  await type('true');
  const { revision } = lab.state;
  await type('kubectl create configmap undone');
  await lab.ask('rewind', { revision });
  const { text } = await lab.ask('saveSessionFile', null);
  expect(await lab.ask('openSessionFile', { text })).toMatchObject({ outcome: 'replayed' });
  await type('minikube stop');
  await lab.ask('unkeep', null);

  const next = await openWindow(lists);
  expect(await next.type('minikube start')).toContain('Starting 2 stopped nodes');
  const names = await next.type('kubectl get nodes,cm -o name');
  expect(names.match(/(?<=node\/|configmap\/)\S+/g)).toEqual(['minikube', 'minikube-m02', 'kept', 'kube-root-ca.crt']);
  const { id = 0 } = next.lab.state.past?.bookmarks.find(({ name }) => name === 'Before new cluster 1') ?? {};
  await next.lab.ask('goToBookmark', { id });
  expect(await next.type('kubectl get nodes,cm -o name')).toMatch(/node\/node-1.*configmap\/old/s);
}, 120_000);

test.each([
  ['the settings', { nodeCpus: 2, nodeMemoryGi: 2.5 }, 'true'],
  ['minikube', {}, 'minikube start --yes --cpus 2 --memory 2560'],
])(
  'the size of nodes from %s comes back with a reload, a link and a session file',
  async (_, size, start) => {
    const lists = new Map<string, unknown[]>();
    const author = await openWindow(lists, size);
    await author.type(start);
    const { fragment } = await author.lab.ask('makeLink', { files: {}, commands: [] });
    const { text } = await author.lab.ask('saveSessionFile', null);
    await author.lab.ask('unkeep', null);
    const expectSize = async (window: Awaited<ReturnType<typeof openWindow>>): Promise<void> => {
      await window.lab.ask('resume', null);
      expect(await window.type('kubectl get nodes -o jsonpath={..capacity}')).toMatch(/"cpu":"2".*"memory":"2560Mi"/);
    };
    await expectSize(await openWindow(lists));
    const [linked, shared] = [await openWindow(new Map()), await openWindow(new Map())];
    expect(await linked.lab.ask('openLink', { address: fragment })).toEqual({ type: 'replayed' });
    await expectSize(linked);
    expect(await shared.lab.ask('openSessionFile', { text })).toMatchObject({ outcome: 'replayed' });
    await expectSize(shared);
  },
  120_000,
);

test('leaves the cluster of a lesson alone, also with --yes', async () => {
  const lab = new HostedLab();
  const lesson = 'title: T\ntasks: [{ title: A, goals: [{ title: B, object: cm/a }], solution: kubectl create cm a }]';
  await lab.ask('startLesson', { folder: { 'lesson.yaml': lesson }, task: 0 });
  const type = await openTerminal(lab);
  for (const line of ['minikube start --yes', 'kind create cluster --yes'])
    expect(await type(line)).toContain('the lesson needs its cluster');
  expect(await type('minikube stop --all; minikube delete --all --yes; kubectl create cm a')).toContain(
    'configmap/a created',
  );
  expect(lab.events('lesson').at(-1)?.state?.tasks[0]?.status).toBe('done');
}, 60_000);

test.each([
  ['minikube start', 'minikube', 'minikube status', 'apiserver: Running'],
  ['kind create cluster --name shop', 'kind-shop', 'kind get nodes --name shop', 'shop-control-plane'],
])(
  'another user opens a link and a session file that were made after "%s"',
  async (start, context, status, expected) => {
    const author = await openWindow(new Map());
    await author.type(`${start}; kubectl create deployment web --image=nginx; kubectl rollout status deployment web`);
    const { fragment } = await author.lab.ask('makeLink', { files: {}, commands: [start] });
    const { text } = await author.lab.ask('saveSessionFile', null);
    for (const isLink of [true, false]) {
      const lab = new HostedLab();
      await lab.ask('start', { workers: 1 });
      const type = await openTerminal(lab);
      if (isLink) expect(await lab.ask('openLink', { address: fragment })).toEqual({ type: 'replayed' });
      else expect(await lab.ask('openSessionFile', { text })).toMatchObject({ outcome: 'replayed' });
      await lab.ask('resume', null);
      expect(await type(status)).toContain(expected);
      expect(await type(`kubectl --context ${context} get deployment web`)).toContain('1/1');
    }
  },
  120_000,
);

test.each([
  ['', true],
  ['--cni=calico', false],
])(
  'says whether the cluster of "minikube start %s" ignores a NetworkPolicy',
  async (flag, isIgnored) => {
    const { lab, type } = await openWindow(new Map());
    const policy = {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: 'closed' },
      spec: { podSelector: {} },
    };
    await type(`minikube start ${flag}; kubectl run web --image=nginx`);
    for (const line of [`echo '${JSON.stringify(policy)}' | kubectl apply -f -`, 'kubelab why netpol/closed'])
      expect((await type(line)).includes('does not enforce'), line).toBe(isIgnored);
    expect(await type('sleep 5; kubelab why pod/web')).not.toContain('may fail');
    const objects = JSON.parse((await lab.ask('objectsAround', {})).objects ?? '') as KubeObject[];
    const own = objects.filter(({ metadata }) => metadata.name === 'closed' || metadata.name === 'web');
    const model = createApplication({
      scope: 'files',
      objects: [...own, ...objectsBeside({ objects, namespace: 'default' }, own, [])],
    });
    expect(own.flatMap((object) => model.mistakesOf(object)).map(({ name }) => name)).toEqual(
      isIgnored ? ['policy-not-enforced'] : [],
    );
    const live = createApplication({ scope: 'cluster', objects });
    expect(JSON.stringify(diagramWithoutCauses(diagramOf(live)))).not.toContain('not enforced');
    expect(JSON.stringify(diagramOf(live))).toContain(isIgnored ? '"not enforced"' : '"no calls in"');
  },
  60_000,
);
