// Validates IP addresses and ranges as Kubernetes does, and warns about unusual forms.
// Models apimachinery/pkg/util/validation/ip.go.
import {
  type Cidr,
  type Ip,
  isLinkLocalMulticast,
  isLinkLocalUnicast,
  isLoopback,
  isSameIp,
  isUnspecified,
  masked,
  parseCidr,
  parseIp,
  printCidr,
  printIp,
} from '../../../base/text/ip.ts';
import type { Release } from '../releases/release.ts';

const NO_PROBLEMS: readonly string[] = [];
const SOON_INVALID = 'will be considered invalid in a future Kubernetes release';
const NO_IP = ['must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'];
const NO_CIDR = ['must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)'];

/**
 * For old fields. They accept every form that Go can parse, unless the release is strict. `stored` values stay valid.
 */
export function legacyIp(value: string, release: Release, stored?: readonly string[]): readonly string[] {
  if (stored?.includes(value) === true) return NO_PROBLEMS;
  const ip = parseIp(value);
  return ip === undefined ? NO_IP : ifStrict(ambiguityOfIp(value, ip), release);
}

export function legacyCidr(value: string, release: Release, stored?: readonly string[]): readonly string[] {
  const cidr = parseCidr(value);
  const problems = cidr === undefined ? NO_CIDR : ifStrict(ambiguityOfCidr(value, cidr), release);
  // The search comes last, because a NetworkPolicy can have thousands of ranges.
  return problems.length > 0 && stored?.includes(value) === true ? NO_PROBLEMS : problems;
}

function ifStrict(problems: readonly string[] | undefined, release: Release): readonly string[] {
  return problems !== undefined && release.has('StrictIPCIDRValidation') ? problems : NO_PROBLEMS;
}

/** For new fields, which accept only the canonical form. */
export function strictIp(value: string): readonly string[] {
  const ip = parseIp(value);
  return ip === undefined ? NO_IP : (ambiguityOfIp(value, ip) ?? unlessCanonical(value, printIp(ip)));
}

export function strictCidr(value: string): readonly string[] {
  const cidr = parseCidr(value);
  return cidr === undefined ? NO_CIDR : (ambiguityOfCidr(value, cidr) ?? unlessCanonical(value, printCidr(cidr)));
}

function ambiguityOfIp(value: string, ip: Ip): readonly string[] | undefined {
  if (hasLeadingZeros(value)) return ['must not have leading 0s'];
  return isMapped(value, ip) ? ['must not be an IPv4-mapped IPv6 address'] : undefined;
}

function ambiguityOfCidr(value: string, cidr: Cidr): readonly string[] | undefined {
  const [address = '', bits = ''] = value.split('/');
  if (hasLeadingZeros(address) || /^0\d/.test(bits)) return ['must not have leading 0s in IP or prefix length'];
  if (isMapped(address, cidr.ip)) return ['must not have an IPv4-mapped IPv6 address'];
  return isSameIp(masked(cidr), cidr.ip) ? undefined : ['must not have bits set beyond the prefix length'];
}

function unlessCanonical(value: string, canonical: string): readonly string[] {
  return value === canonical ? NO_PROBLEMS : [`must be in canonical form (${JSON.stringify(canonical)})`];
}

/** Rejects unspecified, loopback, link-local and link-local multicast addresses. Models ValidateNonSpecialIP. */
export function specialIp(value: string): readonly string[] {
  const ip = parseIp(value);
  if (ip === undefined) return ['must be a valid IP address'];
  const problems: string[] = [];
  if (isUnspecified(ip)) problems.push(`may not be unspecified (${value})`);
  if (isLoopback(ip)) problems.push('may not be in the loopback range (127.0.0.0/8, ::1/128)');
  if (isLinkLocalUnicast(ip)) problems.push('may not be in the link-local range (169.254.0.0/16, fe80::/10)');
  if (isLinkLocalMulticast(ip)) problems.push('may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)');
  return problems;
}

/** Warns about forms that old fields accept but that are not canonical. Models GetWarningsForIP. */
export function warningsOfIp(field: string, value: string): readonly string[] {
  const ip = parseIp(value);
  if (ip === undefined) return NO_PROBLEMS;
  const canonical = JSON.stringify(printIp(ip));
  const text = JSON.stringify(value);
  if (hasLeadingZeros(value) || isMapped(value, ip))
    return [`${field}: non-standard IP address ${text} ${SOON_INVALID}: use ${canonical}`];
  if (ip.family === 6 && canonical !== text)
    return [`${field}: IPv6 address ${text} should be in RFC 5952 canonical format (${canonical})`];
  return NO_PROBLEMS;
}

/** Models GetWarningsForCIDR. */
export function warningsOfCidr(field: string, value: string): readonly string[] {
  const written = parseCidr(value);
  if (written === undefined) return NO_PROBLEMS;
  const [address = '', bits = ''] = value.split('/');
  // The prefix of an IPv4-mapped range also counts the 96 bits before the IPv4 address.
  const cidr = isMapped(address, written.ip) && written.bits >= 96 ? { ...written, bits: written.bits - 96 } : written;
  const warnings: string[] = [];
  const text = JSON.stringify(value);
  const canonical = JSON.stringify(printCidr(cidr));
  if (!isSameIp(masked(cidr), cidr.ip)) {
    const single = JSON.stringify(`${printIp(cidr.ip)}/${address.includes(':') ? 128 : 32}`);
    warnings.push(`${field}: CIDR value ${text} is ambiguous in this context (should be ${canonical} or ${single}?)`);
  }
  if (hasLeadingZeros(address) || /^0\d/.test(bits) || isMapped(address, cidr.ip)) {
    warnings.push(`${field}: non-standard CIDR value ${text} ${SOON_INVALID}: use ${canonical}`);
  }
  if (warnings.length === 0 && cidr.ip.family === 6 && canonical !== text) {
    warnings.push(`${field}: IPv6 CIDR value ${text} should be in RFC 5952 canonical format (${canonical})`);
  }
  return warnings;
}

export function hasLeadingZeros(text: string): boolean {
  return /(?:^|:)0\d+\.|\.0\d/.test(text);
}

/** Whether the text writes an IPv4 address inside an IPv6 address. */
export function isMapped(text: string, ip: Ip): boolean {
  return ip.family === 4 && text.includes(':');
}

export function warningsOfIps(at: string, addresses: readonly string[]): readonly string[] {
  return addresses.flatMap((address, index) => warningsOfIp(`${at}[${index}]`, address));
}
