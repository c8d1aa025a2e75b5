// A command in the terminal wants to download a file.
import { openTerminal } from '../../drive/panel-terminal.ts';
import { declineDownload } from '../download-question.ts';
import { test } from '../fixtures.ts';

test('a download shows its address first, and Enter declines it', async ({ vscode, page }) => {
  await openTerminal(page);
  await declineDownload(vscode, 'Always for This Host');
});
