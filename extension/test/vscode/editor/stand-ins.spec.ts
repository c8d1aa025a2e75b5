// A folder needs a namespace and a Secret, and Apply supplies them.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { card, clusterView } from '../../drive/cluster-page.ts';
import { runSample } from '../../drive/starting-states.ts';
import { codeLens, openFile, runCommand } from '../../drive/workbench-actions.ts';
import { usesSecret, webText } from '../../repository.ts';
import { test } from '../fixtures.ts';

test.beforeEach(async ({ page }) => {
  await runSample(page);
});

test('Apply Folder supplies what is missing, ends on a card that asks about the Secret, and marks the Deployment as assumed', async ({
  page,
  folder,
}) => {
  const kiosk = path.join(folder, 'kiosk');
  mkdirSync(kiosk, { recursive: true });
  writeFileSync(path.join(kiosk, 'kiosk.yaml'), webText({ container: usesSecret, namespace: 'kiosk' }));
  // With this file, the command lists the folder, so the test needs no context menu.
  writeFileSync(path.join(kiosk, 'kustomization.yaml'), 'resources: [kiosk.yaml]\n');
  await openFile(page, 'kiosk/kiosk.yaml');
  await runCommand(page, 'Apply Folder', 'kiosk');
  const result = card(await clusterView(page), 'One open question');
  await result.getByText('Your real cluster must provide').waitFor();
  await codeLens(page, /≈\s1\/1/)
    .first()
    .waitFor();
});
