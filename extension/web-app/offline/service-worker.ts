// The service worker of the served page. It keeps a complete copy of its own site, and answers no request for another
// one.
import type { OfflinePacks } from '../../../lab-cluster/base/text/page-packs.ts';

/**
 * `cli/page/site.ts` defines it above this code. So each release has another script, which the browser then
 * installs.
 */
declare const kubelabPacks: OfflinePacks;

/** The page's project has the globals of a window. */
declare const self: {
  readonly registration: ServiceWorkerRegistration;
  readonly clients: { claim(): Promise<void> };
  addEventListener(
    type: 'install' | 'activate',
    listener: (event: { waitUntil(work: Promise<unknown>): void }) => void,
  ): void;
  addEventListener(
    type: 'fetch',
    listener: (event: { readonly request: Request; respondWith(answer: Promise<Response>): void }) => void,
  ): void;
};

/** A network that is connected but does not answer counts as offline after this time. */
const PATIENCE_MS = 4000;
const { scope } = self.registration;
const cacheName = `kubelab ${scope}`;
const indexUrl = `${scope}index.html`;

self.addEventListener('install', (event) => event.waitUntil(saveSite().catch(freeFullStorage)));
// The browser activates a new release when the last tab of the earlier one has closed. Until then, those tabs find
// their packs.
self.addEventListener('activate', (event) =>
  event.waitUntil(Promise.all([self.clients.claim(), removeEarlierPacks()])),
);
self.addEventListener('fetch', (event) => {
  const { request } = event;
  const url = request.url.replace(/[?#].*/s, '');
  if (request.method !== 'GET') return;
  if (request.mode === 'navigate' && (url === scope || url === indexUrl)) event.respondWith(newestPage(request));
  else if (url.startsWith(`${scope}packs/`)) event.respondWith(saved(url).then((pack) => pack ?? fetch(request)));
});

/** The HTML is saved last, so the saved one always has all its packs. After a failure, the next visit continues. */
async function saveSite(): Promise<void> {
  const cache = await caches.open(cacheName);
  for (const [name, integrity] of Object.entries(kubelabPacks)) {
    if ((await cache.match(scope + name)) === undefined) await cache.add(new Request(scope + name, { integrity }));
  }
  const response = await fetch(indexUrl, { cache: 'no-cache' });
  const html = await response.text();
  if (!Object.keys(kubelabPacks).every((name) => html.includes(name)))
    throw new Error('index.html belongs to another release.');
  // Some servers redirect index.html to its folder, and a browser does not navigate to a response that was redirected.
  await cache.put(indexUrl, new Response(html, { headers: response.headers }));
}

/** The copy shares its quota with the learner's files and progress, which matter more. */
async function freeFullStorage(error: unknown): Promise<never> {
  if (error instanceof DOMException && error.name === 'QuotaExceededError') await caches.delete(cacheName);
  throw error;
}

async function removeEarlierPacks(): Promise<void> {
  const cache = await caches.open(cacheName);
  const requests = await cache.keys();
  // An even newer release may be saving its packs.
  if (self.registration.installing !== null || self.registration.waiting !== null) return;
  for (const { url } of requests)
    if (url !== indexUrl && !Object.hasOwn(kubelabPacks, url.slice(scope.length))) await cache.delete(url);
}

/** The server comes first, so that an update shows at the next reload. */
async function newestPage(request: Request): Promise<Response> {
  const fetching = fetch(request);
  const timeout = new Promise<undefined>((resolve) => setTimeout(() => resolve(undefined), PATIENCE_MS));
  const response = await Promise.race([fetching.catch(() => undefined), timeout]);
  return response !== undefined && response.status < 500 ? response : ((await saved(indexUrl)) ?? fetching);
}

function saved(url: string): Promise<Response | undefined> {
  return caches.match(url, { cacheName, ignoreVary: true }).catch(() => undefined);
}
