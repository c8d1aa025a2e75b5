// Tests links in the page in Chromium: Share, a reader with saved work, the embedded form, and hostile links.
import { expect } from '@playwright/test';
import { readLink } from '../../../lab-cluster/features/links/link-text.ts';
import {
  linksThatDoNotRun,
  linksWithBadFiles,
  linkWith,
  unreadableLinks,
} from '../../../lab-cluster/testing/sessions/bad-links.node.ts';
import { TypedLab } from '../../../lab-cluster/testing/sessions/typed-lab.ts';
import { serveSite } from '../../../scripts/lib/local-site.mjs';
import { axeFindings } from '../../test/drive/lesson.ts';
import type { PageTab } from '../../test/web-app/driver.ts';
import {
  answer,
  button,
  chooseForFile,
  downloaded,
  fileNames,
  message,
  ready,
  runCommand,
  upload,
  shareCluster,
} from '../../test/web-app/file-steps.ts';
import { onTestFinished, test } from '../../test/web-app/page-tests.ts';
import { LESSON_1, untilAddress } from '../../test/web-app/window.ts';
import { embedSnippet } from '../embed/embedded.ts';

const small = linkWith({
  options: { workers: 1 },
  files: { 'theirs.yaml': '' },
  commands: ['kubectl create configmap theirs'],
});
const follow = ({ page }: PageTab, fragment: string) => page.evaluate((text) => void (location.hash = text), fragment);
const shoot = ({ page }: PageTab, name: string) => page.screenshot({ path: `out/screenshots/links/${name}.png` });

async function expectObject(tab: PageTab, name: string): Promise<void> {
  await tab.type(`kubectl get ${name} -o jsonpath='found {.metadata.name}'`);
  await tab.untilTerminalShows(`found ${name.split('/')[1]}`);
}

test('Share offers the files first, asks before it shares a Secret, and its file opens the cluster', async ({
  openPage,
  site,
}) => {
  const tab = await ready(openPage('#/playground', { colorScheme: 'dark' }));
  await tab.apply();
  await tab.type('kubectl create secret generic db; kubectl wait --for=condition=Available deploy --all');
  await tab.untilTerminalShows(/condition met.*\$/);
  await button(tab, 'Share').click();
  const field = tab.page.getByRole('textbox', { name: 'The link' });
  const short = await field.inputValue();
  expect([short.length < 700, Object.keys(readLink(short).files)]).toEqual([true, ['first-app.yaml']]);
  await shoot(tab, 'share-files');
  await tab.page.getByRole('radio', { name: 'Only the files' }).press('ArrowRight');
  expect(await tab.page.locator('.share-warning').first().textContent()).toContain('Secret default/db');
  expect([await field.count(), await button(tab, 'Save as file').isDisabled()]).toEqual([0, true]);
  await shoot(tab, 'share-secret');
  for (const key of ['Tab', 'Space', 'Tab', 'Tab', 'Enter']) await tab.page.keyboard.press(key);
  await tab.page.getByText('The link was copied.').waitFor();
  for (const summary of await tab.page.locator('.share summary').all()) await summary.press('Enter');
  await shoot(tab, 'share');
  expect(await axeFindings(tab.page.mainFrame())).toEqual([]);
  const { name, text } = await downloaded(tab, () => button(tab, 'Save as file').click());
  expect(text).toContain(`${site.url}#link=`);
  expect(readLink(text).commands).toEqual([
    'kubectl apply -f first-app.yaml',
    expect.stringContaining('create secret'),
  ]);
  await runCommand(tab, 'Open a Link');
  await tab.page.getByText('Paste the link').waitFor();
  await upload(tab, { [name]: text }, () => answer(tab, ''));
  await button(tab, 'Open Link').click();
  await message(tab, 'exactly as it was shared').waitFor();
  await expectObject(tab, 'secret/db');
  await shoot(tab, 'opened');
  await button(tab, 'Menu').click();
  await tab.page.getByRole('menuitem', { name: 'Open in VS Code' }).click();
  expect(await tab.page.getByRole('link', { name: 'Open VS Code' }).getAttribute('href')).toMatch(
    /^vscode:\/\/kubelab\.kubelab\/open/,
  );
  await tab.page.getByText('contain the Secret default/db, so keep them to yourself').waitFor();
  expect(await axeFindings(tab.page.mainFrame())).toEqual([]);
  await tab.page.keyboard.press('Escape');

  await upload(tab, { 'small.kubelab-link': small });
  await runCommand(tab, 'Stop Cluster');
  await button(tab, 'Keep in Playground').click();
  await untilAddress(tab, '#/playground');
  await expect.poll(() => fileNames(tab)).toEqual(['first-app.yaml', 'link/first-app.yaml', 'link/small.kubelab-link']);
  // This state remains if a link crashes the tab.
  await tab.page.evaluate((link) => history.replaceState({ link }, ''), small);
  await tab.page.reload();
  await tab.page.getByRole('dialog', { name: 'Open the link again?' }).press('Escape');
  await tab.untilTerminalShows('workspace $');
  await chooseForFile(tab, 'small.kubelab-link', 'Open a Link');
  await button(tab, 'Open Link').click();
  await message(tab, 'The commands in the link have run').waitFor();
  await expectObject(tab, 'configmap/theirs');
  expect(tab.errors).toEqual([]);
});

