// mkswap, swapon and swapoff: prepare swap files on a node, and switch them on and off.
import type { Task } from '../../../../base/sim/sim.ts';
import { toBytes } from '../../../../unix/bytes.ts';
import { errorText } from '../../../../unix/files/error-text.ts';
import { hostReader } from '../../host-reader.ts';
import { linuxOf } from '../../kernel/linux.ts';
import { swapAreaOf, swapFile, swapsOfFstab, swapTable } from '../../kernel/swap.ts';
import { alignColumns, type Call, nodeTool } from '../node-tool.ts';

const MIN_BYTES = 40 * 1024;
const MIB = 1024 * 1024;

export const mkswap = nodeTool({
  options: 'f,force q,quiet L,label=',
  ignored: ['label'],
  *run(call) {
    const [path] = call.operands;
    if (path === undefined) return yield* call.fail('mkswap: error: Nowhere to set up swap on?');
    const content = call.process.files.readFile(toBytes(path));
    if (!content.ok) return yield* call.fail(`mkswap: cannot open ${path}: ${errorText(content.error)}`);
    const bytes = swapAreaOf(content.value) ?? content.value.length;
    if (bytes < MIN_BYTES) return yield* call.fail('mkswap: error: swap area needs to be at least 40 KiB');
    call.process.files.writeFile(toBytes(path), swapFile(bytes));
    return yield* call.print(`Setting up swapspace version 1, size = ${Math.round(bytes / MIB)} MiB (${bytes} bytes)`);
  },
});

export const swapon = nodeTool({
  options: 'a,all s,summary show noheadings v,verbose',
  ignored: ['verbose'],
  *run(call) {
    const { swaps } = linuxOf(call.machine);
    if (!call.has('all') && call.operands.length === 0) return yield* listSwaps(call);
    const paths = call.has('all')
      ? swapsOfFstab(hostReader(call.machine)).filter((path) => !swaps.has(path))
      : call.operands.map(toBytes);
    let code = 0;
    for (const written of paths) {
      const path = call.process.files.resolve(written);
      const content = call.process.files.readFile(written);
      const bytes = content.ok ? swapAreaOf(content.value) : undefined;
      if (!path.ok) code = yield* call.fail(`swapon: cannot open ${written}: ${errorText(path.error)}`, 255);
      else if (bytes === undefined) code = yield* call.fail(`swapon: ${written}: read swap header failed`, 255);
      else if (swaps.has(path.value))
        code = yield* call.fail(`swapon: ${written}: swapon failed: Device or resource busy`, 255);
      else swaps.set(path.value, bytes);
    }
    return code;
  },
});

export const swapoff = nodeTool({
  options: 'a,all v,verbose',
  ignored: ['verbose'],
  *run(call) {
    const { swaps } = linuxOf(call.machine);
    if (call.has('all')) swaps.clear();
    else if (call.operands.length === 0)
      return yield* call.fail("swapoff: bad usage\nTry 'swapoff --help' for more information.", 16);
    for (const written of call.has('all') ? [] : call.operands) {
      const path = call.process.files.resolve(toBytes(written));
      if (!swaps.delete(path.ok ? path.value : written))
        return yield* call.fail(
          `swapoff: ${written}: swapoff failed: ${errorText(path.ok ? 'EINVAL' : path.error)}`,
          4,
        );
    }
    return 0;
  },
});

function listSwaps(call: Call): Task<number> {
  const { swaps } = linuxOf(call.machine);
  if (swaps.size === 0) return call.print([]);
  if (call.has('summary')) return call.print(swapTable(swaps).trimEnd());
  const size = (bytes: number): string =>
    bytes >= 1024 * MIB ? `${Math.round(bytes / MIB / 1024)}G` : `${Math.round(bytes / MIB)}M`;
  const rows = [...swaps].map(([path, bytes], at) => [path, 'file', size(bytes), '0B', `${-2 - at}`]);
  return call.print(alignColumns(call.has('noheadings') ? rows : [['NAME', 'TYPE', 'SIZE', 'USED', 'PRIO'], ...rows]));
}
