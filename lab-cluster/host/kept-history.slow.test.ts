// Tests that a saved cluster continues with its whole past after a reload, and when it restarts instead.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readImageText } from '../components/node/images/image-file.ts';
import { RELEASE } from '../index.ts';
import { TypedLab } from '../testing/sessions/typed-lab.ts';
import { MAX_EVENTS } from './kept-history.ts';
import { openSavedFolder } from './node/disk/saved-folder.ts';
import { decodeLine, encodeLine } from './node/disk/state-format.ts';
import type { LabMethods } from './protocol.ts';

const WEB = `kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80
  kubectl rollout status deployment/web; sleep 1`;
const NAMES = 'kubectl get configmaps -o name | grep -v root-ca | xargs echo';
const YEAR_MS = 365 * 24 * 3600 * 1000;

const create = (lab: TypedLab, name: string) => lab.type(`sleep 1; kubectl create configmap ${name}; sleep 2`);
const reasonOf = (lab: TypedLab) => lab.state?.past?.restart?.reason;

function savedWindow() {
  const dir = mkdtempSync(path.join(tmpdir(), 'kubelab-history-'));
  let open: TypedLab | undefined;
  const close = async (): Promise<unknown> => open?.call('unkeep', null);
  onTestFinished(async () => {
    await close();
    rmSync(dir, { recursive: true, force: true });
  });
  const begin = async (dateMs = 0): Promise<TypedLab> => {
    await close();
    open = new TypedLab({
      openSaved: (request, report) => Promise.resolve(openSavedFolder({ ...request, dir }, report)),
    });
    Object.assign(open.host.lab, { platform: { ...open.host.lab.platform, dateMs: () => dateMs } });
    await open.call('keep', { dir: 'cluster', holder: 'window' });
    return open;
  };
  const reload = async (options: LabMethods['start']['params'] = {}, dateMs = 0): Promise<TypedLab> => {
    const lab = await begin(dateMs);
    await lab.call('start', { workers: 2, paused: true, withHistory: true, ...options });
    return lab;
  };
  /** Closes the window, and changes the files of its past whose names match. */
  const editPast = async (names: RegExp, edit: (text: string) => string): Promise<void> => {
    await close();
    const files = readdirSync(path.join(dir, 'past')).filter((name) => names.test(name));
    for (const file of files.map((name) => path.join(dir, 'past', name)))
      writeFileSync(file, edit(readFileSync(file, 'utf8')));
  };
  return { begin, reload, editPast, stateFile: path.join(dir, 'state.jsonl'), close };
}

async function pastOf(lab: TypedLab) {
  const { newestEpisode, traceHash, nowUs } = lab.cluster;
  const [flow, actions] = [await lab.call('flow', { root: newestEpisode }), await lab.call('actions', { limit: 9 })];
  return { traceHash, nowUs, flow, actions, timeline: await lab.call('timeline', {}), past: lab.state?.past };
}

test('after each reload, the cluster has the same actions, steps, timeline and bookmarks', async () => {
  const { reload } = savedWindow();
  let lab = await reload();
  lab.type(WEB);
  await lab.call('addBookmark', { name: 'web runs' });
  for (const line of ['kubelab fault apply switch-off node-2', 'kubectl scale deployment web --replicas=2']) {
    lab.type(`${line}; sleep 3`);
    const before = await pastOf(lab);
    lab = await reload();
    expect(await pastOf(lab)).toEqual(before);
  }
  expect(lab.cluster.faults.active).toHaveLength(1);
  expect(lab.bookmarks).toMatchObject([{ name: 'web runs', isHere: true }]);
});

test('the path of a request and the film of the traffic can be asked for again after a reload', async () => {
  const { reload } = savedWindow();
  const first = await reload();
  first.type(`${WEB}; kubectl exec deploy/web -- curl -s web; sleep 1`);
  const [{ startUs, endUs } = { startUs: 0, endUs: 0 }] = first.cluster.parts.packets.requests.records.ofUsers.map(
    ({ first: { request } }) => ({ startUs: request.startUs, endUs: request.result?.endUs ?? 0 }),
  );
  const [walk, film] = [await first.call('filmedRequest', { startUs, endUs }), await first.call('trafficFilm', {})];
  const toUs = first.cluster.nowUs;
  first.type('kubectl exec deploy/web -- curl -s web; sleep 90');
  const second = await reload();
  const again = await second.call('shownRequest', { span: walk?.span ?? 0, startUs: walk?.flow?.startUs ?? 0 });
  expect([again?.span, again?.flow?.headline]).toEqual([expect.any(Number), walk?.flow?.headline]);
  expect(film).toBeDefined();
  expect(await second.call('trafficFilm', { toUs })).toEqual(film);
});

test('a What if gives the same result after a reload, although the cluster has moved on', async () => {
  const { reload } = savedWindow();
  const first = await reload();
  first.type(WEB);
  const text = first.type('kubectl create deployment web --image=nginx:1.28 --dry-run=client -o yaml');
  const question = { files: [{ name: 'web.yaml', text }], namespace: 'default' };
  const resultIn = async (lab: TypedLab) => {
    let state = await lab.call('continueWhatIf', null);
    while (state.stage === 'running') state = await lab.call('continueWhatIf', null);
    return 'comparison' in state ? state.comparison : undefined;
  };
  const { start } = await first.call('beginWhatIfEdit', { question });
  const before = await resultIn(first);
  first.type('sleep 47');
  const second = await reload();
  expect(await second.call('beginWhatIfEdit', { question, ...(start && { start }) })).toMatchObject({ start });
  expect(before).toBeDefined();
  expect(await resultIn(second)).toEqual(before);
});

