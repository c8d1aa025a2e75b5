// tr: translates, squeezes or deletes bytes.
import { fromByteArray } from '../../../base/text/byte-text.ts';
import type { Bytes } from '../../program.ts';
import { byteClass } from '../../text/regex/byte-set.ts';
import type { Options } from '../../text/options.ts';
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const run = textTool({
  options: { letters: 'cCdst', long: { complement: 'c', delete: 'd', 'squeeze-repeats': 's' }, stopsAtOperand: true },
  usage: '[-cds] STRING1 [STRING2]',
  *run(io, options) {
    const [first, second] = options.operands;
    const deletes = options.has('d');
    const squeezes = options.has('s');
    if (first === undefined) throw new UsageFailure('');
    if (io.isGnu) checkOperands(options);
    const listed = expandSet(first);
    const from = options.has('c') || options.has('C') ? allBytes.filter((byte) => !listed.includes(byte)) : listed;
    const to = second === undefined ? [] : expandSet(second);
    const translation = Array.from({ length: 256 }, (_, code) => code);
    if (!deletes && to.length > 0) {
      for (const [index, byte] of from.entries())
        translation[byte.charCodeAt(0)] = (to[index] ?? to.at(-1) ?? byte).charCodeAt(0);
    }
    const removed = byteSet(deletes ? from : []);
    const squeezed = byteSet(squeezes ? (second === undefined ? from : to) : []);
    const input = io.openOrFail('-');
    let last = -1;
    for (;;) {
      const bytes = yield* io.read(input);
      if (bytes === '') return 0;
      const output = new Uint8Array(bytes.length);
      let length = 0;
      for (let at = 0; at < bytes.length; at++) {
        const code = bytes.charCodeAt(at);
        if (removed[code] === 1) continue;
        const changed = translation[code] ?? code;
        if (changed === last && squeezed[changed] === 1) continue;
        output[length++] = changed;
        last = changed;
      }
      io.print(fromByteArray(output.subarray(0, length)));
    }
  },
});

/** What GNU's tr rejects, and busybox accepts. */
function checkOperands(options: Options): void {
  const [first, second, third] = options.operands;
  const [deletes, squeezes] = [options.has('d'), options.has('s')];
  if (second === undefined && deletes === squeezes)
    throw new UsageFailure(
      `missing operand after '${first}'\nTwo strings must be given when ${deletes ? 'both deleting and squeezing repeats' : 'translating'}.`,
    );
  if (third !== undefined) throw new UsageFailure(`extra operand '${third}'`);
  if (second !== undefined && deletes && !squeezes)
    throw new UsageFailure(
      `extra operand '${second}'\nOnly one string may be given when deleting without squeezing repeats.`,
    );
}

function byteSet(bytes: readonly string[]): Uint8Array {
  const set = new Uint8Array(256);
  for (const byte of bytes) set[byte.charCodeAt(0)] = 1;
  return set;
}

export const tr = defineTool({ names: ['tr'], run });

const allBytes = Array.from({ length: 256 }, (_, code) => String.fromCharCode(code));
const escapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
};

/** Expands escapes, ranges and classes: `a-c[:digit:]\n`. */
function expandSet(text: Bytes): readonly string[] {
  const bytes: string[] = [];
  for (let at = 0; at < text.length;) {
    const [className, name = ''] = /^\[:(\w+):\]/.exec(text.slice(at, at + 20)) ?? [];
    const set = byteClass(name);
    if (className !== undefined && set !== undefined) {
      bytes.push(...allBytes.filter((_, code) => set[code] === 1));
      at += className.length;
      continue;
    }
    const equal = /^\[=(.)=\]/s.exec(text.slice(at, at + 5));
    if (equal !== null) {
      bytes.push(equal[1] ?? '');
      at += equal[0].length;
      continue;
    }
    const from = readByte(text, at);
    at = from.next;
    if (text[at] !== '-' || at + 1 >= text.length) {
      bytes.push(from.byte);
      continue;
    }
    const to = readByte(text, at + 1);
    at = to.next;
    for (let code = from.byte.charCodeAt(0); code <= to.byte.charCodeAt(0); code++)
      bytes.push(String.fromCharCode(code));
  }
  return bytes;
}

function readByte(text: Bytes, at: number): { readonly byte: string; readonly next: number } {
  const byte = text.charAt(at);
  if (byte !== '\\' || at + 1 >= text.length) return { byte, next: at + 1 };
  const octal = /^[0-7]{1,3}/.exec(text.slice(at + 1, at + 4))?.[0];
  if (octal !== undefined)
    return { byte: String.fromCharCode(Number.parseInt(octal, 8) & 255), next: at + 1 + octal.length };
  const letter = text.charAt(at + 1);
  const special = escapes[letter];
  return special === undefined ? { byte: letter, next: at + 2 } : { byte: special, next: at + 2 };
}
