// An image that a user has built from a Dockerfile, as plain data: the name of its base, its layers and its settings.
import { isPlainObject } from '../../../../api/shared/object/plain-object.ts';
import type { Bytes } from '../../../../unix/open-file.ts';
import { isWithin } from '../configured-by.ts';

export interface BuiltImage extends ImageRecipe {
  /** The digest of its configuration: `sha256:…`. */
  readonly id: string;
  /** The digest of its manifest, by which a registry knows it. */
  readonly digest: string;
}

export interface ImageRecipe {
  /** The full name of an image of the catalogue, or `scratch`. Simplified: the layers of the base are not stored. */
  readonly base: string;
  readonly layers: readonly Layer[];
  readonly settings: ImageSettings;
  readonly history: readonly HistoryEntry[];
  readonly unknowns: Unknowns;
  /** The account of `settings.user`. Absent if that is empty, or if the image has no such user. */
  readonly account?: { readonly uid: number; readonly gid: number; readonly home: string };
}

/** What the Dockerfile has set. Absent and empty settings are those of the base. */
export interface ImageSettings {
  /** `NAME=value` */
  readonly env: readonly string[];
  readonly labels: readonly string[];
  readonly entrypoint?: readonly string[];
  readonly cmd?: readonly string[];
  readonly workingDir: string;
  readonly user: string;
  /** `8080/tcp` */
  readonly ports: readonly string[];
  readonly volumes: readonly string[];
}

/** What the simulation does not know of an image. */
export interface Unknowns {
  /** What the build did not run: `npm ci (line 4)`. */
  readonly steps: readonly string[];
  /** The files and folders that these steps may have created. */
  readonly places: readonly string[];
  /** The image's program, if a placeholder runs instead. */
  readonly program?: string;
}

export interface HistoryEntry {
  readonly instruction: string;
  readonly createdMs: number;
  /** Absent if the instruction made no layer. */
  readonly sizeBytes?: number;
}

export interface Layer {
  /** Digest and size of its tar archive. */
  readonly digest: string;
  readonly archiveBytes: number;
  /** A folder comes before its content. */
  readonly entries: readonly LayerEntry[];
}

export interface LayerEntry {
  readonly path: Bytes;
  readonly type: 'file' | 'folder' | 'link' | 'removed';
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** Of a link: its target. */
  readonly content: Bytes;
}

export const SCRATCH = 'scratch';
/** The layers of one image, without its base. */
export const MAX_IMAGE_BYTES = 16 * 1024 * 1024;
export const MAX_LAYERS = 125;

export function layerBytes({ layers }: Pick<ImageRecipe, 'layers'>): number {
  return layers.reduce((sum, { archiveBytes }) => sum + archiveBytes, 0);
}

/** Whether a step that did not run may have created this absolute path. */
export function mayBeCreated({ places }: Unknowns, path: string): boolean {
  return places.some((place) => isWithin(path, place) || isWithin(place, path));
}

export function splitVariable(text: string): readonly [name: string, value: string] {
  const at = text.indexOf('=');
  return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
}

/** For data from a file: a session, a saved cluster, an archive, or the store on the computer. */
export function isBuiltImage(value: unknown): value is BuiltImage {
  if (!isPlainObject(value)) return false;
  const { id, digest, base, layers, settings, history, unknowns, account } = value;
  if (!isPlainObject(settings) || !isPlainObject(unknowns)) return false;
  const { env, labels, entrypoint = [], cmd = [], workingDir, user, ports, volumes } = settings;
  return (
    [id, digest, base, workingDir, user, unknowns['program'] ?? ''].every(isText) &&
    [env, labels, entrypoint, cmd, ports, volumes, unknowns['steps'], unknowns['places']].every((list) =>
      isListOf(list, isText),
    ) &&
    isListOf(history, (entry) => has(entry, ['instruction'], ['createdMs'])) &&
    (account === undefined || has(account, ['home'], ['uid', 'gid'])) &&
    isListOf(layers, isLayer) &&
    layers.length <= MAX_LAYERS
  );
}

function isLayer(layer: unknown): boolean {
  const isEntry = (entry: unknown): boolean => has(entry, ['path', 'type', 'content'], ['mode', 'uid', 'gid']);
  return has(layer, ['digest'], ['archiveBytes']) && isListOf(layer['entries'], isEntry);
}

function has(
  value: unknown,
  texts: readonly string[],
  numbers: readonly string[],
): value is Readonly<Record<string, unknown>> {
  const isNumber = (number: unknown): boolean => typeof number === 'number' && number >= 0 && number < 2 ** 48;
  return (
    isPlainObject(value) && texts.every((name) => isText(value[name])) && numbers.every((name) => isNumber(value[name]))
  );
}

function isListOf(list: unknown, test: (item: unknown) => boolean): list is readonly unknown[] {
  return Array.isArray(list) && list.every(test);
}

function isText(value: unknown): boolean {
  return typeof value === 'string';
}
