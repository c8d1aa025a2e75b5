// Encryption at rest: which provider writes a resource, and which stored values the server can read.
// Models apiserver/pkg/storage/value and pkg/server/options/encryptionconfig.
import type { Kind } from '../../../api/kind.ts';
import { internalError } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type Seal, sealOf } from '../../etcd/seals.ts';
import type { ResourceRequest } from '../request/route.ts';
import { everything } from './matcher.ts';
import { registryKey } from './registry-key.ts';
import type { WatchCache } from './watch-cache.ts';

export interface EncryptionRule {
  /** `secrets`, `deployments.apps`, `*.apps`, `*.` or `*.*`. */
  readonly resources: readonly string[];
  /** One for each key, in the order of the file. The first one writes. */
  readonly providers: readonly (Seal | 'identity')[];
}

type Providers = EncryptionRule['providers'];

const PLAIN: Providers = ['identity'];
const NO_PREFIX = 'no matching prefix found';
const WRONG_KEY: Readonly<Record<string, string>> = {
  aescbc: 'invalid padding on input',
  aesgcm: 'cipher: message authentication failed',
  secretbox: 'output array was not large enough for encryption',
};

export class Encryption {
  /** The server replaces them when it reads its file again. */
  rules: readonly EncryptionRule[];

  constructor(rules: readonly EncryptionRule[]) {
    this.rules = rules;
  }

  sealFor(kind: Kind): Seal | undefined {
    const [first] = this.#providersOf(kind);
    return first === 'identity' ? undefined : first;
  }

  /**
   * Whether another provider or key would write the object now. An update then writes it, even if nothing has changed.
   */
  isStale(kind: Kind, stored: KubeObject): boolean {
    const [has, wanted] = [sealOf(stored), this.sealFor(kind)];
    return has?.prefix !== wanted?.prefix || has?.keyId !== wanted?.keyId;
  }

  canRead(kind: Kind, stored: KubeObject): boolean {
    return problemOf(this.#providersOf(kind), sealOf(stored)) === undefined;
  }

  /** The error for a request that needs a value which no provider reads. Simplified: watches still get such values. */
  readProblem(cache: WatchCache, { kind, verb, namespace, name }: ResourceRequest): Status | undefined {
    if (!cache.hasSeals && this.rules.length === 0) return undefined;
    if (kind.computed === true || verb === 'watch' || verb === 'create') return undefined;
    const providers = this.#providersOf(kind);
    const objects =
      name === undefined
        ? cache.of(kind).list(namespace, everything)
        : [cache.get(kind, registryKey(kind, namespace, name))];
    for (const object of objects) {
      const problem = object && problemOf(providers, sealOf(object));
      if (object === undefined || problem === undefined) continue;
      const key = registryKey(kind, object.metadata.namespace, object.metadata.name);
      return internalError(name === undefined ? `unable to transform key "${key}": ${problem}` : problem);
    }
    return undefined;
  }

  #providersOf({ group, plural }: Kind): Providers {
    if (this.rules.length === 0) return PLAIN;
    const names = [group === '' ? plural : `${plural}.${group}`, `*.${group}`, '*.*'];
    const rules = names
      .map((name) => this.rules.filter(({ resources }) => resources.includes(name)))
      .find((found) => found.length > 0);
    return rules?.flatMap(({ providers }) => providers) ?? PLAIN;
  }
}

function problemOf(providers: Providers, seal: Seal | undefined): string | undefined {
  if (seal === undefined) return providers.includes('identity') ? undefined : NO_PREFIX;
  if (providers === PLAIN) return 'identity transformer tried to read encrypted data';
  const keys = providers.filter((provider) => provider !== 'identity');
  const named = keys.filter(({ prefix }) => prefix === seal.prefix);
  if (named.some(({ keyId }) => keyId === seal.keyId)) return undefined;
  const cipher = seal.prefix.split(':')[2] ?? '';
  if (named.length > 0) return WRONG_KEY[cipher] ?? NO_PREFIX;
  const hasCipher = keys.some(({ prefix }) => prefix.startsWith(`k8s:enc:${cipher}:`));
  return hasCipher
    ? `no matching key was found for the provided ${cipher === 'secretbox' ? 'Secretbox' : 'AES'} transformer`
    : NO_PREFIX;
}
