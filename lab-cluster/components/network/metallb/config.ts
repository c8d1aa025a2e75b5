// Reads MetalLB's configuration from the text of its ConfigMap: the address pools, and the routers to which it speaks
// BGP.
// Models internal/config/config.go of MetalLB 0.12, the last version that is configured without custom resources.
// Simplified: only IPv4, and no BFD, communities or node selectors.
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { type AddressRange, formatAddress, parseRange } from '../../../base/sim/address.ts';

export interface Pool {
  readonly name: string;
  readonly protocol: 'layer2' | 'bgp';
  /** First and last address of each range. */
  readonly ranges: readonly (readonly [first: number, last: number])[];
  /** Otherwise only Services that name the pool get its addresses. */
  readonly isAutomatic: boolean;
  /** Leaves out addresses that end in .0 or .255. */
  readonly avoidsBuggyIps: boolean;
  /** The nodes that may announce its addresses. Absent: all. */
  readonly nodes?: readonly string[];
  /** Those of `nodes` that have none of the interfaces that their advertisements name. */
  readonly nodesWithoutInterface?: readonly string[];
  /** Reserves the pool for some Services. A lower priority wins. */
  readonly allocation?: {
    readonly priority?: number;
    readonly namespaces?: readonly string[];
    readonly serviceSelectors?: readonly LabelSelector[];
  };
}

export interface Peer {
  readonly address: string;
  readonly port: number;
  readonly asn: number;
  readonly myAsn: number;
  readonly holdSeconds: number;
}

export interface MetalLbConfig {
  readonly pools: readonly Pool[];
  readonly peers: readonly Peer[];
  /** The nodes whose label excludes them from all announcements. */
  readonly excludedNodes?: readonly string[];
}

export type Parsed<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly problem: string };
type Fields = Readonly<Record<string, unknown>>;

const FIELDS = {
  file: ['peers', 'address-pools', 'bgp-communities', 'bfd-profiles'],
  pool: ['name', 'protocol', 'addresses', 'auto-assign', 'avoid-buggy-ips', 'bgp-advertisements'],
  peer: [
    'my-asn',
    'peer-asn',
    'peer-address',
    'peer-port',
    'source-address',
    'hold-time',
    'keepalive-time',
    'router-id',
  ].concat(['node-selectors', 'password', 'bfd-profile', 'ebgp-multihop']),
} as const;

const BGP_PORT = 179;
const HOLD_SECONDS = 90;

/** An error ends the parsing. It is caught where the parsing began. */
class ConfigProblem extends Error {}

export function parseConfig(text: string): Parsed<MetalLbConfig> {
  const read = readYaml(text);
  if (!read.ok) return { ok: false, problem: `could not parse config: yaml: ${read.problem}` };
  return parsedBy(() => {
    const file = fieldsOf(read.value ?? {}, FIELDS.file);
    const peers = listOf(file['peers']).map((peer, index) =>
      at(`parsing peer #${index + 1}`, () => parsePeer(fieldsOf(peer, FIELDS.peer))),
    );
    const pools = listOf(file['address-pools']).map((pool, index) =>
      at(`parsing address pool #${index + 1}`, () => parsePool(fieldsOf(pool, FIELDS.pool))),
    );
    checkOverlaps(pools);
    return { pools, peers };
  });
}

export function parsedBy(parse: () => MetalLbConfig): Parsed<MetalLbConfig> {
  try {
    return { ok: true, value: parse() };
  } catch (error) {
    if (error instanceof ConfigProblem) return { ok: false, problem: error.message };
    throw error;
  }
}

function at<T>(place: string, parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    throw error instanceof ConfigProblem ? new ConfigProblem(`${place}: ${error.message}`) : error;
  }
}

function fieldsOf(value: unknown, known: readonly string[]): Fields {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw new ConfigProblem('could not parse config: not a map');
  const unknown = Object.keys(value).find((name) => !known.includes(name));
  if (unknown !== undefined) throw new ConfigProblem(`could not parse config: field ${unknown} not found`);
  return value as Fields;
}

function listOf(value: unknown): readonly unknown[] {
  if (value === undefined || value === null) return [];
  if (!Array.isArray(value)) throw new ConfigProblem('could not parse config: not a list');
  return value;
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : typeof value === 'number' ? `${value}` : '';
}

