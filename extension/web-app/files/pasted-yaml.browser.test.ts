// Tests in Chromium how YAML that is pasted on Home reaches the playground, and the room that the editor gets there.
import { expect } from '@playwright/test';
import { axeFindings } from '../../test/drive/lesson.ts';
import { deploymentText } from '../../test/manifests.ts';
import { paste } from '../../test/web-app/driver.ts';
import { fileNames, ready, upload } from '../../test/web-app/file-steps.ts';
import { test } from '../../test/web-app/page-tests.ts';

test('YAML pasted on Home is drawn in the playground, and replaces no file', async ({ openPage }) => {
  const tab = await openPage('', { colorScheme: 'dark' });
  const { page, home, cluster } = tab;
  const shoot = (name: string) => page.screenshot({ path: `out/screenshots/paste/${name}.png` });
  const goHome = () => page.getByRole('link', { name: 'Home', exact: true }).click();
  const drawn = (name: string) => cluster.locator('kl-application').getByText(name, { exact: true }).first();
  const field = home.getByRole('textbox', { name: 'Paste your YAML' });
  await paste(field, 'kubectl get pods');
  await home.getByRole('alert').getByText('doesn’t look like a Kubernetes manifest').waitFor();
  await shoot('home-problem');
  expect(await axeFindings(page.mainFrame())).toEqual([]);

  await paste(field, deploymentText('shop', 2));
  await drawn('shop').waitFor();
  await ready(tab);
  await shoot('playground');
  await expect(tab.editor).toBeFocused();
  const [list, editor] = await Promise.all(
    ['.files-tab ul', '.pane.editing'].map((selector) => page.locator(selector).first().boundingBox()),
  );
  expect(Number(editor?.y) - Number(list?.y) - Number(list?.height)).toBeLessThan(20);

  await goHome();
  await shoot('home');
  await field.fill(deploymentText('blog', 1));
  for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
  await drawn('blog').waitFor();
  expect(await drawn('shop').count()).toBe(0);
  expect((await fileNames(tab)).toSorted()).toEqual(['pasted-2/app.yaml', 'pasted/app.yaml']);
  await tab.openFile('pasted/app.yaml');
  expect([await tab.editorText(), tab.errors]).toEqual([expect.stringContaining('shop'), []]);
});

test('a Compose file becomes manifests, whether it is pasted on Home or uploaded', async ({ openPage }) => {
  const tab = await openPage('', { colorScheme: 'dark' });
  const drawn = (name: string) => tab.cluster.locator('kl-application').getByText(name, { exact: true }).first();
  const compose = (name: string) => `services:\n  ${name}:\n    image: nginx:1.27\n    ports: ["8080:80"]\n`;
  await paste(tab.home.getByRole('textbox', { name: 'Paste your YAML' }), compose('shop'));
  await drawn('shop').waitFor();
  await tab.page.screenshot({ path: 'out/screenshots/paste/compose.png' });
  await upload(tab, { 'compose.yaml': compose('blog') });
  await tab.page.getByRole('dialog').getByRole('button', { name: 'Create Manifests' }).click();
  await drawn('blog').waitFor();
  expect(await fileNames(tab)).toEqual(expect.arrayContaining(['pasted/k8s/shop.yaml', 'k8s/blog.yaml']));
  expect(tab.errors).toEqual([]);
});
