// Finds the definition of an image by its name: from images/, from the user's image files, or a default for other valid
// names.
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import type { Timing } from '../../../base/sim/timing.ts';
import { asBase, builtDefinition, SCRATCH_IMAGE } from './built/built-definition.ts';
import { type BuiltImage, type ImageRecipe, layerBytes, SCRATCH } from './built/built-image.ts';
import { ImageRegistry, isOnRegistry } from './built/image-registry.ts';
import { builtInFile, builtInImage } from './built-in-images.ts';
import { isDistroless, withoutShell } from './distroless.ts';
import type { ImageDefinition } from './image-definition.ts';
import { type ImageReference, parseImageReference } from './image-reference.ts';
import { officialImages } from './official-images.ts';
import { placeholderOf } from './program-traits.ts';
import { hasInventedName, hasInventedTag, hasMovedToLegacy, isMissingLatest } from './registries.ts';
import { hasTag } from './tag-rule.ts';
import { unlistedImage, sizeFromName, withTiming } from './unlisted-image.ts';
import { imageOfTag } from './variants.ts';
import { imageOfVersion } from './versions.ts';

export type FoundImage = ImageReference & (PresentImage | AbsentImage);

interface AbsentImage {
  /** Why the pull fails. */
  readonly missing: MissingImage;
  /** What to do about an image that is `withdrawn`. */
  readonly advice?: string;
}

export interface PresentImage {
  readonly definition: ImageDefinition;
  readonly sizeBytes: number;
  /** Present if a user has built it. */
  readonly image?: BuiltImage;
}

/**
 * `repository`: Docker Hub has no such repository, or it is private. `host`: no DNS server knows the registry.
 * `refused`: it is `localhost`. `withdrawn`: its image file says that it has left its registry.
 */
export type MissingImage = 'repository' | 'tag' | 'host' | 'refused' | 'withdrawn';

const COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy'];
/** Registries that mirror Docker Hub's official images under another path. */
const MIRRORS =
  /^(?:public\.ecr\.aws\/docker|ecr-public\.aws\.com\/docker|mirror\.gcr\.io|registry\.hub\.docker\.com)\/library\//;
/** Names that no public DNS resolves (RFC 2606 and 6761). */
const RESERVED_HOST = /(?:^|\.)(?:invalid|example|test|example\.(?:com|net|org))$/;
const MAX_CACHED_NAMES = 1_000;

export class ImageCatalogue {
  readonly registry = new ImageRegistry();
  readonly #built = new WeakMap<BuiltImage, PresentImage>();
  readonly #timing: Timing | undefined;
  #cachedVersion = 0;
  readonly #userImages = new Map<string, ImageDefinition>();
  readonly #projectImages = new Map<string, ImageDefinition>();
  readonly #cache = new Map<string, FoundImage | undefined>();

  /**
   * The user's images replace built-in ones with the same name. An image file also replaces the image that a project
   * builds.
   */
  constructor(userImages: readonly ImageDefinition[] = [], timing?: Timing) {
    this.#timing = timing;
    for (const image of userImages) {
      if (image.project !== undefined) this.#projectImages.set(image.project.name, image);
      else for (const name of [image.repository, ...image.aliases]) this.#userImages.set(name, image);
    }
  }

  /** Whether the repository is an official one of Docker Hub, or has a built-in image file. */
  isWellKnown(repository: string): boolean {
    const canonical = repository.replace(MIRRORS, 'docker.io/library/');
    return officialImages.has(canonical.replace('docker.io/library/', '')) || builtInFile(canonical) !== undefined;
  }

  /**
   * What containers with this image run: that of a registry, or else one that a user has loaded on a node. Undefined
   * for an invalid name.
   */
  find(name: string): FoundImage | undefined {
    const found = this.findInRegistry(name);
    const loaded = found !== undefined && 'missing' in found ? this.registry.findLoaded(found) : undefined;
    const reference = loaded && parseImageReference(name);
    return loaded === undefined || reference === undefined ? found : { ...reference, ...this.describe(loaded) };
  }

