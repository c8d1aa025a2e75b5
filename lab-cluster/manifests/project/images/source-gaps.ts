// Finds what the manifests expect of an image's own code, but its source files don't have: a health path, or a Python
// script.
import type { ContextFiles } from '../../../clients/docker/project/project-order.ts';
import type { SourceGaps } from '../../../components/node/images/image-definition.ts';
import type { UsedImage } from './used-images.ts';

/** Simplified: only JavaScript and Python are read. */
export const SOURCE_FILE = /\.(?:[cm]?[jt]s|py)$/;
const HEALTH_WORD = '(?:health(?:z|-?check)?|readyz?|readiness|live(?:z|ness)?|alive|ping)';
const HEALTH_ROUTE = new RegExp(`["'](/(?:[\\w-]+/)*${HEALTH_WORD})/?["']`);
const HEALTH_PATH = new RegExp(`/${HEALTH_WORD}/?$`);

export function sourceGaps(
  used: Pick<UsedImage, 'probedPaths' | 'scripts'>,
  context: ContextFiles,
  dockerfile: string,
): SourceGaps | undefined {
  const health = healthGap(used.probedPaths, context);
  const scripts = absentScripts(used.scripts, context, dockerfile);
  return health === undefined && scripts.length === 0 ? undefined : { ...(health && { health }), scripts };
}

/**
 * A framework may serve a path that the code never names. So this speaks only if the code has a health path of its own.
 */
function healthGap(probedPaths: readonly string[], { contents, unread }: ContextFiles): SourceGaps['health'] {
  if (unread.some((path) => SOURCE_FILE.test(path))) return undefined;
  const source = [...contents].flatMap(([path, code]) => (SOURCE_FILE.test(path) ? code : [])).join('\n');
  const route = HEALTH_ROUTE.exec(source)?.[1];
  const unknownPaths = probedPaths.filter((path) => HEALTH_PATH.test(path) && !hasRoute(path, contents));
  return route === undefined || unknownPaths.length === 0 ? undefined : { route, unknownPaths };
}

/**
 * A router may add the first parts of the path, so only its last part counts. Django writes `'health/'`, and Next.js
 * has a file of that name.
 */
function hasRoute(path: string, contents: ContextFiles['contents']): boolean {
  const last = lastPartOf(path.replace(/\/$/, ''));
  const route = new RegExp(`/${last}(?![\\w-])|["']${last}/|[gG]et\\(["']${last}["']`);
  return [...contents].some(([file, code]) => route.test(file) || route.test(code));
}

/** Only Python counts, because a build often writes JavaScript files. */
function absentScripts(
  scripts: readonly string[],
  { contents, unread }: ContextFiles,
  dockerfile: string,
): readonly string[] {
  const copied = new Set([...contents.keys(), ...unread].filter((path) => path.endsWith('.py')).map(lastPartOf));
  // Another base, or a download, may bring further scripts.
  if (
    copied.size === 0 ||
    !/^FROM python\b/im.test(dockerfile) ||
    /git clone|\bwget\b|curl +-|^ADD /im.test(dockerfile)
  )
    return [];
  const isNamed = (name: string): boolean => dockerfile.split(/[\s"'/,]/).includes(name);
  return scripts.filter(
    (script) => /^[^/].*\.py$/.test(script) && !copied.has(lastPartOf(script)) && !isNamed(lastPartOf(script)),
  );
}

function lastPartOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
