// Tests breakpoints and VS Code's debug toolbar with a running Deployment.
import type { Locator, Page } from '@playwright/test';
import { runWeb } from '../../drive/starting-states.ts';
import {
  clickLens,
  clickText,
  codeLens,
  openFile,
  runCommand,
  typeOver,
  untilOffered,
} from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

const topFrame = (page: Page, text: RegExp): Locator =>
  page.locator('.debug-call-stack .monaco-list-row[data-index="0"]').filter({ hasText: text });
const press = (page: Page, title: string): Promise<void> =>
  page.locator(`.debug-toolbar [aria-label^="${title}"]`).first().click();

test.beforeEach(async ({ vscode }) => {
  await runWeb(vscode);
});

test('the debugger pauses, steps and reverses a rollout', async ({ page, shoot }) => {
  await test.step('a breakpoint on a line of a manifest pauses the cluster at the write of its field, without a launch.json', async () => {
    // VS Code can open the sources of a debugger only after the last phase of its start, which a busy computer
    // reaches late.
    await page.waitForFunction("performance.getEntriesByName('code/didCreateWorkbenchContributions/4').length > 0");
    await openFile(page, 'web.yaml');
    await typeOver(page, 'replicas', 'replicas: 4');
    await page.keyboard.press('Control+s');
    await page.keyboard.press('F9');
    await page.locator('.debug-toolbar').waitFor();
    await clickLens(page, 'Apply');
    await topFrame(page, /You changed Deployment web/).waitFor();
    await page.locator('.debug-top-stack-frame-line').first().waitFor();
    await shoot('40-line-breakpoint-dark');
  });
  await test.step('a breakpoint from the palette pauses at a write of the scheduler, with its causes and its decision', async () => {
    await runCommand(
      page,
      'Kubelab: Add a Breakpoint',
      'A component writes',
      { search: 'kube-scheduler' },
      'kube-scheduler',
    );
    await page.locator('.debug-breakpoints .monaco-list-row').filter({ hasText: 'write kube-scheduler' }).waitFor();
    await press(page, 'Continue');
    await topFrame(page, /Scheduler changed Pod web-/).waitFor();
    await page
      .locator('.debug-call-stack .monaco-list-row')
      .filter({ hasText: 'ReplicaSet controller created Pod' })
      .waitFor();
    const variables = page.locator('.debug-variables .monaco-list-row');
    // VS Code expands the first scope only if the view was open before the pause.
    await untilOffered(variables.filter({ hasText: /decided.*node-\d/ }), async () => {
      if ((await variables.first().getAttribute('aria-expanded')) === 'false') await variables.first().click();
    });
    await page.locator('.view-line').filter({ hasText: 'nodeName' }).first().waitFor();
    await shoot('41-call-stack-dark');
  });
  await test.step('the debug toolbar steps forwards and backwards, and reverses to the earlier breakpoint', async () => {
    await press(page, 'Step Over');
    await topFrame(page, /^(?!.*Scheduler changed Pod).*revision/).waitFor();
    await press(page, 'Step Back');
    await topFrame(page, /Scheduler changed Pod web-/).waitFor();
    await press(page, 'Reverse');
    await topFrame(page, /You changed Deployment web/).waitFor();
    await runCommand(page, 'Remove All Breakpoints');
    await press(page, 'Continue');
    await codeLens(page, '4/4 ready').first().waitFor();
    await press(page, 'Pause');
    await topFrame(page, /./).waitFor();
  });
  await test.step('the cluster runs back to the write of the field at the cursor, and runs on when the session ends', async () => {
    await openFile(page, 'web.yaml');
    await clickText(page, 'replicas');
    await runCommand(page, 'Run Back to a Field’s Last Write');
    await topFrame(page, /You changed Deployment web/).waitFor();
    await press(page, 'Disconnect');
    await openFile(page, 'web.yaml');
    await codeLens(page, '4/4 ready').first().waitFor();
  });
});
