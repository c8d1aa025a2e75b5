// Declines a download in the terminal, so nothing leaves the computer.
import { typeInTerminal, untilTerminal } from './inside-containers.ts';
import type { Step } from './step.ts';

/** It needs an open terminal. */
export const downloadQuestion: Step = {
  name: 'a download shows its address first, and Cancel ends the command',
  async act({ page, shoot }) {
    const dialog = page.locator('.monaco-dialog-box');
    await typeInTerminal(page, 'kubectl apply -f https://files.test/a.yaml\n', 'kubectl apply');
    await dialog.getByText('https://files.test/a.yaml').waitFor();
    await dialog.getByRole('button', { name: 'Always for This Host' }).waitFor();
    await shoot('25-download-question');
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await untilTerminal(page, 'did not allow');
  },
};
