// Answers DNS queries for names outside the cluster from the list of sites. All other names do not exist, like misspelt ones.
import type { DnsQuery, DnsResponse } from '../dns-records.ts';
import { addressesOf, siteAt } from './sites.ts';

/** CoreDNS keeps answers for 30 s, and shows at most this number. */
const TTL_SECONDS = 30;
const REVERSE = '.in-addr.arpa';

/** Simplified: sites have only IPv4 addresses. */
export function answerPublicName({ name: asked, type }: DnsQuery): DnsResponse {
  const name = asked.toLowerCase().replace(/\.$/, '');
  const found = name.endsWith(REVERSE) ? namesAt(name) : addressesOf(name);
  if (found.length === 0) return { code: 'NXDOMAIN', records: [] };
  const given = name.endsWith(REVERSE) ? 'PTR' : 'A';
  return { code: 'NOERROR', records: type === given ? found.map((data) => ({ name, type, ttl: TTL_SECONDS, data })) : [] };
}

/** `8.8.8.8.in-addr.arpa`: the name of the site with this address. */
function namesAt(name: string): readonly string[] {
  const site = siteAt(name.slice(0, -REVERSE.length).split('.').reverse().join('.'));
  return site === undefined || site.pages.length === 0 ? [] : [`${site.name}.`];
}
