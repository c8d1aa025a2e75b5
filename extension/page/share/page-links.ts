// Connects links with the page: its two buttons, and the link in its address.
import type { App } from '../../app.ts';
import { isEmbedded } from '../embed/embedded.ts';
import type { Places } from '../frame/places.ts';
import type { Shell } from '../shell.ts';
import { Uri } from '../values/api-values.ts';
import { offerForEditor, offerLink } from './share-dialog.ts';

const AGAIN = {
  message: 'Open the link again?',
  detail: 'The page was reloaded before the link had opened. If the tab has crashed, the link may need too much memory.',
  action: 'Open Link',
};

/** Returns the function that shows the first place, which may be that of a link. */
export function addLinks({ commands, report }: Shell, app: App, places: Places): () => Promise<void> {
  const links = app.links();
  let offer = offerLink;
  links.screen = {
    isPlayground: true,
    isEmbedded: isEmbedded(),
    offer: (link) => offer(link, links),
    show: (folder, file) => places.showLink(folder, file),
    showEarlier: () => places.showAgain(),
    showOwn: () => places.openPlayground(),
    showEnded: () => places.leaveLink(),
  };
  commands.register('kubelab.page.share', () => commands.execute('kubelab.shareLink'));
  commands.offer('kubelab.page.openInVsCode', 'Open in VS Code', async () => {
    offer = offerForEditor;
    await commands.execute('kubelab.shareLink');
    offer = offerLink;
  });
  const open = async (fragment: string | undefined): Promise<void> => {
    if (fragment === undefined) return;
    await commands.execute('kubelab.page.handleUri', Uri.file('/open').with({ fragment }));
    forgetLink();
  };
  addEventListener('hashchange', () => void open(takeLink()).catch(report));
  return async () => {
    const fragment = takeLink();
    const interrupted = fragment === undefined ? pendingLink() : undefined;
    // The user sees the earlier work behind the question, and stays there after Cancel.
    if (app.keeper.running !== undefined) await places.showFirst();
    // Without a cluster a link opens unasked, but this one may have crashed the tab.
    if (interrupted !== undefined && app.lab.state === null && !(await app.confirm(AGAIN))) forgetLink();
    else await open(fragment ?? interrupted);
    if (!places.isShown) await places.showFirst();
  };
}

/** The link leaves the address, so that a reload continues the saved cluster. An embedded page has none, and opens the link again. */
function takeLink(): string | undefined {
  const fragment = location.hash.slice(1);
  if (!/^link(?:=|%3D)/.test(fragment)) return undefined;
  if (!isEmbedded()) history.replaceState({ link: fragment }, '', location.href.split('#')[0]);
  return fragment;
}

/** Until a link has opened, the tab's history keeps it for a reload. */
function pendingLink(): string | undefined {
  return (history.state as { readonly link?: string } | null)?.link;
}

function forgetLink(): void {
  if (pendingLink() !== undefined) history.replaceState(null, '');
}
