// The state of one stage of a build after some of its instructions, and the layer that a step adds to it.
import {
  type ImageRecipe,
  type Layer,
  type LayerEntry,
  mayBeCreated,
  type Unknowns,
} from '../../../components/node/images/built/built-image.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import { imageFiles } from '../../../components/node/runtime/image-files.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Files } from '../../../unix/files/files.ts';
import type { FolderInode, Inode } from '../../../unix/files/inode.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import { ROOT, type Volume } from '../../../unix/files/volume.ts';
import type { Bytes } from '../../../unix/program.ts';
import { Accounts } from '../../../unix/tools/shared/accounts.ts';

export interface Stage {
  readonly recipe: ImageRecipe;
  readonly base: ImageDefinition;
  /** Frozen. */
  readonly volume: Volume;
  /** The values of its ARG instructions. */
  readonly args: ReadonlyMap<string, string>;
  readonly shell: readonly string[];
  /** ENTRYPOINT removes only a CMD of the base. */
  readonly hasOwnCmd: boolean;
  /** A RUN of this stage or of its base stopped early, and its rest is assumed. */
  readonly hasFailedCommand?: true;
  /** Equal for stages with the same base and the same steps so far. */
  readonly key: string;
}

/** What a step that changes files has done. */
export interface StepResult {
  readonly layer: Layer;
  readonly unknowns: Unknowns & { readonly hasFailed?: true };
}

/** By the key of the stage after the step. */
export type BuildCache = Map<string, { readonly createdMs: number; readonly result: StepResult | undefined }>;

/** Files of real distributions that the simulated ones lack. */
const OF_DISTRIBUTIONS =
  /^\/(?:etc\/(?:apk|apt|bash|ca-cert|cron|default|dpkg|inputrc|ld\.so|local|login|nsswitch|pam|profile|security|shells|skel|ssl|timezone)|(?:usr\/(?:local\/)?)?(?:lib|lib64|include)\/|usr\/(?:local\/)?share\/(?!nginx\/html)|usr\/local\/etc|var\/(?:cache|lib|log|spool|www)\/)/;

export function filesOfStage({ volume }: Pick<Stage, 'volume'>): Files {
  return filesOf(volume, { nowS: 0 });
}

export function folderOfStage({ recipe, base }: Stage): string {
  return recipe.settings.workingDir || (base.workingDir ?? '/');
}

/** Whether the real image may have a file that this one lacks. */
export function mayExist(stage: Stage, path: string): boolean {
  const { recipe, base } = stage;
  if (mayBeCreated(recipe.unknowns, path)) return true;
  if (base.contents === 'none' || base.repository.endsWith('/busybox')) return false;
  if (base.contents !== 'any')
    return OF_DISTRIBUTIONS.test(path) || path.startsWith(`/etc/${base.repository.replace(/^.*\//, '')}/`);
  // The base has no files in a folder that the Dockerfile has made.
  let folder = path;
  while (folder !== '' && !filesOfStage(stage).facts(toBytes(folder)).ok)
    folder = folder.slice(0, folder.lastIndexOf('/'));
  return folder === '' || filesOfStage({ volume: imageFiles(base) }).facts(toBytes(folder)).ok;
}

/** `app`, `1000` or `app:staff`. Undefined if the stage has no such user or group. */
export function accountOf(stage: Stage, user: string): ImageRecipe['account'] {
  const accounts = new Accounts(filesOfStage(stage));
  const [name = '', group] = toBytes(user).split(':');
  // A package, or a base whose files are unknown, may have added the name.
  const guess = stage.base.contents === 'any' || mayBeCreated(stage.recipe.unknowns, '/etc/passwd') ? 1000 : undefined;
  const uid = accounts.uid(name) ?? guess;
  const found = accounts.users.find((each) => each.uid === uid);
  const gid = group === undefined ? (found?.gid ?? 0) : (accounts.gid(group) ?? guess);
  return uid === undefined || gid === undefined ? undefined : { uid, gid, home: toText(found?.home ?? '/') };
}

/** What `after`, a volume on top of `before`, has changed. */
export function changedEntries(before: Volume, after: Volume): readonly LayerEntry[] {
  const walk = (path: Bytes, old: FolderInode | undefined, folder: FolderInode): readonly LayerEntry[] =>
    [...new Set([...(old?.entries.keys() ?? []), ...folder.entries.keys()])].sort().flatMap((name) => {
      const [oldNumber, number] = [old?.entries.get(name), folder.entries.get(name)];
      if (number === undefined)
        return [{ path: `${path}/${name}`, type: 'removed', mode: 0, uid: 0, gid: 0, content: '' } as const];
      const [was, inode] = [oldNumber === undefined ? undefined : before.get(oldNumber), after.get(number)];
      if (was === inode && inode.type !== 'folder') return [];
      const [entry, earlier] = [entryOf(`${path}/${name}`, inode), was && entryOf('', was)];
      if (entry === undefined) return [];
      const inside = inode.type === 'folder' ? walk(entry.path, was?.type === 'folder' ? was : undefined, inode) : [];
      const isSame = (['type', 'mode', 'uid', 'gid', 'content'] as const).every(
        (field) => entry[field] === earlier?.[field],
      );
      return isSame && inside.length === 0 ? [] : [entry, ...inside];
    });
  return walk('', before.folder(ROOT), after.folder(ROOT));
}

/** Simplified: a layer keeps no devices and pipes, and a hard link becomes a copy. */
function entryOf(path: Bytes, inode: Inode): LayerEntry | undefined {
  const { type, mode, uid, gid } = inode;
  if (type !== 'file' && type !== 'folder' && type !== 'link') return undefined;
  return {
    path,
    type,
    mode,
    uid,
    gid,
    content: inode.type === 'file' ? inode.content : inode.type === 'link' ? inode.target : '',
  };
}
