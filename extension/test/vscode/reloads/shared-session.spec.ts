// Tests a cluster from the session file of another person: the warning about its keys, and its calls to this computer.
import { once } from 'node:events';
import { copyFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import path from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { runWeb } from '../../drive/starting-states.ts';
import {
  chooseInMenu,
  clickLens,
  codeLens,
  openFile,
  openSideBar,
  runCommand,
  treeRow,
  until,
  untilOffered,
} from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

const sample = 'lab-cluster/migrations/testdata/saved-by-0.1.0/session.kubelab';

test.beforeEach(async ({ vscode }) => {
  await runWeb(vscode);
});

test('a cluster from the session file of another person is treated with care', async ({ page, folder, shoot }) => {
  await test.step('a served cluster from a session file warns about its keys, and replaces them', async () => {
    copyFileSync(sample, path.join(folder, 'shared.kubelab'));
    await openSideBar(page, 'Explorer');
    await chooseInMenu(page, treeRow(page, 'shared.kubelab'), 'Open a Session File');
    await untilListed(page, notice(page, 'A bookmark keeps the cluster that ran before'));
    await runCommand(page, 'Serve the Cluster to kubectl');
    const warning = notice(page, 'The keys of this cluster are in a session file');
    await untilListed(page, warning);
    await shoot('shared-keys');
    await warning.getByRole('button', { name: 'Replace Keys' }).click();
    await page.locator('.monaco-dialog-box').getByRole('button', { name: 'Replace Keys' }).click();
    await untilListed(page, notice(page, 'The cluster has new secret keys'));
  });
  await test.step('that cluster calls a webhook on this computer only after the user has allowed its port', async () => {
    let connections = 0;
    const program = createServer((socket) => {
      connections++;
      socket.destroy();
    });
    await once(program.listen(0, '127.0.0.1'), 'listening');
    try {
      const { port } = program.address() as AddressInfo;
      writeFileSync(path.join(folder, 'hook.yaml'), webhookText(port));
      const question = notice(page, `wants to call port ${port}`);
      // Another editor group would have its own Apply.
      await runCommand(page, 'View: Close All Editors');
      await openFile(page, 'hook.yaml');
      const isMissing = codeLens(page, /not in the cluster/i).first();
      await isMissing.waitFor();
      await clickLens(page, 'Apply');
      await isMissing.waitFor({ state: 'hidden' });
      await untilListed(page, question);
      await shoot('refused-call');
      if (connections > 0) throw new Error('the port was called before the user allowed it');
      await question.getByRole('button', { name: `Allow Port ${port}` }).click();
      const count = (): Promise<number> => Promise.resolve(connections);
      await until('a call to the port', count, (calls) => calls > 0);
    } finally {
      program.close();
    }
  });
});

function notice(page: Page, text: string): Locator {
  return page.locator('.notification-list-item:visible').filter({ hasText: text }).first();
}

/** A toast disappears after a few seconds, but the list of notifications keeps it. */
function untilListed(page: Page, message: Locator): Promise<void> {
  return untilOffered(message, async () => {
    if (!(await page.locator('.notifications-center').isVisible()))
      await page.locator('[id="status.notifications"]').click();
  });
}

/** The nodes renew their Leases every ten seconds, so the webhook is called again and again. */
function webhookText(port: number): string {
  return `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: local
webhooks:
  - name: local.example.com
    clientConfig: { url: "https://127.0.0.1:${port}/" }
    rules: [{ operations: [UPDATE], apiGroups: [coordination.k8s.io], apiVersions: [v1], resources: [leases] }]
    failurePolicy: Ignore
    sideEffects: None
    admissionReviewVersions: [v1]
`;
}
