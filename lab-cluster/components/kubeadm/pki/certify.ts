// Signs certificates as kubeadm does. Models cmd/kubeadm/app/util/pkiutil.
import { hexOf } from '../../../base/text/byte-text.ts';
import { sha256Of } from '../../../base/text/digest.ts';
import { parseIp } from '../../../base/text/ip.ts';
import { utf8Bytes } from '../../../base/text/utf8.ts';
import { invariant } from '../../../base/sim/invariant.ts';
import { extension, keyIdOf, serialOf, signedCertificate, usageExtensions } from '../../../base/x509/authority.ts';
import {
  type Certificate,
  certificatesIn,
  EXTENSION,
  extensionOf,
  NAME_TAG,
  parseExtensions,
} from '../../../base/x509/certificate.ts';
import {
  type Bytes,
  elementsOf,
  implicit,
  octets,
  oid,
  sequence,
  TAG,
  trueValue,
  write,
} from '../../../base/x509/der.ts';
import { type PrivateKey, readPrivateKey } from '../../../base/x509/private-key.ts';
import type { KeyPair } from '../../client/credentials/certificate-files.ts';
import type { Profile } from './profiles.ts';

export type Validity = Pick<Certificate, 'notBeforeMs' | 'notAfterMs'>;

/** What a certificate says besides its key, its issuer and its dates. */
export type Template = Pick<Certificate, 'subject' | 'extensions'>;

export const DAY_MS = 86_400_000;
export const YEAR_MS = 365 * DAY_MS;
/** The clocks of machines differ a little. */
const BACKDATED_MS = 300_000;

export function validityFrom(dateMs: number, lifetimeMs = YEAR_MS): Validity {
  const nowMs = Math.floor(dateMs / 1000) * 1000;
  return { notBeforeMs: nowMs - BACKDATED_MS, notAfterMs: nowMs + lifetimeMs };
}

/**
 * Returns PEM. Without an issuer, the certificate signs itself. The caller has checked that keys and issuer are
 * readable.
 */
export function certify(
  template: Template,
  key: string,
  validity: Validity,
  issuer: KeyPair = { certificate: '', key },
): string {
  return signAgain({ ...template, ...validity, publicKey: keyOf(key).publicKeyInfo() }, issuer);
}

export function signAgain(template: Template & Validity & Pick<Certificate, 'publicKey'>, issuer: KeyPair): string {
  const { subject, publicKey } = template;
  const [above] = certificatesIn(issuer.certificate);
  const keyId = above && elementsOf(extensionOf(above, 'subjectKeyId') ?? [])?.[0]?.content;
  const own = template.extensions.filter(({ id }) => id !== EXTENSION.authorityKeyId);
  const extensions = own.map(({ id, isCritical, value }) => extension(id, isCritical, value));
  const reference =
    keyId === undefined ? [] : [extension(EXTENSION.authorityKeyId, false, sequence(implicit(0, keyId)))];
  // Go writes the alternative names last.
  extensions.splice(own.at(-1)?.id === EXTENSION.alternativeNames ? -1 : own.length, 0, ...reference);
  const { notBeforeMs: from, notAfterMs: to } = template;
  const serial = serialOf({ subject, publicKey }, from).slice(0, 8);
  return signedCertificate(keyOf(issuer.key), {
    serial,
    issuer: above?.subject ?? subject,
    subject,
    publicKey,
    from,
    to,
    extensions,
  });
}

export function templateOf({ commonName, organizations = [], uses, names = [] }: Omit<Profile, 'authority'>): Template {
  const extensions = [
    ...usageExtensions(['signing', 'key encipherment', ...uses.map((use) => `${use} auth`)]),
    extension(EXTENSION.basicConstraints, true, sequence()),
    ...alternativeNames(names),
  ];
  return { subject: subjectOf(commonName, organizations), extensions: parseExtensions(sequence(...extensions)) };
}

/** `like`: a certificate of the same key. Certificates that it has signed refer to its name and its key identifier. */
export function authorityTemplate(commonName: string, key: string, like?: Certificate): Template {
  const keyId = (like && extensionOf(like, 'subjectKeyId')) ?? octets(keyIdOf(keyOf(key).publicKeyInfo()));
  const extensions = [
    ...usageExtensions(['signing', 'key encipherment', 'cert sign']),
    extension(EXTENSION.basicConstraints, true, sequence(trueValue())),
    extension(EXTENSION.subjectKeyId, false, keyId),
    ...alternativeNames([commonName]),
  ];
  return { subject: like?.subject ?? subjectOf(commonName, []), extensions: parseExtensions(sequence(...extensions)) };
}

/** `sha256:…` for each certificate of a PEM text, as in `--discovery-token-ca-cert-hash`. */
export function publicKeyPins(pem: string): readonly string[] {
  return certificatesIn(pem).map(({ publicKey }) => `sha256:${hexOf(sha256Of(publicKey))}`);
}

export function keyOf(pem: string): PrivateKey {
  const key = readPrivateKey(pem);
  invariant(key !== undefined, () => 'a private key was not checked');
  return key;
}

/** DNS names come first and are sorted. */
export function splitNames(names: readonly string[]): {
  readonly hosts: readonly string[];
  readonly addresses: readonly string[];
} {
  const distinct = [...new Set(names)];
  return {
    hosts: distinct.filter((name) => !parseIp(name)).sort(),
    addresses: distinct.filter((name) => parseIp(name)),
  };
}

function alternativeNames(names: readonly string[]): readonly Bytes[] {
  const { hosts, addresses } = splitNames(names);
  const entries = [
    ...hosts.map((host) => write(NAME_TAG.dns, utf8Bytes(host))),
    ...addresses.map((address) => write(NAME_TAG.ip, parseIp(address)?.bytes ?? [])),
  ];
  return entries.length === 0 ? [] : [extension(EXTENSION.alternativeNames, false, sequence(...entries))];
}

function subjectOf(commonName: string, organizations: readonly string[]): Bytes {
  const attribute = (id: string, text: string): Bytes =>
    write(TAG.set, sequence(oid(id), write(TAG.utf8, utf8Bytes(text))));
  return sequence(...organizations.map((text) => attribute('2.5.4.10', text)), attribute('2.5.4.3', commonName));
}
