// nslookup of BIND, which comes with dig: it uses the search list for every name.
import type { Task } from '../../../base/sim/sim.ts';
import { isIpv4 } from '../../../base/text/ip.ts';
import type { DnsRecord, DnsReply } from '../../network.ts';
import type { Bytes, Process } from '../../program.ts';
import { askServers, namesToTry, lookUpHost, resolverSettings } from '../../sockets/resolver.ts';
import { reverseName } from './reverse-name.ts';

/** Simplified: without a name it ends at once, and does not ask for names. */
export function* runBindNslookup(process: Process): Task<number> {
  const words = process.argv.slice(1);
  const [name, server] = words.filter((word) => !word.startsWith('-'));
  if (name === undefined) return 0;
  const type = words
    .map((word) => /^-(?:query|querytype|type|q)=(\w+)$/i.exec(word)?.[1]?.toUpperCase())
    .find((each) => each !== undefined);
  const settings = resolverSettings(process);
  const found = server === undefined ? undefined : yield* lookUpHost(process, server);
  if (found?.ok === false) {
    yield* process.print(`nslookup: couldn't get address for '${server}': not found\n`);
    return 1;
  }
  const servers = found === undefined ? settings.servers : [found.address];
  const names = isIpv4(name) ? [reverseName(name)] : namesToTry(name, settings);
  return yield* ask(process, {
    shown: name,
    names,
    types: isIpv4(name) ? ['PTR'] : type === undefined ? ['A', 'AAAA'] : [type],
    servers,
  });
}

interface Question {
  readonly shown: Bytes;
  readonly names: readonly Bytes[];
  readonly types: readonly Bytes[];
  readonly servers: readonly Bytes[];
}

/** The line that the tools of BIND print for each query without an answer. */
export function failedTry({ server, isPortClosed }: DnsReply & { readonly server: Bytes }): Bytes {
  return `;; communications error to ${server}#53: ${isPortClosed === true ? 'connection refused' : 'timed out'}\n`;
}

function* ask(process: Process, { shown, names, types, servers }: Question): Task<number> {
  const [type = 'A', ...others] = types;
  let reply: DnsReply & { readonly server: Bytes } = { code: 'NXDOMAIN', records: [], server: '' };
  let asked = shown;
  for (const name of names) {
    asked = name;
    reply = yield* askServers(process, name, type, servers);
    if (reply.code !== 'NXDOMAIN') break;
  }
  if (reply.code === 'timeout') {
    yield* process.print(`${failedTry(reply).repeat(3)};; no servers could be reached\n\n`);
    return 1;
  }
  const head = type === 'PTR' ? '' : `Server:\t\t${reply.server}\nAddress:\t${reply.server}#53\n\n`;
  if (reply.code !== 'NOERROR') {
    yield* process.print(`${head}** server can't find ${type === 'PTR' ? asked : shown}: ${reply.code}\n\n`);
    return 1;
  }
  const records = [...reply.records];
  for (const other of others)
    records.push(
      ...(yield* askServers(process, asked, other, servers)).records.filter(({ type: kind }) => kind === other),
    );
  const text = records.length === 0 ? `*** Can't find ${shown}: No answer\n` : records.map(recordText).join('');
  yield* process.print(`${head}${text}\n`);
  return Number(records.length === 0);
}

function recordText({ name, type, data }: DnsRecord): Bytes {
  const words: Readonly<Record<string, string>> = {
    CNAME: 'canonical name',
    MX: 'mail exchanger',
    NS: 'nameserver',
    PTR: 'name',
    SRV: 'service',
    TXT: 'text',
  };
  return type === 'A' || type === 'AAAA'
    ? `Name:\t${name}\nAddress: ${data}\n`
    : `${name}\t${words[type] ?? type} = ${data}\n`;
}
