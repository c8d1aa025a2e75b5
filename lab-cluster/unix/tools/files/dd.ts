// dd: copies blocks of bytes.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes, OpenFile } from '../../program.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { readBytes } from '../shared/open-input.ts';
import { PLAIN_ARGUMENTS } from '../shared/plain-arguments.ts';
import { gnuSize, humanSize } from '../shared/sizes.ts';

const UNITS: Readonly<Record<string, number>> = {
  '': 1,
  c: 1,
  w: 2,
  b: 512,
  kB: 1000,
  k: 1024,
  K: 1024,
  MB: 1e6,
  M: 1024 ** 2,
  GB: 1e9,
  G: 1024 ** 3,
};
/**
 * Simplified: a larger block counts as memory, but only this much of it is copied. That is already too much for a file.
 */
const MAX_BLOCK = 257 * 1024 * 1024;
const NAMES = ['if', 'of', 'bs', 'ibs', 'obs', 'count', 'skip', 'seek', 'conv', 'iflag', 'oflag', 'status'];

export const dd = defineTool({
  names: ['dd'],
  run: textTool({
    options: PLAIN_ARGUMENTS,
    usage: '[if=FILE] [of=FILE] [ibs=N obs=N/bs=N] [count=N] [skip=N] [seek=N] [conv=notrunc|sync] [status=none]',
    *run(io, { operands }) {
      const settings = readSettings(operands);
      const number = (name: string, absent: number): number => {
        const text = settings.get(name);
        const value = text === undefined ? absent : parseNumber(text);
        if (value === undefined) throw new ToolFailure(`invalid number '${text}'`);
        return value;
      };
      const flags = new Set(['conv', 'iflag', 'oflag'].flatMap((name) => settings.get(name)?.split(',') ?? []));
      const blockBytes = Math.min(MAX_BLOCK, number('bs', number('ibs', 512)));
      if (blockBytes === 0) throw new ToolFailure('number 0 is not in 1..9223372036854775807 range');
      yield* io.process.useMemory(number('bs', number('ibs', 512)));
      const inBytes = flags.has('count_bytes');
      const count = number('count', Number.POSITIVE_INFINITY);
      const input = openInput(io, settings.get('if'));
      const output = openOutput(io, settings.get('of'), flags);
      yield* skip(input, number('skip', 0) * (flags.has('skip_bytes') ? 1 : blockBytes));
      const seek = number('seek', 0) * (flags.has('seek_bytes') ? 1 : number('bs', number('obs', 512)));
      if (seek > 0) output.seek?.(seek);
      const startUs = io.process.system.clock.nowUs;
      const total = { whole: 0, partial: 0, bytes: 0 };
      let out = recordsOf(total);
      for (let left = inBytes ? count : count * blockBytes; left > 0;) {
        const wanted = Math.min(left, blockBytes);
        let block = yield* readBytes(io, input, wanted);
        while (flags.has('fullblock') && block !== '' && block.length < wanted) {
          const more = yield* readBytes(io, input, wanted - block.length);
          if (more === '') break;
          block += more;
        }
        if (block === '') break;
        if (block.length === blockBytes) total.whole++;
        else total.partial++;
        left -= flags.has('fullblock') || inBytes ? block.length : blockBytes;
        if (flags.has('sync')) block = block.padEnd(blockBytes, '\0');
        const written = yield* output.write(block);
        if (!written.ok && written.error === 'EFBIG') {
          yield* io.process.notSimulated(
            { only: 'files of up to 256 MiB. Write several files, or a smaller one.' },
            'dd: ',
          );
          return 1;
        }
        if (!written.ok)
          return yield* fail(
            io,
            `error writing '${settings.get('of') ?? 'standard output'}': ${errorText(written.error)}`,
            total,
            out,
          );
        total.bytes += block.length;
        out = recordsOf(total);
      }
      if (settings.get('status') !== 'none')
        yield* report(io, total, settings.get('status') === 'noxfer' ? undefined : startUs);
      return 0;
    },
  }),
});

