// Sprig's random texts and numbers. They come from the simulation, so a replay gives the same ones.
import type { Rng } from '../../../base/sim/sim.ts';
import { base64Of } from '../../../base/text/base64.ts';
import { hexOf } from '../../../base/text/byte-text.ts';
import { checkListLength } from '../../go-template/limits.ts';
import {
  defineFunction,
  failCall,
  type TemplateFunction,
  type TemplateFunctions,
} from '../../go-template/template-function.ts';

export type Random = Pick<Rng, 'below'>;

const DIGITS = '0123456789';
const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
const PRINTABLE = String.fromCharCode(...Array.from({ length: 95 }, (_, index) => 32 + index));

export function randomFunctions(random: Random): TemplateFunctions {
  const textFrom = (alphabet: string): TemplateFunction =>
    defineFunction(['int'], (length) => {
      checkListLength(length);
      return Array.from({ length }, () => alphabet.charAt(random.below(alphabet.length))).join('');
    });
  return {
    randAlphaNum: textFrom(LETTERS + DIGITS),
    randAlpha: textFrom(LETTERS),
    randNumeric: textFrom(DIGITS),
    randAscii: textFrom(PRINTABLE),
    randBytes: defineFunction(['int'], (count) =>
      count < 0 ? failCall('runtime error: makeslice: len out of range') : base64Of(randomBytes(random, count)),
    ),
    randInt: defineFunction(['int', 'int'], (min, max) => {
      if (max <= min) failCall('invalid argument to Intn');
      return BigInt(min) + (BigInt(`0x${hexOf(randomBytes(random, 12))}`) % (BigInt(max) - BigInt(min)));
    }),
    shuffle: defineFunction(['string'], (text) => {
      const signs = Array.from(text);
      for (let at = signs.length - 1; at > 0; at--) {
        const other = random.below(at + 1);
        [signs[at], signs[other]] = [signs[other] ?? '', signs[at] ?? ''];
      }
      return signs.join('');
    }),
    uuidv4: defineFunction([], () =>
      hexOf(randomBytes(random, 15)).replace(
        /^(.{8})(.{4})(.{3})(.{3})/,
        `$1-$2-4$3-${'89ab'.charAt(random.below(4))}$4-`,
      ),
    ),
  };
}

export function randomBytes(random: Random, length: number): Uint8Array {
  checkListLength(length);
  return Uint8Array.from({ length }, () => random.below(256));
}
