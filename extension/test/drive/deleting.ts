// A step that deletes an object: the dialog lists its dependents. It needs the Deployment `web` with 3 pods.
import { chooseInLensMenu, codeLens, runCommand } from './workbench-actions.ts';
import type { Step } from './step.ts';

export const deleting: readonly Step[] = [
  {
    name: 'Delete above a Deployment lists its pods in a dialog, and Cancel deletes nothing',
    async act({ page, shoot }) {
      const dialog = page.locator('.monaco-dialog-box');
      await chooseInLensMenu(page, 'Delete');
      await dialog.getByText('Delete Deployment web?').waitFor();
      const text = await dialog.innerText();
      if ((text.match(/Pod web-/g) ?? []).length !== 3) throw new Error(`the dialog does not name three pods: ${text}`);
      await shoot('21-delete-dark');
      await dialog.getByRole('button', { name: 'Cancel' }).click();
      await dialog.waitFor({ state: 'hidden' });
      await codeLens(page, '3/3 ready').first().waitFor();
      await runCommand(page, 'View: Close All Editors');
    },
  },
];
