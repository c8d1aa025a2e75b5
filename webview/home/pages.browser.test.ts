// Tests Home's pages with the real course, in Chromium: what they offer, the keyboard, the small cluster, and axe.
import { expect, type Page, test } from '@playwright/test';
import { SmallCluster } from '../../lab-cluster/features/small-cluster/small-cluster.ts';
import { gradeWith } from '../../lab-cluster/testing/hand-in/samples.ts';
import { axeFindings } from '../dev/audit.mjs';
import {
  candidate,
  learnerBefore,
  newLearner,
  teachersCourse,
  wholeCourse as course,
} from '../testing/home-learners.ts';
import { openHome } from '../testing/open-home.ts';
import type { FromHome, ToHome } from './protocol.ts';

const BLUE = '.button:not(.second)';

const texts = async (page: Page, selector: string) =>
  (await page.locator(selector).allInnerTexts()).map((text) => text.replaceAll(/\s+/g, ' ').trim());
const opened = (sent: readonly FromHome[]) => expect.poll(() => sent.findLast(({ type }) => type !== 'smallCluster'));

test('the first button works before the small cluster has answered', async ({ page }) => {
  const { sent } = await openHome(page, {
    course,
    memory: newLearner,
    host: 'web',
    address: 'https://example.com/lab/',
  });
  expect(await page.getAttribute(BLUE, 'href')).toBe('https://example.com/lab/#/lesson/what-a-cluster-is');
  await page.click(BLUE);
  await opened(sent).toEqual({ type: 'open', route: '#/lesson/what-a-cluster-is' });
});

for (const host of ['web', 'vscode'] as const) {
  test(`a new learner gets three large paths (${host})`, async ({ page }) => {
    await openHome(page, { course, memory: newLearner, host });
    const links = await page.locator('.are-large a').all();
    const addresses = await Promise.all(links.map((link) => link.getAttribute('href')));
    expect(addresses).toEqual(['#/paths/works', '#/paths/build', '#/paths/project']);
  });
}

for (const [name, last, more, status, conclusions] of [
  ['only its progress while it grades', undefined, {}, /^Grading… 1 of 2 done\.$/, 0],
  [
    'the same while learners of the example are to come',
    gradeWith('++'),
    { expectedRows: 8 },
    /^Grading… 2 of 8 done\.$/,
    0,
  ],
  ['its conclusions at the end', gradeWith('++'), {}, /^2 hand-ins, replayed/, 1],
] as const) {
  test(`the class page shows ${name}`, async ({ page }) => {
    const rows = [gradeWith('+x'), last].map((grade, id) => ({
      id,
      file: `${id}`,
      name: `Ada ${id}`,
      step: 'lesson/services',
      grade,
    }));
    await openHome(page, { course, memory: newLearner, route: '#/teach', teach: { rows, ...more } });
    await expect.poll(() => texts(page, '.page-head [role=status]')).toEqual([expect.stringMatching(status)]);
    expect(await page.locator('.most-missed').count()).toBe(conclusions);
  });
}

