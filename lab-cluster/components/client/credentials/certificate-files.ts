// Reads certificates and keys from the files of a program, with Go's error messages. Models client-go/util/cert and
// crypto/tls.
import { certificatesIn } from '../../../base/x509/certificate.ts';
import { keyPairProblem } from '../../../base/x509/key-pair.ts';

/** Undefined if the file is missing. */
export type ReadFile = (path: string) => string | undefined;

export type Checked<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly problem: string };

/** Both are PEM. */
export interface KeyPair {
  readonly certificate: string;
  readonly key: string;
}

export function missingFile(path: string): { readonly ok: false; readonly problem: string } {
  return { ok: false, problem: `open ${path}: no such file or directory` };
}

/** Go loads an expired certificate, too: only the other side of a connection checks the dates. */
export function readKeyPair(readFile: ReadFile, certificatePath: string, keyPath: string): Checked<KeyPair> {
  const [certificate, key] = [readFile(certificatePath), readFile(keyPath)];
  if (certificate === undefined) return missingFile(certificatePath);
  if (key === undefined) return missingFile(keyPath);
  const problem = keyPairProblem(certificate, key);
  return problem === undefined ? { ok: true, value: { certificate, key } } : { ok: false, problem };
}

/** Returns the PEM of one or more authorities. */
export function readAuthorities(readFile: ReadFile, path: string): Checked<string> {
  const pem = readFile(path);
  if (pem === undefined) return missingFile(path);
  if (certificatesIn(pem).length > 0) return { ok: true, value: pem };
  return { ok: false, problem: 'data does not contain any valid RSA or ECDSA certificates' };
}
