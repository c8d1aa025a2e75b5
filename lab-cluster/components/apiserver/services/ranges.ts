// The ranges from which Services get addresses: those of all ready ServiceCIDRs. If none exists, the cluster's default
// range is used.
// Models pkg/registry/core/service/ipallocator/{cidrallocator,ipallocator}.go.
import type { ServiceCIDR } from '../../../api/networking/service-cidr/kind.ts';
import { addressNumber, formatAddress } from '../../../base/sim/address.ts';
import { parseCidr, printCidr } from '../../../base/text/ip.ts';

/** Addresses are numbers here. */
export interface AddressRange {
  readonly text: string;
  /** The network address. Like the broadcast address, it is never allocated. */
  readonly base: number;
  readonly first: number;
  readonly last: number;
  /** Random addresses begin here. Those below are kept for Services that request one, as long as others are free. */
  readonly dynamic: number;
}

const MIN_STATIC = 16;
const MAX_STATIC = 256;
const STATIC_SHARE = 16;
const IPV4_BITS = 32;

export class ServiceRanges {
  readonly #default: AddressRange;
  readonly #byName = new Map<string, ServiceCIDR>();
  #ready: readonly AddressRange[] | undefined;

  /** `text`: the IPv4 range in kube-apiserver's command line. */
  constructor(text: string) {
    this.#default = rangeOf(text) as AddressRange;
  }

  /** The address of the Service `kubernetes`: the first one of the cluster's first range. */
  get ownAddress(): string {
    const [text = ''] = this.#byName.get('kubernetes')?.spec.cidrs ?? [];
    return formatAddress((rangeOf(text) ?? this.#default).first);
  }

  /** Called for every change of a stored ServiceCIDR. */
  observe(now: ServiceCIDR | undefined, before: ServiceCIDR | undefined): void {
    if (before !== undefined) this.#byName.delete(before.metadata.name);
    if (now !== undefined) this.#byName.set(now.metadata.name, now);
    this.#ready = undefined;
  }

  /** The cluster's default range comes first, others are sorted by name. Upstream uses them in any order. */
  get ready(): readonly AddressRange[] {
    if (this.#byName.size === 0) return [this.#default];
    this.#ready ??= this.#collect();
    return this.#ready;
  }

  /** Dry runs use only this range. */
  get primary(): AddressRange {
    return this.ready[0] ?? this.#default;
  }

  #collect(): readonly AddressRange[] {
    const texts = [...this.#byName.keys()].sort().flatMap((name) => {
      const range = this.#byName.get(name) as ServiceCIDR;
      return isReady(range) ? (range.spec.cidrs ?? []) : [];
    });
    const defaultRange = texts.filter((text) => text === this.#default.text);
    return [...new Set([...defaultRange, ...texts])].flatMap((text) => rangeOf(text) ?? []);
  }
}

/** Without a Ready condition a range counts as ready. */
function isReady({ metadata, status }: ServiceCIDR): boolean {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  return metadata.deletionTimestamp === undefined && (ready === undefined || ready.status === 'True');
}

/** Undefined if the text is not an IPv4 range, because the cluster has only IPv4. */
function rangeOf(text: string): AddressRange | undefined {
  const cidr = parseCidr(text);
  if (cidr?.ip.family !== 4) return undefined;
  const size = 2 ** (IPV4_BITS - cidr.bits);
  const base = Math.floor(addressNumber(cidr.ip.bytes) / size) * size;
  const hosts = Math.max(0, size - 2);
  const reserved =
    hosts < MIN_STATIC ? 0 : Math.min(MAX_STATIC, Math.max(MIN_STATIC, Math.floor(hosts / STATIC_SHARE)));
  return { text: printCidr(cidr), base, first: base + 1, last: base + size - 2, dynamic: base + 1 + reserved };
}

export function contains({ base, last }: AddressRange, address: number): boolean {
  return address >= base && address <= last + 1;
}
