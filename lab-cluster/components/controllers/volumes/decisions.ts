// The decisions that attach, protect and expand volumes.
import { decisionType, defineDecision } from '../../../base/sim/decision.ts';
import { listed } from '../../../base/text/phrases.ts';
import type { NamedObject } from '../../client/pass-decisions.ts';

export const volumeUnchecked = decisionType('volume.unchecked', 'waits', () => ({
  decided: 'check its finalizer and its claim',
}))();

export type AttachmentChange =
  | { readonly type: 'attach' | 'detach'; readonly node: NamedObject }
  | { readonly type: 'blocked'; readonly node: NamedObject; readonly holder: NamedObject };

const CHANGES: Readonly<Record<AttachmentChange['type'], (volume: string, node: string) => string>> = {
  attach: (volume, node) => `asked to attach volume ${volume} to ${node}`,
  detach: (volume, node) => `asked to detach volume ${volume} from ${node}`,
  blocked: (volume, node) => `cannot attach volume ${volume} to ${node} yet`,
};

export const attachmentsSynced = defineDecision<{
  volume: string;
  needing: number;
  having: number;
  changes: readonly AttachmentChange[];
}>({
  name: 'volume.attachments',
  weight: () => 'minor',
  outcome: ({ changes }) =>
    changes.length === 0 ? 'unchanged' : changes.every(({ type }) => type === 'blocked') ? 'waits' : 'acted',
  words({ volume, needing, having, changes }) {
    const saw = `${needing} ${needing === 1 ? 'node needs' : 'nodes need'} volume ${volume}, ${having} ${having === 1 ? 'has' : 'have'} it`;
    const made = changes.filter(({ type }) => type !== 'blocked');
    if (made.length > 0)
      return {
        did: listed(made.map(({ type, node }) => CHANGES[type](volume, node.name))),
        saw,
        decided: `${made[0]?.type} it`,
      };
    const [first] = changes;
    if (first?.type !== 'blocked') return { saw, decided: 'change nothing' };
    return {
      did: CHANGES.blocked(volume, first.node.name),
      because: `${first.holder.name} still has it`,
      saw,
      decided: 'wait',
      note: 'A ReadWriteOnce volume attaches to one node at a time.',
    };
  },
});

export const ephemeralClaimsCreated = decisionType<{ pod: string; claims: readonly NamedObject[] }>(
  'ephemeral.create',
  'acted',
  ({ pod, claims }) => ({
    did: `created claim ${claims.map(({ name }) => name).join(', ')} for pod ${pod}`,
    saw: `pod ${pod} has ephemeral volumes`,
    decided: 'create their claims',
    wrote: claims.map(({ name }) => name).join(', '),
    note: 'The pod owns such a claim, so both are deleted together.',
  }),
);

export const expansionNoticed = decisionType<{ key: string; size: string }>(
  'claim.expand',
  'waits',
  ({ key, size }) => ({
    saw: `claim ${key} asks for ${size}`,
    decided: 'leave it to the driver',
  }),
);

interface Protected {
  readonly kind: 'claim' | 'volume' | 'class';
  readonly name: string;
  readonly finalizer: string;
}

const USERS: Readonly<Record<Protected['kind'], string>> = { claim: 'pod', volume: 'claim', class: 'volume or claim' };

export const protectionAdded = decisionType<Protected>('protection.add', 'acted', ({ kind, name, finalizer }) => ({
  saw: `${kind} ${name} is not protected`,
  decided: 'protect it',
  wrote: `finalizer ${finalizer}`,
}));

export const protectionKept = decisionType<Protected & { user?: NamedObject }>(
  'protection.keep',
  'waits',
  ({ kind, name, finalizer, user }) => {
    const saw = `${user?.name ? `${USERS[kind]} ${user.name}` : `a ${USERS[kind]}`} uses it`;
    return {
      did: `keeps the finalizer ${finalizer} on ${kind} ${name}`,
      because: saw,
      saw,
      decided: 'keep it',
      note: `The ${kind} stays Terminating until no ${USERS[kind]} uses it.`,
    };
  },
);

export const protectionRemoved = decisionType<Protected>('protection.remove', 'acted', ({ kind, name, finalizer }) => ({
  did: `removed the finalizer ${finalizer} from ${kind} ${name}`,
  because: `no ${USERS[kind]} uses it`,
  saw: `no ${USERS[kind]} uses it`,
  decided: 'remove its finalizer',
  wrote: `removed finalizer ${finalizer}`,
  note: 'The API server removes a deleted object once it has no finalizers.',
}));

export const claimUseReported = decisionType<NamedObject | undefined>('claim.use', 'acted', (pod) => ({
  saw: pod ? `pod ${pod.name} uses it` : 'no pod uses it',
  decided: `set Unused to ${pod ? 'False' : 'True'}`,
  wrote: 'status of the claim',
}));
