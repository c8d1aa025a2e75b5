// Keeps the certificates of a saved cluster usable: when it opens a year later, and when its keys are replaced.
// Installed files are not saved, and follow from the secret and two dates. This rewrites those that kubeadm, a kubelet
// or a user has written since.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { KEY_SLOT } from '../../api/core/service-account/token.ts';
import type { Machine } from '../../base/sim/machine.ts';
import { base64OfLatin, latinOfBase64 } from '../../base/text/base64.ts';
import { hexOf } from '../../base/text/byte-text.ts';
import { type Certificate, certificatesIn, isAuthority } from '../../base/x509/certificate.ts';
import { readPrivateKey } from '../../base/x509/private-key.ts';
import { commonNameOf, isIssuedBy } from '../../base/x509/verify.ts';
import { PKI } from '../../components/kubeadm/installed/cluster-configuration.ts';
import { DAY_MS, keyOf, signAgain, validityFrom, YEAR_MS } from '../../components/kubeadm/pki/certify.ts';
import {
  AUTHORITY_LIFETIME_MS,
  ClusterPki,
  clusterPkiOf,
  type PkiOptions,
} from '../../components/kubeadm/pki/cluster-pki.ts';
import type { AuthorityName } from '../../components/kubeadm/pki/profiles.ts';
import type { SavedEntry } from '../../unix/files/saved-entries.ts';
import type { SavedState } from './saved-state.ts';
import { NODE } from './saved-volumes.ts';

/** Among the saved files: when the installed authorities and the other installed certificates were made. */
export const PKI_DATES = 'pki/dates';

/** A saved cluster whose certificates have less time left gets new ones when it opens. */
const MIN_REST_MS = 30 * DAY_MS;
const MIN_AUTHORITY_REST_MS = 2 * YEAR_MS;
const MANAGED_PATH = /^\/etc\/kubernetes\/|^\/var\/lib\/kubelet\/pki\/|\/\.kube\/config$/;
const CLUSTER_INFO = '/registry/configmaps/kube-public/cluster-info';
const AUTHORITY_NAMES: ReadonlyMap<string, AuthorityName> = new Map([
  ['kubernetes', 'ca'],
  ['front-proxy-ca', 'front-proxy-ca'],
  ['etcd-ca', 'etcd/ca'],
]);

type Dates = Pick<PkiOptions, 'createdMs' | 'renewedMs'>;

/** The saved dates, as far as their certificates still have time left. Otherwise now. */
export function datesAt(saved: unknown, dateMs: number): Dates {
  const nowMs = Math.floor(dateMs / 1000) * 1000;
  const [created = Number.NaN, renewed = Number.NaN] = String(saved).split(' ').map(Number);
  const kept = (madeMs: number, lifetimeMs: number): number =>
    nowMs >= madeMs && nowMs < madeMs + lifetimeMs ? madeMs : nowMs;
  return {
    createdMs: kept(created, AUTHORITY_LIFETIME_MS - MIN_AUTHORITY_REST_MS),
    renewedMs: kept(renewed, YEAR_MS - MIN_REST_MS),
  };
}

/** Whether the cluster of this machine would get new certificates if it opened at that date. */
export function isRenewalDue(machine: Machine, dateMs: number): boolean {
  const { createdMs, renewedMs } = clusterPkiOf(machine).options;
  const dates = datesAt(`${createdMs} ${renewedMs}`, dateMs);
  return dates.createdMs !== createdMs || dates.renewedMs !== renewedMs;
}

/** Certificates for less than a year stay as they are: their users wanted them to expire. */
export function withCurrentCertificates(
  state: SavedState,
  keys: Pick<PkiOptions, 'signerSeed' | 'keySecret'>,
  dateMs: number,
): SavedState {
  const saved = state.files[PKI_DATES];
  if (saved === undefined) return state;
  const dates = datesAt(saved, dateMs);
  if (saved === `${dates.createdMs} ${dates.renewedMs}`) return state;
  const pki = new ClusterPki({ ...keys, ...dates, tokenKey: () => '' });
  const renewed = (pem: string): string => {
    const [certificate] = certificatesIn(pem);
    const name = certificate && authorityOf(certificate);
    if (
      certificate === undefined ||
      name === undefined ||
      certificate.notAfterMs - certificate.notBeforeMs < YEAR_MS - DAY_MS
    )
      return pem;
    const authority = pki.authority(name);
    if (!certificatesIn(authority.certificate).some((issuer) => isIssuedBy(certificate, issuer))) return pem;
    const restMs = isAuthority(certificate) ? MIN_AUTHORITY_REST_MS : YEAR_MS;
    if (certificate.notBeforeMs <= dateMs && certificate.notAfterMs >= dateMs + restMs) return pem;
    return isAuthority(certificate)
      ? authority.certificate
      : signAgain({ ...certificate, ...validityFrom(dateMs) }, authority);
  };
  return withFiles(state, (_, content) => withBlocks(content, renewed));
}

