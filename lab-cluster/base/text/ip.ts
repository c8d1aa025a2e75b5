// Parses, prints and classifies IP addresses and ranges as Go does. Models net and k8s.io/utils/net.

export interface Ip {
  readonly family: 4 | 6;
  /** 4 or 16 numbers, most significant first. Like in Go, an IPv4 address inside an IPv6 address is an IPv4 address. */
  readonly bytes: readonly number[];
}

export interface Cidr {
  readonly ip: Ip;
  readonly bits: number;
}

const MAPPED_PREFIX = [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255];

/** Ignores leading zeros, as older versions of Go did. */
export function parseIp(text: string): Ip | undefined {
  if (!text.includes(':')) {
    const bytes = parseIpv4(text);
    return bytes === undefined ? undefined : { family: 4, bytes };
  }
  const bytes = parseGroups(text);
  if (bytes === undefined) return undefined;
  return MAPPED_PREFIX.every((byte, index) => bytes[index] === byte)
    ? { family: 4, bytes: bytes.slice(12) }
    : { family: 6, bytes };
}

export function parseCidr(text: string): Cidr | undefined {
  const [address = '', bits = '', ...rest] = text.split('/');
  if (rest.length > 0 || !/^\d{1,3}$/.test(bits)) return undefined;
  const ip = parseIp(address);
  if (ip === undefined) return undefined;
  const longest = address.includes(':') ? 128 : 32;
  if (Number(bits) > longest) return undefined;
  return { ip, bits: Number(bits) };
}

/** Prints the address like Go: without leading zeros, and with `::` for the longest run of zero groups. */
export function printIp({ family, bytes }: Ip): string {
  if (family === 4) return bytes.join('.');
  const groups: number[] = [];
  for (let index = 0; index < 16; index += 2) groups.push(((bytes[index] ?? 0) << 8) | (bytes[index + 1] ?? 0));
  let start = -1;
  let length = 1;
  for (let from = 0; from < groups.length; from++) {
    let to = from;
    while (to < groups.length && groups[to] === 0) to++;
    if (to - from > length) {
      start = from;
      length = to - from;
    }
    if (to > from) from = to;
  }
  const hex = (part: readonly number[]): string => part.map((group) => group.toString(16)).join(':');
  return start < 0 ? hex(groups) : `${hex(groups.slice(0, start))}::${hex(groups.slice(start + length))}`;
}

/** Prints the range with zeros beyond the prefix. */
export function printCidr(cidr: Cidr): string {
  return `${printIp(masked(cidr))}/${cidr.bits}`;
}

export function cidrContains(range: Cidr, ip: Ip): boolean {
  if (range.ip.family !== ip.family) return false;
  const inside = masked({ ip, bits: range.bits }).bytes;
  return masked(range).bytes.every((byte, index) => byte === inside[index]);
}

export function isSameIp(one: Ip, other: Ip): boolean {
  return one.family === other.family && one.bytes.every((byte, index) => byte === other.bytes[index]);
}

/** The first address of the range. */
export function masked({ ip, bits }: Cidr): Ip {
  const bytes = ip.bytes.map((byte, index) => {
    const kept = Math.max(0, Math.min(8, bits - index * 8));
    return byte & (0xff00 >> kept) & 0xff;
  });
  return { family: ip.family, bytes };
}

export function isUnspecified({ bytes }: Ip): boolean {
  return bytes.every((byte) => byte === 0);
}

export function isLoopback({ family, bytes }: Ip): boolean {
  return family === 4 ? bytes[0] === 127 : bytes.every((byte, index) => byte === (index === 15 ? 1 : 0));
}

export function isLinkLocalUnicast({ family, bytes: [first, second = 0] }: Ip): boolean {
  return family === 4 ? first === 169 && second === 254 : first === 0xfe && (second & 0xc0) === 0x80;
}

export function isLinkLocalMulticast({ family, bytes: [first, second = 0, third] }: Ip): boolean {
  return family === 4 ? first === 224 && second === 0 && third === 0 : first === 0xff && (second & 0x0f) === 0x02;
}

/** As in Go, private addresses count as global. */
export function isGlobalUnicast(ip: Ip): boolean {
  const [first = 0] = ip.bytes;
  const isForMany = ip.family === 4 ? first >> 4 === 14 || ip.bytes.every((byte) => byte === 255) : first === 0xff;
  return !isForMany && !isUnspecified(ip) && !isLoopback(ip) && !isLinkLocalUnicast(ip);
}

export function isIpv4(text: string): boolean {
  return parseIpv4(text) !== undefined;
}

/** The four bytes of `10.0.0.11`. Ignores leading zeros. */
export function parseIpv4(text: string): readonly number[] | undefined {
  const parts = /^(\d+)\.(\d+)\.(\d+)\.(\d+)$/.exec(text);
  if (parts === null) return undefined;
  const octets = [Number(parts[1]), Number(parts[2]), Number(parts[3]), Number(parts[4])];
  return octets.every((octet) => octet <= 255) ? octets : undefined;
}

function parseGroups(text: string): readonly number[] | undefined {
  const halves = text.split('::');
  // An IPv4 address may stand only at the end.
  if (halves.length > 2 || text.includes(':::') || text.slice(0, text.lastIndexOf(':')).includes('.')) return undefined;
  const [left, right] = halves.map((half) => (half === '' ? [] : half.split(':')));
  const head = bytesOf(left ?? []);
  const tail = bytesOf(right ?? []);
  if (head === undefined || tail === undefined) return undefined;
  const given = head.length + tail.length;
  if (halves.length === 1) return given === 16 ? head : undefined;
  return given > 14 ? undefined : [...head, ...new Array<number>(16 - given).fill(0), ...tail];
}

function bytesOf(groups: readonly string[]): readonly number[] | undefined {
  const bytes: number[] = [];
  for (const group of groups) {
    if (group.includes('.')) {
      const quad = parseIpv4(group);
      if (quad === undefined) return undefined;
      bytes.push(...quad);
    } else if (/^[0-9a-fA-F]{1,4}$/.test(group)) {
      const value = Number.parseInt(group, 16);
      bytes.push(value >> 8, value & 0xff);
    } else return undefined;
  }
  return bytes;
}
