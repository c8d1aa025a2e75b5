// Solves a lesson or drill in the page with its own solutions: through its buttons, the editor and the terminal.
import { chooseAction } from '../drive/cluster-page.ts';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Locator } from 'playwright-core';
import { lessonAt } from '../../../lab-cluster/cli/lesson-folder.ts';
import { type PageTab, paste } from './driver.ts';
import { editedText, solutionSteps } from './solution-steps.ts';
import { runnable } from '../../../lab-cluster/features/course/solution/runnable.ts';
import type { LessonFolder } from '../../../lab-cluster/index.ts';

/** How long the learner watches before they speed the cluster up. Nothing has to happen within this time. */
const PATIENCE_MS = 8000;

/** Numbers the scripts, so that the end of each one can be told from the earlier ones. */
let scripts = 0;

/** The tab must show the first task, and each task must have an explanation. */
export async function solveLesson(tab: PageTab, folder: string): Promise<void> {
  const { tasks, files, kind, project } = lessonAt(folder);
  const { lesson, page } = tab;
  const lastRequired = tasks.findLastIndex(({ isOptional }) => !isOptional);
  for (const [index, { question, solution }] of tasks.entries()) {
    await lesson
      .locator('main[aria-busy=false]')
      .getByText(kind === 'drill' ? 'End and see why' : `Task ${index + 1} of`)
      .waitFor();
    if (question !== undefined) {
      await lesson
        .getByRole('radio')
        .nth(question.choices.findIndex(({ isRight }) => isRight))
        .check();
      await tab.press('Submit answer');
      await lesson.getByRole('radio').first().waitFor({ state: 'detached' });
    }
    const isLast = index === tasks.length - 1;
    const passed =
      isLast || index === lastRequired
        ? lesson.locator('.banner.passed')
        : lesson.getByRole('button', { name: 'Next task' });
    if (isLast && project !== undefined) await writeSolution(tab, files, project.solved);
    const steps = solutionSteps(solution, Object.keys(files));
    const runButton = lesson.getByRole('button', { name: `Run ${solution.trim()}`, exact: true });
    if (steps.length === 1 && (await runButton.count()) === 1) {
      await runButton.click();
    } else {
      for (const step of steps) {
        if (step.in === 'terminal') await runScript(tab, step.script, step === steps.at(-1) ? passed : undefined);
        else {
          await tab.openFile(step.file);
          await page.getByRole('tab').first().click();
          await (step.in === 'apply'
            ? tab.apply()
            : tab.replaceText(editedText(step.script, step.file, await tab.copyText())));
        }
      }
    }
    if (isLast && project !== undefined) await tab.press('Check my files').then(() => tab.leaveFilm());
    await (isLast && project ? passed.waitFor() : hurry(tab, passed.waitFor()));
    if (!isLast) await tab.press(index === lastRequired ? /^Optional task/ : 'Next task');
  }
}

/** Turns the reference files at the start of a milestone into those at its end. */
async function writeSolution(tab: PageTab, start: LessonFolder, solved: LessonFolder): Promise<void> {
  const removals = Object.keys(start).flatMap((file) => (file in solved ? [] : [`rm ${file}`]));
  const additions = Object.keys(solved).flatMap((file) =>
    file in start ? [] : [`mkdir -p $(dirname ${file}); touch ${file}`],
  );
  const script = [...removals, ...additions].join('\n');
  if (script !== '') await runScript(tab, script, undefined);
  for (const [file, text] of Object.entries(solved)) {
    if (start[file] === text) continue;
    await tab.openFile(file);
    await tab.replaceText(text);
  }
  await tab.page.getByRole('tab').first().click();
}

/** A task that has `passed` may pause the cluster for the next question, and with it the script. */
async function runScript(tab: PageTab, script: string, passed: Locator | undefined): Promise<void> {
  const number = ++scripts;
  await tab.untilTerminalShows(/\$\s*$/);
  const input = tab.terminal.locator('textarea');
  // In braces, the shell reads all lines first. Otherwise a program such as ssh would take the next ones as its input.
  await paste(input, `{\n${runnable(script)}\n}; echo "step" ${number} ended`);
  await input.press('Enter');
  const ended = tab.untilTerminalShows(`step ${number} ended`);
  await hurry(
    tab,
    Promise.race([
      ended,
      passed?.waitFor().then(() => tab.lesson.getByText('The cluster is paused for').waitFor()) ?? ended,
    ]),
  );
}

/** Like a learner, it speeds the cluster up during a long wait. */
async function hurry({ cluster }: PageTab, waiting: Promise<unknown>): Promise<void> {
  if (await Promise.race([waiting.then(() => true), sleep(PATIENCE_MS, false)])) return;
  const isSlow = await cluster.locator('.clock-chip', { hasText: /^\s*Now\s*$/ }).isVisible();
  if (isSlow) await chooseAction(cluster, 'Speed…', '10×');
  await waiting;
  if (isSlow) await chooseAction(cluster, 'Speed…', '1×');
}
