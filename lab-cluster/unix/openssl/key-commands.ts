// The commands that make and convert keys: genrsa, genpkey, ecparam, rsa, ec and pkey.
import type { Task } from '../../base/sim/sim.ts';
import { type Bytes as Der, oid } from '../../base/x509/der.ts';
import { type Call, type Command, fail } from './command.ts';
import { linesText } from './hex-text.ts';
import {
  checkCurve,
  generateElliptic,
  generateKey,
  generateRsa,
  isRsa,
  type Key,
  loadKey,
  loadPublicKey,
  modulusLine,
  pkcs8Of,
  privateKeyLines,
  publicKeyLines,
} from './keys.ts';

export const PRIVATE_FILE = { mode: 0o600 };
const CONVERTING = 'in= out= inform= outform= pubin pubout text noout check';

export const genrsa: Command = {
  options: 'out= traditional f4 F4',
  takesOperands: true,
  *run(call) {
    if (call.operands.length > 1) call.misuse();
    const key = yield* generateRsa(call, call.number(call.operands[0]) ?? 2048);
    yield* call.write(privateText(call, key, call.has('traditional') ? 'traditional' : 'pkcs8'), PRIVATE_FILE);
  },
};

export const genpkey: Command = {
  options: 'out= outform= algorithm= pkeyopt= quiet',
  *run(call) {
    const key = yield* generateKey(call, call.value('algorithm') ?? call.misuse());
    yield* call.write(privateText(call, key, 'pkcs8'), PRIVATE_FILE);
  },
};

export const ecparam: Command = {
  options: 'out= outform= name= genkey noout',
  *run(call) {
    checkCurve(call.value('name'));
    const parameters = call.has('noout') ? '' : call.encode('EC PARAMETERS', oid('1.2.840.10045.3.1.7'));
    if (!call.has('genkey')) return yield* call.write(parameters);
    const key = yield* generateElliptic(call, call.value('name'));
    yield* call.write(`${parameters}${privateText(call, key, 'traditional')}`, PRIVATE_FILE);
  },
};

export const rsa: Command = { options: `${CONVERTING} modulus traditional`, run: (call) => convert(call, 'RSA') };
export const ec: Command = { options: CONVERTING, run: (call) => convert(call, 'EC') };
export const pkey: Command = { options: `${CONVERTING} traditional`, run: (call) => convert(call, undefined) };

function* convert(call: Call, type: 'RSA' | 'EC' | undefined): Task<void> {
  const path = call.value('in');
  if (type === 'EC') yield* call.process.complain('read EC key\n');
  const key = call.has('pubin') ? undefined : yield* loadKey(call, path, type === undefined ? 'key' : 'private key');
  const publicKey = key?.publicKey ?? (yield* loadPublicKey(call, path));
  if (type === 'RSA') yield* expectRsa(call, publicKey);
  const isValid = call.has('check') && key !== undefined;
  if (isValid && type === 'EC') yield* call.process.complain('EC Key valid.\n');
  const text = [
    isValid && type === undefined ? 'Key is valid\n' : '',
    call.has('text') && type !== undefined ? describe(key, publicKey) : '',
    call.has('modulus') ? modulusLine(publicKey) : '',
    isValid && type === 'RSA' ? 'RSA key ok\n' : '',
  ].join('');
  const after = call.has('text') && type === undefined ? describe(key, publicKey) : '';
  if (call.has('noout')) return yield* call.write(`${text}${after}`);
  if (type !== undefined) yield* call.process.complain(`writing ${type} key\n`);
  if (key === undefined || call.has('pubout'))
    return yield* call.write(`${text}${call.encode('PUBLIC KEY', publicKey)}${after}`);
  const form = type === 'EC' || call.has('traditional') ? 'traditional' : 'pkcs8';
  yield* call.write(`${text}${privateText(call, key, form)}${after}`, PRIVATE_FILE);
}

/**
 * Simplified: `rsa -pubin -outform der` also converts an ECDSA key. The usual command for the hash in `kubeadm join`
 * needs that, because the authority of a simulated cluster has such a key.
 */
function* expectRsa(call: Call, publicKey: Der): Task<void> {
  if (isRsa(publicKey)) return;
  if (!call.has('pubin') || call.value('outform')?.toUpperCase() !== 'DER') fail('Not an RSA key');
  yield* call.process.complain(
    'kubelab: this is an ECDSA key. A real "openssl rsa" rejects it; "openssl pkey" converts every key\n',
  );
}

function describe(key: Key | undefined, publicKey: Der): string {
  return linesText(key === undefined ? publicKeyLines(publicKey) : privateKeyLines(key));
}

function privateText(call: Call, key: Key, form: 'pkcs8' | 'traditional'): string {
  if (form === 'pkcs8') return call.encode('PRIVATE KEY', pkcs8Of(key));
  return call.encode(`${isRsa(key.publicKey) ? 'RSA' : 'EC'} PRIVATE KEY`, key.traditional);
}
