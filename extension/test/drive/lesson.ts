// Reads and operates the lesson page and the terminal of a lesson, and checks the page with axe.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import axe from 'axe-core';
import type { Frame, Page } from 'playwright-core';
import { parse } from 'yaml';
import { runnable } from '../../../lab-cluster/features/course/solution/runnable.ts';
import type { PathFile } from '../../../lab-cluster/features/paths/course-types.ts';
import { untilDrawn } from './drawn.ts';
import type { VscodeWindow } from './vscode-window.ts';
import { openSideBar, until, webview } from './workbench-actions.ts';

interface LessonText {
  readonly title: string;
  readonly chapter: string;
  readonly tasks: readonly TaskText[];
}

export interface TaskText {
  readonly title: string;
  readonly optional?: boolean;
  readonly solution?: string;
  readonly question?: { readonly choices: readonly { readonly right?: boolean }[] };
}

export type CoursePart = 'lessons' | 'drills';

/**
 * The lesson.yaml of a lesson or drill of the course, by its number. The tests take titles from it, so that authors can
 * change them.
 */
export function lessonText(part: CoursePart, number: number): LessonText {
  const folder = path.join('walkthroughs', part);
  return parse(
    readFileSync(path.join(folder, readdirSync(folder).sort()[number - 1] ?? '', 'lesson.yaml'), 'utf8'),
  ) as LessonText;
}

/** The group of a lesson in the Lessons view, while the learner has chosen no path. */
export function stageOf(number: number): string {
  const name = readdirSync('walkthroughs/lessons').sort()[number - 1]?.replace(/^\d+-/, '');
  const { stages } = parse(readFileSync('walkthroughs/paths/works.yaml', 'utf8')) as PathFile;
  return stages.find(({ rows }) => rows.some(({ lesson }) => lesson === name))?.title ?? 'More lessons';
}

export function lessonPage(page: Page): Promise<Frame> {
  return webview(page, 'main.page');
}

export async function clickLessonRow(page: Page, part: CoursePart, number: number): Promise<void> {
  const { title, chapter } = lessonText(part, number);
  await openSideBar(page, 'Lessons');
  // The wheel scrolls what is under the mouse.
  await page.mouse.move(200, 600);
  // The tree draws only the rows in sight, so all chapters are collapsed first.
  await page.locator('.part.sidebar .monaco-list-row').first().waitFor();
  await page.locator('.part.sidebar .monaco-list').first().press('Control+ArrowLeft');
  for (const group of part === 'drills' ? ['Drills', chapter] : [stageOf(number)]) {
    const rows = page.locator('.part.sidebar .monaco-list-row').filter({ hasText: group });
    await rows.last().locator('.monaco-tl-twistie.collapsed').click();
  }
  // A lesson may have the title of its stage.
  const row = page.locator(
    `.part.sidebar .monaco-list-row:not([aria-level="1"]):is([aria-label="${title}"], [aria-label^="${title},"])`,
  );
  for (let turns = 0; turns < 20 && (await row.count()) === 0; turns++) await page.mouse.wheel(0, 200);
  await row.first().click();
}

export async function startLesson(page: Page, part: CoursePart, number: number): Promise<void> {
  const { title } = lessonText(part, number);
  await clickLessonRow(page, part, number);
  const frame = await lessonPage(page);
  await frame.getByRole('heading', { name: title }).waitFor();
  await press(frame, /^Start (?:lesson|drill)$/);
  await untilText(frame, part === 'drills' ? 'End and see why' : 'Task 1 of');
}

/** `choice`: its text, or its place. */
export async function answer(page: Page, choice: string | number): Promise<void> {
  const frame = await lessonPage(page);
  await (typeof choice === 'string'
    ? frame.getByRole('radio', { name: choice })
    : frame.getByRole('radio').nth(choice)
  ).check();
  await press(frame, 'Submit answer');
  await untilText(frame, /Right:|Your prediction:/);
}

