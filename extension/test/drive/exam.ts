// Sits a mock exam at 1366 × 768 as a candidate would: types solutions, flags a task, returns to it, ends, and reads
// the score.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { parse } from 'yaml';
import { drawExam, type ExamName, scoreOf, type Sitting, type TaskEntry } from '../../../lab-cluster/index.ts';
import { createSitting } from '../../../lab-cluster/features/exam/exam-run.ts';
import { homePage, inspectHome } from './home.ts';
import { axeFindings, enterScript, press, untilTerminalHas, untilText } from './lesson.ts';
import { type Step, type StepContext, takeScreenshots } from './step.ts';
import { runCommand, until, webview } from './workbench-actions.ts';

export interface ExamWish {
  readonly exam: ExamName;
  readonly seed: number;
  /** Otherwise the candidate solves only three short tasks. */
  readonly isWhole: boolean;
}

const FOLDER = path.join('walkthroughs', 'exam-tasks');
const SOLUTION_LIMIT_MS = 600_000;

export function sitExam({ exam, seed, isWhole }: ExamWish): readonly Step[] {
  const sitting = drawnSitting(exam, seed);
  const solved = isWhole ? [...sitting.tasks.keys()] : quickestTasks(sitting).slice(0, 3);
  const [first = 0, second = 0, ...others] = solved;
  const solve = (page: Page, index: number): Promise<void> => type(page, sitting.tasks[index]?.solution ?? '');
  return [
    {
      name: `a ${exam} mock exam starts with its seed, and its terminal is the largest pane`,
      async act(context) {
        const { page } = context;
        await page.setViewportSize({ width: 1366, height: 768 });
        await runCommand(page, 'Start a Mock Exam', exam === 'CKA' ? 'administrators' : 'developers');
        const frame = await examPage(page);
        await frame.getByLabel('Seed').fill(String(seed));
        await inspect(context, 'intro');
        await press(frame, 'Start the exam');
        await untilPrompt(page, 0);
        await untilTerminalHas(page, { rows: 32, widthPx: 820 });
        assert.equal(await frame.locator('.chips button').count(), sitting.tasks.length);
      },
    },
    {
      name: 'a flagged task keeps its files while the candidate solves another one',
      async act(context) {
        const { page } = context;
        const frame = await show(page, first);
        await frame.locator('.copy').first().click();
        await frame.locator('.copied').waitFor();
        await press(frame, /^Flag$/);
        await terminal(page).click();
        await page.keyboard.type('vi note.txt\n');
        await terminal(page).getByText('~').nth(10).waitFor();
        // VS Code has its own use for most of these keys.
        await pressKeys(page, ['i#cut\n#come back', 'Escape', 'u', 'Control+r', 'gg0', 'Control+v', 'jx:wq\n']);
        await untilPrompt(page, first);
        await page.keyboard.type('nano note.txt\n');
        await terminal(page).getByText('Write Out').waitFor();
        await pressKeys(page, ['Control+k', 'Control+o', 'Enter', 'Control+x']);
        await untilPrompt(page, first);
        await show(page, second);
        await solve(page, second);
        await inspect(context, 'task');
      },
    },
    {
      name: 'the candidate returns to the flagged task, and finds the edited file',
      async act({ page }) {
        const frame = await examPage(page);
        await frame.getByRole('button', { name: new RegExp(`^Task ${first + 1},.*flagged`) }).waitFor();
        await show(page, first);
        await type(page, 'k version --client >/dev/null && echo "<$(tr a-z A-Z < note.txt)>"');
        await terminal(page).getByText('<COME BACK>').waitFor();
        await solve(page, first);
      },
    },
    ...others.map((index) => ({
      name: `the candidate types the solution of task ${index + 1}, ${sitting.tasks[index]?.name}`,
      act: ({ page }: StepContext) => show(page, index).then(() => solve(page, index)),
    })),
    {
      name: 'the end of the exam shows its score, with every solved task',
      act: (context) => end(context, sitting, solved),
    },
  ];
}

