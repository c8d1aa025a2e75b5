// The sites of the simulated internet: a few names and addresses that courses ask for. Nothing here reaches the real
// internet.
import type { PacketProtocol } from '../../../base/sim/netfilter.ts';

type SiteService = 'http' | 'https' | 'dns';

export interface Site {
  readonly name: string;
  /** The real one where people know it. All others are in 192.0.2.0/24, which is reserved for documentation. */
  readonly address: string;
  readonly services: readonly SiteService[];
  /** Where the site sends its visitors instead of answering, by the scheme of the request. */
  readonly movedTo?: { readonly http?: string; readonly https?: string };
  /** The paths that it has. */
  readonly pages: readonly string[];
}

/** The DNS server in /etc/resolv.conf of every node. */
export const MACHINE_DNS = '192.0.2.53';

const website = (name: string, address: string, movedTo: Site['movedTo'] = {}, pages = ['/']): Site => ({
  name,
  address,
  services: ['http', 'https'],
  movedTo,
  pages,
});
/** Its web pages need HTTPS. */
const nameServer = (name: string, address: string): Site => ({
  name,
  address,
  services: ['dns', 'https'],
  pages: ['/'],
});
const onlyHttps = (name: string): Site['movedTo'] => ({ http: `https://${name}` });
const elsewhere = (name: string): Site['movedTo'] => ({ http: `https://${name}`, https: `https://${name}` });

const sites: readonly Site[] = [
  website('example.com', '192.0.2.100'),
  website('www.example.com', '192.0.2.101'),
  website('example.org', '192.0.2.102'),
  website('example.net', '192.0.2.103'),
  website('google.com', '192.0.2.104', { http: 'http://www.google.com', https: 'https://www.google.com' }),
  website('www.google.com', '192.0.2.105'),
  website('kubernetes.io', '192.0.2.106', onlyHttps('kubernetes.io')),
  website('www.kubernetes.io', '192.0.2.107', elsewhere('kubernetes.io')),
  website('github.com', '192.0.2.108', onlyHttps('github.com')),
  website('info.cern.ch', '192.0.2.109'),
  website('neverssl.com', '192.0.2.110', {}, ['/', '/online', '/online/']),
  website('wikipedia.org', '192.0.2.111', elsewhere('www.wikipedia.org')),
  website('www.wikipedia.org', '192.0.2.112', onlyHttps('www.wikipedia.org')),
  website('raw.githubusercontent.com', '192.0.2.113', onlyHttps('raw.githubusercontent.com')),
  website('docs.projectcalico.org', '192.0.2.114', onlyHttps('docs.projectcalico.org')),
  website('projectcalico.docs.tigera.io', '192.0.2.115', onlyHttps('projectcalico.docs.tigera.io')),
  website('kubelab.example', '192.0.2.116', onlyHttps('kubelab.example')),
  website('pkgs.k8s.io', '192.0.2.150'),
  website('download.docker.com', '192.0.2.151'),
  nameServer('dns.google', '8.8.8.8'),
  nameServer('dns.google', '8.8.4.4'),
  nameServer('one.one.one.one', '1.1.1.1'),
  nameServer('one.one.one.one', '1.0.0.1'),
  nameServer('dns9.quad9.net', '9.9.9.9'),
  { name: 'the machines’ DNS server', address: MACHINE_DNS, services: ['dns'], pages: [] },
];

const byAddress = new Map(sites.map((site) => [site.address, site]));

export const nameServers: readonly Site[] = sites.filter(({ services }) => services.includes('dns'));

export function siteAt(address: string): Site | undefined {
  return byAddress.get(address);
}

export function hasService({ services }: Site, protocol: PacketProtocol, port: number): boolean {
  if (protocol === 'icmp') return true;
  if (port === 53) return services.includes('dns');
  return (
    protocol === 'tcp' && ((port === 80 && services.includes('http')) || (port === 443 && services.includes('https')))
  );
}

export function addressesOf(name: string): readonly string[] {
  return sites.filter((site) => site.name === name).map(({ address }) => address);
}
