// Guesses the folder in which a Dockerfile is built, and reads a bounded part of the files that it copies from there.
import { fromByteArray } from '../../../base/text/byte-text.ts';
import type { ContextFiles } from '../../../clients/docker/project/project-order.ts';
import { isBelow } from '../../../clients/rendering/is-below.ts';
import { outlineOf } from './dockerfile-outline.ts';
import type { Repository } from './repository.ts';

const MAX_SOURCES = 50;
const MAX_FILES_OF_SOURCE = 40;
const MAX_FILE_BYTES = 32_768;
const MAX_BYTES = 196_608;
/** No simulated program needs their content. */
const UNREAD =
  /(?:\.(?:png|jpe?g|gif|ico|svg|webp|woff2?|ttf|mp[34]|pdf|zip|t?gz|tar|[jw]ar|dll|exe|so|bin|db|csv|pkl|h5|pt|onnx|lock|sum)|-lock\.\w+)$/i;
/** These may have passwords or keys, which must not get into saved sessions. */
const PRIVATE =
  /(?:\/\.env[^/]*|\.(?:env|pem|key|p12|pfx|jks|npmrc|netrc|pypirc|tfvars|tfstate)|\/id_(?:rsa|ecdsa|ed25519)|(?:secrets?|credentials|kubeconfig|service-?account\w*)(?:\.(?:json|ya?ml|txt))?)$/i;
const SETTINGS = /\.(?:conf|template|sh)$/;
/** Configuration, start scripts, and the files in which programs usually name their port. */
const IMPORTANT =
  /\.(?:conf|template|sh)$|\/(?:main|server|app|index|www|run|program|config|settings|package|application[\w-]*|appsettings)(?:\.\w+)?$/i;

/** The nearest folder that has most of what the Dockerfile copies. */
export function guessedContext(dockerfile: string, repository: Repository): string {
  const sources = outlineOf(repository.text(dockerfile)).sources.slice(0, MAX_SOURCES);
  const found = (folder: string): number =>
    sources.filter((source) =>
      copiedFiles(source, folder, repository).some((path) => !repository.dockerfiles.includes(path)),
    ).length;
  return repository.foldersOf(dockerfile).reduce((best, folder) => (found(folder) > found(best) ? folder : best));
}

export function contextFiles(dockerfile: string, context: string, repository: Repository): ContextFiles {
  const sources = outlineOf(repository.text(dockerfile)).sources.slice(0, MAX_SOURCES);
  const copies = sources
    .map((source) => copiedFiles(source, context, repository))
    .sort((left, right) => left.length - right.length);
  const [own = context] = repository.foldersOf(dockerfile);
  const rankOf = (path: string): number =>
    (IMPORTANT.test(path) ? 0 : 200) + (isBelow(path, own) ? 0 : 100) + path.split('/').length;
  const chosen = copies.flatMap((paths) =>
    paths
      .filter((path) => !UNREAD.test(path) && !PRIVATE.test(path))
      .map((path) => ({ path, rank: rankOf(path) }))
      .sort((left, right) => left.rank - right.rank)
      .slice(0, MAX_FILES_OF_SOURCE)
      .map(({ path }) => path),
  );
  const contents = new Map<string, string>();
  let usedBytes = 0;
  for (const path of new Set(chosen)) {
    const bytes = usedBytes < MAX_BYTES ? repository.files.bytes(path) : undefined;
    if (bytes === undefined || bytes.length > MAX_FILE_BYTES) continue;
    usedBytes += bytes.length;
    contents.set(path.slice(context.length), fromByteArray(bytes));
  }
  const all = new Set(copies.flat().map((path) => path.slice(context.length)));
  return { contents, unread: [...all].filter((path) => !contents.has(path)) };
}

/** The Dockerfile, and the configuration files and start scripts that it copies. */
export function settingFiles(dockerfile: string, context: string, repository: Repository): readonly string[] {
  const sources = outlineOf(repository.text(dockerfile)).sources.slice(0, MAX_SOURCES);
  const copied = sources.flatMap((source) => copiedFiles(source, context, repository));
  return [dockerfile, ...copied.filter((path) => SETTINGS.test(path)).slice(0, MAX_FILES_OF_SOURCE)];
}

/** Simplified: a wildcard or a variable matches every rest of a path. The builder matches exactly. */
function copiedFiles(source: string, context: string, repository: Repository): readonly string[] {
  const [start = ''] = source.split(/[*?$]/);
  const cut = start === source ? source.length : start.lastIndexOf('/') + 1;
  const path = repository.resolve(context, source.slice(0, cut));
  if (path === undefined || !isBelow(path, context)) return [];
  return repository.filesAt(path).filter((file) => file === path || file.startsWith(`${path}/${start.slice(cut)}`));
}
