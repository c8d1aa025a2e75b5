// Swap files. Simplified: no process uses them, and the file holds only its size.
import type { Bytes } from '../../../unix/open-file.ts';
import type { HostReader } from '../host-reader.ts';

/** The content of a file that `mkswap` has prepared. */
export function swapFile(bytes: number): Bytes {
  return `SWAPSPACE2 ${bytes}\n`;
}

/** The size of a swap file. Undefined for any other content. */
export function swapAreaOf(content: Bytes): number | undefined {
  const [, bytes] = /^SWAPSPACE2 (\d{1,15})\n/.exec(content.slice(0, 30)) ?? [];
  return bytes === undefined ? undefined : Number(bytes);
}

/** The paths that `swapon -a` and a boot use. */
export function swapsOfFstab(files: HostReader): readonly Bytes[] {
  const table = files.read('/etc/fstab');
  return (table.ok ? table.value.split('\n') : []).flatMap((line) => {
    const [path = '', , type, options = ''] = line.trim().split(/\s+/);
    return type === 'swap' && !path.startsWith('#') && !options.includes('noauto') ? [path] : [];
  });
}

/** /proc/swaps */
export function swapTable(swaps: ReadonlyMap<Bytes, number>): Bytes {
  const rows = [...swaps].map(
    ([path, bytes], at) => `${path.padEnd(39)} file\t\t${Math.floor(bytes / 1024)}\t\t0\t\t${-2 - at}\n`,
  );
  return `Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n${rows.join('')}`;
}
