// Reads the files of the product from their packs: on the web server beside the page, or inside the single file.
import { bytesOfPackText, PACK_INDEX_ID, type PackIndex } from '../../../lab-cluster/base/text/page-packs.ts';

export interface ShippedFiles {
  /** By the path below the extension's folder. */
  readonly sizes: ReadonlyMap<string, number>;
  read(path: string): Promise<Uint8Array<ArrayBuffer>>;
  /** The address of a file that has a pack of its own. A worker loads it from there on first use. */
  gzipUrlOf(path: string): string | undefined;
}

/** The loader and the page are separate scripts. They share one reader, so that each pack loads once. */
export function shippedFiles(): ShippedFiles {
  return ((globalThis as { kubelabFiles?: ShippedFiles }).kubelabFiles ??= createReader());
}

export async function scriptUrl(path: string): Promise<string> {
  return URL.createObjectURL(new Blob([await shippedFiles().read(path)], { type: 'text/javascript;charset=utf-8' }));
}

function createReader(): ShippedFiles {
  const index = JSON.parse(document.getElementById(PACK_INDEX_ID)?.textContent ?? '[]') as PackIndex;
  const places = new Map<string, { readonly pack: string; readonly start: number; readonly end: number }>();
  for (const { name, files } of index) {
    let start = 0;
    for (const [path, size] of files) places.set(path, { pack: name, start, end: (start += size) });
  }
  const loaded = new Map<string, Promise<ArrayBuffer>>();
  const load = (pack: string): Promise<ArrayBuffer> => {
    const loading = loaded.get(pack) ?? unpack(pack);
    loaded.set(pack, loading);
    // The network may be back at the next attempt.
    loading.catch(() => loaded.delete(pack));
    return loading;
  };
  for (const { name, isEarly } of index) if (isEarly) void load(name);
  return {
    sizes: new Map(index.flatMap(({ files }) => files)),
    gzipUrlOf(path) {
      const pack = index.find(({ files }) => files.length === 1 && files[0]?.[0] === path)?.name;
      return pack === undefined || document.getElementById(pack) !== null ? undefined : new URL(pack, location.href).href;
    },
    async read(path) {
      const place = places.get(path);
      if (place === undefined) throw new Error(`This page does not contain ${path}.`);
      return new Uint8Array((await load(place.pack)).slice(place.start, place.end));
    },
  };
}

async function unpack(pack: string): Promise<ArrayBuffer> {
  const text = document.getElementById(pack)?.textContent;
  if (text === undefined && location.protocol === 'file:') throw new Error('This file needs a web server. Open kubelab.html instead.');
  try {
    const response = text === undefined ? await fetch(pack) : new Response(bytesOfPackText(text));
    if (!response.ok) throw new Error(`status ${response.status}`);
    return await new Response(response.body?.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer();
  } catch (cause) {
    const advice = text === undefined ? 'Check your connection, and reload the page.' : 'The file is damaged. Download it again.';
    throw new Error(`A part of the page could not be loaded (${pack}). ${advice}`, { cause });
  }
}
