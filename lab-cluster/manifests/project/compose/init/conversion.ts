// What the parts of `kubelab init` share while they turn the services of a Compose project into manifests.
import type { ImageDefinition } from '../../../../components/node/images/image-definition.ts';
import { relativePath } from '../../../sources/places.ts';
import { nameOf } from '../../../sources/source-of.ts';
import type { Repository } from '../../images/repository.ts';
import { type Entry, fieldsOf } from '../entries.ts';
import type { Compose, ComposeService } from '../read-compose.ts';
import type { ComposeBuild } from '../service-settings.ts';
import type { PrivateValue } from '../variables.ts';

/** A service on its way to a file. */
export interface PlannedService {
  readonly service: ComposeService;
  /** The name of its workload, its Service and its file. */
  readonly name: string;
  /** The service's entry, with the public text of each private value. */
  readonly settings: Entry;
  readonly image: string;
  readonly build: ComposeBuild | undefined;
  /** What kubelab knows about the image, from an image file or from the Dockerfile. */
  readonly definition: ImageDefinition | undefined;
  readonly isJob: boolean;
}

export interface PrivateSecret {
  /** Where its values come from, as the user knows that place. */
  readonly source: string;
  /** A key that the user must fill in has no value. */
  readonly values: Map<string, string | undefined>;
}

export const SECRETS_FILE = 'secrets.yaml';

export class Conversion {
  readonly compose: Compose;
  readonly repository: Repository;
  readonly folder: string;
  /** `isSensitive`: such a file is private unless Git tracks it. Any other file is private only if Git ignores it. */
  readonly isPrivate: (path: string, isSensitive?: boolean) => boolean;
  /** The Secrets that stay out of Git, by name. */
  readonly privateSecrets = new Map<string, PrivateSecret>();
  readonly #names = new Map<string, string>();
  readonly #taken = new Set(['workload/secrets', 'workload/kustomization', 'workload/kubernetes']);

  constructor(compose: Compose, repository: Repository, folder: string, isPrivate: Conversion['isPrivate']) {
    this.compose = compose;
    this.repository = repository;
    this.folder = folder;
    this.isPrivate = isPrivate;
  }

  /** Returns a valid name that is unique in its `group`, and the same one for the same `key`. */
  nameFor(group: string, key: string, wanted = key): string {
    const known = this.#names.get(`${group}/${key}`);
    if (known !== undefined) return known;
    let name = validName(wanted);
    for (let count = 2; this.#taken.has(`${group}/${name}`); count++) name = `${validName(wanted)}-${count}`;
    this.#taken.add(`${group}/${name}`);
    this.#names.set(`${group}/${key}`, name);
    return name;
  }

  /** True only the first time, so that an object which several services use is written once. */
  isFirstUse(kind: string, name: string): boolean {
    return this.#taken.size < this.#taken.add(`written ${kind}/${name}`).size;
  }

  shown(path: string): string {
    return path === this.folder ? '.' : relativePath(this.folder, path);
  }

  privateSecret(name: string, source: string): PrivateSecret['values'] {
    const secret = this.privateSecrets.get(name) ?? { source, values: new Map() };
    this.privateSecrets.set(name, secret);
    return secret.values;
  }

  /** Puts values of an env file into that file's Secret, and returns the Secret's name. */
  secretOfEnvFile(file: string, values: readonly PrivateValue[]): string {
    const name = this.nameFor('Secret', `variables of ${file}`, `${this.compose.name.slice(0, 30)}-${nameOf(file)}`);
    const known = this.privateSecret(name, this.shown(file));
    for (const each of values) known.set(validKey(each.name), each.value ?? known.get(validKey(each.name)));
    return name;
  }
}

/** It follows the strictest rule, that of a Service, and leaves room for a suffix. */
export function validName(wanted: string): string {
  const name = wanted
    .toLowerCase()
    .replace(/-*[^a-z\d-]+/g, '-')
    .replace(/^-+/, '');
  return `${/^[a-z]/.test(name) ? '' : 'app-'}${name}`.slice(0, 58).replace(/-+$/, '');
}

export function validKey(wanted: string): string {
  return wanted.replace(/[^\w.-]|^\.(?=\.|$)/g, '_').slice(-253);
}

export function manifest(apiVersion: string, kind: string, name: string, fields: object): object {
  return { apiVersion, kind, metadata: { name }, ...fields };
}

/** One comment for all keys of `entry` that aren't `known`, so that none of them is dropped in silence. */
export function otherKeys(entry: Entry | undefined, where: string, known: readonly string[]): string | false {
  const others = [...fieldsOf(entry).keys()].filter((key) => !known.includes(key));
  return others.length > 0 && `Not converted: ${others.map((key) => (where ? `${where}.${key}` : key)).join(', ')}.`;
}