test('a lesson outlasts bad links, and comes back after a link that has survived a reload', async ({ openPage }) => {
  const tab = await openPage(LESSON_1);
  await tab.type('kubectl create configmap mine');
  await tab.untilTerminalShows('mine created');
  for (const [name, fragment, reason] of [...unreadableLinks, ...linksWithBadFiles]) {
    await follow(tab, fragment);
    const shown = message(tab, 'The link cannot be opened');
    expect(await shown.textContent(), name).toContain(reason);
    await shown.getByRole('button').dispatchEvent('click');
  }
  await follow(tab, small);
  await button(tab, 'Cancel').click();
  await tab.untilTerminalShows('mine created');
  await follow(tab, linksThatDoNotRun[2]?.[1] ?? '');
  await button(tab, 'Open Link').click();
  await message(tab, 'history does not run').waitFor();
  await expectObject(tab, 'configmap/mine');
  await follow(tab, small);
  await button(tab, 'Open Link').waitFor();
  await tab.page.reload();
  await button(tab, 'Open Link').click();
  await message(tab, 'The commands in the link have run').waitFor();
  await tab.page.reload();
  await expectObject(tab, 'configmap/theirs');
  expect(await fileNames(tab)).toEqual(['theirs.yaml']);
  await upload(tab, { 'mine.yaml': '' });
  for (const choice of ['Cancel', 'Delete Them']) {
    await button(tab, 'Leave the link’s cluster').click();
    await button(tab, choice).click();
  }
  await untilAddress(tab, LESSON_1);
  await expectObject(tab, 'configmap/mine');
  expect(tab.errors).toEqual([]);
});

test('Keep in Playground shows the playground, also if no cluster ran before the link', async ({ openPage }) => {
  const tab = await openPage(`#${small}`);
  await message(tab, 'The commands in the link have run').waitFor();
  await upload(tab, { 'mine.yaml': '' });
  await button(tab, 'Leave the link’s cluster').click();
  await button(tab, 'Keep in Playground').click();
  await untilAddress(tab, '#/playground');
  await expect.poll(() => fileNames(tab)).toContain('link/mine.yaml');
  expect(tab.errors).toEqual([]);
});

test('a link written by hand runs in a cluster of its own, and a mistake in one gets advice', async ({ openPage }) => {
  const tab = await openPage('#/playground?run=kubectl+create+deployment+web+--image=nginx');
  await tab.untilTerminalShows(/\$ kubectl create deployment web --image=nginx\s*deployment.apps\/web created/);
  await expectObject(tab, 'deployment/web');
  await shoot(tab, 'handwritten');
  await follow(tab, '/playground?rum=ls');
  expect(await message(tab, 'The link cannot be opened').textContent()).toContain('unknown parameter "rum"');
  await follow(tab, '/playground');
  await tab.untilTerminalShows('workspace $');
  await tab.type('kubectl get deployments');
  await tab.untilTerminalShows('No resources found');
  expect([await fileNames(tab), tab.errors]).toEqual([['first-app.yaml'], []]);
});

test('the cluster of each link keeps its past across a reload', async ({ openPage }) => {
  const tab = await openPage('#/playground?run=kubectl+create+configmap+first');
  for (const name of ['first', 'second']) {
    if (name === 'second') {
      await follow(tab, '/playground?run=kubectl+create+configmap+second');
      await button(tab, 'Open Link').click();
    }
    await tab.untilTerminalShows(`configmap/${name} created`);
    await expectObject(tab, `configmap/${name}`);
    await tab.page.reload();
    await tab.untilTerminalShows('$');
    await expectObject(tab, `configmap/${name}`);
    await expect(tab.cluster.locator('.reload-notice')).toBeHidden();
    await runCommand(tab, 'Undo the Last Change to the Cluster');
    await message(tab, `Undone: create ConfigMap ${name}`).waitFor();
  }
  expect(tab.errors).toEqual([]);
});

