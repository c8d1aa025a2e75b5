// The script of index.html. It fetches each pack from the page's own server, on first use.
import { SERVICE_WORKER } from '../../../lab-cluster/base/text/page-packs.ts';
import { isEmbedded } from '../embed/embedded.ts';
import { gunzip, loadPage } from './load-page.ts';

/** The first cluster starts before the copy for offline use takes the network. */
const SAVE_AFTER_MS = 5000;

async function unpack(pack: string): Promise<Uint8Array> {
  if (location.protocol === 'file:') throw new Error('This file needs a web server. Open kubelab.html instead.');
  try {
    const response = await fetch(pack);
    if (!response.ok) throw new Error(`status ${response.status}`);
    return await gunzip(response);
  } catch (cause) {
    throw new Error(`A part of the page could not be loaded (${pack}). Check your connection, and reload the page.`, {
      cause,
    });
  }
}

async function saveForOfflineUse(): Promise<void> {
  try {
    await navigator.serviceWorker.register(SERVICE_WORKER);
  } catch {
    // Plain HTTP, a sandbox and some private windows have no service workers. The page then needs its server for a
    // reload.
  }
}

void loadPage(unpack).then(
  (hasLoaded) => hasLoaded && !isEmbedded() && setTimeout(() => void saveForOfflineUse(), SAVE_AFTER_MS),
);