  /** What a pull gets. Undefined when the name is not a valid image reference. */
  findInRegistry(name: string): FoundImage | undefined {
    if (this.#cachedVersion !== this.registry.version) this.#cache.clear();
    this.#cachedVersion = this.registry.version;
    if (this.#cache.has(name)) return this.#cache.get(name);
    const reference = parseImageReference(name);
    const found = reference === undefined ? undefined : this.#lookUpAnywhere(reference);
    if (this.#cache.size < MAX_CACHED_NAMES) this.#cache.set(name, found);
    return found;
  }

  describe(image: BuiltImage): PresentImage {
    const known = this.#built.get(image) ?? { ...this.describeRecipe(image), image };
    this.#built.set(image, known);
    return known;
  }

  describeRecipe(recipe: ImageRecipe): PresentImage {
    const { definition, sizeBytes } = this.baseNamed(recipe.base);
    return { definition: builtDefinition(recipe, definition), sizeBytes: sizeBytes + layerBytes(recipe) };
  }

  /** The base of a built image, by its full name. */
  baseNamed(name: string): PresentImage {
    const reference = name === SCRATCH ? undefined : parseImageReference(name);
    if (reference === undefined) return { definition: SCRATCH_IMAGE, sizeBytes: 0 };
    const found = this.#lookUp(reference);
    if ('missing' in found) return { definition: unlistedImage(reference.repository), sizeBytes: 0 };
    return { definition: asBase(found.definition, name), sizeBytes: found.sizeBytes };
  }

  #lookUpAnywhere(reference: ImageReference): FoundImage {
    const { repository, full } = reference;
    const pushed = this.registry.find(reference);
    if (pushed !== undefined) return { ...reference, ...this.describe(pushed) };
    const own = this.#userImages.has(repository)
      ? undefined
      : (this.registry.projectImage(full) ?? this.#projectImages.get(full));
    if (own !== undefined)
      return { ...reference, definition: withTiming(own, this.#timing), sizeBytes: sizeOf(own, reference.tag) };
    if (isOnRegistry(reference) && !this.#userImages.has(repository)) return { ...reference, missing: 'tag' };
    const found = this.#lookUp(reference);
    // Nothing suggests that a registry has an unknown image or tag whose name the user has given to one on the
    // computer.
    if ('missing' in found || !this.registry.isLocalName(full)) return found;
    const { tags, isUnlisted = false } = found.definition;
    const isOfficial = repository.startsWith('docker.io/library/');
    if (isUnlisted && !isOfficial)
      return { ...reference, missing: /^localhost[:/]/.test(repository) ? 'refused' : 'repository' };
    // Users often choose a name such as hello-world:1.0 by chance, but hardly that of a project's release.
    const isUsualTag = reference.tag === 'latest' || (!isOfficial && /^v?\d+\.\d+/.test(reference.tag));
    return tags !== undefined || isUsualTag || this.#userImages.has(repository)
      ? found
      : { ...reference, missing: 'tag' };
  }

  #lookUp(reference: ImageReference): FoundImage {
    const { repository, tag } = reference;
    const canonical = repository.replace(MIRRORS, 'docker.io/library/');
    if ((hasMovedToLegacy(reference) || isMissingLatest(reference)) && !this.#userImages.has(canonical))
      return { ...reference, missing: 'tag' };
    const file = this.#userImages.get(canonical) ?? builtInImage(canonical);
    const definition = file && imageOfTag(file, tag);
    if (definition?.withdrawn !== undefined)
      return { ...reference, missing: 'withdrawn', advice: definition.withdrawn };
    if (definition === undefined) {
      const host = repository.slice(0, repository.indexOf('/')).replace(/:\d+$/, '');
      if (RESERVED_HOST.test(host)) return { ...reference, missing: 'host' };
      if (isMisspeltComponent(canonical)) return { ...reference, missing: 'tag' };
      if (hasInventedName(reference)) return { ...reference, missing: 'repository' };
      const official = /^docker\.io\/library\/(.+)$/.exec(canonical)?.[1];
      if (official !== undefined && !officialImages.has(official)) return { ...reference, missing: 'repository' };
    } else if (tag !== '' && definition.tags !== undefined && !hasTag(definition.tags, tag))
      return { ...reference, missing: 'tag' };
    if (definition?.tags === undefined && !this.#userImages.has(canonical) && hasInventedTag(reference))
      return { ...reference, missing: 'tag' };
    const plain =
      definition?.isUnlisted === true ? placeholderOf(definition, canonical) : (definition ?? unlistedImage(canonical));
    const found = imageOfVersion(withTiming(plain, this.#timing), `${repository}:${tag}${reference.digest && '@'}`);
    // Only a rehearsal takes the name as a fact. Elsewhere it is a reason for a warning.
    const isDescribed = this.#userImages.has(canonical) && found.contents !== 'any';
    if (this.#timing !== undefined && !isDescribed && isDistroless(repository, tag))
      return { ...reference, definition: withoutShell(found), sizeBytes: sizeOf(found, tag) };
    return {
      ...reference,
      definition: /alpine/.test(tag) ? alpineVariant(found) : found,
      sizeBytes: sizeOf(found, tag),
    };
  }
}

/**
 * Kubernetes' registry has no other image whose name is that close to one of its components. It answers "not found", as
 * for a tag.
 */
function isMisspeltComponent(repository: string): boolean {
  const name = /^(?:registry\.k8s\.io|k8s\.gcr\.io)\/([^/]+)$/.exec(repository)?.[1] ?? '';
  // A name of another length is another program, such as kubectl.
  const similar = COMPONENTS.filter((component) => Math.abs(component.length - name.length) <= 2);
  return name.startsWith('kub') && nearestName(name, similar) !== undefined;
}

const alpineVariants = new Map<ImageDefinition, ImageDefinition>();

/** `nginx:alpine` has the files and tools of Alpine Linux instead of Debian's, and no bash. */
function alpineVariant(image: ImageDefinition): ImageDefinition {
  const alpine = builtInImage('docker.io/library/alpine');
  if (image.contents !== 'debian' || alpine === undefined) return image;
  const known = alpineVariants.get(image);
  if (known !== undefined) return known;
  const { contents, tools, files } = alpine;
  const variant: ImageDefinition = {
    ...image,
    contents,
    tools: [...image.tools, ...tools],
    files: { ...files, ...image.files },
  };
  alpineVariants.set(image, variant);
  return variant;
}

/** A variant with a small base system has a fraction of the usual size. */
function sizeOf({ repository, sizeBytes }: ImageDefinition, tag: string): number {
  if (sizeBytes === undefined) return sizeFromName(repository, tag);
  const share = /alpine/.test(tag) ? 0.3 : /slim/.test(tag) ? 0.35 : 1;
  return Math.round(sizeBytes * share);
}
