// The secret from which a cluster derives the keys for its tokens, certificates and front proxy, and its place in a
// saved state.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { withRekeyedFiles } from '../saved/saved-certificates.ts';
import type { SavedState } from '../saved/saved-state.ts';

/** Their names among the saved files. */
const SECRET = 'key secret';
const SHARED = 'shared keys';
const AUTHENTICATION_MAP = '/registry/configmaps/kube-system/extension-apiserver-authentication';

export interface ClusterKeys {
  /**
   * The keys for tokens, certificates and the front proxy follow from this text. Without it they follow from the seed,
   * so a cluster with a real port needs one.
   */
  readonly keySecret?: string;
  /** The keys are those of a session file. It changes no history. */
  readonly hasSharedKeys?: boolean;
}

/** `guessable`: the keys follow from the seed. `shared`: every reader of a session file has them. */
export type KeyRisk = 'guessable' | 'shared';

/** A saved cluster keeps its own keys, whatever the options say. */
export function keysOf({ resume, ...options }: ClusterKeys & { readonly resume?: SavedState }): ClusterKeys {
  const keySecret = resume === undefined ? options.keySecret : resume.files[SECRET];
  const hasSharedKeys = resume === undefined ? options.hasSharedKeys === true : SHARED in resume.files;
  return { ...(keySecret !== undefined && { keySecret }), ...(hasSharedKeys && { hasSharedKeys }) };
}

export function keyRiskOf({ keySecret, hasSharedKeys }: ClusterKeys): KeyRisk | undefined {
  return hasSharedKeys === true ? 'shared' : keySecret === undefined ? 'guessable' : undefined;
}

export function withKeys(state: SavedState, { keySecret, hasSharedKeys }: ClusterKeys): SavedState {
  const { [SECRET]: _secret, [SHARED]: _shared, ...files } = state.files;
  return {
    ...state,
    files: {
      ...files,
      ...(keySecret !== undefined && { [SECRET]: keySecret }),
      ...(hasSharedKeys && { [SHARED]: '' }),
    },
  };
}

/** For the states of a session file. */
export function withSharedKeys(state: SavedState): SavedState {
  return withKeys(state, { ...keysOf({ resume: state }), hasSharedKeys: true });
}

/**
 * Also removes the credentials that objects hold. After the start, the tokens controller fills the token Secrets again,
 * and the API server publishes its new authorities. Bootstrap tokens are deleted, because they are valid without a
 * signature.
 */
export function withNewKeys(state: SavedState, keySecret: string): SavedState {
  const { history: _, ...etcd } = state.etcd;
  const keys = etcd.keys.flatMap((entry) => {
    const { key, value } = entry;
    if (!isPlainObject(value)) return [entry];
    const type = key.startsWith('/registry/secrets/') ? value['type'] : undefined;
    if (type === 'bootstrap.kubernetes.io/token') return [];
    if (type === 'kubernetes.io/service-account-token') return [{ ...entry, value: withoutData(value, ['token']) }];
    if (key === AUTHENTICATION_MAP)
      return [{ ...entry, value: withoutData(value, ['client-ca-file', 'requestheader-client-ca-file']) }];
    return [entry];
  });
  return withKeys(withRekeyedFiles({ ...state, etcd: { ...etcd, keys } }, keySecret), { keySecret });
}

/** An immutable object could not get new values. */
function withoutData(
  { immutable: _, data, ...object }: Readonly<Record<string, unknown>>,
  names: readonly string[],
): object {
  return { ...object, data: Object.fromEntries(Object.entries(data ?? {}).filter(([name]) => !names.includes(name))) };
}
