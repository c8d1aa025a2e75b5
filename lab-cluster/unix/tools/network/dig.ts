// dig and host: ask a DNS server, and print its answer in full or in words.
import type { Task } from '../../../base/sim/sim.ts';
import { isIpv4 } from '../../../base/text/ip.ts';
import type { DnsRecord, DnsReply } from '../../network.ts';
import type { Bytes, Process } from '../../program.ts';
import { askServers, namesToTry, lookUpHost, resolverSettings } from '../../sockets/resolver.ts';
import { unsimulatedOption } from '../../text/options.ts';
import { defineTool } from '../../tool.ts';
import { failedTry } from './bind-nslookup.ts';
import { reverseName } from './reverse-name.ts';
import { noteOnUnlisted } from '../../unsimulated.ts';

const TYPES = /^(?:A|AAAA|ANY|CNAME|MX|NS|PTR|SOA|SRV|TXT)$/i;

interface DigRequest {
  readonly name: Bytes;
  readonly type: Bytes;
  readonly server: Bytes | undefined;
  readonly flags: ReadonlySet<Bytes>;
}

export const dig = defineTool({
  names: ['dig'],
  folder: '/usr/bin',
  *run(process) {
    const { name, type, server, flags } = parseDig(process.argv.slice(1));
    if (process.argv.includes('+trace')) throw unsimulatedOption('+trace');
    const unread = [...flags].find(
      (flag) => !/^(?:answer|noall|(?:no)?search|short|(?:retry|time|timeout|tries)=\d+)$/.test(flag),
    );
    if (unread !== undefined) yield* process.complain(noteOnUnlisted('dig', `+${unread}`));
    const settings = resolverSettings(process);
    const found = server === undefined ? undefined : yield* lookUpHost(process, server);
    if (found?.ok === false) {
      yield* process.complain(`dig: couldn't get address for '${server}': not found\n`);
      return 10;
    }
    const servers = found === undefined ? settings.servers : [found.address];
    const names = flags.has('search') ? namesToTry(name, settings) : [name.replace(/\.$/, '') || '.'];
    const startUs = process.system.clock.nowUs;
    let asked = names[0] ?? name;
    let reply = yield* askServers(process, asked, type, servers);
    for (const next of names.slice(1)) {
      if (reply.records.length > 0 || reply.code === 'timeout') break;
      asked = next;
      reply = yield* askServers(process, asked, type, servers);
    }
    if (reply.code === 'timeout') {
      const banner = flags.has('short')
        ? ''
        : `\n; <<>> DiG 9.18.28 <<>> ${process.argv.slice(1).join(' ')}\n;; global options: +cmd\n`;
      yield* process.print(`${failedTry(reply).repeat(triesOf(flags))}${banner};; no servers could be reached\n`);
      return 9;
    }
    const ms = Math.round((process.system.clock.nowUs - startUs) / 1000);
    yield* process.print(
      flags.has('short')
        ? reply.records.map(({ data }) => `${data}\n`).join('')
        : fullAnswer(process, { asked, type, reply, flags, ms }),
    );
    return 0;
  },
});

function triesOf(flags: ReadonlySet<Bytes>): number {
  const [, name, count = '3'] = /\b(tries|retry)=(\d{1,2})\b/.exec([...flags].join(' ')) ?? [];
  return Math.max(1, Number(count) + Number(name === 'retry'));
}

function parseDig(words: readonly Bytes[]): DigRequest {
  let name = '.';
  let type = 'A';
  let server: Bytes | undefined;
  const flags = new Set<Bytes>();
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? '';
    if (word.startsWith('@')) server = word.slice(1);
    else if (word.startsWith('+')) flags.add(word.slice(1));
    else if (word === '-x') {
      name = reverseName(words[++at] ?? '');
      type = 'PTR';
    } else if (word === '-t') type = (words[++at] ?? '').toUpperCase();
    else if (TYPES.test(word)) type = word.toUpperCase();
    else if (!word.startsWith('-') && word !== 'IN') name = word;
  }
  return { name, type, server, flags };
}

interface Answered {
  readonly asked: Bytes;
  readonly type: Bytes;
  readonly reply: DnsReply & { readonly server: Bytes };
  readonly flags: ReadonlySet<Bytes>;
  readonly ms: number;
}

