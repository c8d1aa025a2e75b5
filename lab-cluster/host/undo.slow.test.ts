// Tests which change Undo takes back, and that Redo brings it back, also across reloads.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { TypedLab } from '../testing/sessions/typed-lab.ts';
import { Keeper } from './keeper.ts';
import { openSavedFolder } from './node/disk/saved-folder.ts';

const WEB = `kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80
  kubectl rollout status deployment/web; sleep 1`;
const NAMES = 'kubectl get configmaps -o name | grep -v root-ca | xargs echo';
const LESSON = `title: T
start: kubectl create configmap given
tasks: [{ title: T, goals: [{ title: G, object: configmap/done }], solution: kubectl create configmap done }]`;

const startLesson = (lab: TypedLab) => lab.call('startLesson', { folder: { 'lesson.yaml': LESSON } });
const undo = async (lab: TypedLab) => (await lab.call('undo', null)).title;
const redo = async (lab: TypedLab) => (await lab.call('redo', null)).redone?.title;
const create = (lab: TypedLab, name: string) => lab.type(`sleep 1; kubectl create configmap ${name}; sleep 2`);

/** Each call reloads the window. */
function windows(start = (lab: TypedLab): Promise<unknown> => lab.call('start', { workers: 2, paused: true })) {
  const dir = mkdtempSync(path.join(tmpdir(), 'kubelab-undo-'));
  let open: TypedLab | undefined;
  onTestFinished(async () => {
    await open?.call('unkeep', null);
    rmSync(dir, { recursive: true, force: true });
  });
  return async (): Promise<TypedLab> => {
    await open?.call('unkeep', null);
    open = new TypedLab({
      openSaved: (request, report) => Promise.resolve(openSavedFolder({ ...request, dir }, report)),
    });
    await open.call('keep', { dir: 'cluster', holder: 'window' });
    await start(open);
    return open;
  };
}

test.each([
  'kubectl get pods; kubectl logs deploy/web',
  'kubectl exec deploy/web -- curl -s web',
  'kubectl run probe --rm -i --restart=Never --image=busybox:1.36 -- wget -qO- web',
  'kubelab packet service/web || true',
  'kubectl create configmap b --dry-run=server',
  'kubectl create configmap a || true',
  'kubectl auth can-i get pods',
])('Undo passes over %s', async (command) => {
  const lab = await TypedLab.start();
  lab.type(WEB);
  create(lab, 'a');
  lab.type(command);
  expect(await undo(lab)).toBe('create ConfigMap a');
  expect(lab.type(NAMES)).toBe('');
  expect(lab.cluster.objectAt('services/default/web')).toBeDefined();
});

test('Undo and Redo walk through the changes', async () => {
  const lab = await TypedLab.start();
  create(lab, 'a');
  create(lab, 'b');
  expect(await redo(lab)).toBeUndefined();
  expect(await undo(lab)).toBe('create ConfigMap b');
  expect(await undo(lab)).toBe('create ConfigMap a');
  expect(await undo(lab)).toBeUndefined();
  expect(lab.state?.redo).toBe('create ConfigMap a');
  expect(await redo(lab)).toBe('create ConfigMap a');
  expect(lab.type(NAMES)).toBe('configmap/a');
  expect(await redo(lab)).toBe('create ConfigMap b');
  expect(lab.type(NAMES)).toBe('configmap/a configmap/b');
  expect(lab.state?.redo).toBeUndefined();
});

test('Redo never takes a newer change back, and a bookmark keeps what was undone', async () => {
  const lab = await TypedLab.start();
  create(lab, 'a');
  await undo(lab);
  create(lab, 'b');
  expect(await redo(lab)).toBeUndefined();
  expect(lab.type(NAMES)).toBe('configmap/b');
  expect(lab.bookmarks.map(({ name }) => name)).toEqual(['Before undo 1']);
});

test('Undo reaches the changes before two reloads, and Redo works after a third', async () => {
  const reload = windows();
  const first = await reload();
  create(first, 'a');
  create(first, 'b');
  (await reload()).type('kubectl get pods; sleep 5');
  const third = await reload();
  expect(await undo(third)).toBe('create ConfigMap b');
  expect(third.type(NAMES)).toBe('configmap/a');
  const fourth = await reload();
  expect(fourth.state?.redo).toBe('create ConfigMap b');
  expect(await redo(fourth)).toBe('create ConfigMap b');
  expect(fourth.type(NAMES)).toBe('configmap/a configmap/b');
});

