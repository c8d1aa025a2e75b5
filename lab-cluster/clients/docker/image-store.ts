// The images of docker or podman, by name and id. They are files of the computer, so they last as long as its other
// files.
import { imageNameProblem, splitRegistry } from '../../api/core/pod/image-reference.ts';
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { type BuiltImage, isBuiltImage } from '../../components/node/images/built/built-image.ts';
import { parsed } from '../../components/node/images/built/image-registry.ts';
import { type ImageReference, parseImageReference } from '../../components/node/images/image-reference.ts';
import { makeFolders } from '../../components/node/make-folders.ts';
import { shortImageName } from '../../components/node/runtime/products/image-names.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import { errorText } from '../../unix/files/error-text.ts';
import type { Files } from '../../unix/files/files.ts';
import { DAEMON, digits, EngineError, type EngineName, IMAGE_FOLDERS, IMAGE_NAMES_FILE } from './engine.ts';

const MAX_IMAGES = 200;

export interface StoredImage {
  readonly image: BuiltImage;
  /** The full name by which it was found. Absent for an id. */
  readonly name?: string;
}

export class ImageStore {
  readonly #tool: EngineName;
  readonly #files: Files;
  readonly #folder: string;
  readonly #known: Map<string, BuiltImage>;

  /** `known`: the images that were read before, by id. */
  constructor(tool: EngineName, files: Files, known: Map<string, BuiltImage>) {
    this.#tool = tool;
    this.#files = files;
    this.#folder = IMAGE_FOLDERS[tool];
    this.#known = known;
  }

  get images(): readonly BuiltImage[] {
    const names = this.#files.list(this.#folder);
    return (names.ok ? names.value : []).flatMap((name) => this.#image(`sha256:${name}`) ?? []);
  }

  namesOf({ id }: BuiltImage): readonly string[] {
    return [...this.#names()].flatMap(([name, each]) => (each === id ? [name] : []));
  }

  /** By a name as the user writes it, or by the beginning of an id. */
  find(word: string): StoredImage | undefined {
    const names = this.#names();
    for (const name of [this.#newName(word)?.full, parseImageReference(word)?.full]) {
      const image = this.#image(names.get(name ?? '') ?? '');
      if (image !== undefined && name !== undefined) return { image, name };
    }
    const isId = /^(?:sha256:)?[0-9a-f]{3,64}$/.test(word);
    const [image, other] = isId ? this.images.filter(({ id }) => digits(id).startsWith(digits(word))) : [];
    return image !== undefined && other === undefined ? { image } : undefined;
  }

  get(word: string): StoredImage {
    const found = this.find(word);
    if (found !== undefined) return found;
    const reference = parseImageReference(word);
    throw new EngineError(
      `${DAEMON}No such image: ${reference ? shortImageName(reference.full) : word}`,
      `${word}: image not known`,
    );
  }

  /** The full name that `build` and `tag` give. */
  newName(word: string): ImageReference {
    const reference = this.#newName(word);
    if (reference?.digest === '') return reference;
    const problem =
      reference === undefined ? imageNameProblem(word) : 'refusing to create a tag with a digest reference';
    throw new EngineError(
      `error parsing reference: "${word}" is not a valid repository/tag: ${problem}`,
      `tag ${word}: ${problem}`,
    );
  }

  /** Docker leaves out the names of Docker Hub. */
  shown(full: string): string {
    return this.#tool === 'docker' ? shortImageName(full) : full;
  }

  put(image: BuiltImage, names: readonly string[]): void {
    if (this.#image(image.id) === undefined) {
      if (this.images.length >= MAX_IMAGES)
        throw new EngineError(`kubelab keeps at most ${MAX_IMAGES} images. Remove some with ${this.#tool} rmi`);
      this.#write(digits(image.id), image);
      this.#known.set(image.id, image);
    }
    this.#write(
      IMAGE_NAMES_FILE,
      Object.fromEntries([...this.#names(), ...names.map((name) => [name, image.id] as const)]),
    );
  }

  untag(name: string): void {
    this.#write(IMAGE_NAMES_FILE, Object.fromEntries([...this.#names()].filter(([each]) => each !== name)));
  }

  remove({ id }: BuiltImage): void {
    this.#files.remove(`${this.#folder}/${digits(id)}`);
    this.#known.delete(id);
  }

  /** podman puts a name without a registry below `localhost/`. */
  #newName(word: string): ImageReference | undefined {
    const hasRegistry = word.startsWith(`${splitRegistry(word).registry}/`);
    return parseImageReference(this.#tool === 'podman' && !hasRegistry ? `localhost/${word}` : word);
  }

  #names(): ReadonlyMap<string, string> {
    const names = this.#read(IMAGE_NAMES_FILE);
    return new Map(Object.entries(isPlainObject(names) ? names : {}).map(([name, id]) => [name, String(id)]));
  }

  #image(id: string): BuiltImage | undefined {
    if (!/^sha256:[0-9a-f]{64}$/.test(id) || !this.#files.facts(`${this.#folder}/${digits(id)}`).ok) return undefined;
    const image = this.#known.get(id) ?? this.#read(digits(id));
    if (!isBuiltImage(image)) return undefined;
    this.#known.set(id, image);
    return image;
  }

  #read(name: string): unknown {
    const content = this.#files.readFile(`${this.#folder}/${name}`);
    return content.ok ? parsed(toText(content.value)) : undefined;
  }

  #write(name: string, value: unknown): void {
    makeFolders(this.#files, this.#folder);
    const written = this.#files.writeFile(`${this.#folder}/${name}`, toBytes(JSON.stringify(value)));
    if (!written.ok) throw new EngineError(`write ${this.#folder}/${name}: ${errorText(written.error).toLowerCase()}`);
  }
}
