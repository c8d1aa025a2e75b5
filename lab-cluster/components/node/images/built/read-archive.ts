// Reads the images in an archive that `docker save` or `podman save` of the simulated computer has written, and checks
// their digests.
import { isPlainObject } from '../../../../api/shared/object/plain-object.ts';
import type { Task } from '../../../../base/sim/sim.ts';
import { finished } from '../../../../base/sim/task.ts';
import { TarReader } from '../../../../unix/archive/tar-reader.ts';
import { toText } from '../../../../unix/bytes.ts';
import type { Bytes } from '../../../../unix/open-file.ts';
import { cleanPath } from '../conditions/start-paths.ts';
import { parseImageReference } from '../image-reference.ts';
import {
  type BuiltImage,
  isBuiltImage,
  type Layer,
  type LayerEntry,
  layerBytes,
  MAX_IMAGE_BYTES,
  SCRATCH,
} from './built-image.ts';
import { allLayers, digestOfBytes, manifestOf, OWN_FIELD, WHITEOUT } from './image-documents.ts';
import { parsed } from './image-registry.ts';

export interface NamedImage {
  /** Full names. */
  readonly names: readonly string[];
  readonly image: BuiltImage;
}

export const NAME_ANNOTATION = 'io.containerd.image.name';

/** A text says why the archive cannot be read. */
export function* readImageArchive(archive: Bytes): Task<readonly NamedImage[] | string> {
  const entries = yield* readTar(archive);
  if (entries === undefined) return 'archive/tar: invalid tar header';
  const files = new Map(entries.map(({ path, content }) => [path.slice(1), content]));
  const blobs = new Map([...files.values()].map((content) => [digestOfBytes(content), content]));
  const listed = listedImages(files, blobs);
  if (listed.length === 0) return 'unrecognized image format';
  const images: NamedImage[] = [];
  for (const { configuration, names } of listed) {
    const image = yield* imageOf(configuration ?? '', blobs);
    if (typeof image === 'string') return image;
    images.push({ image, names: names.flatMap((name) => parseImageReference(String(name))?.full ?? []) });
  }
  return images;
}

/** Undefined for a damaged archive. Paths become absolute. */
export function* readTar(archive: Bytes): Task<readonly LayerEntry[] | undefined> {
  const parts = [archive];
  const reader = new TarReader(() => finished(parts.pop() ?? ''));
  const entries: LayerEntry[] = [];
  for (;;) {
    const step = yield* reader.next();
    if (step.kind !== 'entry') return step.kind === 'end' || step.kind === 'empty' ? entries : undefined;
    const { name, type, mode, uid, gid, sizeBytes, target } = step.entry;
    const data = yield* reader.content(sizeBytes);
    if (data === undefined) return undefined;
    const linked = type === 'hard link' ? entries.find(({ path }) => path === cleanPath(target))?.content : undefined;
    const content = type === 'link' ? target : (linked ?? data);
    if (type !== 'other')
      entries.push({ path: cleanPath(name), type: type === 'hard link' ? 'file' : type, mode, uid, gid, content });
  }
}

interface Listed {
  readonly configuration: Bytes | undefined;
  readonly names: readonly unknown[];
}

/** Docker's format lists them in manifest.json, and that of the OCI in index.json. */
function listedImages(files: ReadonlyMap<Bytes, Bytes>, blobs: ReadonlyMap<string, Bytes>): readonly Listed[] {
  const ofDocker = listAt(parsed(files.get('manifest.json') ?? ''));
  if (ofDocker.length > 0)
    return ofDocker.map((entry) => ({
      configuration: files.get(String(at(entry, 'Config'))),
      names: listAt(entry, 'RepoTags'),
    }));
  return listAt(parsed(files.get('index.json') ?? ''), 'manifests').map((entry) => {
    const manifest = parsed(blobs.get(String(at(entry, 'digest'))) ?? '');
    const name =
      at(entry, 'annotations', NAME_ANNOTATION) ?? at(entry, 'annotations', 'org.opencontainers.image.ref.name');
    return {
      configuration: blobs.get(String(at(manifest, 'config', 'digest'))),
      names: name === undefined ? [] : [name],
    };
  });
}

function* imageOf(configuration: Bytes, blobs: ReadonlyMap<string, Bytes>): Task<BuiltImage | string> {
  const document = parsed(toText(configuration));
  if (document === undefined) return 'the configuration of the image is missing or damaged';
  const own = at(document, OWN_FIELD);
  if (!isPlainObject(own))
    return 'kubelab cannot run real programs, so it loads only the archives that its own docker and podman have saved';
  const layers: Layer[] = [];
  for (const digest of listAt(document, 'rootfs', 'diff_ids')
    .slice(own['base'] === SCRATCH ? 0 : 1)
    .map(String)) {
    const archive = blobs.get(digest);
    const entries = archive === undefined ? undefined : yield* readTar(archive);
    if (archive === undefined || entries === undefined) return `the archive has no layer with the digest ${digest}`;
    layers.push({ digest, archiveBytes: archive.length, entries: entries.map(withWhiteout) });
    if (layerBytes({ layers }) > MAX_IMAGE_BYTES)
      return `kubelab keeps at most ${MAX_IMAGE_BYTES >> 20} MiB of files for an image`;
  }
  const image = { ...own, layers, id: digestOfBytes(configuration), digest: '' };
  if (!isBuiltImage(image)) return 'the configuration of the image is damaged';
  return { ...image, digest: digestOfBytes(manifestOf(configuration, allLayers(image))) };
}

function withWhiteout(entry: LayerEntry): LayerEntry {
  const name = entry.path.lastIndexOf('/') + 1;
  if (!entry.path.startsWith(WHITEOUT, name)) return entry;
  return { ...entry, type: 'removed', path: entry.path.slice(0, name) + entry.path.slice(name + WHITEOUT.length) };
}

function at(value: unknown, ...path: readonly string[]): unknown {
  return path.reduce((found, name) => (isPlainObject(found) ? found[name] : undefined), value);
}

function listAt(value: unknown, ...path: readonly string[]): readonly unknown[] {
  const list = at(value, ...path);
  return Array.isArray(list) ? list : [];
}
