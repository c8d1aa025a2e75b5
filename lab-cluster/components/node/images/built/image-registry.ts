// The registry of the simulated internet, with its accounts and the images that users have pushed. It also lists the
// names that exist only on the user's computer, so that the catalogue does not assume that a registry has them. Only
// inputs change it.
import { isPlainObject } from '../../../../api/shared/object/plain-object.ts';
import { latinOfBase64 } from '../../../../base/text/base64.ts';
import { hexOf } from '../../../../base/text/byte-text.ts';
import { sha256 } from '../../../../base/text/digest.ts';
import { toText } from '../../../../unix/bytes.ts';
import type { ImageDefinition, ProjectImage } from '../image-definition.ts';
import type { ImageReference } from '../image-reference.ts';
import { type BuiltImage, isBuiltImage, layerBytes, MAX_IMAGE_BYTES } from './built-image.ts';

export const REGISTRY_HOST = 'registry.lab.example';
/**
 * Below this name, every client may push and pull. Any other first name of a repository is that of the account which
 * owns it.
 */
export const PUBLIC_PROJECT = 'public';

const MAX_BYTES = 4 * MAX_IMAGE_BYTES;
const MAX_ENTRIES = 1_000;

export interface RegistryLogin {
  readonly user: string;
  /** From `hashPassword`. */
  readonly passwordHash: string;
}

/** `forbidden`: the login is right, but the repository belongs to another account. */
export type AccessProblem = 'no-login' | 'wrong-login' | 'forbidden';

/** The names are full names. */
export type RegistryChange = { readonly type: 'registry' } & (
  | { readonly change: 'built'; readonly names: readonly string[] }
  | { readonly change: 'account'; readonly login: RegistryLogin }
  | { readonly change: 'push'; readonly name: string; readonly image: BuiltImage }
  | { readonly change: 'project'; readonly images: readonly ImageDefinition[] }
);

export function hashPassword(password: string): string {
  return hexOf(sha256(`${REGISTRY_HOST} ${password}`));
}

export function isOnRegistry({ repository }: Pick<ImageReference, 'repository'>): boolean {
  return repository.startsWith(`${REGISTRY_HOST}/`);
}

export function projectOf({ repository }: Pick<ImageReference, 'repository'>): string {
  return repository.split('/')[1] ?? '';
}

export class ImageRegistry {
  readonly #accounts = new Map<string, string>();
  /** By id. An image stays when its tag moves on, because nodes may still have it. */
  readonly #images = new Map<string, BuiltImage>();
  /** The id for each name with a tag or a digest. */
  readonly #names = new Map<string, string>();
  /** The same for images that a user has loaded on a node. */
  readonly #loaded = new Map<string, string>();
  readonly #localNames = new Set<string>();
  readonly #projectImages = new Map<string, ImageDefinition>();
  #version = 0;
  #saved: { readonly version: number; readonly text: string } | undefined;

  /** Grows with each change. */
  get version(): number {
    return this.#version;
  }

  find({ full }: ImageReference): BuiltImage | undefined {
    return this.#images.get(this.#names.get(full) ?? '');
  }