test('an embedded link loads nothing before the click, and stores nothing', async ({ openPage, site }) => {
  const { url, sent } = site;
  const article = await serveSite(() => `<body style="width: 800px">${embedSnippet(url, small)}`);
  onTestFinished(article.close);
  sent.length = 0;
  const tab = await openPage(article.url);
  const frame = tab.page.frameLocator('iframe');
  const start = frame.getByRole('button', { name: 'Start the cluster' });
  await start.waitFor();
  await shoot(tab, 'embed-before');
  expect(sent.map(({ name }) => name)).toEqual(['index.html']);
  await start.press('Enter');
  await frame.getByText('The commands in the link have run').first().waitFor();
  await frame.locator('.xterm-rows').filter({ hasText: '$' }).waitFor();
  await shoot(tab, 'embed');
  const run = async (...options: RegExp[]): Promise<void> => {
    await frame.locator('body').press('F1');
    for (const name of options) await frame.getByRole('option', { name }).first().click();
  };
  await run(/^Stop Cluster/);
  await run(/^Create Cluster from a Preset/, /^managed/);
  await frame.getByRole('button', { name: 'New terminal' }).click();
  await frame.locator('.xterm-rows').filter({ hasText: 'workspace $' }).waitFor();
  const stored = frame
    .locator('body')
    .evaluate(async () => [await indexedDB.databases(), localStorage.length, sessionStorage.length]);
  expect([await stored, await frame.locator('.message').count(), tab.errors]).toEqual([[[], 0, 0], 1, []]);
});

test('markup in names, labels, images, logs, files and commands stays text', async ({ openPage }) => {
  const markup = `"'><img data-planted src=x onerror=alert(1)>[a](command:kubelab.reset)`;
  const author = await TypedLab.start({ workers: 1, historyMegabytes: 0 });
  author.type(`kubectl create namespace qqq; kubectl create deployment qqq --image=nginx:1.27; kubectl expose deployment qqq --port=80
    kubectl create ingress qqq --rule=qqq/qqq=qqq:80; kubectl create secret generic qqq --from-literal=qqq=1; kubectl label node node-1 qqq=qqq
    kubectl run -n qqq qqq --image=qqq; kubectl run log --image=busybox:1.36 --env=A=qqq -- sh -c 'echo "</script>$A"; exit 1'; sleep 5`);
  const files = { 'a&lt;b.yaml': 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: aqqq\n  aqqq: 1\n' };
  const { fragment } = await author.call('makeLink', { files, commands: ['qqq'] });
  // A stored state passes no API server, so it can have any name.
  const tab = await openPage(
    `#${linkWith(JSON.stringify(readLink(fragment)).replaceAll('qqq', JSON.stringify(markup).slice(1, -1)))}`,
  );
  const { page, cluster } = tab;
  page.on('dialog', (dialog) => void tab.errors.push(dialog.message()));
  const expectText = async (): Promise<void> => {
    for (const frame of page.frames())
      expect(await frame.locator('[data-planted], a[href*="kubelab.reset"]').count()).toBe(0);
  };
  await message(tab, 'stored state').getByRole('button', { name: 'Resume' }).click();
  await tab.type('until kubectl logs log | grep script; do sleep 1; done');
  await tab.untilTerminalShows('</script>"\'><img data-planted');
  for (const picture of ['Application', 'Architecture']) {
    await cluster.getByRole('tab', { name: picture }).click();
    const marked = cluster.locator('[aria-label*="<img"], [title*="<img"], :text("<img")').filter({ visible: true });
    await shoot(tab, `markup-${picture}`);
    await marked.first().waitFor();
    // These two buttons would replace the picture.
    const parts = marked.filter({ hasNotText: /^\s*(Open My App|Send Request)\s*$/ });
    for (const element of (await parts.elementHandles()).slice(0, 8)) {
      await element.evaluate((own) => own.dispatchEvent(new MouseEvent('click', { bubbles: true, composed: true })));
      await expectText();
    }
  }
  await page.getByRole('tab', { name: 'Resources' }).click();
  await runCommand(tab, 'Show the Output');
  await shareCluster(tab);
  await page.locator('.share-warning').filter({ hasText: markup }).waitFor();
  await expectText();
  expect(tab.errors).toEqual([]);
});
