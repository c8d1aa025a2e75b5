// Turns the files of the product into the page: static files for a web server, and the same in one HTML file.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';
import {
  INLINE_PACKS,
  type OfflinePacks,
  PACK_INDEX_ID,
  type PackIndex,
  packIndexText,
  packTextOf,
  SERVICE_WORKER,
} from '../../base/text/page-packs.ts';
import { refuseLinks } from '../refuse-links.ts';
import { makeFolder } from '../../host/node/disk/make-folder.ts';
import { replaceFile } from '../../host/node/disk/replace-file.ts';
import { type LinkPreview, PREVIEW_PICTURE, previewHtml } from './link-preview.ts';

export interface PageParts {
  /** The scripts that load all others. */
  readonly loaders: Readonly<Record<'served' | 'singleFile' | 'serviceWorker', string>>;
  /** The markup that shows until the program runs. */
  readonly outline: string;
  /** Texts by their path below the extension's folder. */
  readonly files: Readonly<Record<string, string>>;
  readonly preview?: LinkPreview | undefined;
}

export const SINGLE_FILE = 'kubelab.html';
const NOTICES = 'licences.txt';

/** All that Home needs. Together with index.html, it must stay below 400 KB. */
const HOME_FILES = /^(?:page\/early\.|dist\/webview\/home\.js$|dist\/extension\/.*\.json$)/;
const MANUAL_FILES = /^dist\/(?:manual\/|webview\/manual\.js$)/;
/** Files that share a pack. Each other file has its own, as the workers expect. */
const SHARED_PACKS: Readonly<Record<string, RegExp>> = {
  home: HOME_FILES,
  start: /^(?:page\/main\.|dist\/web\/|media\/|walkthroughs\/lessons\/0*1-)/,
  lessons: /^walkthroughs\/(?:lessons|drills)\//,
  exams: /^walkthroughs\/exam-tasks\//,
  samples: /^walkthroughs\//,
};
const EARLY_FILES = [
  'page/main.js',
  'dist/host/worker.cjs',
  'dist/webview/lesson.js',
  'dist/webview/main.js',
  'dist/computer/computers.cjs',
  'dist/unix/programs.cjs',
  'dist/unix/parser.cjs',
];

/** Frames and workers inherit it. Inline scripts are those of the frames, which add a stricter policy of their own. */
const POLICY = [
  "default-src 'none'",
  "script-src 'unsafe-inline' blob:",
  "script-src-attr 'none'",
  "style-src 'unsafe-inline'",
  'img-src data: blob:',
  'frame-src blob:',
  "base-uri 'none'",
  "form-action 'none'",
];

/** By the path below the page's folder. `quality` is that of Brotli. */
export function siteFiles(parts: PageParts, quality = 9): ReadonlyMap<string, Buffer> {
  const packs = packsOf(parts.files);
  const index: PackIndex = packs.map(({ name, isEarly, files }) => ({ name, isEarly, files }));
  const hashes: OfflinePacks = Object.fromEntries(packs.map(({ name, bytes }) => [name, integrityOf(bytes)]));
  const html = Buffer.from(pageHtml(parts, index, undefined));
  // With the hash of the HTML, a browser also notices a release that changes no pack.
  const worker = `// index.html: ${integrityOf(html)}\nconst kubelabPacks = ${JSON.stringify(hashes)};\n${parts.loaders.serviceWorker}`;
  return new Map([
    ...packs.map(({ name, bytes }) => [name, bytes] as const),
    [SINGLE_FILE, Buffer.from(singleFileHtml(parts, index, quality))],
    ['index.html', html],
    [SERVICE_WORKER, Buffer.from(worker)],
    ...(parts.preview === undefined ? [] : [[PREVIEW_PICTURE, parts.preview.picture] as const]),
    // Last, because only index.html shows that this file is ours. So a write that has failed can be repeated.
    [NOTICES, Buffer.from(parts.files[NOTICES] ?? '')],
  ]);
}

/**
 * With its largest window, Brotli also finds the code that several bundles contain. That saves a quarter, compared with
 * gzip.
 */
export function tightlyPacked(content: Buffer | string, quality = 9): Buffer {
  return brotliCompressSync(content, {
    params: { [constants.BROTLI_PARAM_QUALITY]: quality, [constants.BROTLI_PARAM_LGWIN]: 24 },
  });
}

/** Throws if the page would replace a file of the user. */
export function checkSiteFolder(folder: string): void {
  for (const name of ['index.html', SINGLE_FILE, NOTICES]) refuseLinks(folder, path.join(folder, name));
  const isPage = (name: string): boolean => textIn(folder, name).includes(PACK_INDEX_ID);
  const foreign = ['index.html', SINGLE_FILE, NOTICES].find(
    (name) => textIn(folder, name) !== '' && !isPage(name === NOTICES ? 'index.html' : name),
  );
  if (foreign !== undefined)
    throw new Error(
      `"${path.join(folder, foreign)}" is not part of an earlier page, so it is not replaced. Choose another --output`,
    );
}

