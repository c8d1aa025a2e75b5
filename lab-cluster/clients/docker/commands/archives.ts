// `save` and `load`: images as tar archives, in the formats of Docker and of the OCI.
import type { BuiltImage, LayerEntry } from '../../../components/node/images/built/built-image.ts';
import {
  allLayers,
  digestOfBytes,
  MANIFEST_TYPE,
  manifestOf,
  tarOf,
} from '../../../components/node/images/built/image-documents.ts';
import {
  NAME_ANNOTATION,
  type NamedImage,
  readImageArchive,
} from '../../../components/node/images/built/read-archive.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { errorText } from '../../../unix/files/error-text.ts';
import type { Errno } from '../../../unix/open-file.ts';
import type { Bytes } from '../../../unix/program.ts';
import { readAll } from '../../../unix/read-all.ts';
import { type Call, type DockerCommand, flagValue, say } from '../command.ts';
import { digits, EngineError } from '../engine.ts';
import { configurationOf } from '../image-configuration.ts';
import { unzipped } from '../unzipped.ts';

/** Docker writes both lists into one archive. */
type Format = 'both' | 'docker-archive' | 'oci-archive';

export const save: DockerCommand = {
  names: ['save', 'image save'],
  summary: 'Write images to a tar archive',
  operands: 'IMAGE [IMAGE...]',
  flags: ['o|output=', 'podman:format=', 'podman:m|multi-image-archive'],
  *run(call) {
    const { tool, process, store, operands } = call;
    const format = tool === 'docker' ? 'both' : (flagValue(call, 'format') ?? 'docker-archive');
    if (format !== 'both' && format !== 'docker-archive' && format !== 'oci-archive')
      throw new EngineError(`kubelab simulates only the formats docker-archive and oci-archive, not ${format}`);
    const output = flagValue(call, 'output');
    if (output === undefined && process.descriptors.get(1)?.isTerminal === true)
      throw new EngineError(
        'cowardly refusing to save to a terminal. Use the -o flag or redirect',
        'refusing to save to terminal. Use -o flag or redirect',
      );
    const found = operands.map((word) => store.get(word));
    // Without -m, podman takes further operands as more names of the first image.
    const single = tool === 'podman' && !call.flags.has('multi-image-archive') ? found[0]?.image : undefined;
    const namesOf = (image: BuiltImage): readonly string[] =>
      found.flatMap((each) => ((single ?? each.image) === image ? (each.name ?? []) : []));
    const images = [...new Set(found.map(({ image }) => single ?? image))].map((image) => ({
      image,
      names: namesOf(image),
    }));
    const archive = archiveOf(call, images, format);
    yield* process.work(archive.length >> 10);
    const written = output === undefined ? undefined : process.files.writeFile(toBytes(output), archive);
    if (written?.ok === false) throw fileError(output ?? '', written.error);
    if (written === undefined) yield* process.print(archive);
    return 0;
  },
};

export const load: DockerCommand = {
  names: ['load', 'image load'],
  summary: 'Read images from a tar archive',
  operands: '',
  flags: ['i|input='],
  *run(call) {
    const { process, store } = call;
    const [path, input] = [flagValue(call, 'input'), process.descriptors.get(0)];
    const read = path === undefined ? undefined : process.files.readFile(toBytes(path));
    if (read?.ok === false) throw fileError(path ?? '', read.error);
    const content = read?.value ?? (input === undefined || input.isTerminal ? '' : yield* readAll(process, input));
    if (content === '')
      throw new EngineError(
        'requested load from stdin, but stdin is empty',
        'cannot read from terminal, use command-line redirection or the --input flag',
      );
    const images = yield* readImageArchive(unzipped(content) ?? '');
    if (typeof images === 'string') throw new EngineError(images);
    for (const { image, names } of images) {
      store.put(image, names);
      call.host.onNamed(names.filter((name) => name !== image.base));
      yield* say(
        call,
        ...(names.length === 0
          ? [`Loaded image ID: ${image.id}`]
          : names.map((name) => `Loaded image: ${store.shown(name)}`)),
      );
    }
    return 0;
  },
};

function fileError(path: string, error: Errno): EngineError {
  return new EngineError(`open ${path}: ${errorText(error).toLowerCase()}`);
}

function archiveOf({ store, catalogue }: Call, images: readonly NamedImage[], format: Format): Bytes {
  const files = new Map<string, Bytes>();
  const put = (content: Bytes, ending: string): string => {
    const digest = digits(digestOfBytes(content));
    const path = format === 'docker-archive' ? digest + ending : `blobs/sha256/${digest}`;
    files.set(path, content);
    return path;
  };
  const described = images.map(({ image, names }) => {
    const [configuration, layers] = [configurationOf(image, catalogue), allLayers(image)];
    const manifest = manifestOf(configuration, layers);
    if (format !== 'docker-archive') put(manifest, '');
    const entry = { mediaType: MANIFEST_TYPE, digest: digestOfBytes(manifest), size: manifest.length };
    const annotated = (name: string): object => ({
      ...entry,
      annotations: {
        ...(format === 'both' && { [NAME_ANNOTATION]: name }),
        'org.opencontainers.image.ref.name': format === 'both' ? name.replace(/^.*:/, '') : name,
      },
    });
    const RepoTags = names.map((name) => store.shown(name));
    return {
      ofOci: names.length === 0 ? [entry] : names.map(annotated),
      ofDocker: {
        Config: put(configuration, '.json'),
        RepoTags,
        Layers: layers.map(({ entries }) => put(tarOf(entries), '.tar')),
      },
    };
  });
  if (format !== 'oci-archive')
    files.set('manifest.json', `${JSON.stringify(described.map(({ ofDocker }) => ofDocker))}\n`);
  if (format !== 'docker-archive') {
    files.set(
      'index.json',
      JSON.stringify({
        schemaVersion: 2,
        mediaType: 'application/vnd.oci.image.index.v1+json',
        manifests: described.flatMap(({ ofOci }) => ofOci),
      }),
    );
    files.set('oci-layout', '{"imageLayoutVersion":"1.0.0"}');
  }
  const folders = (format === 'docker-archive' ? [] : ['/blobs', '/blobs/sha256']).map(
    (path): LayerEntry => ({ path, type: 'folder', mode: 0o755, uid: 0, gid: 0, content: '' }),
  );
  const names = [...files.keys()].sort();
  return tarOf([
    ...folders,
    ...names.map(
      (name): LayerEntry => ({
        path: `/${name}`,
        type: 'file',
        mode: 0o644,
        uid: 0,
        gid: 0,
        content: files.get(name) ?? '',
      }),
    ),
  ]);
}
