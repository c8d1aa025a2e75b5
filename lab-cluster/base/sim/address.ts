// Converts IPv4 addresses and ranges to numbers and compares them, for routing and packet rules. It allocates no
// addresses.
import { parseIpv4 } from '../text/ip.ts';
import { remembered } from '../text/remembered.ts';

/** `10.0.0.11` as an unsigned 32-bit number; undefined when it is not an IPv4 address. */
export function parseAddress(text: string): number | undefined {
  const bytes = parseIpv4(text);
  return bytes === undefined ? undefined : addressNumber(bytes);
}

export function addressNumber(bytes: readonly number[]): number {
  return bytes.reduce((sum, byte) => sum * 256 + byte, 0);
}

export function formatAddress(value: number): string {
  return [value >>> 24, (value >>> 16) & 255, (value >>> 8) & 255, value & 255].join('.');
}

/** A range of addresses: the first address, and the number of addresses. */
export interface AddressRange {
  readonly first: number;
  readonly size: number;
}

/** Parses `10.244.1.0/24`, or a single address as a range of one. Undefined for any other text. */
export function parseRange(text: string): AddressRange | undefined {
  const [base = '', bits] = text.split('/');
  const value = parseAddress(base);
  const length = bits === undefined ? 32 : Number(bits);
  if (value === undefined || bits === '' || !Number.isInteger(length) || length < 0 || length > 32) return undefined;
  const size = 2 ** (32 - length);
  return { first: value - (value % size), size };
}

const MAX_KNOWN_RANGES = 4096;
/** Each packet is compared with the ranges of many rules. */
const knownRange = remembered(parseRange, MAX_KNOWN_RANGES);

/** Whether `address` is in the range `cidr`. False when one of the two cannot be parsed. */
export function isInRange(address: string, cidr: string): boolean {
  const value = address.includes('/') ? undefined : knownRange(address)?.first;
  const range = knownRange(cidr);
  return value !== undefined && range !== undefined && value >= range.first && value < range.first + range.size;
}
