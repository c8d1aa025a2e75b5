// Sits a mock exam at 1366 × 768 as a candidate would: types solutions, flags a task, returns to it, ends, and reads
// the score.
import { expect, type Frame, type Page } from '@playwright/test';
import { type ExamName, scoreOf, type Sitting } from '../../../lab-cluster/index.ts';
import { drawnSitting, quickestTasks } from '../drive/exam.ts';
import { homePage, inspectHome } from '../drive/home.ts';
import { axeFindings, enterScript, press, untilTerminalHas, untilText } from '../drive/lesson.ts';
import { takeScreenshots, type VscodeWindow } from '../drive/vscode-window.ts';
import { runCommand, until, webview } from '../drive/workbench-actions.ts';
import { test } from './fixtures.ts';

interface ExamWish {
  readonly exam: ExamName;
  readonly seed: number;
  /** Otherwise the candidate solves only three short tasks. */
  readonly isWhole: boolean;
}

const SOLUTION_LIMIT_MS = 600_000;

export async function sitExam(vscode: VscodeWindow, { exam, seed, isWhole }: ExamWish): Promise<void> {
  const { page } = vscode;
  const sitting = drawnSitting(exam, seed);
  const solved = isWhole ? [...sitting.tasks.keys()] : quickestTasks(sitting).slice(0, 3);
  const [first = 0, second = 0, ...others] = solved;
  const solve = (index: number): Promise<void> => type(page, sitting.tasks[index]?.solution ?? '');
  await test.step(`a ${exam} mock exam starts with its seed, and its terminal is the largest pane`, async () => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await runCommand(page, 'Start a Mock Exam', exam === 'CKA' ? 'administrators' : 'developers');
    const frame = await examPage(page);
    await frame.getByLabel('Seed').fill(String(seed));
    await inspect(vscode, 'intro');
    await press(frame, 'Start the exam');
    await untilPrompt(page, 0);
    await untilTerminalHas(page, { rows: 32, widthPx: 820 });
    expect(await frame.locator('.chips button').count()).toBe(sitting.tasks.length);
  });
  await test.step('a flagged task keeps its files while the candidate solves another one', async () => {
    const frame = await show(page, first);
    await frame.locator('.copy').first().click();
    await frame.locator('.copied').waitFor();
    await press(frame, /^Flag$/);
    await terminal(page).click();
    await page.keyboard.type('vi note.txt\n');
    await terminal(page).getByText('~').nth(10).waitFor();
    // VS Code has its own use for most of these keys.
    await page.keyboard.type('i#cut\n#come back');
    await terminal(page).getByText('#come back').waitFor();
    await page.keyboard.press('Escape');
    await page.keyboard.type('u');
    await terminal(page).getByText('#cut').waitFor({ state: 'hidden' });
    await pressAndSee(page, 'Control+r', '#cut');
    await page.keyboard.type('gg0');
    await pressAndSee(page, 'Control+v', 'VISUAL BLOCK');
    await page.keyboard.type('jx:wq\n');
    await untilPrompt(page, first);
    await page.keyboard.type('nano note.txt\n');
    await terminal(page).getByText('Write Out').waitFor();
    await page.keyboard.press('Control+k');
    await terminal(page).getByText('cut', { exact: true }).waitFor({ state: 'hidden' });
    await pressAndSee(page, 'Control+o', 'to Write');
    await pressAndSee(page, 'Enter', 'Wrote');
    await page.keyboard.press('Control+x');
    await untilPrompt(page, first);
    await show(page, second);
    await solve(second);
    await inspect(vscode, 'task');
  });
  await test.step('the candidate returns to the flagged task, and finds the edited file', async () => {
    const frame = await examPage(page);
    await frame.getByRole('button', { name: new RegExp(`^Task ${first + 1},.*flagged`) }).waitFor();
    await show(page, first);
    await type(page, 'k version --client >/dev/null && echo "<$(tr a-z A-Z < note.txt)>"');
    await terminal(page).getByText('<COME BACK>').waitFor();
    await solve(first);
  });
  for (const index of others)
    await test.step(`the candidate types the solution of task ${index + 1}, ${sitting.tasks[index]?.name}`, async () => {
      await show(page, index);
      await solve(index);
    });
  await test.step('the end of the exam shows its score, with every solved task', () => end(vscode, sitting, solved));
}

async function end(vscode: VscodeWindow, { exam = 'CKA', tasks }: Sitting, solved: readonly number[]): Promise<void> {
  const frame = await examPage(vscode.page);
  await press(frame, 'End the exam');
  await vscode.page.getByRole('button', { name: 'End Exam' }).click();
  await frame.locator('.ring').waitFor({ timeout: SOLUTION_LIMIT_MS });
  await inspect(vscode, 'score');
  const [percent, summary] = [await frame.locator('.ring b').innerText(), await frame.locator('.result').innerText()];
  await press(frame, 'Review my tasks');
  const home = await homePage(vscode.page);
  const missed: string[] = [];
  for (const index of solved)
    missed.push(...(await missedGoals(home, index)).map((goal) => `${tasks[index]?.name}: ${goal}`));
  expect(missed).toEqual([]);
  await untilText(home, 'You met every goal.');
  await inspectHome(vscode, 'review');
  const graded = tasks.map((task, index) => ({
    ...task,
    results: task.goals.map(() => ({ isMet: solved.includes(index), found: '' })),
  }));
  expect(percent).toBe(String(scoreOf(exam, graded).percent));
  expect(summary).toMatch(new RegExp(`You solved ${solved.length} of ${tasks.length} tasks`));
}

/** The review opens at the first missed task, or at the list of tasks if there is none. */
async function missedGoals(home: Frame, index: number): Promise<readonly string[]> {
  await home.locator('.task-grid a, .review-overview a.entry').nth(index).click();
  await home.locator(`.task-grid a[aria-current][aria-label^="Task ${index + 1},"]`).waitFor();
  const goals = await home.locator('.review .goal').allTextContents();
  expect(goals.length).not.toBe(0);
  return goals.filter((goal) => !goal.includes('Met:')).map((goal) => goal.replace(/\s+/g, ' '));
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

async function pressAndSee(page: Page, key: string, effect: string): Promise<void> {
  await page.keyboard.press(key);
  await terminal(page).getByText(effect).waitFor();
}

let scripts = 0;

async function type(page: Page, script: string): Promise<void> {
  await enterScript(page, script, `; echo "done" ${++scripts}`);
  await terminal(page).getByText(`done ${scripts}`).waitFor({ timeout: SOLUTION_LIMIT_MS });
}

async function inspect(vscode: VscodeWindow, name: string): Promise<void> {
  const findings: string[] = [];
  await takeScreenshots(vscode, `exam-${name}`, async () =>
    findings.push(...(await axeFindings(await examPage(vscode.page)))),
  );
  expect(findings).toEqual([]);
}