/**
 * Each certificate of the cluster's authorities gets a new key and a new signature. So no earlier key is accepted any
 * more.
 */
export function withRekeyedFiles(state: SavedState, keySecret: string): SavedState {
  const [createdMs = 0, renewedMs = 0] = state.files[PKI_DATES]?.split(' ').map(Number) ?? [];
  const pki = new ClusterPki({
    signerSeed: 0,
    keySecret,
    createdMs,
    renewedMs,
    tokenKey: () => `${keySecret}/${KEY_SLOT}`,
  });
  const newKeys = new Map<string, string>();
  const withNewCertificate = (pem: string): string => {
    const [certificate] = certificatesIn(pem);
    const name = certificate && authorityOf(certificate);
    if (certificate === undefined || name === undefined) return pem;
    const [authority, id] = [pki.authority(name), hexOf(certificate.publicKey)];
    const key = isAuthority(certificate) ? authority.key : pki.key(id);
    newKeys.set(id, key);
    return isAuthority(certificate)
      ? authority.certificate
      : signAgain({ ...certificate, publicKey: keyOf(key).publicKeyInfo() }, authority);
  };
  const withNewKey = (pem: string): string => newKeys.get(hexOf(readPrivateKey(pem)?.publicKeyInfo() ?? [])) ?? pem;
  const certified = withFiles(state, (_, content) => withBlocks(content, withNewCertificate));
  const { volumes } = withFiles(certified, (path, content) => {
    if (path === `${PKI}/sa.key`) return pki.tokenKeys().key;
    return path === `${PKI}/sa.pub` ? pki.tokenKeys().publicKey : withBlocks(content, withNewKey);
  });
  const keys = state.etcd.keys.map((entry) => {
    const data = entry.key === CLUSTER_INFO && isPlainObject(entry.value) ? entry.value['data'] : undefined;
    if (!isPlainObject(data) || typeof data['kubeconfig'] !== 'string') return entry;
    return {
      ...entry,
      value: { ...(entry.value as object), data: { kubeconfig: withBlocks(data['kubeconfig'], withNewCertificate) } },
    };
  });
  return { ...state, volumes, etcd: { ...state.etcd, keys } };
}

function authorityOf({ issuer }: Certificate): AuthorityName | undefined {
  return AUTHORITY_NAMES.get(commonNameOf(issuer));
}

/** Replaces each PEM block of a text, also those that a kubeconfig holds as base64. */
function withBlocks(text: string, replace: (pem: string) => string): string {
  const inPem = (pem: string): string =>
    pem.replace(/-----BEGIN [A-Z ]+-----[^-]+-----END [A-Z ]+-----\n?/g, (block) => replace(block));
  return inPem(text).replace(/(?<=-data: )LS0tLS1CRUdJTi[\w+/=]+/g, (data) =>
    base64OfLatin(inPem(latinOfBase64(data))),
  );
}

/** Changes the files in kubeadm's folders and the users' usual kubeconfigs. */
function withFiles(state: SavedState, change: (path: string, content: string) => string): SavedState {
  const changed = (entry: SavedEntry): SavedEntry => {
    const [path, mode, uid, gid, modifiedAt, type, content] = entry;
    return type === 'file' && MANAGED_PATH.test(path)
      ? [path, mode, uid, gid, modifiedAt, type, change(path, content)]
      : entry;
  };
  const volumes = Object.entries(state.volumes).map(
    ([name, files]) => [name, name.startsWith(NODE) ? files.map(changed) : files] as const,
  );
  return { ...state, volumes: Object.fromEntries(volumes) };
}
