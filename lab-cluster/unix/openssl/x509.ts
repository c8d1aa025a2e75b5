// `openssl x509`: prints certificates, and signs requests.
import type { Task } from '../../base/sim/sim.ts';
import { fromByteArray, hexOf } from '../../base/text/byte-text.ts';
import { digestOf } from '../../base/text/digest.ts';
import type { Certificate, Extension } from '../../base/x509/certificate.ts';
import { pemOf } from '../../base/x509/pem.ts';
import type { Bytes } from '../program.ts';
import { certificateText, dateText, extensionLines } from './certificate-text.ts';
import { type Call, type Command, fail, notSimulated } from './command.ts';
import { loadConfiguration } from './configuration.ts';
import { EXTENSION_IDS, extensionsOf } from './extensions.ts';
import { colonHex, linesText } from './hex-text.ts';
import { loadKey, modulusLine } from './keys.ts';
import { parseSubject, printName } from './names.ts';
import {
  isSelfSigned,
  issue,
  loadAuthority,
  loadCertificate,
  loadRequest,
  merged,
  type Request,
  type Signer,
  signerKeyId,
} from './requests.ts';

const DIGESTS = ['sha1', 'sha256', 'md5'] as const;

export const x509: Command = {
  options:
    'in= out= inform= outform= text noout dates startdate enddate checkend= subject issuer serial ext= fingerprint pubkey modulus ' +
    'nameopt= sha1 sha256 md5 req CA= CAkey= CAcreateserial CAserial= signkey= key= days= set_serial= subj= extfile= extensions= copy_extensions=',
  *run(call) {
    call.number(call.value('days'));
    const seconds = call.number(call.value('checkend'));
    if (!call.has('req') && call.has('CA', 'signkey', 'key'))
      notSimulated('signing a certificate again. Sign its request, with -req');
    if (!call.has('req') && call.has('subj', 'set_serial', 'extfile'))
      notSimulated('changing a certificate. Sign its request, with -req');
    const certificate = call.has('req') ? yield* sign(call) : yield* loadCertificate(call, call.value('in'));
    if (call.has('ext') && shownExtensions(call, certificate).length === 0)
      yield* call.process.complain(
        certificate.extensions.length === 0
          ? 'No extensions in certificate\n'
          : `No extensions matched with ${call.value('ext')}\n`,
      );
    const text = call.given.map(({ name }) => fieldText(call, certificate, name)).join('');
    if (seconds === undefined)
      return yield* call.write(`${text}${call.has('noout') ? '' : call.encode('CERTIFICATE', certificate.der)}`);
    const expires = certificate.notAfterMs <= call.dateMs + seconds * 1000;
    yield* call.write(`${text}Certificate will ${expires ? '' : 'not '}expire\n`);
    return expires ? 1 : 0;
  },
};

function fieldText(call: Call, certificate: Certificate, option: string): Bytes {
  switch (option) {
    case 'text':
      return certificateText(certificate, call.value('nameopt'));
    case 'subject':
    case 'issuer':
      return `${option}=${printName(certificate[option], call.value('nameopt'))}\n`;
    case 'serial':
      return `serial=${serialText(certificate)}\n`;
    case 'startdate':
      return `notBefore=${dateText(certificate.notBeforeMs)}\n`;
    case 'enddate':
      return `notAfter=${dateText(certificate.notAfterMs)}\n`;
    case 'dates':
      return `${fieldText(call, certificate, 'startdate')}${fieldText(call, certificate, 'enddate')}`;
    case 'pubkey':
      return pemOf('PUBLIC KEY', certificate.publicKey);
    case 'modulus':
      return modulusLine(certificate.publicKey);
    case 'ext':
      return linesText(shownExtensions(call, certificate).flatMap(extensionLines));
    case 'fingerprint': {
      const name = DIGESTS.findLast((digest) => call.has(digest));
      return `${name ?? 'SHA1'} Fingerprint=${colonHex(digestOf(name ?? 'sha1', fromByteArray(certificate.der))).toUpperCase()}\n`;
    }
    default:
      return '';
  }
}

function shownExtensions(call: Call, { extensions }: Certificate): readonly Extension[] {
  const ids = (call.value('ext') ?? '').split(',').map((name) => EXTENSION_IDS.get(name.trim()));
  return extensions.filter(({ id }) => ids.includes(id));
}

function serialText({ serial }: Certificate): Bytes {
  return hexOf(serial[0] === 0 && serial.length > 1 ? serial.slice(1) : serial).toUpperCase();
}

/** Simplified: each serial number is random. The file of `-CAcreateserial` only notes the last one. */
function* sign(call: Call): Task<Certificate> {
  if (call.has('sha1', 'md5')) notSimulated('signatures with other digests than SHA-256');
  const request = yield* loadRequest(call, 'Unable to load certificate request input');
  if (!isSelfSigned(request)) fail('Certificate request self-signature did not match the contents');
  yield* call.process.complain(
    `Certificate request self-signature ok\nsubject=${printName(request.subject, call.value('nameopt'))}\n`,
  );
  const [authority, own, name] = [call.value('CA'), call.value('signkey') ?? call.value('key'), call.value('subj')];
  if (authority === undefined && own === undefined)
    fail('We need a private key to sign with, use -key or -CAkey or -CA with private key');
  const signer = authority === undefined ? { key: yield* loadKey(call, own) } : yield* loadAuthority(call, authority);
  const publicKey = authority === undefined ? signer.key.publicKey : request.publicKey;
  const subject = name === undefined ? request.subject : yield* parseSubject(call, name);
  const copied = call.value('copy_extensions')?.startsWith('copy') === true ? request.extensions : [];
  const certificate = issue(
    call,
    { subject, publicKey, extensions: merged(copied, yield* ofFile(call, request, signer)) },
    signer,
  );
  const path = call.value('CAserial') ?? `${authority?.replace(/\.[^./]*$/, '')}.srl`;
  if (authority !== undefined && call.has('CAcreateserial'))
    yield* call.write(`${serialText(certificate)}\n`, { path });
  return certificate;
}

function* ofFile(call: Call, { publicKey }: Request, signer: Signer): Task<readonly Extension[]> {
  if (!call.has('extfile')) {
    if (call.has('extensions')) yield* call.process.complain('Warning: ignoring -extensions option without -extfile\n');
    return [];
  }
  const configuration = yield* loadConfiguration(call, call.value('extfile'));
  const name = call.value('extensions') ?? configuration.get('default')?.get('extensions') ?? 'default';
  const failure = `Error checking extension section ${name}`;
  return extensionsOf(configuration.get(name) ?? fail(failure), {
    configuration,
    publicKey,
    issuerKeyId: signerKeyId(signer),
    failure,
  });
}