export async function press(frame: Frame, name: string | RegExp): Promise<void> {
  await frame.locator('main[aria-busy=false]').getByRole('button', { name }).first().click();
}

export function untilText(frame: Frame, text: string | RegExp): Promise<void> {
  return frame.locator('main').getByText(text).first().waitFor();
}

export async function unfold(frame: Frame, title: string): Promise<void> {
  await frame.locator('summary').filter({ hasText: title }).first().click();
}

export async function typeInTerminal(page: Page, script: string): Promise<void> {
  await page.locator('.editor-group-container .xterm').click();
  await page.keyboard.type(`${script.trimEnd()}\n`);
}

/**
 * Enters whole lines, because the script of a diff has thousands of characters. `ending` follows it on its last line.
 */
export async function enterScript(page: Page, script: string, ending = ''): Promise<void> {
  await page.locator('.editor-group-container .xterm-screen').click();
  // In braces, the shell reads all lines first. Otherwise a program such as ssh would take the next ones as its input.
  for (const line of ['{', ...runnable(script).trimEnd().split('\n'), `}${ending}`]) {
    if (line !== '') await page.keyboard.insertText(line);
    await page.keyboard.press('Enter');
  }
}

/** Waits until the terminal of the lesson has at least this size. */
export function untilTerminalHas(
  page: Page,
  least: { readonly rows: number; readonly widthPx: number },
): Promise<unknown> {
  const terminal = page.locator('.editor-group-container .xterm-rows');
  return until(
    `a terminal of ${least.rows} rows and ${least.widthPx} px`,
    () => terminal.evaluate((rows) => ({ rows: rows.children.length, widthPx: rows.getBoundingClientRect().width })),
    ({ rows, widthPx }) => rows >= least.rows && widthPx >= least.widthPx,
  );
}

/** Waits until the learner's prediction is in sight. */
export function untilReplyInSight(frame: Frame): Promise<unknown> {
  const isInSight = (reply: Element): boolean => {
    const { top, bottom } = reply.getBoundingClientRect();
    return top >= -1 && bottom <= (reply.ownerDocument.defaultView?.innerHeight ?? 0) + 1;
  };
  return until('the reply in sight', () => frame.locator('.note.prediction').evaluate(isInSight), Boolean);
}

/** The active tabs of the editor groups must have these titles. */
export function untilTabs(page: Page, expected: readonly string[]): Promise<unknown> {
  return until(
    `the tabs ${expected.join(' | ')}`,
    () => page.locator('.editor-group-container .tab.active .monaco-icon-label-container').allTextContents(),
    (shown) => shown.length === expected.length && expected.every((title, index) => shown[index]?.includes(title)),
  );
}

/**
 * Fails if axe finds a fault on the lesson page, or if the page scrolls sideways. Then takes a screenshot of the
 * window.
 */
export async function inspect({ page, shoot }: VscodeWindow, name: string): Promise<void> {
  const frame = await lessonPage(page);
  await untilDrawn(page);
  await shoot(`lesson-${name}`);
  const findings = await axeFindings(frame);
  if (findings.length > 0) throw new Error(`${name}:\n${findings.join('\n')}`);
}

/** What axe finds on a page, and whether the page scrolls sideways. */
export async function axeFindings(frame: Frame): Promise<readonly string[]> {
  if (await frame.evaluate('window.axe === undefined')) await frame.evaluate(axe.source);
  const { violations } = await frame.evaluate<axe.AxeResults>(
    "axe.run({ preload: false, iframes: false, resultTypes: ['violations'], rules: { 'target-size': { enabled: true } } })",
  );
  const findings = violations.flatMap(({ id, nodes }) =>
    nodes.map(({ html, any }) => `${id}: ${html.slice(0, 100)} ${any[0]?.message ?? ''}`),
  );
  if (await frame.evaluate('document.documentElement.scrollWidth > innerWidth'))
    findings.push('the page scrolls sideways');
  return findings;
}
