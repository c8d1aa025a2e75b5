// What MetalLB's controller and speakers decide about a Service. `key` is its `namespace/name`.
import { EXCLUDE_FROM_BALANCERS } from '../../../api/core/node/labels.ts';
import { defineDecision } from '../../../base/sim/decision.ts';

export type Assignment = { readonly key: string; readonly isWritten?: boolean } & (
  | { readonly type: 'unconfigured'; readonly isWanted: boolean }
  | { readonly type: 'unneeded'; readonly serviceType: string }
  | { readonly type: 'foreign'; readonly className: string | undefined }
  | { readonly type: 'kept'; readonly ip: string }
  /** `error` is that of MetalLB's event. */
  | { readonly type: 'failed'; readonly error: string }
  | { readonly type: 'given'; readonly ip: string; readonly pool: string }
);

const OUTCOMES = {
  unconfigured: 'waits',
  unneeded: 'unchanged',
  foreign: 'unchanged',
  kept: 'unchanged',
  failed: 'failed',
  given: 'acted',
} as const;

export const addressAssigned = defineDecision<Assignment>({
  name: 'metallb.assign',
  outcome: ({ type }) => OUTCOMES[type],
  words(facts) {
    const { key, isWritten } = facts;
    const service = `Service ${key.split('/')[1]}`;
    const saw = `service ${key} of type LoadBalancer`;
    const wrote = isWritten
      ? `status of service ${key}: ingress ${facts.type === 'given' ? facts.ip : 'none'}`
      : undefined;
    switch (facts.type) {
      case 'unconfigured': {
        const note = facts.isWanted
          ? `${service} gets no address, because MetalLB has no valid configuration.`
          : undefined;
        return { saw: 'there is no valid configuration', decided: 'wait for one', note };
      }
      case 'unneeded':
        return { saw: `service ${key} is of type ${facts.serviceType}`, decided: 'it needs no address', wrote };
      case 'foreign': {
        const has =
          facts.className === undefined ? 'has no loadBalancerClass' : `has the loadBalancerClass ${facts.className}`;
        const note = `MetalLB ignores ${service}: it ${has}, which doesn't match MetalLB's --lb-class.`;
        return { saw: `service ${key} ${has}`, decided: 'leave it to another controller', note };
      }
      case 'kept':
        return { saw, decided: `it keeps ${facts.ip}` };
      case 'failed':
        return { did: `found no address for ${service}: ${facts.error}`, saw, decided: facts.error, wrote };
      case 'given': {
        const did = isWritten ? `gave ${service} the address ${facts.ip} from pool ${facts.pool}` : undefined;
        return { did, saw, decided: `${facts.ip} is free in pool ${facts.pool}`, wrote };
      }
    }
  },
});

const SILENCES = {
  gone: (key = '') => `service ${key} is gone`,
  noAddress: () => 'it has no address of a load balancer',
  foreign: () => 'its loadBalancerClass is that of another controller',
  noPool: (ip = '') => `no pool has ${ip}`,
  unselected: (pool = '') => `no advertisement of pool ${pool} selects this node`,
  excluded: () => `this node has the label ${EXCLUDE_FROM_BALANCERS}`,
  noPods: () => 'it has no ready pods',
  noLocalPods: () => 'this node has none of its pods',
  otherNode: (node = 'no node') => `${node} announces it`,
};

/** Why a speaker does not announce a Service. */
export interface Silence {
  readonly reason: keyof typeof SILENCES;
  readonly name?: string | undefined;
}

export function silenceText({ reason, name }: Silence): string {
  return SILENCES[reason](name);
}

export const notAnnounced = defineDecision<Silence & { readonly withdrawn?: string }>({
  name: 'metallb.withdraw',
  outcome: ({ withdrawn }) => (withdrawn === undefined ? 'unchanged' : 'acted'),
  words({ withdrawn, ...silence }) {
    const saw = silenceText(silence);
    return withdrawn === undefined
      ? { saw, decided: 'nothing to announce' }
      : { did: `stopped announcing ${withdrawn}`, because: saw, saw, decided: `withdraw ${withdrawn}` };
  },
});

export const addressAnnounced = defineDecision<{
  readonly key: string;
  readonly ip: string;
  readonly protocol: 'bgp' | 'layer2';
}>({
  name: 'metallb.announce',
  outcome: () => 'acted',
  words({ key, ip, protocol }) {
    const how = protocol === 'bgp' ? 'tells its routers a route to' : 'answers ARP requests for';
    return {
      did: `${how} ${ip} of Service ${key.split('/')[1]}`,
      saw: `service ${key} has the address ${ip}`,
      decided: `${how} it`,
    };
  },
});

export const announceFailed = defineDecision<{ readonly key: string; readonly ip: string }>({
  name: 'metallb.interface',
  outcome: () => 'failed',
  words({ key, ip }) {
    const saw = 'this node has none of the interfaces that the L2Advertisement names';
    return {
      did: `could not announce ${ip} of Service ${key.split('/')[1]}`,
      because: saw,
      saw,
      decided: 'report the failure in an event',
    };
  },
});

export const speakerLost = defineDecision<{ readonly node: string; readonly seconds: number }>({
  name: 'metallb.member',
  outcome: () => 'acted',
  words: ({ node, seconds }) => ({
    saw: `the speaker on ${node} has not answered for ${seconds} s`,
    decided: 'do without it',
  }),
});
