// How VS Code offers a new link, and shows an opened one.
import { host } from '#host';
import type { App } from '../app.ts';
import { choose, showInformation } from '../notifications.ts';
import { vscode } from '../vscode.ts';
import { configuredPage, editorAddress } from './addresses.ts';
import { leftOutWarnings, NOTHING_IS_UPLOADED, SCOPE_TITLES, secretsQuestion } from './link-sentences.ts';
import type { LinkScreen, MadeLinks } from './link-support.ts';

const MAX_LISTED_FILES = 30;
const BUTTONS = {
  files: { copy: 'Copy Link to Files', save: 'Save Link to Files' },
  cluster: { copy: 'Copy Link to Cluster', save: 'Save Link to Cluster' },
} as const;

export function createEditorScreen(app: App): LinkScreen {
  return {
    isPlayground: false,
    isEmbedded: false,
    offer: (links) => offer(app, links),
    async show(folder, file, intro) {
      // If the view has the only column, the file opens there and then moves. The view must not cover it meanwhile.
      const isViewOpen = app.clusterView.isOpen;
      if (isViewOpen) app.clusterView.show(true);
      if (file !== undefined)
        await vscode.window.showTextDocument(file, { viewColumn: await app.columns.forFiles(), preview: false });
      if (!isViewOpen) app.clusterView.show(true);
      await app.terminals.open({ folder, intro, preserveFocus: true });
    },
  };
}

async function offer(app: App, links: MadeLinks): Promise<void> {
  const page = configuredPage();
  const buttons = links.flatMap((link) => {
    const { copy, save } = BUTTONS[link.scope];
    return [
      ...(link.isTooLong ? [] : [{ link, title: copy, isCopied: true }]),
      ...(link.isTooLong || link.scope === 'cluster' ? [{ link, title: save, isCopied: false }] : []),
    ];
  });
  const question = { message: 'What do you want to share?', detail: describeOffer(app, links, page) };
  const answer = await choose(question, ...buttons.map(({ title }) => title));
  const chosen = buttons.find(({ title }) => title === answer);
  if (chosen === undefined) return;
  const { link, isCopied } = chosen;
  if (link.secretsOutsideFiles.length > 0 && !(await app.confirm(secretsQuestion(link)))) return;
  const address = `${page ?? editorAddress()}#${link.fragment}`;
  await (isCopied ? vscode.env.clipboard.writeText(address) : app.links().saveAsFile(address));
  if (isCopied) vscode.window.setStatusBarMessage('$(link) Link copied to the clipboard', 8000);
  if (link.scope === 'files' || !host.hasPorts || app.activities.linkFolder !== undefined) return;
  const keys =
    'A link holds the keys of its cluster. Replace them before you serve this one on a computer with other users.';
  void showInformation(keys, 'Replace Keys').then(
    (wish) => wish && vscode.commands.executeCommand('kubelab.replaceKeys'),
  );
}

function describeOffer(app: App, links: MadeLinks, page: string | undefined): string {
  const [{ files }] = links;
  const more = files.length > MAX_LISTED_FILES ? ' and more, which the “Kubelab” output lists' : '';
  const listed = files.length === 0 ? [] : [`Files: ${files.slice(0, MAX_LISTED_FILES).join(', ')}${more}`];
  if (more !== '') app.log('', '# The files from the link', ...files);
  const target =
    page === undefined
      ? 'It opens in VS Code. For a link that opens in a browser, set kubelab.pageUrl.'
      : `It opens ${page}`;
  const parts = links.flatMap(({ scope, summary, warnings }) => [`${SCOPE_TITLES[scope]}: ${summary}`, ...warnings]);
  return [...parts, ...leftOutWarnings(links[0]), ...listed, `${NOTHING_IS_UPLOADED} ${target}`].join('\n\n');
}
