// Tests that a learner can finish the lessons and drills about etcd, faults and time although the window reloads.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { LessonRun } from '../../../features/course/lesson-run.ts';
import { earlierTexts } from '../../../features/course/revisions/earlier-texts.ts';
import { features } from '../../feature-registry.ts';
import { Keeper } from '../../keeper.ts';
import { LessonFeed } from '../../lesson-feed.ts';
import type { OpenSaved } from '../../saved-folder-types.ts';
import { TimeTravel } from '../../time-travel.ts';
import { Lab } from '../../lab.ts';
import { startLesson } from '../../methods/start-lesson.ts';
import { nodePlatform } from '../platform.ts';
import { openSavedFolder } from './saved-folder.ts';
import { readFolder } from '../../../cli/lesson-folder.ts';

const root = mkdtempSync(path.join(tmpdir(), 'kubelab-lessons-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const openSaved: OpenSaved = (request, report) => Promise.resolve(openSavedFolder(request, report));
const ignore = (): void => {};

/**
 * Starts a lesson. `reload` closes its window, and continues it in a new one. `edition`: the file or release of the
 * first window.
 */
async function start(name: string, edition = 'lesson.yaml') {
  const dir = mkdtempSync(path.join(root, 'window-'));
  const folder = readFolder(fileURLToPath(new URL(`../../../../walkthroughs/${name}`, import.meta.url))).files;
  const open = async (file = 'lesson.yaml'): Promise<Lab> => {
    const lab = new Lab({ post: ignore, platform: nodePlatform, callMethod: ignore, features, extras: { openSaved } });
    await lab.feature(Keeper).open({ dir, holder: 'test' });
    const former = Object.entries(folder).flatMap(([name, text]) => {
      const place = file.replace('.yaml', '/');
      return name.startsWith(place) ? [[name.slice(place.length), text] as const] : [];
    });
    const released = earlierTexts(folder['lesson.yaml'] ?? '').find((each) => each.name === file);
    await startLesson.run(lab, {
      folder: { ...folder, ...Object.fromEntries(former), 'lesson.yaml': released?.text ?? folder[file] ?? '' },
    });
    lab.pace.set({ paused: true });
    return lab;
  };
  const window = {
    lab: await open(edition),
    get run() {
      return new LessonRun(window.lab.feature(LessonFeed).progress, {});
    },
    async reload() {
      await window.lab.feature(Keeper).close();
      window.lab = await open();
    },
  };
  return window;
}

const names = [
  'lessons/27-etcd',
  'lessons/28-raft',
  'lessons/29-quorum',
  'lessons/30-backup-and-restore',
  'lessons/31-high-availability',
  'lessons/32-faults',
  'drills/03-node-is-not-ready',
  'drills/35-every-request-times-out',
  'drills/36-member-keeps-exiting',
  'drills/37-nothing-can-be-created',
  'drills/38-namespace-was-deleted',
  'drills/39-everyone-is-unauthorized',
  'drills/40-one-of-three-is-missing',
];

test('after a reload, each paused question of the tour shows the moment that it asks about, and earlier tasks stay done', async () => {
  const window = await start('lessons/59-tour');
  const progress = () => window.lab.feature(LessonFeed).progress;
  const moments = [/^No resources found/, /Pending +0 +\S+ +<none> +<none>/, /0\/1 .* node-\d/];
  for (const [index, pods] of moments.entries()) {
    expect(new LessonRun(progress(), progress().lesson.files).solve()).toBeUndefined();
    await window.reload();
    const { current, tasks } = progress().state();
    expect([current, tasks[index]?.status, tasks[current]?.goals[0]?.isMet]).toEqual([index + 1, 'done', false]);
    expect(new ScriptRunner(window.lab.cluster).run('kubectl get pods -o wide').output).toMatch(pods);
  }
});

test.each(names)('%s is solved, and not by itself, with a reload before each task', async (name) => {
  const window = await start(name);
  const goalsOf = (task: number): unknown =>
    window.lab
      .feature(LessonFeed)
      .progress.state()
      .tasks[task]?.goals.map(({ isMet }) => isMet);
  for (const [index, { title }] of window.lab.feature(LessonFeed).progress.lesson.tasks.entries()) {
    const before = goalsOf(index);
    await window.reload();
    const { run } = window;
    run.type('sleep 11');
    expect([title, run.progress.current, goalsOf(index), run.solve()]).toEqual([title, index, before, undefined]);
  }
  await window.lab.feature(Keeper).close();
});

test('the lesson about time rewinds to before a reload, and has the versions of an object after another one', async () => {
  const window = await start('lessons/33-time');
  await window.reload();
  await window.lab.feature(TimeTravel).rewind({ timeUs: 70_000_000 });
  expect(window.lab.feature(LessonFeed).progress.current).toBe(1);
  const versions = (): unknown =>
    window.lab.cluster.parts.store
      .versionsOf('configmaps/default/menu')
      .map(({ timeUs, value }) => ({ timeUs, value }));
  const before = versions();
  await window.reload();
  expect(before).toHaveLength(3);
  expect(versions()).toEqual(before);
  const { oldest, rewindFromUs } = window.lab.feature(TimeTravel).reach;
  expect(oldest.timeUs).toBe(rewindFromUs);
  await window.lab.feature(Keeper).close();
});

test('a fault counts as repaired after a reload, and pulled images start while the registry is down', async () => {
  const window = await start('lessons/32-faults');
  for (let task = 0; task < 4; task++) window.run.solve();
  await window.reload();
  expect(window.run.type('sleep 20; kubectl exec old -- echo runs').output).toBe('runs\n');
  window.run.type('kubelab fault repair stop-registry');
  expect(window.lab.feature(LessonFeed).progress.current).toBe(4);
  await window.reload();
  window.run.finish(4);
  expect(window.lab.feature(LessonFeed).progress.current).toBe(5);
  await window.lab.feature(Keeper).close();
});

test('a lesson whose goals have changed continues in its earlier edition', async () => {
  const window = await start('lessons/44-upgrades', 'earlier/patch-release.yaml');
  window.run.solve();
  await window.reload();
  const { run } = window;
  expect(window.lab.cluster.parts.store.release.version).toBe('v1.34.9');
  for (const task of [1, 2, 3, 4]) expect([run.progress.current, run.solve()]).toEqual([task, undefined]);
  await window.lab.feature(Keeper).close();
});

test.each([
  ['lessons/10-metallb', 'earlier/config-map.yaml', 6],
  ['lessons/22-admission', 'earlier/managed-cluster.yaml', 5],
])('%s continues with the tasks and files of %s', async (name, edition, tasks) => {
  const window = await start(name, edition);
  await window.reload();
  const { progress } = window.run;
  const run = new LessonRun(progress, progress.lesson.files);
  expect(progress.lesson.problem ?? '').toBe('');
  expect(progress.lesson.tasks.map(() => run.solve())).toEqual(Array.from({ length: tasks }));
  await window.lab.feature(Keeper).close();
});

test('a lesson whose start has changed names only what its saved cluster has', async () => {
  const window = await start('lessons/24-node-failure', '0.26.0');
  await window.reload();
  await window.reload();
  const { run } = window;
  const { tasks } = run.progress.lesson;
  expect(JSON.stringify(run.progress.lesson)).not.toContain('blog');
  expect(tasks.map(() => run.solve())).toEqual(tasks.map(() => undefined));
  await window.lab.feature(Keeper).close();
});
