// What the gateway controller decides. `key` and `gateway` are `namespace/name`.
import type { Condition } from '../../../api/shared/object/object.ts';
import { defineDecision, type Words } from '../../../base/sim/decision.ts';

export type GatewayWrite = { readonly kind: string; readonly key: string } & (
  | { readonly type: 'status'; readonly conditions: readonly Condition[] }
  | { readonly type: 'created' | 'changed' | 'deleted'; readonly gateway: string }
);

export const gatewayWritten = defineDecision<{
  readonly write: GatewayWrite;
  readonly result: 'stored' | 'conflict' | 'refused';
}>({
  name: 'gateway.write',
  outcome: ({ result }) => (result === 'stored' ? 'acted' : 'waits'),
  words({ write, result }) {
    const words = gatewayWords(write);
    return result === 'stored'
      ? words
      : { saw: words.saw, decided: result === 'conflict' ? 'the object has changed meanwhile' : words.decided };
  },
});

export function gatewayWords(write: GatewayWrite): Words & { readonly did: string } {
  const { kind, key } = write;
  const title = `${kind} ${key.split('/').at(-1)}`;
  switch (write.type) {
    case 'status': {
      const summary = write.conditions
        .map(({ type, status, reason }) => `${type}=${status}${status === 'True' ? '' : ` (${reason})`}`)
        .join(', ');
      return {
        did: summary === '' ? `removed its status from ${title}` : `marked ${title} as ${summary}`,
        saw: `the status of ${kind} ${key} is out of date`,
        decided: write.conditions.find(({ status }) => status !== 'True')?.message ?? 'it is valid',
        wrote: `status of ${key}`,
      };
    }
    case 'deleted':
      return { did: `deleted ${title}`, saw: `Gateway ${write.gateway} needs no proxy any more` };
    case 'created':
    case 'changed':
      return {
        did: `${write.type} ${title} for the proxy of Gateway ${write.gateway.split('/').at(-1)}`,
        saw: `${kind} ${key} ${write.type === 'created' ? 'does not exist' : 'differs from what its Gateway needs'}`,
        wrote: `${kind.toLowerCase()} ${key}`,
      };
  }
}

export const routesSent = defineDecision<{ readonly key: string; readonly isTaken: boolean; readonly isNews: boolean }>(
  {
    name: 'gateway.configure',
    outcome: ({ isTaken, isNews }) => (isTaken && isNews ? 'acted' : 'waits'),
    words({ key, isTaken, isNews }) {
      if (!isTaken) return { saw: `the proxy ${key} does not answer`, decided: 'try again soon' };
      if (!isNews) return { saw: `the proxy ${key} has its routing table, and is not ready yet` };
      return {
        did: `sent the routes to the proxy ${key.split('/')[1]}`,
        saw: `the proxy ${key} has an old routing table, or none`,
      };
    },
  },
);
