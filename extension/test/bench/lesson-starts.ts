// Starts a light lesson and the heaviest one in a new window, and checks the last milestone. It uses only what earlier
// versions have, too.
import { cpSync, readdirSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { answer, lessonPage, press, untilText } from '../drive/lesson.ts';
import { type Sign, whenShown } from '../drive/stopwatch.ts';
import { openSideBar } from '../drive/workbench-actions.ts';
import { leaveWebview, onPage, prompt, Watch } from './watch.ts';

export interface Surroundings {
  /** It has the user's data and their projects. */
  readonly profileFolder: string;
  /** Called after the learner has read or typed, before their click. */
  readonly onIdle: (moment: string) => Promise<void>;
}

const LESSONS = [
  {
    name: 'a light lesson',
    id: 'lessons/desired-state',
    key: 'f8',
    folder: 'desired-state',
    picture: '[data-object="nodes/node-3"]',
  },
  {
    name: 'the heaviest lesson',
    id: 'lessons/cafe-opening-day',
    key: 'f9',
    folder: 'cafe',
    picture: '[data-object*="/production/"]',
  },
] as const;
const SOLUTION = 'walkthroughs/lessons/79-cafe-opening-day/solution';
/** A learner reads the lesson's overview for this long. */
const OVERVIEW_MS = 20_000;
/** A learner needs minutes to read the task and write the files. */
const TYPING_MS = 30_000;

export const keybindings = LESSONS.map(({ key, id }) => ({ key, command: 'kubelab.openLesson', args: id }));

/** Returns the milliseconds of each wait, by its title. */
export async function measureLessonStarts(
  page: Page,
  surroundings: Surroundings,
): Promise<ReadonlyMap<string, number>> {
  const watch = new Watch(page);
  await openSideBar(page, 'Lessons');
  for (const { name, key, folder, picture } of LESSONS) {
    await leaveWebview(page);
    await page.keyboard.press(key.toUpperCase());
    await whenShown(page, [onPage('Start (?:lesson|milestone)')]);
    const start = (await lessonPage(page)).getByRole('button', { name: /^Start (?:lesson|milestone)/ });
    await page.waitForTimeout(OVERVIEW_MS);
    await surroundings.onIdle(`before the start of ${name}`);
    const task = onPage('Task 1 of');
    const terminal: Sign = { selector: `.part.editor ${prompt.selector}`, text: `${folder}\\s\\$\\s*$` };
    await watch.clickFor(start, {
      [`from Start to the first task of ${name}`]: [task],
      [`from Start to the task, picture and prompt of ${name}`]: [task, { selector: picture }, terminal],
    });
  }
  await checkMilestone(page, watch, surroundings);
  return watch.waits;
}

async function checkMilestone(page: Page, watch: Watch, { profileFolder, onIdle }: Surroundings): Promise<void> {
  const frame = await lessonPage(page);
  await answer(page, 1);
  await press(frame, 'Next task');
  await untilText(frame, 'Check my files');
  cpSync(SOLUTION, projectIn(profileFolder), { recursive: true });
  await page.waitForTimeout(TYPING_MS);
  await onIdle('before the check');
  const check = frame.getByRole('button', { name: 'Check my files' });
  await watch.clickFor(check, { 'the first check of the last milestone': [onPage('Milestone passed')] });
}

/** Earlier versions keep the project in the extension's storage, and don't name the folder on the page. */
function projectIn(profileFolder: string): string {
  const ending = path.join('cafe', 'k8s', 'budgets.yaml');
  const file = readdirSync(profileFolder, { recursive: true, encoding: 'utf8' }).find((each) =>
    each.endsWith(path.sep + ending),
  );
  if (file === undefined) throw new Error(`${profileFolder} has no ${ending}`);
  return path.join(profileFolder, file, '../..');
}
