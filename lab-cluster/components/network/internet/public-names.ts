// Answers DNS queries for names outside the cluster from the list of sites. All other names do not exist, like misspelt
// ones.
import type { DnsQuery, DnsResponse } from '../dns-records.ts';
import { addressesOf, siteAt } from './sites.ts';
import { isIpv4 } from '../../../base/text/ip.ts';

/** CoreDNS keeps answers for 30 s, and shows at most this number. */
const TTL_SECONDS = 30;
const REVERSE = '.in-addr.arpa';

/** Simplified: sites have only IPv4 addresses. */
export function answerPublicName({ name: asked, type }: DnsQuery): DnsResponse {
  const name = asked.toLowerCase().replace(/\.$/, '');
  const found = name.endsWith(REVERSE) ? namesAt(name) : (addressInName(name) ?? addressesOf(name));
  if (found.length === 0) return { code: 'NXDOMAIN', records: [] };
  const given = name.endsWith(REVERSE) ? 'PTR' : 'A';
  return {
    code: 'NOERROR',
    records: type === given ? found.map((data) => ({ name, type, ttl: TTL_SECONDS, data })) : [],
  };
}

/** `8.8.8.8.in-addr.arpa`: the name of the site with this address. */
function namesAt(name: string): readonly string[] {
  const site = siteAt(name.slice(0, -REVERSE.length).split('.').reverse().join('.'));
  return site === undefined || site.pages.length === 0 ? [] : [`${site.name}.`];
}

/** Public wildcard domains: `shop.10.0.1.1.nip.io` and `shop-10-0-1-1.sslip.io` have the address in their name. */
function addressInName(name: string): readonly string[] | undefined {
  if (/(?:^|\.)(?:localtest|lvh)\.me$/.test(name)) return ['127.0.0.1'];
  const address = /(?:^|[.-])(\d{1,3}([.-])\d{1,3}\2\d{1,3}\2\d{1,3})\.(?:nip|sslip)\.io$/
    .exec(name)?.[1]
    ?.replaceAll('-', '.');
  return address !== undefined && isIpv4(address) ? [address] : undefined;
}