async function end(context: StepContext, { exam = 'CKA', tasks }: Sitting, solved: readonly number[]): Promise<void> {
  const frame = await examPage(context.page);
  await press(frame, 'End the exam');
  await context.page.getByRole('button', { name: 'End Exam' }).click();
  await frame.locator('.ring').waitFor({ timeout: SOLUTION_LIMIT_MS });
  await inspect(context, 'score');
  const [percent, summary] = [await frame.locator('.ring b').innerText(), await frame.locator('.result').innerText()];
  await press(frame, 'Review my tasks');
  const home = await homePage(context.page);
  const missed: string[] = [];
  for (const index of solved)
    missed.push(...(await missedGoals(home, index)).map((goal) => `${tasks[index]?.name}: ${goal}`));
  assert.deepEqual(missed, []);
  await untilText(home, 'You met every goal.');
  await inspectHome(context, 'review');
  const graded = tasks.map((task, index) => ({
    ...task,
    results: task.goals.map(() => ({ isMet: solved.includes(index), found: '' })),
  }));
  assert.equal(percent, String(scoreOf(exam, graded).percent));
  assert.match(summary, new RegExp(`You solved ${solved.length} of ${tasks.length} tasks`));
}

/** The review opens at the first missed task, or at the list of tasks if there is none. */
async function missedGoals(home: Frame, index: number): Promise<readonly string[]> {
  await home.locator('.task-grid a, .review-overview a.entry').nth(index).click();
  await home.locator(`.task-grid a[aria-current][aria-label^="Task ${index + 1},"]`).waitFor();
  const goals = await home.locator('.review .goal').allTextContents();
  assert.notEqual(goals.length, 0);
  return goals.filter((goal) => !goal.includes('Met:')).map((goal) => goal.replace(/\s+/g, ' '));
}

/** The indexes of all tasks. A solution that waits takes real time, and comes last. */
export function quickestTasks({ tasks }: Sitting): readonly number[] {
  const waits = (index: number): number =>
    tasks[index]?.solution.match(/sleep|wait|rollout|ssh|until|exec|--rm|logs|delete/g)?.length ?? 0;
  return [...tasks.keys()].sort((a, b) => waits(a) - waits(b));
}

export function drawnSitting(exam: ExamName, seed: number): Sitting {
  const files = new Map(
    readdirSync(FOLDER).map((name) => [path.basename(name, '.yaml'), readFileSync(path.join(FOLDER, name), 'utf8')]),
  );
  const entries = [...files].map(([name, file]) => ({ minutes: 6, ...(parse(file) as object), name }) as TaskEntry);
  return createSitting(
    { exam, seed, tasks: drawExam(exam, entries, seed).map(({ name }) => ({ name, file: files.get(name) ?? '' })) },
    0,
  );
}

function examPage(page: Page): Promise<Frame> {
  return webview(page, 'main.exam');
}

function terminal(page: Page): ReturnType<Page['locator']> {
  return page.locator('.editor-group-container .xterm-screen');
}

async function show(page: Page, index: number): Promise<Frame> {
  const frame = await examPage(page);
  await press(frame, new RegExp(`^Task ${index + 1},`));
  await untilPrompt(page, index);
  return frame;
}

function untilPrompt(page: Page, index: number): Promise<unknown> {
  const read = async (): Promise<string> =>
    (await page.locator('.editor-group-container .xterm-rows').allInnerTexts()).join('').trim();
  return until(`the prompt of task ${index + 1}`, read, (text) =>
    new RegExp(`task-${index + 1}\\s\\S+\\s\\$$`).test(text),
  );
}

/** A text that begins with a capital letter names a key. The pauses let VS Code pass a key on before the next one. */
async function pressKeys(page: Page, keys: readonly string[]): Promise<void> {
  for (const key of keys)
    await (/^[A-Z]/.test(key) ? page.keyboard.press(key, { delay: 100 }) : page.keyboard.type(key));
}

let scripts = 0;

async function type(page: Page, script: string): Promise<void> {
  await enterScript(page, script, `; echo "done" ${++scripts}`);
  await terminal(page).getByText(`done ${scripts}`).waitFor({ timeout: SOLUTION_LIMIT_MS });
}

async function inspect(context: StepContext, name: string): Promise<void> {
  const findings: string[] = [];
  await takeScreenshots(context, `exam-${name}`, async () =>
    findings.push(...(await axeFindings(await examPage(context.page)))),
  );
  assert.deepEqual(findings, []);
}