  /** The full names of the pushed images whose name ends like this one, with the same tag. */
  namesakesOf({ full }: ImageReference): readonly string[] {
    const ending = full.slice(full.lastIndexOf('/'));
    return [...this.#names.keys()].filter((name) => name !== full && name.endsWith(ending));
  }

  /** The image that was last loaded on a node under this name. */
  findLoaded({ full }: ImageReference): BuiltImage | undefined {
    return this.#images.get(this.#loaded.get(full) ?? '');
  }

  projectImage(full: string): ImageDefinition | undefined {
    return this.#projectImages.get(full);
  }

  image(id: string): BuiltImage | undefined {
    return this.#images.get(id);
  }

  /** Whether the user has built or tagged an image with this full name on the computer. */
  isLocalName(full: string): boolean {
    return this.#localNames.has(full);
  }

  hasAccount(user: string): boolean {
    return this.#accounts.has(user);
  }

  accepts({ user, passwordHash }: RegistryLogin): boolean {
    return this.#accounts.get(user) === passwordHash;
  }

  /** Undefined if one of the logins may push to the repository and pull from it. */
  accessProblem(reference: ImageReference, logins: readonly RegistryLogin[]): AccessProblem | undefined {
    const project = projectOf(reference);
    if (!isOnRegistry(reference) || project === PUBLIC_PROJECT) return undefined;
    const accepted = logins.filter((login) => this.accepts(login));
    if (accepted.some(({ user }) => user === project)) return undefined;
    return logins.length === 0 ? 'no-login' : accepted.length === 0 ? 'wrong-login' : 'forbidden';
  }

  /** Returns false if the registry is full, or if the change comes from a damaged file. */
  apply(change: RegistryChange): boolean {
    const isDone = this.#take(change);
    if (isDone) this.#version++;
    return isDone;
  }

  /** Keeps an image that a node has loaded from an archive. Returns false if there is no room. */
  keepLoaded(name: string, image: BuiltImage): boolean {
    if (this.#loaded.size >= MAX_ENTRIES || !this.#keep(image)) return false;
    this.#loaded.set(name, image.id);
    this.#version++;
    return true;
  }

  /** Undefined while it is empty. */
  save(): string | undefined {
    if (this.#version === 0) return undefined;
    if (this.#saved?.version !== this.#version) {
      const [accounts, names, loaded] = [this.#accounts, this.#names, this.#loaded].map((map) => [...map]);
      const project = this.#projectImages.size === 0 ? undefined : [...this.#projectImages.values()];
      const text = JSON.stringify({
        accounts,
        names,
        loaded,
        images: [...this.#images.values()],
        localNames: [...this.#localNames],
        project,
      });
      this.#saved = { version: this.#version, text };
    }
    return this.#saved.text;
  }

  /** Leaves out what it cannot read. */
  load(text: string): void {
    const saved = parsed(text);
    const listOf = (name: string): readonly unknown[] =>
      isPlainObject(saved) && Array.isArray(saved[name]) ? saved[name] : [];
    for (const [name, map] of Object.entries({ accounts: this.#accounts, names: this.#names, loaded: this.#loaded }))
      for (const pair of listOf(name)) if (Array.isArray(pair)) map.set(String(pair[0]), String(pair[1]));
    for (const image of listOf('images')) if (isBuiltImage(image)) this.#keep(image);
    this.#keepProjectImages(listOf('project'));
    for (const name of listOf('localNames')) this.#localNames.add(String(name));
    this.#version++;
  }

  #take(change: RegistryChange): boolean {
    if (change.change === 'project') return Array.isArray(change.images) && this.#keepProjectImages(change.images);
    if (change.change === 'built') {
      if (!Array.isArray(change.names)) return false;
      for (const name of change.names) this.#localNames.add(String(name));
      for (const oldest of this.#localNames) if (this.#localNames.size > MAX_ENTRIES) this.#localNames.delete(oldest);
      return true;
    }
    if (change.change === 'account') {
      if (!isPlainObject(change.login) || this.#accounts.size >= MAX_ENTRIES || this.hasAccount(change.login.user))
        return false;
      this.#accounts.set(change.login.user, change.login.passwordHash);
      return true;
    }
    const { name, image } = change;
    if (typeof name !== 'string' || !isBuiltImage(image) || this.#names.size >= 2 * MAX_ENTRIES || !this.#keep(image))
      return false;
    this.#names.set(name, image.id).set(`${name.replace(/:[^:/]*$/, '')}@${image.digest}`, image.id);
    return true;
  }

  #keepProjectImages(images: readonly unknown[]): boolean {
    if (!images.every(isProjectDefinition)) return false;
    for (const image of images) this.#projectImages.set(image.project.name, image);
    for (const oldest of this.#projectImages.keys())
      if (this.#projectImages.size > MAX_ENTRIES) this.#projectImages.delete(oldest);
    return true;
  }

  #keep(image: BuiltImage): boolean {
    if (this.#images.has(image.id)) return true;
    const usedBytes = [...this.#images.values()].reduce((sum, each) => sum + layerBytes(each), layerBytes(image));
    if (usedBytes > MAX_BYTES || this.#images.size >= MAX_ENTRIES) return false;
    this.#images.set(image.id, image);
    return true;
  }
}

function isProjectDefinition(value: unknown): value is ImageDefinition & { readonly project: ProjectImage } {
  if (!isPlainObject(value) || !isPlainObject(value['project'])) return false;
  const { name, command, ports, otherPorts, script = '' } = value['project'];
  const isWhole = ['repository', 'logs', 'files', 'env', 'executables'].every((field) => field in value);
  return (
    isWhole &&
    typeof name === 'string' &&
    typeof script === 'string' &&
    [command, ports, otherPorts].every(Array.isArray)
  );
}

/**
 * The logins that the map `auths` of Docker's config.json has for an image. Models pkg/credentialprovider/keyring.go.
 */
export function loginsIn(auths: unknown, { repository }: Pick<ImageReference, 'repository'>): readonly RegistryLogin[] {
  return Object.entries(isPlainObject(auths) ? auths : {}).flatMap(([server, entry]) => {
    const place = server.replace(/^https?:\/\//, '').replace(/\/v[12]\/.*$|\/$/, '');
    const [host = '', ...path] = place.split('/');
    const isHost = host === REGISTRY_HOST || host === REGISTRY_HOST.replace(/^\w+/, '*');
    if (!isHost || !repository.startsWith([REGISTRY_HOST, ...path].join('/')) || !isPlainObject(entry)) return [];
    const { auth, username = '', password = '' } = entry;
    const pair =
      typeof auth === 'string' && auth !== '' ? toText(latinOfBase64(auth)) : `${String(username)}:${String(password)}`;
    const colon = pair.indexOf(':');
    return colon < 0 ? [] : [{ user: pair.slice(0, colon), passwordHash: hashPassword(pair.slice(colon + 1)) }];
  });
}

/** Undefined for a text that is no JSON. */
export function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
