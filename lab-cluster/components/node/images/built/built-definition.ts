// Describes a built image like any other: it behaves as its base does, with the files and settings of its Dockerfile.
import { toText } from '../../../../unix/bytes.ts';
import { isWithin } from '../configured-by.ts';
import type { ImageDefinition } from '../image-definition.ts';
import { unlistedImage } from '../unlisted-image.ts';
import { imageVariable } from '../versions.ts';
import { type ImageRecipe, splitVariable } from './built-image.ts';

/** Simplified: it has the usual empty folders, and /etc/passwd. */
export const SCRATCH_IMAGE: ImageDefinition = withoutPlaceholder({
  ...unlistedImage('scratch'),
  contents: 'none',
  args: 'command',
});

/** What only Dockerfiles use of well-known images. */
const FOR_BUILDS: readonly (readonly [
  name: RegExp,
  facts: (image: ImageDefinition, name: string) => Partial<ImageDefinition>,
])[] = [
  [/^docker\.io\/library\/node:/, () => ({ accounts: ['node:1000'], files: { '/home/node/': '' } })],
  [/^docker\.io\/library\/golang:/, () => ({ workingDir: '/go', env: { GOPATH: '/go' } })],
  [
    /^docker\.io\/library\/(?:php|wordpress):/,
    () => ({ workingDir: '/var/www/html', files: { '/usr/local/etc/php/conf.d/': '' } }),
  ],
  [/^docker\.io\/library\/httpd:/, () => ({ workingDir: '/usr/local/apache2' })],
  [
    /^gcr\.io\/distroless\/(?:static|base|cc)[^:]*[:@](?!debug)/,
    (_, name) => ({
      contents: 'none',
      args: 'command',
      accounts: ['nonroot:65532'],
      user: name.includes(':nonroot') ? { uid: 65532, gid: 65532 } : { uid: 0, gid: 0 },
    }),
  ],
];

const bases = new WeakMap<ImageDefinition, Map<string, ImageDefinition>>();

/**
 * An image of the catalogue as the base of a build. `name` is its full name, whose tag decides the versions in its
 * variables.
 */
export function asBase(image: ImageDefinition, name: string): ImageDefinition {
  const known = bases.get(image) ?? new Map<string, ImageDefinition>();
  bases.set(image, known);
  const found = known.get(name);
  if (found !== undefined) return found;
  const facts = FOR_BUILDS.find(([pattern]) => pattern.test(name))?.[1](image, name) ?? {};
  const env = Object.fromEntries(
    Object.keys(image.env).map((variable) => [variable, imageVariable(image, name, variable) ?? '']),
  );
  const whole = { ...image, ...facts, env: { ...env, ...facts.env }, files: { ...image.files, ...facts.files } };
  const base = whole.contents === 'none' && whole.args === 'command' ? withoutPlaceholder(whole) : whole;
  known.set(name, base);
  return base;
}

function withoutPlaceholder({ isUnlisted: _, ...image }: ImageDefinition): ImageDefinition {
  return image;
}

/** The start conditions read files of at most this size. */
const MAX_TEXT_BYTES = 65_536;

export function builtDefinition(recipe: ImageRecipe, base: ImageDefinition): ImageDefinition {
  const { settings, account, layers } = recipe;
  const entries = layers.flatMap((layer) => layer.entries);
  const files = new Map(Object.entries(base.files));
  for (const { path, type, content } of entries) {
    if (type === 'file') files.set(toText(path), content.length > MAX_TEXT_BYTES ? '' : toText(content));
    if (type === 'removed') files.delete(toText(path));
  }
  // Simplified: a VOLUME starts empty here, so one with files stays a plain folder.
  const volumes = settings.volumes.filter((volume) => !entries.some(({ path }) => isWithin(path, volume)));
  const { userName: baseName, ...rest } = base;
  const [name = ''] = settings.user.split(':');
  const userName = name === '' ? baseName : /^\d+$/.test(name) ? undefined : name;
  return {
    ...rest,
    built: { ...recipe, baseImage: base },
    files: Object.fromEntries(files),
    env: { ...base.env, ...Object.fromEntries(settings.env.map(splitVariable)) },
    volumes: [...new Set([...(base.volumes ?? []), ...volumes])],
    ...(settings.workingDir !== '' && { workingDir: settings.workingDir }),
    ...(account !== undefined && { user: { uid: account.uid, gid: account.gid } }),
    ...(userName !== undefined && { userName }),
  };
}

/** Whether the Dockerfile has let a user create or change this path, or may have done so in a step that did not run. */
export function isOpenedFor({ layers, unknowns }: ImageRecipe, path: string, uid: number): boolean {
  const folder = path.slice(0, path.lastIndexOf('/'));
  const entry = layers.flatMap(({ entries }) => entries).findLast((each) => each.path === path || each.path === folder);
  return unknowns.places.includes(folder) || (entry !== undefined && (entry.uid === uid || (entry.mode & 0o022) !== 0));
}
