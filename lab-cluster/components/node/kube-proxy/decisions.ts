// What one sync of kube-proxy changed, and the chain of a Service before and after it.
import type { Chain } from '../../../base/sim/netfilter.ts';
import type { SpanEnd } from '../../../base/sim/sim.ts';
import type { ProxyRuleset } from './proxy-ruleset.ts';
import type { ServiceBlock } from './service-block.ts';
import { defineDecision, type Words } from '../../../base/sim/decision.ts';
import { counted } from '../../../base/text/phrases.ts';
import { NftablesRuleset } from './nftables-rules.ts';
import type { ProxySettings } from './proxy-mode.ts';

/** Lists longer than this become a count. */
const MAX_NAMES = 3;

/**
 * The rules of one Service around a sync. All nodes share the blocks, and the chains are computed when they are read.
 */
export class ServiceChange {
  readonly kind = 'service-chain';
  /** `namespace/name` */
  readonly service: string;
  readonly old: ServiceBlock | undefined;
  readonly next: ServiceBlock | undefined;
  readonly #settings: ProxySettings;

  constructor(service: string, settings: ProxySettings, old: ServiceBlock | undefined, next: ServiceBlock | undefined) {
    this.service = service;
    this.old = old;
    this.next = next;
    this.#settings = settings;
  }

  get before(): Chain | undefined {
    return this.#chainOf(this.old);
  }

  get after(): Chain | undefined {
    return this.#chainOf(this.next);
  }

  /** Set for IPVS. Then only the endpoints of the chains count. */
  get scheduler(): string | undefined {
    return this.#settings.mode === 'ipvs' ? this.#settings.scheduler || 'rr' : undefined;
  }

  /** `idle`: only the state of an endpoint has changed, and traffic takes the same ways. */
  get effect(): 'removed' | 'fewer' | 'idle' | 'other' {
    const { old, next } = this;
    if (next === undefined) return 'removed';
    if (old === undefined) return next.readyEndpoints === 0 ? 'idle' : 'other';
    const known = new Set(old.addresses);
    if (next.addresses.some((address) => !known.has(address))) return 'other';
    if (next.addresses.length < old.addresses.length) return 'fewer';
    return next.readyEndpoints > 0 && addedIngress(old, next) !== '' ? 'other' : 'idle';
  }

  #chainOf(block: ServiceBlock | undefined): Chain | undefined {
    if (block === undefined || this.#settings.mode !== 'nftables') return block?.chain;
    const prefix = block.service.spec.internalTrafficPolicy === 'Local' ? 'local-' : 'service-';
    return [...new NftablesRuleset([block]).nat.values()].find(
      ({ name }) => name.startsWith(prefix) && name.includes(block.key),
    );
  }
}

interface Sync {
  readonly node: string;
  readonly mode: ProxySettings['mode'];
  readonly services: number;
  readonly changed: number;
  /** The first few. */
  readonly changes: readonly ServiceChange[];
}

export const rulesKept = defineDecision<Pick<Sync, 'mode' | 'services'>>({
  name: 'kube-proxy.keep',
  outcome: () => 'unchanged',
  words: ({ services }) => ({
    saw: services === 1 ? '1 Service, and rules that match it.' : `${services} Services, and rules that match them.`,
    decided: 'Change nothing.',
  }),
});

export const rulesWritten = defineDecision<Sync>({
  name: 'kube-proxy.write',
  outcome: () => 'acted',
  words(sync) {
    const { node, services, changed, changes } = sync;
    if (changed === 1 && changes[0]) return oneService(sync, changes[0]);
    const keys = changes.map(({ service }) => service);
    return {
      did: `changed the rules of ${changed} Services`,
      saw: `${changed} Services differ from the rules in ${node}'s kernel: ${names(keys, changed)}.`,
      decided: `Write all their ${sync.mode === 'ipvs' ? 'virtual servers' : 'chains'} together.`,
      wrote: `rules of ${services} Services in ${tableOf(sync, 'nat and filter tables')}, nothing in the API.`,
    };
  },
});

/**
 * `changed` are the Services whose rules differ between the two rule sets. The inspector builds its table from the
 * detail.
 */