function fullAnswer({ argv, system }: Process, { asked, type, reply, flags, ms }: Answered): Bytes {
  const { code, records, server } = reply;
  const lines = records
    .map(({ name, type: kind, ttl, data }) => inColumns([`${name}.`, String(ttl), 'IN', kind, data], [24, 32, 40, 48]))
    .join('');
  if (flags.has('noall')) return lines;
  const date = new Date(system.clock.calendar.dateUs(system.clock.nowUs) / 1000).toUTCString();
  const [, day, month, year, time] = date.split(' ');
  return [
    `\n; <<>> DiG 9.18.28 <<>> ${argv.slice(1).join(' ')}\n;; global options: +cmd\n;; Got answer:\n`,
    `;; ->>HEADER<<- opcode: QUERY, status: ${code}, id: ${system.rng.below(65_536)}\n`,
    `;; flags: qr aa rd; QUERY: 1, ANSWER: ${records.length}, AUTHORITY: 0, ADDITIONAL: 1\n;; WARNING: recursion requested but not available\n\n`,
    `;; OPT PSEUDOSECTION:\n; EDNS: version: 0, flags:; udp: 1232\n;; QUESTION SECTION:\n;${inColumns([`${asked}.`, 'IN', type], [32, 40])}\n`,
    records.length === 0 ? '' : `;; ANSWER SECTION:\n${lines}\n`,
    `;; Query time: ${ms} msec\n;; SERVER: ${server}#53(${server}) (UDP)\n`,
    `;; WHEN: ${date.slice(0, 3)} ${month} ${day} ${time} UTC ${year}\n;; MSG SIZE  rcvd: ${40 + asked.length + records.length * 40}\n\n`,
  ].join('');
}

/** Moves each word to its column with tabs, or by one space if the line is already there. */
function inColumns([first = '', ...words]: readonly Bytes[], columns: readonly number[]): Bytes {
  let line = first;
  let at = first.length;
  for (const [index, word] of words.entries()) {
    const to = Math.max(columns[index] ?? 0, at + 1);
    const tabs = Math.floor(to / 8) - Math.floor(at / 8);
    const spaces = tabs > 0 ? to % 8 : to - at;
    line += '\t'.repeat(tabs) + ' '.repeat(spaces) + word;
    at = to + word.length;
  }
  return `${line}\n`;
}

export const host = defineTool({
  names: ['host'],
  folder: '/usr/bin',
  *run(process) {
    const typeAt = process.argv.indexOf('-t');
    const type = typeAt < 0 ? undefined : process.argv[typeAt + 1]?.toUpperCase();
    const [name, server] = process.argv
      .slice(1)
      .filter((word, index) => !word.startsWith('-') && (typeAt < 0 || index !== typeAt));
    if (name === undefined) {
      yield* process.complain('Usage: host [-t type] {name|address} [server]\n');
      return 1;
    }
    const settings = resolverSettings(process);
    const servers = server === undefined ? settings.servers : [server];
    const names = isIpv4(name) ? [reverseName(name)] : namesToTry(name, settings);
    return yield* describeHost(process, name, { names, type: type ?? (isIpv4(name) ? 'PTR' : 'A'), servers });
  },
});

function* describeHost(
  process: Process,
  shown: Bytes,
  {
    names,
    type,
    servers,
  }: { readonly names: readonly Bytes[]; readonly type: Bytes; readonly servers: readonly Bytes[] },
): Task<number> {
  let code: DnsReply['code'] = 'NXDOMAIN';
  for (const name of names) {
    const reply = yield* askServers(process, name, type, servers);
    code = reply.code;
    if (code === 'timeout') {
      yield* process.print(`${failedTry(reply).repeat(2)};; no servers could be reached\n`);
      return 1;
    }
    if (reply.records.length > 0) {
      yield* process.print(reply.records.map(hostLine).join(''));
      return 0;
    }
  }
  yield* process.print(
    code === 'NOERROR'
      ? `${shown} has no ${type} record\n`
      : `Host ${shown} not found: ${code === 'NXDOMAIN' ? '3(NXDOMAIN)' : '2(SERVFAIL)'}\n`,
  );
  return 1;
}

function hostLine({ name, type, data }: DnsRecord): Bytes {
  const words: Readonly<Record<string, string>> = {
    A: 'has address',
    CNAME: 'is an alias for',
    PTR: 'domain name pointer',
    SRV: 'has SRV record',
    TXT: 'descriptive text',
  };
  return `${name} ${words[type] ?? `has ${type} record`} ${data}\n`;
}