/** Replaces an earlier page in the folder, and nothing else. */
export function writeSite(folder: string, site: ReadonlyMap<string, Buffer>): void {
  for (const name of site.keys()) refuseLinks(folder, path.join(folder, name));
  checkSiteFolder(folder);
  const earlier = textIn(folder, 'index.html');
  makeFolder(path.join(folder, 'packs'));
  for (const [name, bytes] of site) replaceFile(path.join(folder, name), bytes);
  for (const name of readdirSync(path.join(folder, 'packs')))
    if (earlier.includes(JSON.stringify(`packs/${name}`)) && !site.has(`packs/${name}`))
      rmSync(path.join(folder, 'packs', name));
}

function textIn(folder: string, name: string): string {
  return existsSync(path.join(folder, name)) ? readFileSync(path.join(folder, name), 'utf8') : '';
}

/** The name of a pack depends on its content, so that no cache mixes two releases. */
function packsOf(texts: PageParts['files']): readonly (PackIndex[number] & { readonly bytes: Buffer })[] {
  const groups = new Map<string, (readonly [string, Buffer])[]>();
  for (const file of Object.keys(texts).sort()) {
    const group =
      Object.entries(SHARED_PACKS).find(([, pattern]) => pattern.test(file))?.[0] ??
      file.replace(/^dist\//, '').replace(/\W/g, '-');
    groups.set(group, [...(groups.get(group) ?? []), [file, Buffer.from(texts[file] ?? '')]]);
  }
  return [...groups].map(([group, files]) => {
    const bytes = gzipSync(Buffer.concat(files.map(([, content]) => content)), { level: 9 });
    return {
      // Not `.gz`, which some web servers would unpack on the way.
      name: `packs/${group}-${createHash('sha256').update(bytes).digest('hex').slice(0, 10)}.bin`,
      isEarly: files.some(([file]) => EARLY_FILES.includes(file)),
      files: files.map(([file, content]) => [file, content.length] as const),
      bytes,
    };
  });
}

function integrityOf(bytes: Buffer): string {
  return `sha256-${createHash('sha256').update(bytes).digest('base64')}`;
}

/**
 * The browser unpacks Home's pack before it has read the rest of the file, and that of the manual only on first use.
 */
function singleFileHtml(parts: PageParts, served: PackIndex, quality: number): string {
  const all = served.flatMap((pack) => pack.files);
  const [home, manual] = [
    all.filter(([file]) => HOME_FILES.test(file)),
    all.filter(([file]) => MANUAL_FILES.test(file)),
  ];
  const rest = all.filter((file) => !home.includes(file) && !manual.includes(file));
  const contentOf = (files: typeof all): Buffer =>
    Buffer.concat(files.map(([file]) => Buffer.from(parts.files[file] ?? '')));
  const textOf = (content: Buffer, level: number): string =>
    Buffer.from(packTextOf(gzipSync(content, { level }))).toString('latin1');
  const index = [
    { name: INLINE_PACKS.home, isEarly: false, files: home },
    { name: INLINE_PACKS.rest, isEarly: true, files: rest },
    { name: INLINE_PACKS.manual, isEarly: false, files: manual },
  ];
  // Around Brotli, gzip only adds a checksum.
  return pageHtml(parts, index, {
    home: textOf(contentOf(home), 9),
    manual: textOf(contentOf(manual), 9),
    rest: textOf(tightlyPacked(contentOf(rest), quality), 0),
  });
}

function dataElement(id: string, text: string): string {
  return `<script type="text/plain" id="${id}">${text}</script>`;
}

/** `https:` is for the downloads that the user allows. The frames' own policy forbids all requests. */
function pageHtml(
  { loaders, outline, files, preview }: PageParts,
  index: PackIndex,
  inline: Record<keyof typeof INLINE_PACKS, string> | undefined,
): string {
  const sources = inline === undefined ? "'self' blob:" : 'blob:';
  const policy = [...POLICY, `connect-src ${sources} https:`, `worker-src ${sources}`];
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}">
<meta http-equiv="x-dns-prefetch-control" content="off">
<meta name="referrer" content="no-referrer">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
${previewHtml(preview)}
<link rel="icon" href="data:image/svg+xml,${encodeURIComponent(files['media/cluster-light.svg'] ?? '')}">
<!-- Apache-2.0. Licences in the page's menu shows that licence, and the notices of the work of others that the page contains. -->
</head>
<body>
<noscript><p>This page needs JavaScript, because the cluster runs in your browser.</p></noscript>
${outline}
${dataElement(PACK_INDEX_ID, packIndexText(index).replaceAll('<', '\\u003c'))}
${inline === undefined ? '' : dataElement(INLINE_PACKS.home, inline.home)}
<script>${inline === undefined ? loaders.served : loaders.singleFile}</script>
${inline === undefined ? '' : dataElement(INLINE_PACKS.rest, inline.rest) + dataElement(INLINE_PACKS.manual, inline.manual)}
</body>
</html>
`;
}
