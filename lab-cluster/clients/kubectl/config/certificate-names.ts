// Reads the names in certificates and certificate requests. It checks no signature.
import { type Element, elementsOf, oidText } from '../../../base/x509/der.ts';
import { pemBlocks } from '../../../base/x509/pem.ts';

export interface DistinguishedName {
  readonly commonName: string;
  readonly organizations: readonly string[];
}

const COMMON_NAME = '2.5.4.3';
const ORGANIZATION = '2.5.4.10';

/** Undefined if the text is no certificate. */
export function certificateNames(pem: string): { readonly issuer: DistinguishedName; readonly subject: DistinguishedName } | undefined {
  const [issuer, , subject] = signedParts(pem).slice(3);
  return subject && { issuer: nameOf(issuer), subject: nameOf(subject) };
}

export function requestSubject(pem: string): DistinguishedName {
  return nameOf(signedParts(pem)[1]);
}

function signedParts(pem: string): readonly Element[] {
  return inside(inside(elementsOf(pemBlocks(pem)[0]?.bytes ?? [])?.[0])[0]);
}

function nameOf(element: Element | undefined): DistinguishedName {
  const attributes = inside(element).flatMap(inside).map(inside);
  const values = (type: string): readonly string[] =>
    attributes
      .filter(([id]) => id !== undefined && oidText(id.content) === type)
      .map(([, value]) => String.fromCharCode(...(value?.content ?? [])));
  return { commonName: values(COMMON_NAME)[0] ?? '', organizations: values(ORGANIZATION) };
}

function inside(element: Element | undefined): readonly Element[] {
  return elementsOf(element?.content ?? []) ?? [];
}
