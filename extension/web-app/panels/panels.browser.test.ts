// Opens the single file from the disk, in a frame that allows only scripts, and uses each kind of panel there.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect } from '@playwright/test';
import { axeFindings } from '../../test/drive/lesson.ts';
import { button, openText, ready, runCommand } from '../../test/web-app/file-steps.ts';
import { onTestFinished, test } from '../../test/web-app/page-tests.ts';

test('a lesson with its forms, both pictures, a rehearsal and an exam open in a sandbox', async ({
  openPage,
  site,
}) => {
  const folder = await mkdtemp(path.join(tmpdir(), 'kubelab-article-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const article = path.join(folder, 'article.html');
  await writeFile(
    article,
    `<iframe sandbox="allow-scripts" width="1340" height="740" src="${site.singleFileUrl}#/lesson/first-pod"></iframe>`,
  );
  const tab = await openPage(pathToFileURL(article).href, { reducedMotion: 'no-preference' });
  const page = tab.page.frameLocator('iframe');
  const panel = (name: string) => page.frameLocator(`iframe[data-view="kubelab.${name}"]`);
  const run = async (...options: RegExp[]): Promise<void> => {
    await page.getByRole('button', { name: 'Commands' }).click();
    for (const name of options) await page.getByRole('option', { name }).first().click();
  };
  await panel('lesson').getByText('Try on a copy').press('Enter');
  await panel('lesson').getByLabel('Try it on a copy').fill('kubectl run tried --image=nginx');
  await panel('lesson').locator('form:has(#script) button').first().press('Enter');
  await panel('lesson').getByText('pod/tried created').waitFor();

  await run(/^Open the Playground/);
  // A click on Apply would bring the picture to the front a moment later, and might cover the report.
  await page
    .locator('.xterm', { hasText: 'workspace $' })
    .locator('textarea')
    .pressSequentially('kubectl apply -f first-app.yaml\n');
  await page.getByText('service/web created').waitFor();
  for (const name of ['Architecture', 'Application']) {
    await panel('cluster').getByRole('tab', { name }).press('Enter');
    await panel('cluster').getByRole('tab', { name, selected: true }).waitFor();
  }
  await run(/^Rehearse test/);
  await panel('rehearsal')
    .getByText(/run \d+ of/)
    .first()
    .waitFor();
  const report = await (await panel('rehearsal').owner().elementHandle())?.contentFrame();
  expect(report && (await axeFindings(report))).toEqual([]);
  await page.getByRole('button', { name: /^Close Rehears/ }).click();
  await panel('cluster')
    .getByRole('img', { name: /^Deployment web/ })
    .click({ button: 'right', position: { x: 40, y: 28 } });
  for (const name of ['More…', 'Open YAML']) await panel('cluster').getByRole('menuitem', { name }).press('Enter');
  await page.locator('.cm-line', { hasText: 'namespace: default' }).waitFor();

  await run(/^Start a Mock Exam/, /developers/);
  await panel('exam').getByRole('button', { name: 'Start the exam' }).waitFor();
  expect(tab.errors).toEqual([]);
});

test('the card of a request cuts no long button, and the tree says "now" once beside the past', async ({
  openPage,
}) => {
  const tab = await ready(openPage('#/playground'));
  const name = 'product-catalog-of-the-whole-shop';
  await tab.type(
    `kubectl run ${name} --image=nginx --port=80 --expose; kubectl wait --for=condition=Ready pod --all; kubelab packet http://${name}s --from pod/${name}`,
  );
  const button = tab.cluster.locator('.main-button', { hasText: `Send to ${name}` });
  expect(await button.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
  expect(await button.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)).toBe(0);
  await expect(button).toBeInViewport({ ratio: 1 });

  await tab.cluster.getByRole('button', { name: 'To now', exact: true }).click();
  await tab.cluster.locator('.mark.action').first().click();
  // A new manifest makes the tree draw its head again.
  await openText(tab, 'more.yaml', 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: more}\n');
  await tab.page.getByRole('tab', { name: 'Resources' }).click();
  expect(await tab.page.locator('.tree-head .muted:visible').textContent()).toBe('Resources, as of now');
});

test('a slow Apply does not cover the events that the user has opened meanwhile', async ({ openPage }) => {
  const tab = await ready(openPage('#/playground'));
  // The request for the replay is the last step of an Apply. It stays on its way until the test lets it go.
  const gate = await tab.page.evaluateHandle(() => {
    const held: (() => void)[] = [];
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (this: Worker, message: { readonly method?: string }) {
      const send = (): void => postMessage.call(this, message);
      if (message.method === 'episode') held.push(send);
      else send();
    };
    return () => {
      Worker.prototype.postMessage = postMessage;
      for (const send of held) send();
    };
  });
  await button(tab, 'Apply').first().click();
  await runCommand(tab, 'Show Events');
  const row = tab.page.frameLocator('iframe[title=Events]').getByRole('row', { name: 'Scheduled' }).first();
  await row.waitFor();
  await gate.evaluate((open) => open());
  await tab.pane.locator('[aria-busy=true]').waitFor({ state: 'detached' });
  expect(await row.isVisible()).toBe(true);
});
