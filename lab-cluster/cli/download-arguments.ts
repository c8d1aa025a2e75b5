// Reads the flags that let a command download from the real internet.
import { parseCidr, parseIp } from '../base/text/ip.ts';
import type { CommandLine, Values } from '../features/cluster-commands/command-line.ts';
import type { DownloadFlags } from '../host/node/downloads/node-downloads.ts';

export const DOWNLOAD_FLAGS = ['--allow-address', '--download-cache'];

/** `values` have their paths expanded. Returns a sentence about a wrong flag. */
export function downloadArguments({ given }: CommandLine, values: Values): DownloadFlags | string {
  const isAllowed = values.has('--allow-downloads');
  const privateAddresses = given.flatMap(([flag, value]) => (flag === '--allow-address' ? value.split(',') : []));
  const wrong = privateAddresses.find(
    (each) => !/^[\w.-]+$/.test(each) && (parseIp(each) ?? parseCidr(each)) === undefined,
  );
  if (wrong !== undefined)
    return `--allow-address takes host names, IP addresses or CIDR ranges, without a port, not "${wrong}"`;
  if (privateAddresses.length > 0 && !isAllowed) return '--allow-address needs --allow-downloads';
  return { isAllowed, privateAddresses, cacheFile: values.get('--download-cache') };
}
