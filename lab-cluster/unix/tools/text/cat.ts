// cat: copies files to standard output.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { openInput, readBytes } from '../shared/open-input.ts';

export const cat = defineTool({
  names: ['cat'],
  run: textTool({
    options: {
      letters: 'nbvteAETsu',
      long: {
        number: 'n',
        'number-nonblank': 'b',
        'show-all': 'A',
        'show-ends': 'E',
        'show-nonprinting': 'v',
        'show-tabs': 'T',
        'squeeze-blank': 's',
      },
    },
    usage: '[-nbvteA] [FILE]...',
    *run(io, options) {
      const writer = new LineWriter(io, options);
      let exitCode = 0;
      for (const path of options.operands.length === 0 ? ['-'] : options.operands) {
        const file = openInput(io, path);
        if (!file.ok) {
          yield* io.complain(
            file.error === 'EISDIR'
              ? `${io.isGnu ? `${path}:` : 'read error:'} Is a directory`
              : `can't open '${path}': ${errorText(file.error)}`,
          );
          exitCode = 1;
          continue;
        }
        for (;;) {
          const bytes = yield* readBytes(io, file.value);
          if (bytes === '') break;
          yield* writer.write(bytes);
        }
      }
      return exitCode;
    },
  }),
});

/** Adds line numbers, and makes control characters visible. */
class LineWriter {
  readonly #io: ToolIo;
  readonly #options: Options;
  readonly #isPlain: boolean;
  #number = 0;
  #isAtStart = true;
  #wasBlank = false;

  constructor(io: ToolIo, options: Options) {
    this.#io = io;
    this.#options = options;
    this.#isPlain = options.given.length === 0 || options.given.every(({ letter }) => letter === 'u');
  }

  *write(bytes: Bytes): Task<void> {
    if (this.#isPlain) {
      this.#io.print(bytes);
      return;
    }
    for (const line of bytes.match(/[^\n]*\n|[^\n]+$/g) ?? []) {
      // Like busybox, it ignores -s outside of the GNU system.
      const isBlank = line === '\n' && this.#isAtStart;
      if (isBlank && this.#wasBlank && this.#io.isGnu && this.#options.has('s')) continue;
      this.#wasBlank = isBlank;
      const isCounted = this.#options.has('n') || this.#options.has('b');
      if (this.#isAtStart && isCounted && !(this.#options.has('b') && line === '\n')) {
        this.#io.print(`${String(++this.#number).padStart(6)}\t`);
      }
      this.#io.print(this.#visible(line));
      this.#isAtStart = line.endsWith('\n');
      if (this.#io.isFull) yield* this.#io.flush();
    }
  }

  #visible(line: Bytes): Bytes {
    const has = (letters: string): boolean => letters.split('').some((letter) => this.#options.has(letter));
    let text = line;
    if (has('vteA')) text = text.replace(/[\0-\x08\x0b-\x1f\x7f-\xff]/g, visibleByte);
    if (has('tAT')) text = text.replaceAll('\t', '^I');
    return has('eAE') ? text.replace(/\n$/, '$$\n') : text;
  }
}

/** `^A` for a control character, and `M-` before a byte above 127. */
function visibleByte(byte: Bytes): Bytes {
  const code = byte.charCodeAt(0);
  if (code >= 128)
    return `M-${code - 128 < 32 || code === 255 ? visibleByte(String.fromCharCode(code - 128)) : String.fromCharCode(code - 128)}`;
  return code === 127 ? '^?' : `^${String.fromCharCode(code + 64)}`;
}
