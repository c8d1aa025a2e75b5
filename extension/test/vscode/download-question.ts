// Declines a download in the terminal, so nothing leaves the computer.
import { typeInPanel, untilTerminal } from '../drive/panel-terminal.ts';
import type { VscodeWindow } from '../drive/vscode-window.ts';

/** Needs an open terminal. `consent` is the label of the button that allows the download. */
export async function declineDownload({ page, shoot }: VscodeWindow, consent: string): Promise<void> {
  const dialog = page.locator('.monaco-dialog-box');
  await typeInPanel(page, 'kubectl apply -f https://files.test/a.yaml\n', 'kubectl apply');
  await dialog.getByText('https://files.test/a.yaml').waitFor();
  await dialog.getByRole('button', { name: consent }).waitFor();
  await shoot('25-download-question');
  // With the focus on another button, Enter would start a real download.
  await dialog.getByRole('button', { name: "Don't Allow" }).and(page.locator(':focus')).waitFor();
  await page.keyboard.press('Enter');
  await untilTerminal(page, 'did not allow');
}
