// Carries out the messages of the cluster view that only need a command, a setting or the clipboard.
import { parseRef } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { FromView } from '../../webview/protocol.ts';
import { writeAnalogy } from '../settings.ts';
import { vscode } from '../vscode.ts';
import { objectCommands } from './page-permissions.ts';

export async function runViewCommand(message: FromView): Promise<void> {
  const run = (command: string, ...args: readonly unknown[]): Thenable<void> =>
    vscode.commands.executeCommand(`kubelab.${command}`, ...args);
  switch (message.type) {
    case 'enter':
      if (objectCommands.has(message.command))
        await run(message.command, parseRef(message.object), ...[message.entrance ?? []].flat());
      return;
    case 'remedy':
      return run('repair', message.remedy);
    case 'applyFault':
      return run('applyFault', message.wish);
    case 'repairFault':
    case 'showFaultReport':
      return run(message.type, message.id);
    case 'openManual':
      return run('openManual', message.place);
    case 'savePicture':
      return run('savePicture', message.pictures);
    case 'openLesson':
      return run('openLessonText');
    case 'startCluster':
      return run('start');
    case 'showBookmarks':
    case 'openSample':
      return run(message.type);
    case 'copy':
      return vscode.env.clipboard.writeText(message.text);
    case 'analogy':
      await writeAnalogy(vscode.workspace.getConfiguration(), message.analogy);
      return;
    default:
      // The page is from another version of the extension, which has other messages.
      return;
  }
}
