// Asks the user what to do about saved work that cannot be read. Nothing may replace it without their consent.
import { vscode } from '../vscode.ts';
import type { KeptFolder } from '../host/host-types.ts';
import { choose } from '../notifications.ts';
import { textOf } from './errors.ts';

const [RETRY, EXPORT, DISCARD] = ['Try Again', 'Export Progress', 'Discard'];

/** `subject` begins a sentence, and `problem` ends one. Undefined if the user cancels. */
export async function askAboutUnreadable(subject: string, problem: string): Promise<'retry' | 'discard' | undefined> {
  const detail = `Nothing has been changed, and restarting your browser or editor may help. You can also discard the unreadable part, and continue with the rest. Cause: ${problem.replace(/\.$/, '')}.`;
  for (;;) {
    const choice = await choose({ message: `${subject} could not be read`, detail }, RETRY, EXPORT, DISCARD);
    if (choice !== EXPORT) return choice === undefined ? undefined : choice === RETRY ? 'retry' : 'discard';
    await vscode.commands.executeCommand('kubelab.exportProgress');
  }
}

/** Rejects if the file cannot be read, and the user wants to keep it. */
export async function readOrAsk(folder: KeptFolder, name: string, subject: string): Promise<string | undefined> {
  try {
    return await folder.read(name);
  } catch (error) {
    const choice = await askAboutUnreadable(subject, textOf(error));
    if (choice === undefined) throw new Error(`${subject} could not be read: ${textOf(error)}`, { cause: error });
    if (choice === 'retry') return readOrAsk(folder, name, subject);
    await folder.remove(name);
    return undefined;
  }
}
