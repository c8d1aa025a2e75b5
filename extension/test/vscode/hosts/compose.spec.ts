// Turns a folder with a Compose file into a running application, from the welcome view.
import { readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from '@playwright/test';
import { card, clusterView } from '../../drive/cluster-page.ts';
import { editorTab, openSideBar, until } from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

const compose = `services:
  web:
    image: nginx:1.27
    ports: ["8080:80"]
    depends_on: [db]
  db:
    image: postgres:17
    environment: { POSTGRES_PASSWORD: "\${PASSWORD}" }
`;

test.use({ workspace: 'empty' });

test('three clicks lead from a folder with a Compose file to its running picture', async ({ page, folder, shoot }) => {
  writeFileSync(path.join(folder, 'compose.yaml'), compose);
  writeFileSync(path.join(folder, '.env'), 'PASSWORD=green-pear-7\n');
  await openSideBar(page, 'Kubelab');
  await page.locator('.welcome-view').getByRole('button', { name: 'Create Manifests' }).click();
  await editorTab(page, 'web.yaml').waitFor();
  const apply = (await clusterView(page)).getByRole('button', { name: /^Apply/ }).first();
  await apply.waitFor();
  expect(readdirSync(path.join(folder, 'k8s'))).toEqual(
    expect.arrayContaining(['db.yaml', 'secrets.yaml', 'web.yaml']),
  );
  await shoot('compose-draft');
  await apply.click();
  const look = async () => card(await clusterView(page), 'We found no mistakes').count();
  await until('the result on the card', () => look().catch(() => 0), Boolean);
  await shoot('compose-running');
});
