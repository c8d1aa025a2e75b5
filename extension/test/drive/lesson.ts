// Reads and operates the lesson page and the terminal of a lesson, and checks the page with axe.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import axe from 'axe-core';
import type { Frame, Page } from 'playwright-core';
import { parse } from 'yaml';
import type { StepContext } from './step.ts';
import { until, webview } from './workbench-actions.ts';

interface LessonText {
  readonly title: string;
  readonly chapter: string;
  readonly tasks: readonly { readonly title: string; readonly solution: string }[];
}

/** The lesson.yaml of a lesson or drill of the course, by its number. The tests take titles from it, so that authors can change them. */
export function lessonText(part: 'lessons' | 'drills', number: number): LessonText {
  const folder = path.join('walkthroughs', part);
  return parse(readFileSync(path.join(folder, readdirSync(folder).sort()[number - 1] ?? '', 'lesson.yaml'), 'utf8')) as LessonText;
}

export function lessonPage(page: Page): Promise<Frame> {
  return webview(page, 'main.page, .start');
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

/** The active tabs of the editor groups must have these titles. */
export function untilTabs(page: Page, expected: readonly string[]): Promise<unknown> {
  return until(
    `the tabs ${expected.join(' | ')}`,
    () => page.locator('.editor-group-container .tab.active .monaco-icon-label-container').allTextContents(),
    (shown) => shown.length === expected.length && expected.every((title, index) => shown[index]?.includes(title)),
  );
}

/** Fails if axe finds a fault on the lesson page, or if the page scrolls sideways. Then takes a screenshot of the window. */
export async function inspect({ page, screenshots }: StepContext, name: string): Promise<void> {
  const frame = await lessonPage(page);
  // Webviews are laid out after the workbench.
  await page.waitForTimeout(500);
  await page.screenshot({ path: path.join(screenshots, `lesson-${name}.png`) });
  await frame.evaluate(axe.source);
  const { violations } = await frame.evaluate<axe.AxeResults>("axe.run({ preload: false, rules: { 'target-size': { enabled: true } } })");
  const findings = violations.flatMap(({ id, nodes }) =>
    nodes.map(({ html, any }) => `${id}: ${html.slice(0, 100)} ${any[0]?.message ?? ''}`),
  );
  if (await frame.evaluate('document.documentElement.scrollWidth > innerWidth')) findings.push('the page scrolls sideways');
  if (findings.length > 0) throw new Error(`${name}:\n${findings.join('\n')}`);
}