interface Total {
  readonly whole: number;
  readonly partial: number;
  readonly bytes: number;
}

function readSettings(operands: readonly Bytes[]): ReadonlyMap<string, Bytes> {
  const settings = new Map<string, Bytes>();
  for (const operand of operands) {
    const [, name = '', value = ''] = /^([^=]*)=([^]*)$/.exec(operand) ?? [];
    if (!NAMES.includes(name)) throw new UsageFailure('');
    settings.set(name, value);
  }
  return settings;
}

/** `4`, `4k`, `1M` or `2x512`. */
function parseNumber(text: Bytes): number | undefined {
  let product = 1;
  for (const factor of text.split('x')) {
    const [, digits, unit = ''] = /^(\d+)([a-zA-Z]*)$/.exec(factor) ?? [];
    const size = UNITS[unit];
    if (digits === undefined || size === undefined) return undefined;
    product *= Number(digits) * size;
  }
  return product;
}

function openInput(io: ToolIo, path: Bytes | undefined): OpenFile {
  const input = path === undefined ? io.open('-') : io.process.files.open(path, { read: true });
  if (!input.ok) throw new ToolFailure(`can't open '${path ?? '-'}': ${errorText(input.error)}`);
  return input.value;
}

function openOutput(io: ToolIo, path: Bytes | undefined, flags: ReadonlySet<string>): OpenFile {
  const { files, descriptors } = io.process;
  const options = {
    write: true,
    create: true,
    truncate: !flags.has('notrunc') && !flags.has('append'),
    append: flags.has('append'),
  };
  const output = path === undefined ? descriptors.get(1) : files.open(path, options);
  if (output === undefined) throw new ToolFailure('standard output: Bad file descriptor');
  if (!('ok' in output)) return output;
  if (!output.ok) throw new ToolFailure(`can't open '${path}': ${errorText(output.error)}`);
  return output.value;
}

function* skip(input: OpenFile, bytes: number): Task<void> {
  if (input.seek !== undefined) {
    if (bytes > 0) input.seek(bytes);
    return;
  }
  for (let left = bytes; left > 0;) {
    const skipped = yield* input.read(Math.min(left, 65_536));
    if (skipped === '') return;
    left -= skipped.length;
  }
}

/** `out`: the records written before the error. */
function* fail(io: ToolIo, message: Bytes, total: Total, out: Bytes): Task<number> {
  yield* io.complain(message);
  yield* io.process.complain(`${recordsOf(total)} records in\n${out} records out\n`);
  return 1;
}

function recordsOf({ whole, partial }: Total): Bytes {
  return `${whole}+${partial}`;
}

function* report(io: ToolIo, total: Total, startUs: number | undefined): Task<void> {
  const records = recordsOf(total);
  const { bytes } = total;
  yield* io.process.complain(`${records} records in\n${records} records out\n`);
  if (startUs === undefined || bytes === 0) return;
  const seconds = Math.max(1e-6, (io.process.system.clock.nowUs - startUs) / 1_000_000);
  if (io.isGnu) {
    yield* io.process.complain(gnuReport(bytes, seconds));
    return;
  }
  const speed = humanSize(Math.round(bytes / seconds));
  yield* io.process.complain(
    `${bytes} bytes (${humanSize(bytes)}B) copied, ${seconds.toFixed(6)} seconds, ${speed}B/s\n`,
  );
}

/** Sizes in units of 1000 and of 1024, if they are large enough. */
function gnuReport(bytes: number, seconds: number): string {
  const spaced = (size: number, base: 1000 | 1024): string =>
    gnuSize(size, base).replace(/[a-zA-Z]$/, (unit) => ` ${unit}${base === 1024 ? 'i' : ''}B`);
  const sizes = bytes < 1000 ? '' : ` (${spaced(bytes, 1000)}${bytes < 1024 ? '' : `, ${spaced(bytes, 1024)}`})`;
  return `${bytes} bytes${sizes} copied, ${Number(seconds.toPrecision(6))} s, ${spaced(Math.round(bytes / seconds), 1000)}/s\n`;
}
