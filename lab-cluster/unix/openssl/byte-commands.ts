// The commands that work on plain bytes: rand, base64 and dgst.
import { base64OfLatin, latinOfBase64 } from '../../base/text/base64.ts';
import { fromByteArray, hexOf } from '../../base/text/byte-text.ts';
import { type DigestName, digestOf } from '../../base/text/digest.ts';
import type { Bytes } from '../program.ts';
import { type Command, fail, notSimulated } from './command.ts';

const MAX_RANDOM_BYTES = 1 << 22;
const LABELS: Readonly<Record<DigestName, string>> = { md5: 'MD5', sha1: 'SHA1', sha256: 'SHA2-256' };

export const rand: Command = {
  options: 'hex base64 out=',
  takesOperands: true,
  *run(call) {
    const length = call.number(call.operands[0]) ?? 0;
    if (call.operands.length > 1 || (call.operands.length === 1 && length <= 0)) call.misuse();
    if (length > MAX_RANDOM_BYTES) notSimulated(`more than ${MAX_RANDOM_BYTES} random bytes at once`);
    yield* call.process.work(1 + (length >> 2));
    const bytes = call.random(length);
    yield* call.write(
      call.has('hex') ? `${hexOf(bytes)}\n` : call.has('base64') ? inLines(fromByteArray(bytes)) : fromByteArray(bytes),
    );
  },
};

export const base64: Command = {
  options: 'in= out= d e A a base64',
  *run(call) {
    if (call.name === 'enc' && !call.has('a', 'base64')) notSimulated('enc without -base64');
    const path = call.value('in');
    const text = (yield* call.read(path)) ?? fail(`Can't open "${path}" for reading, No such file or directory`);
    yield* call.write(
      call.has('d') ? latinOfBase64(text.replace(/\s+/g, '')) : call.has('A') ? base64OfLatin(text) : inLines(text),
    );
  },
};

/** `usual`: the digest without an option. */
export function digestCommand(usual: DigestName): Command {
  return {
    options: 'sha256 sha1 md5 hex binary r out=',
    takesOperands: true,
    *run(call) {
      const name = (['md5', 'sha1', 'sha256'] as const).find((digest) => call.has(digest)) ?? usual;
      let [output, exitCode] = ['', 0];
      for (const path of call.operands.length === 0 ? [undefined] : call.operands) {
        const text = yield* call.read(path);
        if (text === undefined) {
          yield* call.process.complain(`${path}: No such file or directory\n`);
          exitCode = 1;
          continue;
        }
        const [digest, file] = [digestOf(name, text), path ?? 'stdin'];
        if (call.has('binary')) output += fromByteArray(digest);
        else output += call.has('r') ? `${hexOf(digest)} *${file}\n` : `${LABELS[name]}(${file})= ${hexOf(digest)}\n`;
      }
      yield* call.write(output);
      return exitCode;
    },
  };
}

function inLines(bytes: Bytes): Bytes {
  return base64OfLatin(bytes).replace(/.{1,64}/g, '$&\n');
}
