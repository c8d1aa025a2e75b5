// Tests the page's editor in Chromium, with the extension's real providers.
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { axeFindings } from '../../test/drive/lesson.ts';
import type { PageTab } from '../../test/web-app/driver.ts';
import { answer, button, openText, ready, runCommand, upload } from '../../test/web-app/file-steps.ts';
import { test } from '../../test/web-app/page-tests.ts';

const withTypo = readFileSync(new URL('../../../walkthroughs/samples/deployment.yaml', import.meta.url), 'utf8');
const paint = (colour: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: paint\ndata:\n  colour: ${colour}\n`;

async function expectAccessible({ page }: PageTab): Promise<void> {
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await page.waitForFunction((scheme) => getComputedStyle(document.body).colorScheme === scheme, colorScheme);
    expect.soft(await axeFindings(page.mainFrame())).toEqual([]);
  }
}

test('underlines, fixes, explains, completes and applies by keyboard', async ({ openPage }) => {
  const tab = await ready(openPage('#/playground'));
  const { keyboard } = tab.page;
  await openText(tab, 'typo.yaml', withTypo.replaceAll('\n', '\r\n'));
  const underlined = tab.editor.locator('.cm-lintRange-error');
  expect(await underlined.innerText()).toBe('replcas');
  await expectAccessible(tab);
  await keyboard.press('F8');
  await tab.pane.locator('.editor-problem').getByText('has no replcas. Write replicas.').waitFor();
  expect(await tab.pane.locator('.editor-problem button code').allInnerTexts()).toContain('replicas');
  await keyboard.press('ControlOrMeta+i');
  await tab.pane.locator('.cm-tooltip-hover').getByText('unknown field "spec.replcas"').waitFor();
  await keyboard.press('ControlOrMeta+.');
  await answer(tab, '“replicas”');
  await underlined.waitFor({ state: 'detached' });
  expect(await tab.editorText()).toContain('spec:\n  replicas: 3\n');

  await keyboard.press('ControlOrMeta+i');
  expect(await tab.pane.locator('.cm-tooltip-hover').innerText()).toContain('Number of desired pods');
  await expectAccessible(tab);
  await keyboard.press('End');
  await keyboard.type('\nstrat');
  await tab.pane.locator('.cm-completionInfo').getByText('deployment strategy').waitFor();
  await expectAccessible(tab);
  await keyboard.press('Enter');
  await keyboard.insertText('type: Recreate');
  expect(await tab.editorText()).toContain('  replicas: 3\n  strategy:\n    type: Recreate\n  selector:');
  await keyboard.press('ControlOrMeta+/');
  expect(await tab.editorText()).toContain('    # type: Recreate');
  await keyboard.press('ControlOrMeta+/');

  await keyboard.press('ControlOrMeta+Enter');
  await button(tab, '3/3 ready').waitFor();
  await tab.editor.press('Escape');
  await keyboard.press('Tab');
  expect(await tab.editor.locator('.lenses :focus').innerText()).toBe('Apply');
  expect(tab.errors).toEqual([]);
});

test('Explain This File shows notes that follow the typing, and the hover begins with a sentence', async ({
  openPage,
}) => {
  const tab = await ready(openPage('#/playground'));
  await openText(tab, 'notes.yaml', withTypo.replace('replcas', 'replicas'));
  const toggle = tab.pane.getByRole('button', { name: 'Explain This File' });
  const notes = tab.editor.locator('.line-note');
  await expect(toggle).toHaveAttribute('aria-pressed', 'false');
  await toggle.press('Enter');
  await expect(toggle).toHaveAttribute('aria-pressed', 'true');
  await notes.getByText('Keep 3 pods running.').waitFor();
  await expectAccessible(tab);
  await tab.editor.getByText('replicas', { exact: true }).click();
  await tab.page.keyboard.press('End');
  await tab.page.keyboard.type('0');
  await notes.getByText('Keep 30 pods running.').waitFor();
  await tab.page.keyboard.press('ControlOrMeta+i');
  await expect(tab.pane.locator('.cm-tooltip-hover')).toHaveText(/^Deployment \S+ keeps 30 pods running/);
  await toggle.click();
  await expect(notes).toHaveCount(0);
  expect(await tab.editorText()).toContain('  replicas: 30\n');
  expect(tab.errors).toEqual([]);
});

test('finds and renames a Secret in a closed file, edits its value, and saves it from the cluster', async ({
  openPage,
}) => {
  const tab = await ready(openPage('#/playground'));
  const { keyboard } = tab.page;
  const pod =
    'spec:\n  containers:\n    - name: a\n      image: nginx\n      envFrom:\n        - secretRef:\n            name: login\n';
  await upload(tab, { 'reader.yaml': `apiVersion: v1\nkind: Pod\nmetadata:\n  name: reader\n${pod}` });
  await openText(
    tab,
    'login.yaml',
    `${paint('red')}---\napiVersion: v1\nkind: Secret\nmetadata:\n  name: login\ndata:\n  password: eA==\n`,
  );
  const rows = tab.page.locator('dialog[open]').getByRole('option');
  await tab.editor.press('ControlOrMeta+Shift+O');
  await expect.poll(() => rows.allInnerTexts()).toEqual(['ConfigMap paint', 'Secret login']);
  await answer(tab, 'Secret');
  await runCommand(tab, 'Edit Secret as Text');
  await rows.filter({ hasText: 'password' }).click();
  await tab.page.getByText('The value of password').waitFor();
  await answer(tab, 'tulip');
  await rows.filter({ hasText: '5 characters' }).waitFor();
  await keyboard.press('Escape');
  expect(await tab.editorText()).toContain('password: dHVsaXA=');
  await tab.editor.getByText('name: login').click();
  await keyboard.press('End');
  await keyboard.press('F2');
  await answer(tab, 'account');
  await expect.poll(() => tab.editorText()).toContain('name: account');
  await keyboard.press('ControlOrMeta+Enter');
  await tab.editor.getByText('name: account').click();
  await keyboard.press('End');
  await keyboard.press('Shift+F12');
  await rows.filter({ hasText: 'reader.yaml:11' }).click();
  await expect.poll(() => tab.editorText()).toMatch(/kind: Pod[^]*name: account/);
  await runCommand(tab, 'Save as Manifest');
  await rows.filter({ hasText: 'paint' }).click();
  await tab.page.getByText('The name of the new file.').waitFor();
  await keyboard.press('Enter');
  await tab.page.getByRole('textbox', { name: 'Text of paint-configmap.yaml' }).waitFor();
  expect(tab.errors).toEqual([]);
});

test('inserts a whole object with linked names, and renames its label', async ({ openPage }) => {
  const tab = await ready(openPage('#/playground'));
  await openText(tab, 'empty.yaml', '');
  await tab.page.keyboard.type('Deploym');
  await tab.pane.getByRole('option').first().click();
  await tab.page.keyboard.insertText('shop');
  expect(await tab.editorText()).toMatch(/name: shop\n[^]*app: shop\n[^]*app: shop\n[^]*image: nginx:1.27/);
  await tab.editor.getByText('app: shop').first().click();
  await tab.page.keyboard.press('End');
  await tab.page.keyboard.press('F2');
  await answer(tab, 'store');
  await expect.poll(async () => (await tab.editorText()).match(/app: \w+/g)).toEqual(['app: store', 'app: store']);
});

test('shows differences read-only, and edits objects of the cluster', async ({ openPage }) => {
  const tab = await ready(openPage('#/playground'));
  const expectColour = async (colour: string): Promise<void> => {
    await tab.type("kubectl get cm paint -o jsonpath='it is {.data.colour}'");
    await tab.untilTerminalShows(`it is ${colour}`);
  };
  const edit = async (from: string, to: string): Promise<void> =>
    tab.replaceText((await tab.copyText()).replace(`colour: ${from}`, `colour: ${to}`));
  await openText(tab, 'paint.yaml', paint('red'));
  await tab.apply();
  await tab.replaceText(paint('blue'));
  await button(tab, 'What if?').waitFor();
  await button(tab, 'More…').click();
  await answer(tab, 'Diff');
  expect(await tab.editor.locator('del').innerText()).toBe('  colour: red');
  await tab.editor.pressSequentially('typed');
  expect(await tab.editor.locator('.added-line').allTextContents()).toEqual(['  colour: blue']);
  expect(await tab.editorText()).not.toContain('typed');
  await expectAccessible(tab);

  for (const [end, printed] of Object.entries({
    'Cancel the edit': 'Edit cancelled',
    'Save and close': 'configmap/paint edited',
  })) {
    await tab.type('kubectl edit cm paint');
    await button(tab, end).waitFor();
    await edit('red', 'green');
    await button(tab, end).click();
    await tab.untilTerminalShows(printed);
  }
  await expectColour('green');

  await tab.openFile('paint.yaml');
  await tab.editor.press('ControlOrMeta+Home');
  await runCommand(tab, 'Edit', 'paint');
  await button(tab, 'Save').waitFor();
  await edit('green', 'black');
  await tab.pane.getByText('Your changes are not in the cluster yet.').waitFor();
  await tab.page.keyboard.press('ControlOrMeta+s');
  await tab.pane.getByText('This text updates with the cluster.').waitFor();
  await expectColour('black');

  expect(tab.errors).toEqual([]);
});

test('shows the line that a task is about in a small window, also after a reload', async ({ openPage }) => {
  const tab = await openPage('#/lesson/services', { viewport: { width: 1024, height: 768 } });
  for (const task of [1, 2, 3, 4]) {
    await tab.lesson.locator('main[aria-busy=false]').getByText(`Task ${task} of`).waitFor();
    await runCommand(tab, 'Skip Task');
    await tab.press('Next task');
  }
  const isInView = async (): Promise<boolean> => {
    // The CodeLenses and the count of problems come later, and take room from the text.
    await tab.pane.getByText('Show 1 problem').waitFor();
    await tab.editor.getByText('More…').first().waitFor({ state: 'attached' });
    const line = await tab.editor.locator('.cm-line', { hasText: 'targetPort' }).boundingBox();
    const view = await tab.pane.locator('.cm-scroller:visible').boundingBox();
    return line !== null && view !== null && line.y >= view.y && line.y + line.height <= view.y + view.height;
  };
  await expect.poll(isInView).toBe(true);
  await tab.page.reload();
  await expect.poll(isInView).toBe(true);
});

test('shows help for the field under the mouse, but not for the CodeLens above it', async ({ openPage, profile }) => {
  const { clock } = await profile();
  await clock.install();
  const tab = await ready(openPage('#/playground'));
  await openText(tab, 'typo.yaml', withTypo);
  const help = tab.pane.locator('.cm-tooltip-hover');
  const lens = tab.editor.getByRole('button', { name: 'More…' }).first();
  await lens.waitFor();
  await tab.editor.getByText('apiVersion', { exact: true }).first().hover();
  await help.waitFor();
  await lens.hover();
  // The editor asks for help once the mouse has rested.
  await clock.runFor(1500);
  await tab.type('echo $((6 * 7))');
  await tab.untilTerminalShows('42');
  expect(await help.count()).toBe(0);
});
