// The authorities of a cluster and the key that signs its tokens. They follow from its secret, and are computed at
// their first use.
// Simplified: the keys are those of kubeadm's `encryptionAlgorithm: ECDSA-P256`, because an RSA key takes thirty times
// as long.
import { type Machine, slot } from '../../../base/sim/machine.ts';
import { invariant } from '../../../base/sim/invariant.ts';
import { createAuthority } from '../../../base/x509/authority.ts';
import { certificatesIn } from '../../../base/x509/certificate.ts';
import { frontProxyAuthority, frontProxyKey } from '../../../base/x509/front-proxy.ts';
import { pemOf } from '../../../base/x509/pem.ts';
import { createPrivateKey, ellipticKeyPem } from '../../../base/x509/private-key.ts';
import type { KeyPair } from '../../client/credentials/certificate-files.ts';
import { authorityTemplate, certify, keyOf, type Validity, validityFrom, YEAR_MS } from './certify.ts';
import type { AuthorityName } from './profiles.ts';

export interface PkiOptions {
  readonly signerSeed: number;
  readonly keySecret?: string | undefined;
  /** When the installed authorities were made, in milliseconds since 1970. */
  readonly createdMs: number;
  /** When the other installed certificates were made. */
  readonly renewedMs: number;
  /** The text from which the key for tokens follows. */
  readonly tokenKey: () => string;
}

export const AUTHORITY_LIFETIME_MS = 10 * YEAR_MS;
const SLOT = 'clusterPki';

export class ClusterPki {
  readonly options: PkiOptions;
  readonly #made = new Map<string, unknown>();

  constructor(options: PkiOptions) {
    this.options = options;
  }

  once<T>(name: string, make: () => T): T {
    return slot(this.#made, name, make);
  }

  /** As the installer wrote it. */
  authority(name: AuthorityName): KeyPair {
    return this.once(name, () => this.authorityFor(name, validityFrom(this.options.createdMs, AUTHORITY_LIFETIME_MS)));
  }

  /** It has the name and the key with which the running components sign. */
  authorityFor(name: AuthorityName, validity: Validity): KeyPair {
    const { keySecret, signerSeed } = this.options;
    const signed = (commonName: string, key: string, like = ''): KeyPair => ({
      key,
      certificate: certify(authorityTemplate(commonName, key, certificatesIn(like)[0]), key, validity),
    });
    if (name === 'etcd/ca') return signed('etcd-ca', this.key(name));
    if (name === 'front-proxy-ca') return signed(name, frontProxyKey(keySecret), frontProxyAuthority(keySecret));
    const { key, certificate } = createAuthority(keySecret ?? signerSeed);
    return signed('kubernetes', ellipticKeyPem(key), certificate);
  }

  /** The same key for the same name. */
  key(name: string): string {
    const { keySecret, signerSeed } = this.options;
    return createPrivateKey('ECDSA', `${keySecret ?? signerSeed}/pki/${name}`);
  }

  /** sa.key and sa.pub. */
  tokenKeys(): { readonly key: string; readonly publicKey: string } {
    return this.once('sa', () => {
      const key = createPrivateKey('RSA', this.options.tokenKey());
      return { key, publicKey: pemOf('PUBLIC KEY', keyOf(key).publicKeyInfo()) };
    });
  }
}

export function setClusterPki({ disk }: Machine, pki: ClusterPki): void {
  disk.set(SLOT, pki);
}

export function clusterPkiOf({ disk, name }: Machine): ClusterPki {
  const pki = disk.get(SLOT);
  invariant(pki instanceof ClusterPki, () => `${name} is no node`);
  return pki;
}
