// The preview of two files: a wrong selector appears while the user types, and Apply leads to the live picture.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { card, clusterView } from '../../drive/cluster-page.ts';
import { runSample } from '../../drive/starting-states.ts';
import { editorTab, openFile, typeOver } from '../../drive/workbench-actions.ts';
import { deploymentText } from '../../manifests.ts';
import { test } from '../fixtures.ts';

const service =
  'apiVersion: v1\nkind: Service\nmetadata:\n  name: books\nspec:\n  selector:\n    app: "books"\n  ports: [{ port: 80 }]\n';

test.beforeEach(async ({ page }) => {
  await runSample(page);
});

test('the preview shows a wrong selector while it is typed, its note opens the line, and Apply leads to the live picture', async ({
  page,
  folder,
  shoot,
}) => {
  mkdirSync(path.join(folder, 'books'));
  writeFileSync(path.join(folder, 'books', 'entrance.yaml'), service);
  writeFileSync(path.join(folder, 'books', 'server.yaml'), deploymentText('books', 2));
  await openFile(page, 'books/entrance.yaml');
  await page.locator('.editor-actions').getByRole('button', { name: 'Preview Application' }).first().click();
  const frame = await clusterView(page);
  await card(frame, 'Apply will create').waitFor();
  await typeOver(page, '"books"', 'app: boks');
  const cross = frame.locator('[aria-roledescription=cross]').first();
  await cross.waitFor();
  await shoot('27-preview-dark');
  await openFile(page, 'books/server.yaml');
  await cross.press('Enter');
  await editorTab(page, 'entrance.yaml').and(page.locator('.active')).waitFor();
  // VS Code can notice the click in the view late, and then its status bar shows no line.
  await page.locator('.monaco-editor .active-line-number').filter({ hasText: /^7$/ }).first().waitFor();
  await typeOver(page, 'boks', 'app: books');
  await cross.waitFor({ state: 'detached' });
  await page.keyboard.press('Control+s');
  await frame.getByRole('button', { name: 'Apply', exact: true }).click();
  await frame.getByText('+ your edits').waitFor({ state: 'hidden' });
  const live = frame
    .locator('kl-application [data-object="deployments/default/books"]')
    .filter({ hasText: '2/2' })
    .first();
  await live.waitFor();
  await shoot('28-previewed-live-dark');
});
