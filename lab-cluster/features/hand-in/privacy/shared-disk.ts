// Prepares the files of a lesson's simulated computer for leaving the real one: it removes those that hold an unread
// hidden file. Pure.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { IMAGE_FOLDERS, IMAGE_NAMES_FILE } from '../../../clients/docker/engine.ts';
import { unzipped } from '../../../clients/docker/unzipped.ts';
import { type BuiltImage, isBuiltImage } from '../../../components/node/images/built/built-image.ts';
import { parsed } from '../../../components/node/images/built/image-registry.ts';
import { shortImageName } from '../../../components/node/runtime/products/image-names.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { SavedEntry } from '../../../unix/files/saved-entries.ts';
import type { Bytes } from '../../../unix/program.ts';
import type { SavedDisk } from '../../computer/saved-disk.ts';
import { copiedHiddenFiles } from './sent-images.ts';

/** The texts of the files in the learner's folder. */
export interface FolderTexts {
  readonly shared: readonly string[];
  readonly unread: readonly string[];
}

export interface SharedDisk {
  readonly disk: SavedDisk;
  /** What it has lost, such as `the image web:1` or `/tmp/web.tar`. */
  readonly leftOut: readonly string[];
}

/** A shorter text, such as the version in `.nvmrc`, also occurs in unrelated files. */
const MIN_SEARCHED_LENGTH = 8;

/**
 * It finds whole copies, also in an image or an archive. An image may have an earlier version of a file, so its paths
 * count too.
 */
export function sharedDisk(disk: SavedDisk, { shared, unread }: FolderTexts): SharedDisk {
  const allowed = new Set(shared.map(toBytes));
  const images = new Map(disk.files.map((entry) => [entry, imageIn(entry)]));
  const unreadIn = (image: BuiltImage): readonly Bytes[] =>
    copiedHiddenFiles(image).flatMap(({ content }) => (allowed.has(content) ? [] : content));
  const inImages = [...images.values()].flatMap((image) => (image === undefined ? [] : unreadIn(image)));
  const searched = [...new Set([...unread.map(toBytes), ...inImages])]
    .filter((content) => !allowed.has(content))
    .map((content) => content.trim())
    .filter(({ length }) => length >= MIN_SEARCHED_LENGTH);
  const hasCopy = (content: Bytes): boolean => {
    const plain = searched.length === 0 ? '' : (unzipped(content) ?? content);
    return searched.some((text) => plain.includes(text) || plain.includes(JSON.stringify(text).slice(1, -1)));
  };

  const files: SavedEntry[] = [];
  const leftOut: string[] = [];
  for (const [entry, image] of images) {
    const [path, , , , , , content] = entry;
    const contents = image?.layers.flatMap(({ entries }) => entries.map((each) => each.content)) ?? [content];
    const isPrivate = (image !== undefined && unreadIn(image).length > 0) || contents.some(hasCopy);
    if (isPrivate)
      leftOut.push(...(image === undefined ? [toText(path)] : namesOf(image, disk).map((name) => `the image ${name}`)));
    else files.push(entry);
  }
  return { disk: { ...disk, files }, leftOut: [...new Set(leftOut)] };
}

function imageIn([path, , , , , , content]: SavedEntry): BuiltImage | undefined {
  const image = Object.values(IMAGE_FOLDERS).some((folder) => path.startsWith(`${folder}/`)) && parsed(toText(content));
  return isBuiltImage(image) ? image : undefined;
}

/** Empty for an image that a later build has replaced, which the learner won't miss. */
function namesOf({ id }: BuiltImage, { files }: SavedDisk): readonly string[] {
  return Object.values(IMAGE_FOLDERS).flatMap((folder) => {
    const names = parsed(toText(files.find(([path]) => path === `${folder}/${IMAGE_NAMES_FILE}`)?.[6] ?? ''));
    return Object.entries(isPlainObject(names) ? names : {}).flatMap(([name, each]) =>
      each === id ? shortImageName(name) : [],
    );
  });
}
