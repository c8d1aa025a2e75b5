// getent: looks hosts, users and groups up as the C library does it.
import type { Task } from '../../../base/sim/sim.ts';
import { isIpv4 } from '../../../base/text/ip.ts';
import type { Bytes, Process } from '../../program.ts';
import { askServers, lookUpHost, resolverSettings } from '../../sockets/resolver.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { readText } from '../shared/proc-facts.ts';
import { reverseName } from './reverse-name.ts';

const NOT_FOUND = 2;

/** Simplified: without the databases that containers hardly use, such as services. */
export const getent = defineTool({
  names: ['getent'],
  folder: '/usr/bin',
  run: textTool({
    options: { letters: '' },
    usage: 'DATABASE [KEY...]',
    *run(io, { operands: [database, ...keys] }) {
      if (database === undefined) throw new UsageFailure('');
      if (database !== 'hosts' && database !== 'passwd' && database !== 'group')
        throw new ToolFailure(`Unknown database: ${database}`);
      const rows = readText(io.process.files, `/etc/${database}`)
        .split('\n')
        .filter((row) => row !== '' && !row.startsWith('#'));
      if (keys.length === 0)
        for (const row of rows) io.print(`${database === 'hosts' ? hostLine(row.split(/\s+/)) : row}\n`);
      let exitCode = 0;
      for (const key of keys) {
        const found = database === 'hosts' ? yield* findHost(io.process, rows, key) : findAccount(rows, key);
        if (found === undefined) exitCode = NOT_FOUND;
        else io.print(`${found}\n`);
      }
      return exitCode;
    },
  }),
});

/** The name or the number of a user or group. */
function findAccount(rows: readonly Bytes[], key: Bytes): Bytes | undefined {
  return rows.find((row) => row.split(':')[/^\d+$/.test(key) ? 2 : 0] === key);
}

function* findHost(process: Process, rows: readonly Bytes[], key: Bytes): Task<Bytes | undefined> {
  const known = rows.map((row) => row.split(/\s+/)).filter((words) => words.includes(key.toLowerCase()));
  // It asks for an IPv6 address first.
  const row = known.find(([address = '']) => address.includes(':')) ?? known[0];
  if (row !== undefined) return hostLine(row);
  if (isIpv4(key)) {
    const { records } = yield* askServers(process, reverseName(key), 'PTR', resolverSettings(process).servers);
    const name = records.find(({ type }) => type === 'PTR')?.data;
    return name === undefined ? undefined : hostLine([key, name.replace(/\.$/, '')]);
  }
  const found = yield* lookUpHost(process, key);
  return found.ok ? hostLine([found.address, found.name]) : undefined;
}

function hostLine([address = '', ...names]: readonly Bytes[]): Bytes {
  return `${address.padEnd(15)} ${names.join(' ')}`;
}
