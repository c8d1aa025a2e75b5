// A user who clicks faster than the window answers. After each burst of clicks, the window must be in the last activity
// that was allowed, with that activity's cluster and layout.
import { expect, vi } from 'vitest';
import { createRng } from '../../../lab-cluster/base/sim/rng.ts';
import type { Rng } from '../../../lab-cluster/base/sim/sim.ts';
import { smallTasks } from '../../../lab-cluster/testing/exam/small-tasks.ts';
import { linkWith } from '../../../lab-cluster/testing/sessions/bad-links.node.ts';
import { configMapText } from '../manifests.ts';
import { smallCourse } from '../small-course.ts';
import { smallProject } from '../small-project.ts';
import { finish, passTime } from './clock.ts';
import { withUser } from './scenario.ts';
import { delayAnswers, later } from './screen.ts';
import type { User } from './user.ts';

/** `page` is the type of the activity's page. A link has none. */
interface Target {
  readonly activity: object;
  readonly cluster: 'own' | 'lesson' | 'exam' | 'link';
  readonly page?: string;
  click(user: User): unknown;
}

const MAX_ANSWER_MS = 40;
const MAX_PAUSE_MS = 900;
const PAGES = ['kubelab.lesson', 'kubelab.exam', 'kubelab.tour', 'kubelab.home'];
const course = { ...smallCourse, ...smallProject, 'exam-tasks/paint.yaml': smallTasks.paint };

const opens = (user: User, route: string) => user.app.course.load().home.open(route);
const runs = (user: User, command: string, ...args: unknown[]) =>
  user.window.commands.executeCommand(`kubelab.${command}`, ...args);
const lessonAt = (route: string, kind: string, id: string): Target => ({
  activity: { kind, lesson: { id } },
  cluster: 'lesson',
  page: 'kubelab.lesson',
  click: (user) => opens(user, route),
});

const TARGETS = {
  lesson: lessonAt('#/lesson/paint', 'lesson', 'lessons/paint'),
  drill: lessonAt('#/drill/repair', 'lesson', 'drills/repair'),
  milestone: lessonAt('#/lesson/run', 'lesson', 'lessons/run'),
  example: lessonAt('#/example/lesson/brush/1', 'example', 'examples/lesson/brush'),
  task: {
    activity: { kind: 'exam', sitting: 'practice' },
    cluster: 'exam',
    page: 'kubelab.exam',
    click: (user) => opens(user, '#/task/paint'),
  },
  tour: { activity: { kind: 'tour' }, cluster: 'own', page: 'kubelab.tour', click: (user) => runs(user, 'getStarted') },
  link: {
    activity: { kind: 'link' },
    cluster: 'link',
    click: (user) => user.app.links().open(linkWith({ options: { workers: 1 } })),
  },
} satisfies Record<string, Target>;

const EXAM: Omit<Target, 'click'> = {
  activity: { kind: 'exam', sitting: 'exam' },
  cluster: 'exam',
  page: 'kubelab.exam',
};

/** Where these lead depends on how far the earlier clicks have got, so one of `TARGETS` always follows them. */
const OTHER_CLICKS = {
  Home: (user: User) => opens(user, '#/'),
  Leave: (user: User) => user.window.panels.find('kubelab.lesson')?.fromPage.fire({ type: 'leave' }),
  'close the page': (user: User) => user.window.panels.find('kubelab.lesson')?.dispose(),
  'Stop Cluster': (user: User) => runs(user, 'stop'),
  'Start Cluster': (user: User) => runs(user, 'start'),
};

const CLICKS: Readonly<Record<string, (user: User) => unknown>> = {
  ...OTHER_CLICKS,
  ...Object.fromEntries(Object.entries(TARGETS).map(([name, target]) => [name, (user: User) => target.click(user)])),
};

export function clickAtRandom(seed: number, bursts: number): Promise<void> {
  const rng = createRng(seed, 'clicks');
  return withUser({ course, hasSamples: true }, async (user) => {
    await user.has(configMapText('mine'), 1);
    vi.spyOn(user.app, 'confirm').mockImplementation(() => later(() => true));
    const answerAtOnce = delayAnswers(() => rng.below(MAX_ANSWER_MS));
    try {
      for (let count = 0; count < bursts; count++) await expectTarget(user, await burst(user, rng));
      await startExam(user);
      await expectTarget(user, { ...(await burst(user, rng, ['Home', 'Leave', 'Stop Cluster'])), target: EXAM });
    } finally {
      answerAtOnce();
    }
  });
}

interface Burst {
  readonly names: readonly string[];
  readonly target: Omit<Target, 'click'>;
}

async function burst(user: User, rng: Rng, others = Object.keys(CLICKS)): Promise<Burst> {
  const [last, target] = pick(rng, Object.entries(TARGETS));
  const earlier = Array.from({ length: 1 + rng.below(3) }, () => pick(rng, others));
  const names = [...earlier, last, ...(rng.below(2) === 0 ? ['Home'] : [])];
  for (const name of names) {
    user.window.screen.lines.push(`> clicks ${name}`);
    // A mock exam refuses with an error.
    Promise.resolve(CLICKS[name]?.(user)).catch((error: unknown) => user.sees('error', String(error)));
    await passTime(1 + rng.below(pick(rng, [10, MAX_PAUSE_MS])));
  }
  await settle(user);
  return { names, target };
}

function pick<Item>(rng: Rng, items: readonly Item[]): Item {
  return items[rng.below(items.length)] as Item;
}

async function startExam(user: User): Promise<void> {
  await finish(runs(user, 'startExam', 'CKA', 42));
  user.window.panels.find('kubelab.exam')?.fromPage.fire({ type: 'start', exam: 'CKA', seed: 42 });
  await settle(user);
}

async function settle(user: User): Promise<void> {
  await finish(user.app.activities.settled);
  await passTime(2000);
}

async function expectTarget(user: User, { names, target }: Burst): Promise<void> {
  const { activities, lab } = user.app;
  const clicks = `after ${names.join(', ')}`;
  expect(activities.current, clicks).toMatchObject(target.activity);
  expect(await clusterOf(user), clicks).toBe(target.cluster);
  expect(lab.isRunning, clicks).toBe(true);
  const inFront = PAGES.filter((type) => user.window.panels.find(type)?.visible);
  const hasHome = names.at(-1) === 'Home';
  if (hasHome) return expect(inFront, clicks).toContain('kubelab.home');
  // A refused click leaves the window as it is, and a link goes on in the columns that it finds.
  if (target === EXAM || target.page === undefined) return;
  expect(inFront, clicks).toEqual([target.page]);
  expect(user.app.clusterView.isVisible, clicks).toBe(target.cluster !== 'exam');
  expect(user.window.terminals.open, clicks).toHaveLength(target.cluster === 'own' ? 0 : 1);
}

/** The cluster itself is asked, because the activity could be wrong about it. */
async function clusterOf(user: User): Promise<Target['cluster'] | 'unknown'> {
  const { lab } = user.app;
  if (lab.hasExam) return 'exam';
  if (lab.lesson !== undefined) return 'lesson';
  if (lab.state?.isIsolated) return 'link';
  const { code } = await user.call('api', { method: 'GET', path: '/api/v1/namespaces/default/configmaps/mine' });
  return code === 200 ? 'own' : 'unknown';
}