export function parsePeer(fields: Fields): Peer {
  const [myAsn, asn] = [Number(fields['my-asn'] ?? 0), Number(fields['peer-asn'] ?? 0)];
  if (!(myAsn > 0)) throw new ConfigProblem('missing local ASN');
  if (!(asn > 0)) throw new ConfigProblem('missing peer ASN');
  const address = textOf(fields['peer-address']);
  if (address.includes('/') || parseRange(address) === undefined)
    throw new ConfigProblem(`invalid peer IP "${address}"`);
  return {
    address,
    port: Number(fields['peer-port'] ?? BGP_PORT),
    asn,
    myAsn,
    holdSeconds: holdSecondsOf(fields['hold-time']),
  };
}

function holdSecondsOf(value: unknown): number {
  if (value === undefined) return HOLD_SECONDS;
  const [, minutes = '0', seconds = '0'] = /^(?:(\d+)m)?(?:(\d+)s)?$/.exec(textOf(value)) ?? [];
  const total = Number(minutes) * 60 + Number(seconds);
  if (total < 3) throw new ConfigProblem(`invalid hold time "${textOf(value)}": must be 0 or >=3s`);
  return total;
}

function parsePool(fields: Fields): Pool {
  const name = textOf(fields['name']);
  const protocol = fields['protocol'];
  if (name === '') throw new ConfigProblem('missing pool name');
  if (protocol === undefined) throw new ConfigProblem('address pool is missing the protocol field');
  if (protocol !== 'layer2' && protocol !== 'bgp') throw new ConfigProblem(`unknown protocol "${textOf(protocol)}"`);
  const addresses = listOf(fields['addresses']).map(textOf);
  if (addresses.length === 0) throw new ConfigProblem('pool has no prefixes defined');
  if (protocol === 'layer2' && listOf(fields['bgp-advertisements']).length > 0)
    throw new ConfigProblem('cannot have bgp-advertisements configuration element in a layer2 address pool');
  return {
    name,
    protocol,
    ranges: addresses.map((range) => rangeOf(range, name)),
    isAutomatic: fields['auto-assign'] !== false,
    avoidsBuggyIps: fields['avoid-buggy-ips'] === true,
  };
}

/** `10.0.250.0/28`, or `10.0.250.10-10.0.250.20`. */
export function rangeOf(text: string, pool: string): readonly [number, number] {
  const [from = '', to] = text.split('-').map((part) => part.trim());
  const [first, last] = [parseRange(from), parseRange(to ?? from)];
  const isValid =
    first !== undefined && last !== undefined && last.first >= first.first && (to === undefined) === from.includes('/');
  if (!isValid) throw new ConfigProblem(`invalid CIDR "${text}" in pool "${pool}": invalid CIDR "${text}"`);
  return [first.first, to === undefined ? first.first + first.size - 1 : last.first];
}

export function poolOf(pools: readonly Pool[], ip: string): Pool | undefined {
  const value = parseRange(ip)?.first ?? -1;
  return pools.find(({ ranges }) => ranges.some(([first, last]) => value >= first && value <= last));
}

export function checkOverlaps(pools: readonly Pool[]): void {
  const names = new Set<string>();
  const seen: AddressRange[] = [];
  for (const { name, ranges } of pools) {
    if (names.has(name)) throw new ConfigProblem(`duplicate definition of pool "${name}"`);
    names.add(name);
    for (const block of ranges.flatMap(blocksOf)) {
      const other = seen.find(({ first, size }) => block.first < first + size && first < block.first + block.size);
      if (other !== undefined)
        throw new ConfigProblem(
          `CIDR "${cidrOf(block)}" in pool "${name}" overlaps with already defined CIDR "${cidrOf(other)}"`,
        );
      seen.push(block);
    }
  }
}

/** MetalLB splits a range into the fewest CIDR blocks, and its messages name those. */
function blocksOf([from, last]: readonly [number, number]): readonly AddressRange[] {
  const blocks: AddressRange[] = [];
  for (let first = from; first <= last;) {
    let size = 1;
    while (first % (size * 2) === 0 && first + size * 2 - 1 <= last) size *= 2;
    blocks.push({ first, size });
    first += size;
  }
  return blocks;
}

function cidrOf({ first, size }: AddressRange): string {
  return `${formatAddress(first)}/${32 - Math.log2(size)}`;
}
