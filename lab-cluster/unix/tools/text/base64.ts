// base64: encodes bytes as text, and back.
import type { Bytes } from '../../program.ts';
import { errorText } from '../../files/error-text.ts';
import { parseCount } from '../../text/numbers.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
/** A multiple of 3, so that only the last part needs `=`. */
const PART = 6144;

export const base64 = defineTool({
  names: ['base64'],
  run: textTool({
    options: { letters: 'dw:i', long: { decode: 'd', wrap: 'w', 'ignore-garbage': 'i' } },
    usage: '[-d] [-w COL] [FILE]',
    *run(io, options) {
      const path = options.operands[0] ?? '-';
      const file = io.open(path);
      if (!file.ok) throw new ToolFailure(`${path}: ${errorText(file.error)}`);
      const content = yield* io.readAll(file.value);
      yield* io.process.work(content.length >> 8);
      if (options.has('d')) {
        const decoded = decode(content);
        io.print(decoded.bytes);
        if (!decoded.isWhole || (io.isGnu && /[^A-Za-z0-9+/=\s]/.test(content) && !options.has('i')))
          throw new ToolFailure('truncated input');
        return 0;
      }
      const width = parseCount(options.value('w') ?? '76');
      const text = encode(content);
      io.print(width === 0 || text === '' ? text : `${text.replace(new RegExp(`.{${width}}(?=.)`, 'g'), '$&\n')}\n`);
      return 0;
    },
  }),
});

function encode(bytes: Bytes): Bytes {
  const parts: Bytes[] = [];
  for (let start = 0; start < bytes.length; start += PART) {
    const end = Math.min(bytes.length, start + PART);
    const codes: number[] = [];
    for (let at = start; at < end; at += 3) {
      const word = (bytes.charCodeAt(at) << 16) | (bytes.charCodeAt(at + 1) << 8) | bytes.charCodeAt(at + 2);
      codes.push(codeOf(word >> 18), codeOf((word >> 12) & 63), codeOf((word >> 6) & 63), codeOf(word & 63));
    }
    parts.push(String.fromCharCode.apply(undefined, codes));
  }
  // After the end of the text, charCodeAt gave NaN, which counted as 0.
  const missing = (3 - (bytes.length % 3)) % 3;
  const text = parts.join('');
  return missing === 0 ? text : text.slice(0, -missing) + '='.repeat(missing);
}

function codeOf(value: number): number {
  return ALPHABET.charCodeAt(value);
}

/** Other characters are ignored, as busybox does it. */
function decode(text: Bytes): { readonly bytes: Bytes; readonly isWhole: boolean } {
  const letters = text.replace(/[^A-Za-z0-9+/]+/g, '');
  const parts: Bytes[] = [];
  let codes: number[] = [];
  let word = 0;
  let bits = 0;
  for (let at = 0; at < letters.length; at++) {
    word = ((word << 6) | valueOf(letters.charCodeAt(at))) & 0xffffff;
    bits += 6;
    if (bits < 8) continue;
    bits -= 8;
    codes.push((word >> bits) & 255);
    if (codes.length < 8192) continue;
    parts.push(String.fromCharCode.apply(undefined, codes));
    codes = [];
  }
  parts.push(String.fromCharCode.apply(undefined, codes));
  return { bytes: parts.join(''), isWhole: letters.length % 4 !== 1 };
}

function valueOf(code: number): number {
  if (code >= 97) return code - 71;
  if (code >= 65) return code - 65;
  return code >= 48 ? code + 4 : code === 43 ? 62 : 63;
}
