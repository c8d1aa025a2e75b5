// Reads the files of the product from their packs, and runs the page's two programs, or says why it cannot.
import { PACK_INDEX_ID, readPackIndex } from '../../../lab-cluster/base/text/page-packs.ts';
import { isEmbedded } from '../embed/embedded.ts';
import { waitForStart } from '../embed/start-button.ts';
import { type ShippedFiles, scriptUrl, shippedText } from '../files/shipped-files.ts';

/** Rejects with a sentence for the user. */
type Unpack = (pack: string, size: number) => Promise<Uint8Array>;

/** Resolves to false after a failure. */
export async function loadPage(unpack: Unpack): Promise<boolean> {
  try {
    if (!CSS.supports('color', 'light-dark(red, red)'))
      throw new Error('This browser is too old. The page needs Chrome or Edge 123, Firefox 121 or Safari 17.5.');
    if (isEmbedded()) await waitForStart();
    const files = createReader(unpack);
    Reflect.set(globalThis, 'kubelabFiles', files);
    await run('early');
    await (Reflect.get(globalThis, 'kubelabEarly') as Promise<unknown>);
    await run('main');
    return true;
  } catch (error) {
    const message = Object.assign(document.createElement('p'), { textContent: (error as Error).message });
    message.setAttribute('role', 'alert');
    message.style.cssText = 'margin: 2em; font: 18px system-ui';
    document.body.replaceChildren(message);
    return false;
  }
}

async function run(program: 'early' | 'main'): Promise<void> {
  const [textContent, src] = await Promise.all([shippedText(`page/${program}.css`), scriptUrl(`page/${program}.js`)]);
  await new Promise((onload) =>
    document.head.append(
      Object.assign(document.createElement('style'), { textContent }),
      Object.assign(document.createElement('script'), { src, onload }),
    ),
  );
}

export async function gunzip({ body }: Response): Promise<Uint8Array> {
  return new Uint8Array(await new Response(body?.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer());
}

function createReader(unpack: Unpack): ShippedFiles {
  const index = readPackIndex(document.getElementById(PACK_INDEX_ID)?.textContent ?? '[]');
  const places = new Map<string, { readonly pack: string; readonly start: number; readonly end: number }>();
  const packSizes = new Map<string, number>();
  for (const { name, files } of index) {
    let start = 0;
    for (const [path, size] of files) places.set(path, { pack: name, start, end: (start += size) });
    packSizes.set(name, start);
  }
  const loaded = new Map<string, Promise<Uint8Array>>();
  const load = (pack: string): Promise<Uint8Array> => {
    const loading = loaded.get(pack) ?? unpack(pack, packSizes.get(pack) ?? 0);
    loaded.set(pack, loading);
    // The network may be back at the next attempt.
    loading.catch(() => loaded.delete(pack));
    return loading;
  };
  return {
    sizes: new Map(index.flatMap(({ files }) => files)),
    preload() {
      for (const { name, isEarly } of index) if (isEarly) void load(name);
    },
    gzipUrlOf(path) {
      // A browser may send the blocking request of a worker past the service worker.
      if (!navigator.onLine) return undefined;
      const pack = index.find(({ files }) => files.length === 1 && files[0]?.[0] === path)?.name;
      return pack && new URL(pack, location.href).href;
    },
    async read(path) {
      const place = places.get(path);
      if (place === undefined) throw new Error(`This page does not contain ${path}.`);
      return (await load(place.pack)).slice(place.start, place.end);
    },
  };
}
