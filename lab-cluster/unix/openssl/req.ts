// `openssl req`: makes and prints certificate requests, and makes self-signed certificates.
import type { Task } from '../../base/sim/sim.ts';
import type { Extension } from '../../base/x509/certificate.ts';
import type { Bytes as Der } from '../../base/x509/der.ts';
import { pemOf } from '../../base/x509/pem.ts';
import type { Bytes } from '../program.ts';
import { askSubject } from './ask-subject.ts';
import { certificateText, requestText } from './certificate-text.ts';
import { type Call, type Command, fail, notSimulated } from './command.ts';
import { type Configuration, loadConfiguration } from './configuration.ts';
import { extensionsOf, keyIdOf } from './extensions.ts';
import { PRIVATE_FILE } from './key-commands.ts';
import { generateKey, type Key, loadKey, modulusLine, pkcs8Of } from './keys.ts';
import { parseSubject, printName } from './names.ts';
import {
  createRequest,
  isSelfSigned,
  issue,
  loadAuthority,
  loadRequest,
  merged,
  type Request,
  signerKeyId,
} from './requests.ts';

export const req: Command = {
  options:
    'new x509 in= out= inform= outform= key= newkey= pkeyopt= keyout= nodes noenc subj= addext= config= extensions= reqexts= ' +
    'days= set_serial= CA= CAkey= sha256 utf8 batch text noout subject pubkey modulus verify nameopt=',
  *run(call) {
    const configuration = yield* loadConfiguration(call, call.value('config'));
    const makesCertificate = call.has('x509', 'CA');
    const isNew = call.has('new', 'newkey') || (makesCertificate && !call.has('in'));
    if (!makesCertificate && call.has('days'))
      yield* call.process.complain('Ignoring -days without -x509; not generating a certificate\n');
    if (!isNew && call.has('subj', 'addext') && !makesCertificate)
      notSimulated('changing a request. Make another with -new');
    const key = isNew || makesCertificate ? yield* keyOf(call, configuration, isNew) : undefined;
    const read = isNew ? undefined : yield* loadRequest(call, 'Unable to load X509 request');
    const given = call.value('subj');
    const subject =
      given === undefined
        ? (read?.subject ?? (yield* askSubject(call, configuration)))
        : yield* parseSubject(call, given);
    if (key === undefined) return yield* showRequest(call, read as Request);
    const publicKey = read?.publicKey ?? key.publicKey;
    if (!makesCertificate)
      return yield* showRequest(
        call,
        createRequest(key, subject, wanted(call, configuration, publicKey, keyIdOf(publicKey))),
      );
    const authority = call.value('CA');
    const signer = authority === undefined ? { key } : yield* loadAuthority(call, authority);
    const certificate = issue(
      call,
      { subject, publicKey, extensions: wanted(call, configuration, publicKey, signerKeyId(signer)) },
      signer,
    );
    yield* show(call, certificate, 'CERTIFICATE', () => certificateText(certificate, call.value('nameopt')));
  },
};

function* keyOf(call: Call, configuration: Configuration, isNew: boolean): Task<Key> {
  const path = call.value('key') ?? (isNew ? undefined : call.value('CAkey'));
  if (path !== undefined) return yield* loadKey(call, path);
  if (!isNew) fail('Must provide a signature key using -key or provide -CA / -CAkey');
  const settings = configuration.get('req');
  if (!call.has('nodes', 'noenc') && settings?.get('encrypt_key') !== 'no')
    notSimulated('keys with a pass phrase. Add -nodes, or name a key with -key');
  const key = yield* generateKey(call, call.value('newkey') ?? 'rsa', call.number(settings?.get('default_bits')));
  const file = call.value('keyout') ?? (call.has('config') ? (settings?.get('default_keyfile') ?? '-') : 'privkey.pem');
  yield* call.write(pemOf('PRIVATE KEY', pkcs8Of(key)), { ...PRIVATE_FILE, path: file });
  yield* call.process.complain('-----\n');
  return key;
}

/** Those of the configuration's section, and those of `-addext`. */
function wanted(call: Call, configuration: Configuration, publicKey: Der, issuerKeyId: Der): readonly Extension[] {
  const [option, setting, label] = call.has('x509', 'CA')
    ? ['extensions', 'x509_extensions', 'x509']
    : ['reqexts', 'req_extensions', 'request'];
  const name = call.value(option) ?? configuration.get('req')?.get(setting);
  const failure = `Error checking ${label} extension section ${name}`;
  const section = name === undefined ? new Map<Bytes, Bytes>() : (configuration.get(name) ?? fail(failure));
  const added = call
    .values('addext')
    .map((line) => [line.replace(/=[^]*/, '').trim(), line.replace(/^[^=]*=?/, '').trim()] as const);
  const sources = { configuration, publicKey, issuerKeyId };
  return merged(
    extensionsOf(section, { ...sources, failure }),
    extensionsOf(new Map(added), { ...sources, failure: 'Error checking extensions defined using -addext' }),
  );
}

function* showRequest(call: Call, request: Request): Task<void> {
  if (call.has('verify'))
    yield* call.process.complain(
      `Certificate request self-signature verify ${isSelfSigned(request) ? 'OK' : 'failure'}\n`,
    );
  yield* show(call, request, 'CERTIFICATE REQUEST', () => requestText(request, call.value('nameopt')));
}

function show(call: Call, { der, subject, publicKey }: Request, type: string, text: () => Bytes): Task<void> {
  const parts = [
    call.has('pubkey') ? pemOf('PUBLIC KEY', publicKey) : '',
    call.has('text') ? text() : '',
    call.has('subject') ? `subject=${printName(subject, call.value('nameopt'))}\n` : '',
    call.has('modulus') ? modulusLine(publicKey) : '',
    call.has('noout') ? '' : call.encode(type, der),
  ];
  return call.write(parts.join(''));
}
