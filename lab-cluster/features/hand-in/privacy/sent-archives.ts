// Finds the image archives that a recording sends to nodes, and replaces layers in them. Pure.
import { STDIN } from '../../../api/shared/requests/session.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { unzipped } from '../../../clients/docker/unzipped.ts';
import type { Input } from '../../../cluster/cluster-types.ts';
import type { BuiltImage, LayerEntry } from '../../../components/node/images/built/built-image.ts';
import { digestOfBytes, tarOf } from '../../../components/node/images/built/image-documents.ts';
import { readImageArchive, readTar } from '../../../components/node/images/built/read-archive.ts';
import { compress } from '../../../unix/compress/gzip-format.ts';
import type { Bytes } from '../../../unix/program.ts';
import type { Entry, Run } from '../work.ts';

/** scp and kubectl cp pack an archive into another. A learner may have packed it once more. */
const MAX_WRAPPINGS = 2;

/** It must keep the size of each file. */
export type ImageChange = (image: BuiltImage) => BuiltImage;

export function loadedImages(run: Run): readonly BuiltImage[] {
  return [...sentBytes(run).values()].flatMap((bytes) => imagesInData(bytes));
}

/** Each message keeps its length. Only the last one of a compressed archive may get another. */
export function withChangedArchives(run: Run, change: ImageChange): readonly Entry[] {
  const sessions = new Map<number, { rest: Bytes; recordedRest: number }>();
  for (const [session, bytes] of sentBytes(run))
    sessions.set(session, { rest: changedData(bytes, change), recordedRest: bytes.length });
  const take = (id: number, recorded: Bytes): Bytes => {
    const session = sessions.get(id);
    if (session === undefined) return recorded;
    session.recordedRest -= recorded.length;
    const taken = session.recordedRest === 0 ? session.rest : session.rest.slice(0, recorded.length);
    session.rest = session.rest.slice(taken.length);
    return taken;
  };
  return run.entries.map((entry): Entry => {
    const input = entry[2] as Input;
    if (input.type !== 'send') return entry;
    const messages = input.messages.map((message) =>
      message.type === 'data' && message.stream === STDIN
        ? { ...message, bytes: take(input.session, message.bytes) }
        : message,
    );
    const shared = { ...input, messages };
    return [entry[0], entry[1], shared];
  });
}

/** An archive travels as the standard input of a session. */
function sentBytes({ entries }: Run): ReadonlyMap<number, Bytes> {
  const sent = new Map<number, Bytes>();
  for (const [, , what] of entries) {
    const input = what as Input;
    if (input.type !== 'send') continue;
    for (const message of input.messages)
      if (message.type === 'data' && message.stream === STDIN)
        sent.set(input.session, (sent.get(input.session) ?? '') + message.bytes);
  }
  return sent;
}

function imagesInData(data: Bytes, wrappings = 0): readonly BuiltImage[] {
  const archive = unzipped(data) ?? '';
  const images = imagesIn(archive);
  if (images.length > 0 || wrappings === MAX_WRAPPINGS) return images;
  return filesIn(archive).flatMap(({ content }) => imagesInData(content, wrappings + 1));
}

/** Data that holds no image archive stays as it is. */
function changedData(data: Bytes, change: ImageChange, wrappings = 0): Bytes {
  const archive = unzipped(data);
  if (archive === undefined || wrappings > MAX_WRAPPINGS) return data;
  const images = imagesIn(archive);
  const changeFile = (content: Bytes): Bytes => changedData(content, change, wrappings + 1);
  const changed = images.length > 0 ? changedArchive(archive, images, change) : withChangedFiles(archive, changeFile);
  if (changed === archive) return data;
  return archive === data ? changed : [...compress(changed)].join('');
}

function withChangedFiles(archive: Bytes, change: (content: Bytes) => Bytes): Bytes {
  const files = filesIn(archive);
  const changed = files.map((file) => ({ ...file, content: change(file.content) }));
  const isSame = changed.every(({ content }, index) => content === files[index]?.content);
  return isSame ? archive : tarOf(changed.filter(({ path }) => path !== '/')).padEnd(archive.length, '\0');
}

function changedArchive(archive: Bytes, images: readonly BuiltImage[], change: ImageChange): Bytes {
  let result = archive;
  for (const image of images)
    for (const [index, layer] of change(image).layers.entries()) {
      const old = image.layers[index] ?? layer;
      if (old !== layer) result = result.split(tarOf(old.entries)).join(tarOf(layer.entries));
    }
  return withNewDigests(archive, result);
}

/**
 * The index names the manifest by its digest, the manifest the configuration, and that the layers. So one change leads
 * to the next.
 */
function withNewDigests(before: Bytes, after: Bytes): Bytes {
  if (after === before) return after;
  const oldFiles = filesIn(before);
  const newFiles = filesIn(after);
  let result = after;
  for (const [index, { content }] of newFiles.entries()) {
    const old = oldFiles[index]?.content ?? content;
    if (old !== content) result = result.replaceAll(digestOfBytes(old), digestOfBytes(content));
  }
  return withNewDigests(after, result);
}

function imagesIn(archive: Bytes): readonly BuiltImage[] {
  const images = resultOf(readImageArchive(archive)) ?? [];
  return typeof images === 'string' ? [] : images.map(({ image }) => image);
}

function filesIn(archive: Bytes): readonly LayerEntry[] {
  return resultOf(readTar(archive)) ?? [];
}

/** These tasks never wait, because they have the whole archive. */
function resultOf<T>(task: Task<T>): T | undefined {
  const step = task.next();
  return step.done === true ? step.value : undefined;
}
