// nslookup of busybox before 1.29: it resolves a name as all programs do, and looks up the names of the addresses.
import type { Task } from '../../../base/sim/sim.ts';
import { isIpv4 } from '../../../base/text/ip.ts';
import type { Bytes, Process } from '../../program.ts';
import { askServers, namesToTry, resolverSettings } from '../../sockets/resolver.ts';
import { reverseName } from './reverse-name.ts';

export function* runOldNslookup(process: Process): Task<number> {
  const [host, given] = process.argv.slice(1).filter((word) => !word.startsWith('-'));
  if (host === undefined) {
    yield* process.complain('Usage: nslookup [HOST] [SERVER]\n');
    return 1;
  }
  const servers =
    given === undefined
      ? resolverSettings(process).servers
      : yield* addressesOf(process, given, resolverSettings(process).servers);
  const [server = ''] = servers;
  yield* process.print(`Server:    ${server}\n${yield* addressLines(process, [server], servers)}\n`);
  const addresses = yield* addressesOf(process, host, servers);
  if (addresses.length === 0) {
    yield* process.complain(`nslookup: can't resolve '${host}'\n`);
    return 1;
  }
  yield* process.print(`Name:      ${host}\n${yield* addressLines(process, addresses, servers)}`);
  return 0;
}

function* addressesOf(process: Process, host: Bytes, servers: readonly Bytes[]): Task<readonly Bytes[]> {
  if (isIpv4(host)) return [host];
  for (const name of namesToTry(host, resolverSettings(process))) {
    const { records } = yield* askServers(process, name, 'A', servers);
    const found = records.filter(({ type }) => type === 'A').map(({ data }) => data);
    if (found.length > 0) return found;
  }
  return [];
}

function* addressLines(process: Process, addresses: readonly Bytes[], servers: readonly Bytes[]): Task<Bytes> {
  let text = '';
  for (const [index, address] of addresses.entries()) {
    const { records } = yield* askServers(process, reverseName(address), 'PTR', servers);
    const name = records[0]?.data.replace(/\.$/, '');
    text += `Address ${index + 1}: ${address}${name === undefined ? '' : ` ${name}`}\n`;
  }
  return text;
}
