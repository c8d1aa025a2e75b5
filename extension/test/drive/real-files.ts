// Changes real files from the terminal, before and after the user trusts the folder.
import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { typeInTerminal, untilTerminal } from './inside-containers.ts';
import type { Step, VscodeRelease } from './step.ts';
import { runCommand } from './workbench-actions.ts';

export function untrustedFiles({ asksForTrust }: VscodeRelease): Step {
  return {
    name: 'in an untrusted folder, the terminal writes no real file, and says so',
    async act({ page, folder, shoot }) {
      await runCommand(page, 'Kubelab: Open a Terminal');
      // A remote window, as this one is, opens the terminal after Cancel too.
      if (asksForTrust) await page.locator('.monaco-dialog-box').getByRole('button', { name: 'Cancel' }).click();
      await untilTerminal(page, '$');
      await typeInTerminal(page, 'echo new > new.txt; rm pod.yaml\n', 'not trusted this folder');
      assert.deepEqual(
        [existsSync(path.join(folder, 'new.txt')), existsSync(path.join(folder, 'pod.yaml'))],
        [false, true],
      );
      await shoot('22-files-untrusted');
    },
  };
}

export const trustedFiles: Step = {
  name: 'in a trusted folder, rm -rf * asks first, Cancel keeps the files, and kubelab undo-files restores them',
  async act({ page, folder, shoot }) {
    await runCommand(page, 'View: Close All Editors');
    await runCommand(page, 'Kubelab: Open a Terminal');
    await untilTerminal(page, '$');
    const names = (): readonly string[] => readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort();
    const before = names();
    const dialog = page.locator('.monaco-dialog-box');
    await typeInTerminal(page, 'rm -rf *\n', 'rm -rf *');
    await dialog.getByText(/^Remove \d+ real files in/).waitFor();
    await shoot('23-files-question');
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await untilTerminal(page, 'Cancelled.');
    assert.deepEqual(names(), before);
    await typeInTerminal(page, 'cat pod.yaml > /dev/null && rm -rf ~\n', 'rm -rf ~');
    await dialog.getByRole('button', { name: 'Remove Files' }).click();
    await untilTerminal(page, 'To undo it');
    assert.equal(existsSync(path.join(folder, 'pod.yaml')), false);
    await typeInTerminal(page, 'kubelab undo-files\n', 'Undid');
    assert.deepEqual(names(), before);
    await shoot('24-files-undone');
  },
};
