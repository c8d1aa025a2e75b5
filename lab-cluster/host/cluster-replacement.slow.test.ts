// Tests minikube and kind in a terminal of the editor: the question, and what saving and time travel do afterwards.
import { expect, test } from 'vitest';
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

async function openWindow(lists: Map<string, unknown[]>) {
  const write = async (changes: readonly ListChange[]): Promise<void> => {
    for (const { name, from, values } of changes) lists.set(name, [...(lists.get(name) ?? []).slice(0, from), ...values]);
  };
  const folder = { read: async (name: string) => lists.get(name) ?? [], write, close: async () => {} };
  const lab = new HostedLab({ openSaved: storedClusters(async () => folder, { nowMs: () => 0, dateMs: () => 0, after: () => () => {} }) });
  await lab.ask('keep', { dir: 'a', holder: 'tab', afresh: false });
  await lab.ask('start', { workers: 1, timeOfDay: true });
  return { lab, type: await openTerminal(lab) };
}

test('asks before it replaces a used cluster, and the new one can be rewound, replayed and reloaded', async () => {
  const lists = new Map<string, unknown[]>();
  const { lab, type } = await openWindow(lists);
  await type('kubectl create configmap old');
  expect(await type('minikube start --nodes 2')).toContain('with configmap/old.');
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

test('leaves the cluster of a lesson alone, also with --yes', async () => {
  const lab = new HostedLab();
  const lesson = 'title: T\ntasks: [{ title: A, goals: [{ title: B, object: cm/a }], solution: kubectl create cm a }]';
  await lab.ask('startLesson', { folder: { 'lesson.yaml': lesson }, task: 0 });
  const type = await openTerminal(lab);
  for (const line of ['minikube start --yes', 'kind create cluster --yes'])
    expect(await type(line)).toContain('the lesson needs its cluster');
  expect(await type('minikube stop --all; minikube delete --all --yes; kubectl create cm a')).toContain('configmap/a created');
  expect(lab.events('lesson').at(-1)?.state?.tasks[0]?.status).toBe('done');
}, 60_000);
