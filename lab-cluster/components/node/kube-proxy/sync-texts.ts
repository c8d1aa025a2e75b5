// Describes one sync of kube-proxy in the trace: what it saw, decided and wrote, and the chain before and after.
import type { Chain } from '../../../base/sim/netfilter.ts';
import type { SpanEnd } from '../../../base/sim/sim.ts';
import type { ProxyRuleset } from './proxy-ruleset.ts';
import type { ServiceBlock } from './service-block.ts';

/** Stored with a `sync` span, as a list if several Services changed. The inspector builds its table from the chains. */
export interface SyncDetail {
  readonly kind: 'service-chain';
  /** `namespace/name`. */
  readonly service: string;
  readonly before?: Chain | undefined;
  readonly after?: Chain | undefined;
}

/** Lists longer than this become a count. */
const MAX_NAMES = 3;

/** Computes the chains when the detail is read, not during the sync. */
class LazySyncDetail implements SyncDetail {
  readonly kind = 'service-chain';
  readonly service: string;
  readonly #before: ServiceBlock | undefined;
  readonly #after: ServiceBlock | undefined;

  constructor(service: string, before: ServiceBlock | undefined, after: ServiceBlock | undefined) {
    this.service = service;
    this.#before = before;
    this.#after = after;
  }

  get before(): Chain | undefined {
    return this.#before?.chain;
  }

  get after(): Chain | undefined {
    return this.#after?.chain;
  }
}

/** `changed` are the Services whose rules differ between the two rule sets. */
export function syncTexts(nodeName: string, before: ProxyRuleset, after: ProxyRuleset, changed: readonly string[]): SpanEnd {
  const [key] = changed;
  if (key === undefined) {
    return {
      saw:
        after.blocks.length === 1 ? '1 Service, and rules that match it.' : `${after.blocks.length} Services, and rules that match them.`,
      decided: 'Change nothing.',
    };
  }
  if (changed.length > 1) {
    return {
      did: `changed the rules of ${changed.length} Services`,
      saw: `${changed.length} Services differ from the rules in ${nodeName}'s kernel: ${names(changed)}.`,
      decided: 'Write all their chains together.',
      detail: changed.slice(0, MAX_NAMES).map((each) => new LazySyncDetail(each, before.block(each), after.block(each))),
      wrote: `rules of ${after.blocks.length} Services in ${nodeName}'s nat and filter tables, nothing in the API.`,
    };
  }
  return oneService(nodeName, key, before.block(key), after.block(key));
}

function oneService(nodeName: string, key: string, before: ServiceBlock | undefined, after: ServiceBlock | undefined): SpanEnd {
  const detail = new LazySyncDetail(key, before, after);
  if (after === undefined) {
    const did = `removed the rules of Service ${key.slice(key.indexOf('/') + 1)}`;
    return {
      did,
      saw: `Service ${key} is gone.`,
      decided: 'Remove its rules.',
      wrote: `${nodeName}'s nat and filter tables without rules for ${key}, nothing in the API.`,
      detail,
    };
  }
  const count = after.readyEndpoints;
  const { name } = after.service.metadata;
  const chain = after.chainName;
  if (count === 0) {
    const ports = (after.service.spec.ports ?? []).map((port) => port.port).join(', ');
    return {
      did: `rejects connections to Service ${name}, because it selects no ready pod`,
      saw: `Service ${key} has no ready endpoint${whatChanged(before, after)}.`,
      decided: `Reject connections to ${after.service.spec.clusterIP}:${ports} at once.`,
      wrote: `REJECT rules for ${key} in ${nodeName}'s filter table, nothing in the API.`,
      detail,
    };
  }
  const where =
    count === 1 ? `All traffic of ${chain} goes to it` : `Each of the ${count} endpoints gets 1/${count} of the traffic of ${chain}`;
  const newAddress = addedIngress(before, after);
  return {
    did: `sends the traffic of Service ${name} to ${count === 1 ? '1 pod' : `${count} pods`}`,
    saw: `Service ${key} has ${count === 1 ? '1 ready endpoint' : `${count} ready endpoints`}${whatChanged(before, after)}.`,
    decided:
      newAddress === '' || before === undefined
        ? `${where}.`
        : `Send packets for ${newAddress} straight to an endpoint, without the load balancer.`,
    wrote: `${chain} in ${nodeName}'s nat table, nothing in the API.`,
    detail,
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

function names(list: readonly string[]): string {
  const shown = list.slice(0, MAX_NAMES).join(', ');
  return list.length > MAX_NAMES ? `${shown} and ${list.length - MAX_NAMES} more` : shown;
}
