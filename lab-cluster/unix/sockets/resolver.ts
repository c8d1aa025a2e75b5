// Resolves host names as the C library does: /etc/hosts first, then the DNS servers and search list of
// /etc/resolv.conf.
import type { Task } from '../../base/sim/sim.ts';
import { isIpv4 } from '../../base/text/ip.ts';
import type { DnsReply, Purpose } from '../network.ts';
import type { Bytes } from '../open-file.ts';
import type { Process } from '../program.ts';
import { withDeadline } from './deadline.ts';
import { purposeOf } from './descriptors.ts';

export interface ResolverSettings {
  readonly servers: readonly Bytes[];
  readonly search: readonly Bytes[];
  /** A name with fewer dots is tried with the search list first. */
  readonly ndots: number;
}

/** `try-again`: no server answered, or it could not ask others. */
export type Resolved =
  | { readonly ok: true; readonly address: Bytes; readonly name: Bytes }
  | { readonly ok: false; readonly why: 'unknown' | 'try-again' };

export function resolverSettings({ files }: Process): ResolverSettings {
  const found = files.readFile('/etc/resolv.conf');
  const settings = { servers: [] as Bytes[], search: [] as Bytes[], ndots: 1 };
  for (const line of found.ok ? found.value.split('\n') : []) {
    const [keyword, ...values] = line
      .replace(/[#;].*/, '')
      .trim()
      .split(/\s+/);
    if (keyword === 'nameserver') settings.servers.push(...values.slice(0, 1));
    else if (keyword === 'search') settings.search = values;
    else if (keyword === 'options')
      settings.ndots = Number(/(?:^| )ndots:(\d+)/.exec(values.join(' '))?.[1] ?? settings.ndots);
  }
  return { ...settings, servers: settings.servers.length === 0 ? ['127.0.0.1'] : settings.servers };
}

/** The full names to try, in order. */
export function namesToTry(name: Bytes, { search, ndots }: ResolverSettings): readonly Bytes[] {
  if (name.endsWith('.')) return [name.slice(0, -1)];
  const searched = search.map((domain) => `${name}.${domain}`);
  return name.split('.').length > ndots ? [name, ...searched] : [...searched, name];
}

/** Resolves the host of a request. If that fails, observers count a failed request. */
export function* resolveHost(process: Process, host: Bytes, purpose: Purpose = {}): Task<Resolved> {
  const found = yield* lookUpHost(process, host);
  if (found.ok) process.system.network.onResolved?.(host, found.address);
  else process.system.network.onUnresolved?.(host.toLowerCase(), found.why, { ...purposeOf(process), ...purpose });
  return found;
}

/** Undefined if the program gave up after `limitMs`. */
export function* resolveHostWithin(
  process: Process,
  host: Bytes,
  limitMs: number | undefined,
): Task<Resolved | undefined> {
  const found = yield* withDeadline(process.system, limitMs, resolveHost(process, host));
  if (found === undefined) process.system.network.onUnresolved?.(host.toLowerCase(), 'try-again', purposeOf(process));
  return found;
}

/** For programs that want only the address. */
export function* lookUpHost(process: Process, host: Bytes): Task<Resolved> {
  if (isIpv4(host)) return { ok: true, address: host, name: host };
  const name = host.toLowerCase();
  const known = addressInHosts(process, name);
  if (known !== undefined) return { ok: true, address: known, name };
  const settings = resolverSettings(process);
  let why: 'unknown' | 'try-again' = 'unknown';
  for (const each of namesToTry(name, settings)) {
    const reply = yield* askServers(process, each, 'A', settings.servers);
    if (reply.code === 'timeout') return { ok: false, why: 'try-again' };
    if (reply.code === 'SERVFAIL') why = 'try-again';
    const address = reply.records.find(({ type }) => type === 'A')?.data;
    if (address !== undefined) return { ok: true, address, name: each };
  }
  return { ok: false, why };
}

/** Asks one server after the other until one answers. */
export function* askServers(
  process: Process,
  name: Bytes,
  type: Bytes,
  servers: readonly Bytes[],
): Task<DnsReply & { readonly server: Bytes }> {
  let last: DnsReply & { readonly server: Bytes } = { code: 'timeout', records: [], server: servers[0] ?? '' };
  for (const server of servers) {
    last = { ...(yield* process.system.network.lookUp(name, type, server)), server };
    if (last.code !== 'timeout') break;
  }
  return last;
}

function addressInHosts({ files }: Process, name: Bytes): Bytes | undefined {
  const hosts = files.readFile('/etc/hosts');
  for (const line of hosts.ok ? hosts.value.split('\n') : []) {
    const [address = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
    if (isIpv4(address) && names.some((each) => each.toLowerCase() === name)) return address;
  }
  return name === 'localhost' ? '127.0.0.1' : undefined;
}
