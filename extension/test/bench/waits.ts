// Does what a learner waits for, in a new window, and measures each wait. It uses only what earlier versions have, too.
import type { Locator, Page } from 'playwright-core';
import { lessonPage, lessonText, stageOf, typeInTerminal, unfold } from '../drive/lesson.ts';
import { type Sign, whenShown } from '../drive/stopwatch.ts';
import { expandRow, openSideBar, runCommand, treeRow, webview } from '../drive/workbench-actions.ts';
import { keybindings as lessonKeys, measureLessonStarts, type Surroundings } from './lesson-starts.ts';
import { findCommand, leaveWebview, onPage, prompt, READ_MS, Watch } from './watch.ts';

const LESSON = 3;
const lesson = lessonText('lessons', LESSON);
/** The last task that begins with the lesson's pods. */
const LATE_TASK = 6;
/** The virtual hour passes in seconds. This stands for its real time, in which the spare clusters would follow. */
const HOUR_REST_MS = 10_000;

const skips = (key: string, seconds: number) => ({
  key,
  command: 'runCommands',
  args: { commands: Array.from({ length: seconds / 10 }, () => 'kubelab.skip') },
});
export const keybindings = [skips('f6', 60), skips('f7', 3540), ...lessonKeys];

const nodes: Sign = { selector: '[data-object="nodes/node-3"]' };
const object = (name: string): Sign => ({ selector: `[data-object*="/default/${name}"]` });
const lacks = (sign: Sign): Sign => ({ ...sign, isAbsent: true });
const onClock = (text: string): Sign => ({ selector: 'kl-cluster-view .clock', text });
const inStatusBar = (text: string): Sign => ({ selector: '.part.statusbar', text });

/** Returns the milliseconds of each wait, by its title. */
export async function measureWaits(
  page: Page,
  part: 'get-started' | 'starts' | 'lesson-starts' | 'all',
  surroundings: Surroundings,
): Promise<ReadonlyMap<string, number>> {
  if (part === 'get-started') return getStarted(page);
  if (part === 'lesson-starts') return measureLessonStarts(page, surroundings);
  const watch = new Watch(page);
  await ownCluster(page, watch);
  await startLesson(page, watch);
  if (part === 'starts') return watch.waits;
  await moveInLesson(page, watch);
  await goBack(page, watch);
  return watch.waits;
}

/** It begins at the first button of the walkthrough. In earlier versions, that button also applies the sample. */
async function getStarted(page: Page): Promise<ReadonlyMap<string, number>> {
  await openSideBar(page, 'Kubelab');
  await runCommand(page, 'Welcome: Open Walkthrough...', 'Learn Kubernetes');
  const button = page.locator('.getting-started-step.expanded .monaco-button');
  const hasGuide = (await button.innerText()).includes('Get Started');
  await page.waitForTimeout(READ_MS);
  await button.hover();
  await page.mouse.down();
  const startMs = Date.now();
  await page.mouse.up();
  const applyMs = hasGuide ? await whenShown(page, [{ selector: '.tour button.main' }]) : startMs;
  if (hasGuide) await (await webview(page, '.tour')).locator('button.main').dispatchEvent('click');
  const endMs = await whenShown(page, [{ selector: '.codelens-decoration', text: '3/3\\sready' }]);
  return new Map([
    ['from Get Started to three ready pods', endMs - startMs],
    ['of that, after Apply the Sample', endMs - applyMs],
  ]);
}

