// The decisions of the controller that binds PersistentVolumeClaims to PersistentVolumes.
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { storageClassOf } from '../../../api/storage/storage-class-name.ts';
import { decisionType, defineDecision, type Words } from '../../../base/sim/decision.ts';
import { listed } from '../../../base/text/phrases.ts';
import type { NamedObject } from '../../client/pass-decisions.ts';

interface Wish {
  readonly claim: string;
  readonly size: string;
  readonly modes: readonly string[];
  readonly storageClass: string;
}

export function claimWish(claim: PersistentVolumeClaim): Wish {
  const { resources, accessModes: modes = [] } = claim.spec;
  return {
    claim: claim.metadata.name,
    size: resources?.requests?.['storage'] ?? '0',
    modes,
    storageClass: storageClassOf(claim),
  };
}

function wishText({ size, modes, storageClass }: Wish): string {
  return listed([size, ...modes, storageClass ? `class ${storageClass}` : 'no class']);
}

/** `named`: the claim names the volume. `reserved`: the volume names the claim. */
export const claimBound = decisionType<
  Wish & { volume: NamedObject; capacity: string; match: 'named' | 'reserved' | 'fits' }
>('claim.bind', 'acted', (facts) => ({
  did: `bound claim ${facts.claim} to volume ${facts.volume.name}`,
  because: {
    named: 'the claim names it in volumeName',
    reserved: undefined,
    fits: `it offers ${wishText({ ...facts, size: facts.capacity })}`,
  }[facts.match],
  saw: `the claim asks for ${wishText(facts)}`,
  decided: 'bind the two',
  note:
    facts.capacity === facts.size
      ? 'A volume belongs to one claim at a time.'
      : `The claim gets the whole volume of ${facts.capacity}.`,
}));

export type ClaimObstacle =
  | { readonly type: 'noConsumer' | 'noVolume' | 'noClass' }
  | { readonly type: 'noProvisioner'; readonly provisioner: string }
  | { readonly type: 'absent'; readonly volume: string }
  | { readonly type: 'taken'; readonly volume: NamedObject; readonly owner: string }
  | { readonly type: 'mismatch'; readonly volume: NamedObject; readonly message: string };

function obstacleWords(obstacle: ClaimObstacle, wish: Wish): Words {
  const because = `no free volume offers ${wishText(wish)}`;
  switch (obstacle.type) {
    case 'noConsumer':
      return {
        because: `class ${wish.storageClass} has the mode WaitForFirstConsumer`,
        decided: 'wait until a pod with this claim is scheduled',
        note: 'This is normal. The volume comes once the scheduler has chosen a node for a pod that uses the claim.',
      };
    case 'noVolume':
      return { because, note: 'Without a StorageClass, nothing creates a volume for the claim.' };
    case 'noClass':
      return {
        because: `no free volume fits it, and StorageClass ${wish.storageClass} does not exist`,
        note: 'Only a StorageClass can create a volume for the claim.',
      };
    case 'noProvisioner':
      return { because, note: `The provisioner ${obstacle.provisioner} creates no volumes.` };
    case 'absent':
      return { because: `its volume ${obstacle.volume} does not exist` };
    case 'taken':
      return { because: `volume ${obstacle.volume.name} belongs to claim ${obstacle.owner}` };
    case 'mismatch':
      return { because: `volume ${obstacle.volume.name} does not fit: ${obstacle.message}` };
  }
}

export const claimWaits = decisionType<Wish & { obstacle: ClaimObstacle }>('claim.wait', 'waits', (facts) => ({
  did: `left claim ${facts.claim} Pending`,
  saw: `the claim asks for ${wishText(facts)}`,
  decided: 'wait for a volume',
  ...obstacleWords(facts.obstacle, facts),
}));

/** `node` is the scheduler's choice. */
export const volumeOrdered = defineDecision<Wish & { provisioner: string; node: string | undefined }>({
  name: 'claim.provision',
  outcome: () => 'acted',
  weight: () => 'minor',
  words: ({ claim, storageClass, provisioner, node }) => ({
    did: `asked for a volume of class ${storageClass} for claim ${claim}`,
    because: node && 'its pod now has a node',
    saw: 'no volume fits the claim',
    decided: `ask ${provisioner} for a volume`,
    arrow: 'ask for a volume',
    note:
      node === undefined
        ? 'The StorageClass names the provisioner that creates the volume.'
        : 'With WaitForFirstConsumer, the volume is created where the pod will run.',
  }),
});

export const claimLost = decisionType<{ claim: string; message: string }>(
  'claim.lose',
  'failed',
  ({ claim, message }) => ({
    did: `marked claim ${claim} as Lost`,
    because: 'it no longer has its volume',
    saw: message,
    decided: 'the claim is lost',
  }),
);

export const volumeAvailable = defineDecision<{ volume: string; isNew: boolean }>({
  name: 'volume.available',
  outcome: ({ isNew }) => (isNew ? 'acted' : 'unchanged'),
  words: ({ volume, isNew }) => ({
    ...(isNew && {
      did: `marked volume ${volume} as Available`,
      because: 'no claim is bound to it',
      note: 'A claim can take it if size, access modes and class fit.',
    }),
    saw: `no claim has volume ${volume}`,
    decided: 'it is available',
  }),
});

export const volumeFreed = decisionType<NamedObject>('volume.free', 'acted', ({ name }) => ({
  saw: `claim ${name} has another volume`,
  decided: 'free the volume',
}));

export const bindingUnfinished = decisionType<NamedObject>('volume.half-bound', 'waits', ({ name }) => ({
  saw: `claim ${name} does not name its volume yet`,
  decided: 'look at the claim',
}));

const POLICIES: Readonly<Record<string, string>> = {
  Retain: 'Retain keeps the volume and its data. No new claim can bind it until you remove its claimRef.',
  Delete: 'With Delete, the volume and its data are deleted next, if a driver can do that.',
  Recycle: 'With Recycle, the files are erased and the volume is offered again, if its type allows that.',
};

export const volumeReleased = defineDecision<{
  volume: string;
  claim: NamedObject;
  isGone: boolean;
  policy: string;
  isNew: boolean;
}>({
  name: 'volume.release',
  outcome: ({ isNew }) => (isNew ? 'acted' : 'unchanged'),
  words({ volume, claim, isGone, policy, isNew }) {
    const saw = `claim ${claim.name} ${isGone ? 'is gone' : 'has another volume'}`;
    return {
      ...(isNew && {
        did: `released volume ${volume} with the reclaim policy ${policy}`,
        because: saw,
        note: POLICIES[policy],
      }),
      saw,
      decided: `release the volume; its policy is ${policy}`,
    };
  },
});

export const defaultClassGiven = decisionType<{ claim: string; storageClass: NamedObject }>(
  'claim.default-class',
  'acted',
  ({ claim, storageClass }) => ({
    did: `gave claim ${claim} the class ${storageClass.name}`,
    because: 'that is now the default',
    saw: 'the claim has no storage class',
    decided: `give it the default class ${storageClass.name}`,
  }),
);

/** `partnerUid` is that of the one which is not the span's object. */
export const bindingKept = decisionType<{ claim: string; volume: string; partnerUid: string }>(
  'claim.keep',
  'unchanged',
  ({ claim, volume }) => ({
    saw: `claim ${claim} has volume ${volume}`,
    decided: 'keep them bound',
  }),
);
