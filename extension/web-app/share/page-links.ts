// Connects links with the page: its two buttons, and the link in its address.
import type { App } from '../../app.ts';
import { HOME, hasLink } from '../early/address.ts';
import { isEmbedded } from '../embed/embedded.ts';
import type { Navigation } from '../frame/navigation.ts';
import type { Places } from '../frame/places.ts';
import type { Shell } from '../shell.ts';
import { Uri } from '../values/api-values.ts';
import { offerForEditor, offerLink, offerRoute } from './share-dialog.ts';

/** The other pages of Home need what this browser has saved. */
const PUBLIC_ROUTE = /^#\/(?:paths|exams|teach)/;
const AGAIN = {
  message: 'Open the link again?',
  detail:
    'The page was reloaded before the link had opened. If the tab has crashed, the link may need too much memory.',
  action: 'Open Link',
};

/** Returns the function that opens the link with which the page was loaded, if there is one. */
export function addLinks(
  { commands, home }: Shell,
  app: App,
  places: Places,
  navigation: Navigation,
): (() => Promise<void>) | undefined {
  const links = app.links();
  let offer = offerLink;
  links.screen = {
    isPlayground: true,
    isEmbedded: isEmbedded(),
    offer: (made) => offer(made, links),
    show: (folder, file, intro) => places.showLink(folder, file, intro),
    showEarlier: () => places.showAgain(),
    toPlayground: (from) => places.toPlayground(from),
    showEnded: () => places.leaveLink(),
  };
  commands.register('kubelab.page.share', () => commands.execute('kubelab.shareLink'));
  commands.offer('kubelab.page.openInVsCode', 'Open in VS Code', async () => {
    if (home.isShown) return offerRoute(PUBLIC_ROUTE.test(home.route) ? home.route : HOME);
    if (!places.canShare) return offerRoute('#/exams');
    offer = offerForEditor;
    await commands.execute('kubelab.shareLink');
    offer = offerLink;
  });
  const open = async (fragment: string | undefined): Promise<void> => {
    if (fragment === undefined) return;
    await commands.execute('kubelab.page.handleUri', Uri.file('/open').with({ fragment }));
    forgetLink();
  };
  addEventListener('hashchange', () => {
    const pasted = takeLink();
    if (pasted !== undefined) navigation.open(() => open(pasted));
  });
  const fragment = takeLink();
  const interrupted = fragment === undefined ? pendingLink() : undefined;
  if ((fragment ?? interrupted) === undefined) return undefined;
  return async () => {
    // Without a cluster a link opens unasked, but this one may have crashed the tab.
    if (interrupted !== undefined && app.lab.state === null && !(await app.confirm(AGAIN))) forgetLink();
    else await open(fragment ?? interrupted);
  };
}

/**
 * The link leaves the address, so that a reload continues the saved cluster. An embedded page has none, and opens the
 * link again.
 */
function takeLink(): string | undefined {
  const fragment = location.hash.slice(1);
  if (!hasLink()) return undefined;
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
