// Says which hosts and addresses are not on the public internet. The ranges follow IANA's registries of special-purpose
// addresses.
import { cidrContains, type Ip, isSameIp, parseCidr, parseIp } from '../../base/text/ip.ts';

const NOT_PUBLIC = [
  '0.0.0.0/8',
  '10.0.0.0/8',
  '100.64.0.0/10',
  '127.0.0.0/8',
  // Azure's machines reach their platform here.
  '168.63.129.16/32',
  '169.254.0.0/16',
  '172.16.0.0/12',
  '192.0.0.0/24',
  '192.168.0.0/16',
  '198.18.0.0/15',
  '224.0.0.0/3',
  // Teredo and 6to4 can wrap any IPv4 address.
  '2001::/23',
  '2002::/16',
];
/** Proxies such as Clash and sing-box answer every name with an address from these ranges. */
const FAKE_RANGES = ['198.18.0.0/15', 'fc00::/18'];
const GLOBAL_IPV6 = '2000::/3';
const NAT64 = '64:ff9b::/96';
const LOCAL_NAME = /^[^.]*$|\.(?:localhost|localdomain|local|internal|intranet|lan|corp|home|home\.arpa|svc)$/;
/**
 * Only GitHub, Google or the Kubernetes project sets the addresses of these names. The author of a file there cannot.
 */
const WELL_KNOWN =
  /^(?:(?:raw|gist)\.githubusercontent\.com|(?:api\.)?github\.com|[^.]+\.github\.io|(?:dl\.)?k8s\.io|kubernetes\.io|storage\.googleapis\.com)$/;

/** Without brackets and final dots. `URL` has already turned forms such as 0x7f.1 into the usual one. */
export function hostOf({ hostname }: URL): string {
  return hostname.replace(/^\[|\]$|\.+$/g, '');
}

/** `host`: a name or an address. An address that cannot be read, such as one with a zone, counts as private. */
export function isPrivate(host: string): boolean {
  const ip = parseIp(host);
  return ip === undefined ? host.includes(':') || LOCAL_NAME.test(host) : isPrivateIp(ip);
}

/**
 * A browser hides the addresses of a name. So it must not contact a name that a stranger could point at a private
 * address.
 */
export function isUnsafeInBrowser(host: string, privateAddresses: readonly string[]): boolean {
  return (
    parseIp(host) === undefined && !WELL_KNOWN.test(host) && !privateAddresses.some((entry) => coversHost(entry, host))
  );
}

export function fakeRangesOf(addresses: readonly string[]): readonly string[] {
  return FAKE_RANGES.filter((range) => addresses.some((address) => coversHost(range, address)));
}

/** `entry`: a name, an address or a CIDR range. */
export function coversHost(entry: string, host: string): boolean {
  const [ip, named] = [parseIp(host), parseIp(entry.replace(/^\[|\]$/g, ''))];
  if (ip === undefined) return entry.toLowerCase() === host;
  return named === undefined ? isInRange(entry, ip) : isSameIp(named, ip);
}

function isPrivateIp(ip: Ip): boolean {
  if (isInRange(NAT64, ip)) return isPrivateIp({ family: 4, bytes: ip.bytes.slice(12) });
  return (ip.family === 6 && !isInRange(GLOBAL_IPV6, ip)) || NOT_PUBLIC.some((range) => isInRange(range, ip));
}

function isInRange(text: string, ip: Ip): boolean {
  const range = parseCidr(text);
  return range !== undefined && cidrContains(range, ip);
}
