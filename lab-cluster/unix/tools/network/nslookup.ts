// nslookup of busybox: asks a DNS server for a name or address.
import type { Task } from '../../../base/sim/sim.ts';
import { isIpv4 } from '../../../base/text/ip.ts';
import type { DnsRecord } from '../../network.ts';
import type { Bytes } from '../../program.ts';
import { askServers, lookUpHost, resolverSettings } from '../../sockets/resolver.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { runBindNslookup } from './bind-nslookup.ts';
import { reverseName } from './reverse-name.ts';

interface Question {
  readonly name: Bytes;
  readonly type: Bytes;
}

const run = textTool({
  options: {
    letters: 't:d',
    ignored: 'd',
    long: { type: 't', querytype: 't', debug: 'd' },
    prepare: (words) => words.map((word) => word.replace(/^-(?=[a-z]{4})/, '--')),
  },
  usage: '[-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]',
  *run(io, options) {
    const [host, given] = options.operands;
    if (host === undefined) throw new UsageFailure('');
    const { process } = io;
    const settings = resolverSettings(process);
    const server = given === undefined ? undefined : yield* lookUpHost(process, given);
    if (server?.ok === false) throw new ToolFailure(`bad address '${given}'`);
    const servers = server === undefined ? settings.servers : [server.address];
    const types = options.values('t').map((type) => type.toUpperCase());
    return yield* ask(io, questions(host, types, settings.search), servers, given);
  },
});

/** Packages of the base system bring dig to the first folder, and image files to the second. */
const DIG = ['/usr/bin/dig', '/usr/local/bin/dig'];

/** Images that have dig have the nslookup that comes with it. All others have that of busybox. */
export const nslookup = defineTool({
  names: ['nslookup'],
  folder: '/usr/bin',
  run: (process) => (DIG.some((path) => process.files.facts(path).ok) ? runBindNslookup(process) : run(process)),
});

/**
 * Only names without a dot are searched: this is why `nslookup kubernetes.default` fails in newer images of busybox.
 */
function questions(host: Bytes, types: readonly Bytes[], search: readonly Bytes[]): readonly Question[] {
  if (isIpv4(host)) return [{ name: reverseName(host), type: 'PTR' }];
  const names =
    host.includes('.') || search.length === 0 ? [host.replace(/\.$/, '')] : search.map((domain) => `${host}.${domain}`);
  return (types.length > 0 ? types : ['A', 'AAAA']).flatMap((type) => names.map((name) => ({ name, type })));
}

function* ask(
  io: ToolIo,
  asked: readonly Question[],
  servers: readonly Bytes[],
  given: Bytes | undefined,
): Task<number> {
  let exitCode = 0;
  for (const [index, { name, type }] of asked.entries()) {
    const reply = yield* askServers(io.process, name, type, servers);
    if (reply.code === 'timeout') {
      if (reply.isPortClosed === true) yield* io.complain(`write to '${reply.server}': Connection refused`);
      io.print(';; connection timed out; no servers could be reached\n\n');
      return 1;
    }
    if (index === 0) io.print(`Server:\t\t${given ?? reply.server}\nAddress:\t${reply.server}:53\n\n`);
    if (reply.code !== 'NOERROR') {
      io.print(`** server can't find ${name}: ${reply.code}\n`);
      exitCode = 1;
    }
    io.print(`${reply.records.map(recordText).join('')}\n`);
  }
  return exitCode;
}

function recordText({ name, type, data }: DnsRecord): Bytes {
  const value = data.replace(/\.$/, '');
  switch (type) {
    case 'A':
    case 'AAAA':
      return `Name:\t${name}\nAddress: ${value}\n`;
    case 'PTR':
      return `${name}\tname = ${value}\n`;
    case 'CNAME':
      return `${name}\tcanonical name = ${value}\n`;
    case 'SRV':
      return `${name}\tservice = ${value}\n`;
    case 'TXT':
      return `${name}\ttext = ${value}\n`;
    default:
      return `${name}\t${type} = ${value}\n`;
  }
}
