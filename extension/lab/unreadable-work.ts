// Asks the user what to do about saved work that cannot be read. Nothing may replace it without their consent.
import { vscode } from '../vscode.ts';
import { choose } from '../notifications.ts';

const [RETRY, EXPORT, DISCARD] = ['Try Again', 'Export Progress', 'Discard'];

/** `subject` begins a sentence, and `problem` ends one. Undefined if the user cancels. */
export async function askAboutUnreadable(subject: string, problem: string): Promise<'retry' | 'discard' | undefined> {
  const detail = `Nothing has been changed, and a restart may help. You can also discard the unreadable part, and continue with the rest. Cause: ${problem.replace(/\.$/, '')}.`;
  for (;;) {
    const choice = await choose({ message: `${subject} could not be read`, detail }, RETRY, EXPORT, DISCARD);
    if (choice !== EXPORT) return choice === undefined ? undefined : choice === RETRY ? 'retry' : 'discard';
    await vscode.commands.executeCommand('kubelab.exportProgress');
  }
}
