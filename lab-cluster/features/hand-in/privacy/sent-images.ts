// Blanks the hidden files that `COPY . .` has put into the images that a learner pushed, or loaded on a node. Pure.
import type { Input } from '../../../cluster/cluster-types.ts';
import { type BuiltImage, isBuiltImage, type LayerEntry } from '../../../components/node/images/built/built-image.ts';
import { layerOf } from '../../../components/node/images/built/image-documents.ts';
import type { Lesson } from '../../course/lesson.ts';
import type { Entry, Work } from '../work.ts';
import { isHidden, isNameList } from './read-files.ts';
import { MENTIONS_ONLY, scriptPaths } from './script-paths.ts';
import { type ImageChange, loadedImages, withChangedArchives } from './sent-archives.ts';

/** The types of the entries that can make a container read a file, such as a pod's command or `kubectl exec`. */
const REQUESTS: ReadonlySet<string> = new Set(['api', 'connect', 'visit', 'login', 'traffic']);
/** It doesn't match a field, as in `process.env` or `containers[0].env`. */
const HIDDEN_NAME = /(?<![\w)\]])\.[\w-]+(?:\.[\w-]+)*/g;

export interface BlankedWork {
  readonly work: Work;
  /** The paths of the blanked files in their images. */
  readonly blanked: readonly string[];
}

/**
 * A file stays if the image, a request or `needed` names it, because a mark may then depend on it. The others keep only
 * their size.
 */
export function blankSentImages(work: Work, needed: readonly string[]): BlankedWork {
  const requests = work.runs
    .flatMap(({ entries }) => entries.map(([, , what]) => what))
    .filter(({ type }) => REQUESTS.has(type));
  const blanked = new Set<string>();
  const blank = (image: BuiltImage): BuiltImage => {
    const hidden = filledHiddenFiles(image);
    if (hidden.length === 0) return image;
    const named = new Set([...needed, ...namesInData(requests), ...namesInImage(image)]);
    const unread = new Set(hidden.filter(({ path }) => !hiddenNamesIn(path).some((name) => named.has(name))));
    for (const { path } of unread) blanked.add(path);
    const blankEntry = (entry: LayerEntry): LayerEntry =>
      unread.has(entry) ? { ...entry, content: '\n'.repeat(entry.content.length) } : entry;
    const layers = image.layers.map((layer) =>
      layer.entries.some((entry) => unread.has(entry)) ? layerOf(layer.entries.map(blankEntry)) : layer,
    );
    return { ...image, layers };
  };
  const runs = work.runs.map((run) => ({
    ...run,
    entries: withChangedArchives(run, blank).map((entry) => blankPushed(entry, blank)),
  }));
  return { work: { ...work, runs }, blanked: [...blanked] };
}

/** The paths of the hidden files that the images in a work still hold. */
export function hiddenFilesInImages({ runs }: Work): readonly string[] {
  const images = runs.flatMap((run) => [
    ...loadedImages(run),
    ...run.entries.flatMap((entry) => pushedImage(entry) ?? []),
  ]);
  return [...new Set(images.flatMap(filledHiddenFiles).map(({ path }) => path))];
}

/** A file isn't left out while an image holds one of its name. */
export function withoutCopied(paths: readonly string[], inImages: readonly string[]): string[] {
  const copied = new Set(inImages.flatMap(hiddenNamesIn));
  return paths.filter((path) => !hiddenNamesIn(path).some((name) => copied.has(name)));
}

/** The hidden names that the lesson's checks and scripts may look for in a container. */
export function namesInLesson({ start, setup, rehearsal, tasks }: Lesson): readonly string[] {
  const checks = tasks.map(({ goals, needs, question }) => [goals.map(({ check }) => check), needs, question?.outcome]);
  return namesInData([start, setup, rehearsal, checks]);
}

/** Such as `.git` for `/app/.git/config`. */
export function hiddenNamesIn(text: string): readonly string[] {
  return text.match(HIDDEN_NAME) ?? [];
}

/**
 * The hidden files that COPY and ADD have put into the image. Those of RUN, such as `.profile`, aren't the learner's.
 */
export function copiedHiddenFiles({ layers, history }: BuiltImage): readonly LayerEntry[] {
  const steps = history.filter(({ sizeBytes }) => sizeBytes !== undefined);
  const copied = layers.filter((_, index) => !/^RUN\b/i.test(steps.at(index - layers.length)?.instruction ?? ''));
  const files = copied
    .flatMap(({ entries }) => entries)
    .filter(({ type, content }) => type === 'file' && content !== '');
  return files.filter(({ path }) => isHidden(path) && !isNameList(path));
}

function filledHiddenFiles(image: BuiltImage): readonly LayerEntry[] {
  return copiedHiddenFiles(image).filter(({ content }) => content.trim() !== '');
}

function namesInData(data: unknown): readonly string[] {
  const text = JSON.stringify(data, (_, value: unknown) =>
    value instanceof RegExp || typeof value === 'bigint' ? String(value) : value,
  );
  return hiddenNamesIn(text.replace(/\\[nt]/g, ' '));
}

function namesInImage({ history, layers }: BuiltImage): readonly string[] {
  const words = history.flatMap(({ instruction }) => scriptPaths(instruction.replace(/^RUN\s+/i, '')).read);
  const mayRead = ({ path }: LayerEntry): boolean =>
    !isHidden(path) && !MENTIONS_ONLY.test(path) && !/(?:Docker|Container)file/.test(path);
  const texts = layers.flatMap(({ entries }) => entries.filter(mayRead).map(({ content }) => content));
  return [...words, ...texts].flatMap(hiddenNamesIn);
}

function pushedImage([, , what]: Entry): BuiltImage | undefined {
  const input = what as Input;
  const isPush = input.type === 'registry' && input.change === 'push';
  return isPush && isBuiltImage(input.image) ? input.image : undefined;
}

function blankPushed(entry: Entry, blank: ImageChange): Entry {
  const image = pushedImage(entry);
  if (image === undefined) return entry;
  const [eventCount, atUs, push] = entry;
  const shared = { ...push, image: blank(image) };
  return [eventCount, atUs, shared];
}