test('a container keeps its own files across a reload', async () => {
  const { reload } = savedWindow();
  (await reload()).type(`${WEB}; kubectl exec deploy/web -- sh -c 'echo kept > /note'`);
  expect((await reload()).type('kubectl exec deploy/web -- cat /note')).toBe('kept');
});

test('a reload keeps the number of the timeline, and Undo goes on from there', async () => {
  const { reload } = savedWindow();
  const first = await reload();
  for (const name of ['a', 'b']) create(first, name);
  await first.call('undo', null);
  const second = await reload();
  expect(second.state?.past?.timeline).toBe(1);
  expect((await second.call('undo', null)).title).toBe('create ConfigMap a');
  expect([second.type(NAMES), second.state?.past?.timeline]).toEqual(['', 2]);
});

test('a log that is ahead of the saved state is replayed only up to that state, and a bookmark keeps the rest', async () => {
  const { reload, close, stateFile } = savedWindow();
  create(await reload(), 'a');
  await close();
  const earlier = readFileSync(stateFile);
  create(await reload(), 'b');
  await close();
  writeFileSync(stateFile, earlier);
  const lab = await reload();
  expect([reasonOf(lab), lab.type(NAMES)]).toEqual([undefined, 'configmap/a']);
  await lab.call('goToBookmark', { id: lab.bookmarks[0]?.id ?? 0 });
  expect(lab.type(NAMES)).toBe('configmap/a configmap/b');
});

test('a history that is too long restarts, and the next reload keeps what came after that', async () => {
  const { reload } = savedWindow();
  const first = await reload();
  create(first, 'a');
  while (first.cluster.eventCount <= MAX_EVENTS) first.wait(60);
  const second = await reload();
  expect(second.state?.past?.restart).toEqual({ atUs: first.cluster.nowUs, reason: 'too-long' });
  expect(second.bookmarks.map(({ name }) => name)).toEqual(['Before restart 1']);
  create(second, 'b');
  const { newestEpisode } = second.cluster;
  const third = await reload();
  expect([reasonOf(third), third.cluster.newestEpisode]).toEqual([undefined, newestEpisode]);
  expect(third.type(NAMES)).toBe('configmap/a configmap/b');
});

test('a window that closes during its start leaves the history for the next one', async () => {
  const { reload, begin } = savedWindow();
  const first = await reload();
  create(first, 'a');
  const before = await pastOf(first);
  const second = await begin();
  const start = second.call('start', { workers: 2, paused: true, withHistory: true });
  await second.call('unkeep', null);
  await start;
  expect(await pastOf(await reload())).toEqual(before);
});

test("the requests that a restart has lost still don't count after the next reload", async () => {
  const { reload } = savedWindow();
  const client = "kubectl run client --image=busybox -- sh -c 'while true; do wget -qO- -T 1 web; sleep 0.2; done'";
  (await reload()).type(`${WEB}; ${client}; sleep 10`);
  const second = await reload({ withHistory: false });
  second.type('sleep 1');
  const replaced = ({ cluster }: TypedLab) =>
    [...cluster.parts.packets.requests.after(0)].filter((each) => each.isReplaced);
  const lost = replaced(second).length;
  expect(lost).toBeGreaterThan(0);
  const third = await reload();
  expect([reasonOf(third), replaced(third).length]).toEqual([undefined, lost]);
});

type Window = ReturnType<typeof savedWindow>;

function imagesIn(text: string) {
  const read = readImageText(text);
  return 'image' in read ? [read.image] : [];
}

function ofOldRelease(line: string): string {
  const index = JSON.stringify(decodeLine(Buffer.from(line.trimEnd())));
  return String(encodeLine(index.replaceAll(RELEASE, '0.1.0')));
}

const afterEdit = (names: RegExp, edit: (text: string) => string) => async (window: Window) => {
  await window.editPast(names, edit);
  return window.reload();
};

test.each<[string, string, (window: Window) => Promise<TypedLab>]>([
  ['the start does not ask for it', 'stopped', ({ reload }) => reload({ withHistory: false })],
  ['another release wrote it', 'other-release', afterEdit(/^bookmarks/, ofOldRelease)],
  [
    'the image files have changed',
    'other-images',
    ({ reload }) => reload({ images: imagesIn('image: shop\nports: [81]\n') }),
  ],
  ['its log is damaged', 'not-replayable', afterEdit(/^timeline/, (text) => `damaged${text}`)],
  ['its log lacks the last change', 'not-replayable', afterEdit(/^timeline/, (text) => `${text.split('\n')[0]}\n`)],
  ['its certificates would expire', 'certificates', ({ reload }) => reload({ timeOfDay: true }, 90 * YEAR_MS)],
])('the cluster restarts with all its objects and without its history if %s', async (_name, reason, reopen) => {
  const window = savedWindow();
  create(await window.reload(), 'a');
  const lab = await reopen(window);
  expect([reasonOf(lab), lab.cluster.newestEpisode]).toEqual([reason, 0]);
  expect(lab.cluster.objectAt('configmaps/default/a')).toBeDefined();
});
