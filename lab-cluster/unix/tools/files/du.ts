// du: adds up the sizes of files and folders.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { joinPath } from '../shared/paths.ts';
import { diskBytes, gnuSize, humanSize } from '../shared/sizes.ts';

export const du = defineTool({
  names: ['du'],
  run: textTool({
    options: {
      letters: 'aHLd:clsxhmkbA',
      ignored: 'x',
      long: {
        bytes: 'b',
        'apparent-size': 'A',
        'max-depth': 'd',
        'human-readable': 'h',
        summarize: 's',
        all: 'a',
        total: 'c',
      },
    },
    usage: '[-aHLdclsxhmk] [FILE]...',
    *run(io, options) {
      const sum = new Sum(io, options);
      const paths = options.operands.length === 0 ? ['.'] : options.operands;
      let total = 0;
      for (const path of paths) total += yield* sum.add(path, 0);
      if (options.has('c')) sum.print(total, 'total');
      return sum.exitCode;
    },
  }),
});

class Sum {
  exitCode = 0;
  readonly #io: ToolIo;
  readonly #options: Options;
  readonly #maxDepth: number;
  /** What was counted: a file with several names, or a folder below two arguments, counts once. */
  readonly #seen = new Set<string>();

  constructor(io: ToolIo, options: Options) {
    this.#io = io;
    this.#options = options;
    this.#maxDepth = options.has('s') ? 0 : Number(options.value('d') ?? Number.POSITIVE_INFINITY);
  }

  *add(path: Bytes, depth: number): Task<number> {
    const { files } = this.#io.process;
    const isFollowed = this.#options.has('L') || (this.#options.has('H') && depth === 0);
    const facts = isFollowed ? files.facts(path) : files.linkFacts(path);
    if (!facts.ok) return yield* this.#fail(path, errorText(facts.error));
    const { type, links, device, inode, sizeBytes } = facts.value;
    let bytes = this.#options.has('b') || this.#options.has('A') ? sizeBytes : diskBytes(facts.value);
    const key = `${device}:${inode}`;
    if ((links > 1 || depth === 0) && !this.#options.has('l') && this.#seen.has(key)) return 0;
    this.#seen.add(key);
    if (type !== 'folder') {
      if (depth === 0 || (this.#options.has('a') && depth <= this.#maxDepth)) this.print(bytes, path);
      return bytes;
    }
    const names = files.list(path);
    if (!names.ok) yield* this.#fail(path, errorText(names.error));
    yield* this.#io.process.work(1);
    for (const name of names.ok ? names.value : []) bytes += yield* this.add(joinPath(path, name), depth + 1);
    if (depth <= this.#maxDepth) this.print(bytes, path);
    return bytes;
  }

  print(bytes: number, name: Bytes): void {
    const unit = this.#options.has('b') ? 1 : this.#options.has('m') ? 1_048_576 : 1024;
    this.#io.print(
      `${this.#options.has('h') ? (this.#io.isGnu ? gnuSize(bytes) : humanSize(bytes)) : Math.ceil(bytes / unit)}\t${name}\n`,
    );
  }

  *#fail(path: Bytes, text: string): Task<number> {
    this.exitCode = 1;
    yield* this.#io.complain(`${path}: ${text}`);
    return 0;
  }
}
