// Checks a file that the user has saved in place of a download. A wrong file would stay in the cache, and fail each
// time.

/** For the dialog that takes the file. */
export interface WantedFile {
  /** Begins with https://. */
  readonly link: string;
  /** Why the browser cannot download it. */
  readonly problem: string;
  readonly maxMegabytes: number;
  /** Resolves with the content to use. A text says what is wrong, and continues the name of the file. */
  readonly check: (bytes: Uint8Array) => Promise<Uint8Array | string>;
}

const TAR_MAGIC_OFFSET = 257;

/** `git clone` guesses whether a name is a branch or a tag. GitHub's short address serves both. */
export function linkToSave(url: string): string {
  return new URL(url).href.replace(/^(https:\/\/github\.com\/[^/]+\/[^/]+\/archive\/)refs\/(?:heads|tags)\//, '$1');
}

export async function checkSavedFile(url: string, bytes: Uint8Array): Promise<Uint8Array | string> {
  const { pathname } = new URL(url);
  const start = String.fromCharCode(...bytes.subarray(0, 512));
  const isGzip = start.startsWith('\x1f\x8b');
  if (/\.(?:ya?ml|json)$/.test(pathname) && (isGzip || /^\s*<(?:!doctype )?html/i.test(start)))
    return `is ${isGzip ? 'an archive' : 'a web page'}, but the command needs the plain file`;
  if (isGzip || !/\.(?:tar\.gz|tgz)$/.test(pathname)) return bytes;
  if (!start.startsWith('ustar', TAR_MAGIC_OFFSET)) return 'is not a .tar.gz archive';
  // Safari decompresses the archives that it saves.
  const compressed = new Blob([bytes.slice()]).stream().pipeThrough(new CompressionStream('gzip'));
  return new Uint8Array(await new Response(compressed).arrayBuffer());
}