async function ownCluster(page: Page, watch: Watch): Promise<void> {
  await runCommand(page, 'Kubelab: Open Cluster View');
  const view = await webview(page, 'kl-cluster-view > *');
  // Earlier versions have only this picture, and no tabs.
  for (const tab of await view.getByRole('tab', { name: /^(Architecture|Cluster)/ }).all()) await tab.click();
  await watch.command('Start Cluster', 'Kubelab: Start Cluster', [nodes]);
  await watch.command('opening the terminal', 'Kubelab: Open a Terminal', [prompt]);
  await page.locator('.xterm').click();
  await page.keyboard.type('kubectl get nodes');
  await watch.enter('the first command in the terminal', [{ selector: '.xterm-rows', text: 'node-3' }, prompt]);
  await findCommand(page, 'Developer: Reload Window');
  await page.waitForTimeout(READ_MS);
  const startMs = Date.now();
  await Promise.all([page.waitForEvent('domcontentloaded'), page.keyboard.press('Enter')]);
  const windowMs = await whenShown(page, [{ selector: '.part.statusbar .statusbar-item' }]);
  const activeMs = await whenShown(page, [inStatusBar('[Cc]luster')]);
  const endMs = await whenShown(page, [nodes]);
  watch.waits.set('a reload', endMs - startMs).set('a reload, after VS Code has drawn its window', endMs - windowMs);
  watch.waits.set('a reload, after VS Code has activated the extension', endMs - activeMs);
}

async function startLesson(page: Page, watch: Watch): Promise<void> {
  await openSideBar(page, 'Lessons');
  await page.mouse.move(200, 900);
  // Earlier versions group the lessons by chapter.
  await expandRow(page, new RegExp(`${stageOf(LESSON)}|${lesson.chapter}`));
  await watch.click('opening a lesson', treeRow(page, lesson.title), [onPage('Start lesson')]);
  const start = (await lessonPage(page)).getByRole('button', { name: 'Start lesson' });
  await watch.click('starting it', start, [
    onPage('Task 1 of'),
    nodes,
    { ...prompt, selector: `.part.editor ${prompt.selector}` },
  ]);
}

async function moveInLesson(page: Page, watch: Watch): Promise<void> {
  const frame = await lessonPage(page);
  const button = (name: string): Locator => frame.getByRole('button', { name });
  await button(`Task ${LATE_TASK}, ahead`).click();
  const atLateTask = [onPage(`Task ${LATE_TASK} of[^]*Skip task`), object('web'), prompt];
  await watch.click(`jumping to task ${LATE_TASK}`, button('Jump to this task'), atLateTask);
  await watch.click('Reset', button('Reset lesson'), [onPage('Task 1 of'), nodes, lacks(object('web')), prompt]);
}

async function goBack(page: Page, watch: Watch): Promise<void> {
  const frame = await lessonPage(page);
  const change = async (name: string): Promise<readonly Sign[]> => {
    await typeInTerminal(page, `kubectl create deployment ${name} --image=nginx:1.27 --replicas=3`);
    await whenShown(page, [object(name)]);
    return [nodes, lacks(object(name))];
  };
  const undo = async (what: string, name: string): Promise<void> => {
    const signs = [...(await change(name)), onPage('The cluster is back')];
    await watch.click(what, frame.getByRole('button', { name: 'Undo' }), signs);
  };
  await leaveWebview(page);
  await page.keyboard.press('F6');
  await whenShown(page, [onClock('[1-9]:\\d\\d')]);
  await undo('Undo after a minute', 'first');
  await leaveWebview(page);
  await page.keyboard.press('F7');
  await whenShown(page, [onClock('1:0\\d:\\d\\d')]);
  await page.waitForTimeout(HOUR_REST_MS);
  await undo('Undo after an hour', 'second');
  await unfold(frame, 'Try on a copy');
  await frame.getByRole('textbox').fill('kubectl apply -f web.yaml');
  await watch.click('"Try on a copy" after an hour', frame.getByRole('button', { name: 'Run on the copy' }), [
    onPage('In the copy'),
  ]);
  const beforeChange = await change('third');
  await page.waitForTimeout(READ_MS);
  await leaveWebview(page);
  await runCommand(page, 'Kubelab: Rewind Time');
  await page.locator('.quick-input-list .monaco-list-row.focused').filter({ hasText: 'third' }).waitFor();
  await watch.enter('a rewind to before the last change, after an hour', [...beforeChange, inStatusBar('Rewound to')]);
  await leaveWebview(page);
  await runCommand(page, 'Kubelab: Rewind Time', 'Another instant');
  await page
    .locator('.quick-input-widget')
    .filter({ hasText: 'A time before' })
    .locator('.quick-input-box input')
    .fill('30:00');
  await watch.enter('a rewind to the middle of that hour', [nodes, onClock('30:0\\d')]);
}
