// The files of a server's directory: its certificates, and other files that only the owner may read.
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { chmodSync, copyFileSync, existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createAuthority, createSigned, type KeyPair } from '../https/certificates.ts';
import { flushDirectory, flushFile, flushInBackground } from './durable-files.ts';

/** The names in the server's certificate, as kubeadm writes them. */
const SERVER_NAMES = [
  '127.0.0.1',
  'localhost',
  'kubernetes',
  'kubernetes.default',
  'kubernetes.default.svc',
  'kubernetes.default.svc.cluster.local',
  '10.96.0.1',
];
const SERVER = { subject: { commonName: 'kube-apiserver' }, use: 'server', altNames: SERVER_NAMES } as const;
const ADMIN = {
  subject: { commonName: 'kubernetes-admin', organizations: ['kubeadm:cluster-admins'] },
  use: 'client',
} as const;
/** The file with the saved cluster. */
export const STATE_FILE = 'state.jsonl';
const PAIRS = ['ca', 'apiserver', 'admin'] as const;
type PairName = (typeof PAIRS)[number];

export interface Certificates {
  readonly authority: KeyPair;
  readonly server: KeyPair;
  readonly admin: KeyPair;
}

/**
 * Reads the certificates, and creates those that are missing, damaged or expired. If the authority of a saved cluster
 * is damaged, it throws instead. A new authority would silently break all copies of the cluster's kubeconfig.
 */
export function certificatesIn(dir: string, nowMs: number): Certificates {
  const authority = readPair(dir, 'ca', nowMs) ?? newAuthority(dir, nowMs);
  const signed = (name: PairName, profile: Parameters<typeof createSigned>[1]): KeyPair =>
    readPair(dir, name, nowMs, authority) ?? writePair(dir, name, createSigned(authority, profile, nowMs));
  return { authority, server: signed('apiserver', SERVER), admin: signed('admin', ADMIN) };
}

/** The files that `certificatesIn` would write. */
export function filesToReplace(dir: string, nowMs: number): readonly string[] {
  const authority = readPair(dir, 'ca', nowMs);
  const isKept = (name: PairName): boolean =>
    authority !== undefined && (name === 'ca' || readPair(dir, name, nowMs, authority) !== undefined);
  return PAIRS.flatMap((name) => (isKept(name) ? [] : filesOf(dir, name)));
}

/** For a server that never starts again. Their keys need no files. */
export function unsavedCertificates(nowMs: number): Certificates {
  const authority = createAuthority(nowMs);
  return { authority, server: createSigned(authority, SERVER, nowMs), admin: createSigned(authority, ADMIN, nowMs) };
}

/** Writes the certificates and their directory entries to the disk. */
export async function flushCertificates(dir: string): Promise<void> {
  const files = PAIRS.flatMap((name) => filesOf(dir, name));
  await flushInBackground(dir, files).catch((error: Error) => {
    throw new Error(
      `the certificates cannot be saved in ${dir}: ${error.message}. Choose another directory for --data`,
    );
  });
}

function newAuthority(dir: string, nowMs: number): KeyPair {
  const [certificate, key] = filesOf(dir, 'ca');
  if (existsSync(path.join(dir, STATE_FILE)) && (existsSync(certificate) || existsSync(key)))
    throw new Error(
      `${certificate} or ${key} is damaged: restore a copy of both. Or delete both to get new ones: ` +
        'then copies of the old kubeconfig no longer work',
    );
  return writePair(dir, 'ca', createAuthority(nowMs));
}

/**
 * Undefined unless certificate and key belong together and are valid now. If an authority is given, it must have signed
 * the certificate.
 */
function readPair(dir: string, name: PairName, nowMs: number, authority?: KeyPair): KeyPair | undefined {
  try {
    const [certificate, key] = filesOf(dir, name).map((file) => readFileSync(file, 'utf8')) as [string, string];
    const parsed = new X509Certificate(certificate);
    const isValid = Date.parse(parsed.validFrom) <= nowMs && nowMs < Date.parse(parsed.validTo);
    const isSigned = authority === undefined || parsed.verify(new X509Certificate(authority.certificate).publicKey);
    return isValid && isSigned && parsed.checkPrivateKey(createPrivateKey(key)) ? { certificate, key } : undefined;
  } catch {
    return undefined;
  }
}

function writePair(dir: string, name: PairName, pair: KeyPair): KeyPair {
  const [certificate, key] = filesOf(dir, name);
  // A temporary directory needs no flush. For other directories, callers use flushCertificates.
  writePrivate(key, pair.key, { flush: false });
  writePrivate(certificate, pair.certificate, { flush: false });
  return pair;
}

function filesOf(dir: string, name: PairName): readonly [certificate: string, key: string] {
  return [path.join(dir, `${name}.crt`), path.join(dir, `${name}.key`)];
}

/** Replaces the file atomically. Only the owner can read it. */
export function writePrivate(
  file: string,
  content: string | Uint8Array,
  { flush = true }: { readonly flush?: boolean } = {},
): void {
  const draft = `${file}.${process.pid}.tmp`;
  rmSync(draft, { force: true });
  writeFileSync(draft, content, { mode: 0o600, flag: 'wx' });
  if (flush) flushFile(draft);
  renameSync(draft, file);
  if (flush) flushDirectory(path.dirname(file));
}

/** Only the owner can read the copy. */
export function copyPrivate(file: string, copy: string): void {
  copyFileSync(file, copy);
  chmodSync(copy, 0o600);
  flushFile(copy);
  flushDirectory(path.dirname(copy));
}
