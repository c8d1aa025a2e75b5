// How VS Code offers a new link, and shows an opened one.
import { host } from '#host';
import type { App } from '../app.ts';
import { choose, showInformation } from '../notifications.ts';
import { vscode } from '../vscode.ts';
import { configuredPage, editorAddress } from './addresses.ts';
import type { LinkScreen, MadeLink } from './link-support.ts';

const MAX_LISTED_FILES = 30;

export function createEditorScreen(app: App): LinkScreen {
  return {
    isPlayground: false,
    isEmbedded: false,
    offer: (link) => offer(app, link),
    async show(folder, file) {
      // If the view has the only column, the file opens there and then moves. The view must not cover it meanwhile.
      const isViewOpen = app.clusterView.isOpen;
      if (isViewOpen) app.clusterView.show(true);
      if (file !== undefined)
        await vscode.window.showTextDocument(file, { viewColumn: await app.columns.forFiles(), preview: false });
      if (!isViewOpen) app.clusterView.show(true);
      await app.terminals.open({ folder, preserveFocus: true });
    },
  };
}

async function offer(app: App, { fragment, files, summary, warnings, isTooLong }: MadeLink): Promise<void> {
  const page = configuredPage();
  const address = `${page ?? editorAddress()}#${fragment}`;
  const more = files.length > MAX_LISTED_FILES ? ' and more, which the “Kubelab” output lists' : '';
  const listed = files.length === 0 ? [] : [`Files: ${files.slice(0, MAX_LISTED_FILES).join(', ')}${more}`];
  if (more !== '') app.log('', '# The files from the link', ...files);
  const target =
    page === undefined
      ? 'It opens in VS Code. For a link that opens in a browser, set kubelab.pageUrl.'
      : `It opens ${page}`;
  const detail = [summary, ...warnings, ...listed, target].join('\n\n');
  const choice = await choose(
    { message: 'Share this cluster?', detail },
    ...(isTooLong ? [] : ['Copy Link']),
    'Save as File',
  );
  if (choice === undefined) return;
  await (choice === 'Copy Link' ? vscode.env.clipboard.writeText(address) : app.links().saveAsFile(address));
  if (choice === 'Copy Link') vscode.window.setStatusBarMessage('$(link) Link copied to the clipboard', 8000);
  if (!host.hasPorts || app.activities.linkFolder !== undefined) return;
  const keys =
    'A link holds the keys of its cluster. Replace them before you serve this one on a computer with other users.';
  void showInformation(keys, 'Replace Keys').then(
    (wish) => wish && vscode.commands.executeCommand('kubelab.replaceKeys'),
  );
}
