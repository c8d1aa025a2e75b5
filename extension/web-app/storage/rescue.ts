// The buttons of the banner about a failed storage: export all that this tab has, and discard what cannot be read.
import { strToU8, zipSync } from 'fflate/browser';
import type { ProgressTransfer } from '../../lessons/transfer/progress-transfer.ts';
import { askQuestion } from '../dialogs/dialog.ts';
import type { Entry } from '../files/file-tree.ts';
import { download } from '../files/transfers.ts';
import type { Shell } from '../shell.ts';
import { namesOf } from './storage-problem.ts';

export function addRescueCommands(
  { commands, messages, workspace, storage: { store } }: Shell,
  transfer: ProgressTransfer,
): void {
  commands.register('kubelab.page.exportWork', async () => {
    workspace.documents.saveFiles();
    const files: Record<string, Uint8Array> = { 'kubelab-progress.json': strToU8(await transfer.fileText()) };
    for (const path of store.keys('/')) {
      const { bytes } = store.get(path) as Entry;
      if (bytes !== undefined) files[path.slice(1)] = bytes;
    }
    download('kubelab-work.zip', zipSync(files));
    void messages.show(
      'info',
      'The zip has your files, and kubelab-progress.json for Import Progress. For a cluster, use Save Session.',
    );
  });
  commands.register('kubelab.page.discardUnreadable', async () => {
    const keys = store.unreadableKeys;
    const detail =
      'This cannot be undone, so restart the browser and try again first. Afterwards, all changes are saved again.';
    if ((await askQuestion(`Discard ${namesOf(keys)}?`, detail, ['Discard'])) !== undefined) await store.discard(keys);
  });
}
