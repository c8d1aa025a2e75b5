// Declines a download in the terminal, so nothing leaves the computer.
import { typeInTerminal, untilTerminal } from './inside-containers.ts';
import type { Step } from './step.ts';

/** Needs an open terminal. `consent` is the label of the button that allows the download. */
export function downloadQuestion(consent: string): Step {
  return {
    name: 'a download shows its address first, and Enter declines it',
    async act({ page, shoot }) {
      const dialog = page.locator('.monaco-dialog-box');
      await typeInTerminal(page, 'kubectl apply -f https://files.test/a.yaml\n', 'kubectl apply');
      await dialog.getByText('https://files.test/a.yaml').waitFor();
      await dialog.getByRole('button', { name: consent }).waitFor();
      await shoot('25-download-question');
      // With the focus on another button, Enter would start a real download.
      await dialog.getByRole('button', { name: "Don't Allow" }).and(page.locator(':focus')).waitFor();
      await page.keyboard.press('Enter');
      await untilTerminal(page, 'did not allow');
    },
  };
}