test('a fault that a reload has set again is not taken for a newer change', async () => {
  const reload = windows();
  const first = await reload();
  first.type('kubelab fault apply switch-off node-2');
  create(first, 'a');
  const second = await reload();
  create(second, 'b');
  expect(await undo(second)).toBe('create ConfigMap b');
  expect(await undo(second)).toBe('create ConfigMap a');
  expect(second.cluster.faults.active).toHaveLength(1);
});

test.each([
  ['kubelab fault backup', /etcd/],
  [
    'docker pull nginx:1.27; docker tag nginx:1.27 registry.lab.example/public/a:1; docker push registry.lab.example/public/a:1',
    /^push /,
  ],
  ["kubectl exec deploy/web -- sh -c 'rm /usr/share/nginx/html/index.html; curl -s web'", /web/],
])('%s is a change of its own', async (command, title) => {
  const lab = await TypedLab.start();
  lab.type(WEB);
  create(lab, 'a');
  lab.type(command);
  expect(await undo(lab)).toMatch(title);
  expect(lab.type(NAMES)).toBe('configmap/a');
});

test('Redo keeps the timeline that it leaves, and many Undos push out no other bookmark', async () => {
  const lab = await TypedLab.start({ workers: 1 });
  const { left } = await lab.call('fork', { timeUs: lab.cluster.nowUs });
  create(lab, 'a');
  for (let round = 0; round < 31; round++) {
    await undo(lab);
    lab.wait(round + 1);
    await redo(lab);
  }
  expect(lab.bookmarks.filter(({ name }) => name.startsWith('Before redo')).length).toBeGreaterThan(5);
  expect(lab.bookmarks.map(({ id }) => id)).toContain(left?.id);
});

test.each(['undo', 'undoInLesson'] as const)(
  'in a lesson, %s passes over a curl, and keeps the set-up',
  async (method) => {
    const lab = new TypedLab();
    await startLesson(lab);
    lab.type(WEB);
    create(lab, 'a');
    lab.type('kubectl exec deploy/web -- curl -s web');
    await lab.call(method, null);
    expect(lab.type(NAMES)).toBe('configmap/given');
    for (let round = 0; round < 3; round++) await lab.call(method, null);
    expect(lab.cluster.objectAt('deployments/default/web')).toBeUndefined();
    expect(lab.type(NAMES)).toBe('configmap/given');
  },
);

test('in a lesson, there is no Redo, and Undo stops at a reload', async () => {
  const reload = windows(startLesson);
  const first = await reload();
  create(first, 'a');
  create(first, 'b');
  expect(await undo(first)).toBe('create ConfigMap b');
  expect(await redo(first)).toBeUndefined();
  const second = await reload();
  expect(await undo(second)).toBeUndefined();
  expect(second.type(NAMES)).toBe('configmap/a configmap/given');
});

test('after Undo, the commands that prepared a lesson are still not among the actions', async () => {
  const lab = await windows(startLesson)();
  create(lab, 'a');
  create(lab, 'b');
  await undo(lab);
  const titles = lab.cluster.actions(10).map(({ title }) => title);
  expect(titles.filter((title) => title.includes('ConfigMap'))).toEqual(['create ConfigMap a']);
});

test('the faults of a cluster that an earlier release has continued are no changes', async () => {
  const reload = windows();
  const first = await reload();
  first.type('kubelab fault apply switch-off node-2');
  create(first, 'a');
  const second = await reload();
  second.wait(5);
  // Those releases didn't note with which inputs a cluster has started.
  second.host.lab.feature(Keeper).memos.delete('boots');
  const third = await reload();
  expect(await undo(third)).toBe('create ConfigMap a');
  expect(third.cluster.faults.active).toHaveLength(1);
});

test('with a full log, Undo says that it cannot go back, and takes back no older change', async () => {
  const lab = await TypedLab.start({}, { historyLimits: { inputLimit: { count: 3, bytes: 1e9 } } });
  for (const name of ['a', 'b', 'c', 'd', 'e']) create(lab, name);
  await expect(undo(lab)).rejects.toThrow('the cluster logged only its first 3 inputs');
  expect(lab.type(NAMES)).toBe('configmap/a configmap/b configmap/c configmap/d configmap/e');
});

test('Redo still works after a reload that has kept the history', async () => {
  const reload = windows((lab) => lab.call('start', { workers: 2, paused: true, withHistory: true }));
  const first = await reload();
  create(first, 'a');
  await undo(first);
  const second = await reload();
  expect(await redo(second)).toBe('create ConfigMap a');
  expect(second.type(NAMES)).toBe('configmap/a');
});
