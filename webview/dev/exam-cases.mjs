// The tests of the page of mock exams, for view.browser.test.ts.
import assert from 'node:assert/strict';
import { axeFindings, keepScreenshot } from './audit.mjs';

const themes = ['dark', 'light', 'hc', 'hclight'];

export const examUses = [
  {
    name: 'exam: a task is accessible, and the keyboard flags it, copies a name and goes on',
    hash: 'exam=task',
    async use(page) {
      for (const name of ['task', 'practice']) await audit(page, name, [420, 304]);
      await page.evaluate(() => globalThis.showExam('task'));
      for (const name of ['Flag', 'harbor', 'Next'])
        await page.getByRole('button', { name, exact: true }).press('Enter');
      assert.deepEqual(await page.evaluate(() => globalThis.sent), [
        { type: 'flag', task: 6, isFlagged: false },
        { type: 'copy', text: 'harbor', toTerminal: false },
        { type: 'show', task: 7, toTerminal: false },
      ]);
    },
  },
  {
    name: 'exam: the pages before and after it are accessible, and a typed seed starts it',
    hash: 'exam=intro',
    async use(page) {
      for (const name of ['review', 'intro']) await audit(page, name, [1020, 420]);
      await page.getByLabel('Seed').fill('7');
      await page.keyboard.press('Enter');
      assert.deepEqual(await page.evaluate(() => globalThis.sent), [{ type: 'start', exam: 'CKA', seed: 7 }]);
    },
  },
];

async function audit(page, name, widths) {
  await page.evaluate((state) => globalThis.showExam(state), name);
  for (const [index, theme] of themes.slice(0, process.env.KUBELAB_SLICE === undefined ? 4 : 2).entries()) {
    await page.setViewportSize({ width: widths[index % 2], height: 680 });
    await page.evaluate((chosen) => globalThis.applyTheme(chosen, 1, false), theme);
    assert.deepEqual(await axeFindings(page), [], `${name}, ${theme}`);
    assert.ok(
      await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth),
      `${name} scrolls sideways`,
    );
    await keepScreenshot(page, `exam-${name}-${theme}`, { fullPage: true });
  }
}