test('a missed question returns with its Show me, and a right answer puts it off for a week', async ({ page }) => {
  const choices = [false, true].map((isRight) => ({
    text: isRight ? 'Nothing' : '<b>A restart</b>',
    why: 'It runs.',
    isRight,
  }));
  const question = {
    task: 2,
    attempt: 'a',
    given: 'A probe fails.',
    ask: 'What happens?',
    choices,
    atMs: 0,
    round: 0,
  };
  const records = { 'lessons/probes': { isFinished: true, task: 0, doneTasks: [], missed: [question] } };
  const { sent } = await openHome(page, { course, memory: { records, attempts: [] } });
  expect(await texts(page, '.again-choice')).toEqual(['<b>A restart</b>', 'Nothing']);
  expect(await page.getAttribute('.again a', 'href')).toMatch(/^#\/example\/lesson\/probes\//);
  await page.getByRole('button', { name: 'Nothing' }).press('Enter');
  expect(await texts(page, ':focus')).toEqual(['Right: Nothing It runs. We’ll ask you again in 7 days.']);
  await opened(sent).toMatchObject({
    type: 'answerAgain',
    recordId: 'lessons/probes',
    question: { task: 2, round: 1 },
  });
  expect(await axeFindings(page)).toEqual([]);
});

test('a missed question of a milestone has no Show me', async ({ page }) => {
  const choices = [false, true].map((isRight) => ({ text: String(isRight), why: '', isRight }));
  const missed = [{ task: 0, attempt: 'a', given: '', ask: 'Does it start?', choices, atMs: 0, round: 0 }];
  const records = { 'lessons/cafe-pod': { isFinished: true, task: 0, doneTasks: [], missed } };
  await openHome(page, { course, memory: { records, attempts: [] } });
  expect(await texts(page, '.again h3, .again a')).toEqual(['Does it start?']);
});

test('Enter deletes a pod; with reduced motion, the cluster pauses when it has replaced it', async ({ page }) => {
  const cluster = new SmallCluster();
  await openHome(page, { course, memory: newLearner }, (message) => {
    if (message.type !== 'smallCluster') return undefined;
    const { deletePod } = message.request;
    return { smallCluster: deletePod === undefined ? cluster.advance(1000) : cluster.deletePod(deletePod) };
  });
  await page.getByLabel('Run the cluster').waitFor();
  await page.locator('.small-pod').first().press('Enter');
  await expect.poll(() => texts(page, '.caption')).toEqual(['5 again. Kubernetes keeps what you asked for.']);
  await page.getByLabel('Run the cluster').waitFor();
  expect(
    await Promise.all(['[data-state=ready]', '.small-pod:focus', '.beads i'].map((each) => page.locator(each).count())),
  ).toEqual([5, 1, 0]);
  expect(await axeFindings(page)).toEqual([]);
});

test('a step on the map chooses its path, and a missed one opens its review', async ({ page }) => {
  const { sent } = await openHome(page, { course, memory: candidate, route: '#/paths/ckad/999' });
  expect(await texts(page, 'h1')).toEqual(['CKAD / Network']);
  await page.click(BLUE);
  await opened(sent).toEqual({ type: 'open', route: '#/lesson/network-policy', path: 'ckad' });
  await page.getByRole('link', { name: 'CKA', exact: true }).click();
  await page.getByRole('button', { name: 'more for Ingress' }).click();
  expect(await texts(page, '.step-grid b')).toContain('Serve an Ingress over HTTPS');
  await page.getByText('3 of 6 points').click();
  await opened(sent).toEqual({ type: 'open', route: '#/review/exam-1/1' });
});

test('the review of an exam tells a partly solved task from one without points', async ({ page }) => {
  const resultWith = (met: number) => ({
    step: 'task/any',
    points: met,
    maxPoints: 2,
    hints: 0,
    usedSolution: false,
    goals: [0, 1].map((goal) => ({ title: 'A goal', points: 1, isMet: goal < met })),
  });
  const attempts = candidate.attempts.map((attempt) => ({ ...attempt, results: [2, 1, 0].map(resultWith) }));
  await openHome(page, { course, memory: { ...candidate, attempts }, route: '#/review/exam-1/1' });
  for (const [name, mark] of [
    ['Task 1, passed', '.ok'],
    ['Task 2, 1 of 2 points', '.partly'],
    ['Task 3, missed', '.bad'],
  ] as const)
    await expect(page.getByRole('link', { name }).locator(mark)).toBeVisible();
});

test('the box of the next milestone does not call it a lesson', async ({ page }) => {
  const records = { 'lessons/cafe-pod': { isFinished: false, task: 1, doneTasks: [0] } };
  await openHome(page, { course, memory: { records, attempts: [], path: 'project' } });
  await expect(page.locator('.task-titles small')).toHaveText('In this milestone');
});

test('the search works with the keyboard, and survives a new state', async ({ page }) => {
  const { sent, post } = await openHome(page, { course, memory: newLearner });
  await page.getByRole('link', { name: 'Ask a question' }).press('Enter');
  await post({ found: { query: '', hits: [], topics: [] } });
  await page.keyboard.type('metallb');
  await expect(page.locator('.ask-page [role=status]')).toHaveText('Searching…');
  await expect.poll(() => sent).toContainEqual({ type: 'search', query: 'metallb' });
  const hit = {
    kind: 'Lesson',
    place: 'lesson/metallb',
    step: 'lesson/metallb',
    title: 'MetalLB',
    heading: '',
    excerpt: [],
  } as const;
  await post({ course, route: '#/ask', found: { query: 'metallb', hits: [hit] } });
  await page.getByRole('listitem').waitFor();
  for (const key of ['Enter', 'Enter']) await page.keyboard.press(key);
  await opened(sent).toEqual({ type: 'open', route: '#/lesson/metallb' });
});

for (const [who, memory] of [
  ['a new learner', newLearner],
  ['a returning learner', candidate],
] as const) {
  test(`${who} can enter a manifest with the keyboard, and reads why it didn’t open`, async ({ page }) => {
    const { sent, post } = await openHome(page, { course, memory });
    const field = page.getByRole('textbox', { name: 'Paste your YAML' });
    await field.fill('kind: Pod');
    for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
    await opened(sent).toEqual({ type: 'paste', text: 'kind: Pod' });
    await post({ pasteProblem: 'That is no manifest.' });
    await expect(field).toHaveAccessibleDescription('That is no manifest.');
    expect(await axeFindings(page)).toEqual([]);
  });
}

test('a teacher’s lessons without a path are listed in order, and their titles stay text', async ({ page }) => {
  const { sent } = await openHome(page, { course: teachersCourse, memory: newLearner });
  await page.getByText('This course').click();
  expect(await texts(page, '.step-card b')).toEqual(['Pods & <b>nodes</b>', 'Jobs']);
  await page.click(BLUE);
  await opened(sent).toEqual({ type: 'open', route: '#/lesson/workspace/my%20course/1-week' });
});

for (const [label, theme, width, state] of [
  ['Start lesson 1', 'dark', 360, { memory: newLearner }],
  [
    'Continue',
    'dark',
    1280,
    { leftCluster: { step: 'lesson/network-policy', nodes: [{ name: 'node-1', isReady: false }] } },
  ],
  ['Start a mock exam', 'light', 360, { memory: learnerBefore('ckad') }],
  ['Continue', 'light', 1280, { route: '#/paths' }],
  ['Start', 'hc', 360, { route: '#/paths/gone', memory: newLearner }],
  ['Continue your CKAD mock exam', 'hclight', 800, { route: '#/exams', memory: { ...candidate, runningExam: 'CKAD' } }],
] satisfies [string, string, number, ToHome][]) {
  test(`a page shows only the blue button "${label}", fits and passes axe (${theme}, ${width} px)`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 640 });
    await (await openHome(page, { course, memory: candidate, ...state })).paint(theme);
    expect(await texts(page, BLUE)).toEqual([label]);
    expect((await page.locator(BLUE).boundingBox())?.y).toBeLessThan(600);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
    expect(await axeFindings(page)).toEqual([]);
  });
}