export function syncEnd(
  node: string,
  settings: ProxySettings,
  before: ProxyRuleset,
  after: ProxyRuleset,
  changed: readonly string[],
): SpanEnd {
  const services = after.blocks.length;
  if (changed.length === 0) return rulesKept({ mode: settings.mode, services });
  const changes = changed
    .slice(0, MAX_NAMES)
    .map((key) => new ServiceChange(key, settings, before.block(key), after.block(key)));
  const { rule, facts } = rulesWritten({ node, mode: settings.mode, services, changed: changed.length, changes });
  return { rule, facts, detail: changed.length === 1 ? changes[0] : undefined };
}

function tableOf({ node, mode }: Sync, iptables: string): string {
  return `${node}'s ${{ iptables, ipvs: 'IPVS table', nftables: 'nftables table kube-proxy' }[mode]}`;
}

function oneService(sync: Sync, { service: key, old, next }: ServiceChange): Words {
  const name = key.slice(key.indexOf('/') + 1);
  if (next === undefined) {
    return {
      did: `removed the rules of Service ${name}`,
      saw: `Service ${key} is gone.`,
      decided: 'Remove its rules.',
      wrote: `${tableOf(sync, 'nat and filter tables')} without rules for ${key}, nothing in the API.`,
    };
  }
  const count = next.readyEndpoints;
  const { clusterIP, ports = [] } = next.service.spec;
  if (count === 0) {
    const rules = { iptables: 'REJECT rules', ipvs: 'an empty virtual server', nftables: 'a reject verdict' }[
      sync.mode
    ];
    return {
      did: `rejects connections to Service ${name}`,
      because: 'it selects no ready pod',
      saw: `Service ${key} has no ready endpoint${whatChanged(old, next)}.`,
      decided: `Reject connections to ${clusterIP}:${ports.map(({ port }) => port).join(', ')} at once.`,
      wrote: `${rules} for ${key} in ${tableOf(sync, 'filter table')}, nothing in the API.`,
    };
  }
  const chain = { iptables: next.chainName, ipvs: `the virtual server ${clusterIP}`, nftables: `the chain for ${key}` }[
    sync.mode
  ];
  const where =
    count === 1
      ? `All traffic of ${chain} goes to it`
      : `Each of the ${count} endpoints gets 1/${count} of the traffic of ${chain}`;
  const newAddress = addedIngress(old, next);
  return {
    did: `sends the traffic of Service ${name} to ${counted(count, 'pod')}`,
    saw: `Service ${key} has ${counted(count, 'ready endpoint')}${whatChanged(old, next)}.`,
    decided:
      newAddress === '' || old === undefined
        ? `${where}.`
        : `Send packets for ${newAddress} straight to an endpoint, without the load balancer.`,
    wrote: `${chain} in ${tableOf(sync, 'nat table')}, nothing in the API.`,
  };
}

/** Endpoints gained and lost, an address of the load balancer, or some other part of the Service. */
function whatChanged(before: ServiceBlock | undefined, after: ServiceBlock): string {
  if (before === undefined) return ', and this node has no rules for it yet';
  const had = before.readyEndpoints;
  if (Math.abs(had - after.readyEndpoints) > MAX_NAMES || after.readyEndpoints > 64) return `, ${had} before`;
  const old = new Set(before.addresses);
  const now = new Set(after.addresses);
  const gained = after.addresses.filter((address) => !old.has(address));
  const lost = before.addresses.filter((address) => !now.has(address));
  const ingress = addedIngress(before, after);
  const parts = [
    gained.length === 0 ? '' : `gained ${names(gained)}`,
    lost.length === 0 ? '' : `lost ${names(lost)}`,
    ingress === '' ? '' : `its load balancer is at ${ingress}`,
  ].filter((part) => part !== '');
  return parts.length === 0 ? ', and its spec or the condition of an endpoint changed' : ` (${parts.join(', ')})`;
}

/** Load balancer addresses that the older rules do not know. */
function addedIngress(before: ServiceBlock | undefined, after: ServiceBlock): string {
  const addresses = (block: ServiceBlock | undefined): readonly string[] =>
    (block?.service.status.loadBalancer.ingress ?? []).flatMap(({ ip }) => ip ?? []);
  const old = addresses(before);
  return names(addresses(after).filter((ip) => !old.includes(ip)));
}

function names(list: readonly string[], count = list.length): string {
  const shown = list.slice(0, MAX_NAMES).join(', ');
  return count > MAX_NAMES ? `${shown} and ${count - MAX_NAMES} more` : shown;
}
