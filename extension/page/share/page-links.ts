// Connects links with the page: its two buttons, and the link in its address.
import type { App } from '../../app.ts';
import { isEmbedded } from '../embed/embedded.ts';
import type { Places } from '../frame/places.ts';
import type { Shell } from '../shell.ts';
import { Uri } from '../values/api-values.ts';
import { offerForEditor, offerLink } from './share-dialog.ts';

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
  };
  commands.register('kubelab.page.share', () => commands.execute('kubelab.shareLink'));
  commands.offer('kubelab.page.openInVsCode', 'Open in VS Code', async () => {
    offer = offerForEditor;
    await commands.execute('kubelab.shareLink');
    offer = offerLink;
  });
  const open = async (fragment: string | undefined): Promise<unknown> =>
    fragment && commands.execute('kubelab.page.handleUri', Uri.file('/open').with({ fragment }));
  addEventListener('hashchange', () => void open(takeLink()).catch(report));
  return async () => {
    const fragment = takeLink();
    // The user sees the earlier work behind the question, and stays there after Cancel.
    if (app.keeper.running !== undefined) await places.showFirst();
    await open(fragment);
    if (!places.isShown) await places.showFirst();
  };
}

/** The link leaves the address, so that a reload continues the saved cluster. An embedded page has none, and opens the link again. */
function takeLink(): string | undefined {
  const fragment = location.hash.slice(1);
  if (!/^link(?:=|%3D)/.test(fragment)) return undefined;
  if (!isEmbedded()) history.replaceState(null, '', location.href.split('#')[0]);
  return fragment;
}
