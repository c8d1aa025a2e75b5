// The decisions of the garbage collector.
import { counted, listed } from '../../../base/text/phrases.ts';
import { decisionType } from '../../../base/sim/decision.ts';
import type { NamedObject } from '../../client/pass-decisions.ts';

export interface Collected extends NamedObject {
  readonly kind: string;
}

function titles(...objects: readonly Collected[]): string {
  return listed(
    objects.map(({ kind, name }) => `${kind} ${name}`),
    3,
  );
}

export const kindUnknown = decisionType<string>('garbage.unknown-kind', 'unchanged', (kind) => ({
  saw: `the cluster has no kind ${kind}`,
  decided: 'keep the object',
}));

export const ownerAbsent = decisionType<Collected>('garbage.absent', 'unchanged', (object) => ({
  saw: `${titles(object)} does not exist`,
  decided: 'check the objects that it owned',
}));

export const ownerUnseen = decisionType<Collected>('garbage.unseen', 'waits', (object) => ({
  saw: `${titles(object)} exists`,
  decided: 'wait until an informer shows it',
}));

export const stillOwned = decisionType<readonly Collected[]>('garbage.keep', 'unchanged', (owners) => ({
  saw: `owned by ${titles(...owners)}`,
  decided: 'keep it',
}));

export const ownersDropped = decisionType<{
  object: Collected;
  solid: readonly Collected[];
  lost: readonly Collected[];
}>('garbage.drop-owners', 'acted', ({ object, solid, lost }) => ({
  did: `kept ${titles(object)}`,
  because: `it still belongs to ${titles(...solid)}`,
  saw: `it has lost ${titles(...lost)}`,
  decided: 'keep it, and remove its references to deleted owners',
  wrote: 'its ownerReferences',
}));

export const dependentDeleted = decisionType<{
  object: Collected;
  owners: readonly Collected[];
  isForeground: boolean;
}>('garbage.delete', 'acted', ({ object, owners, isForeground }) => ({
  did: `deleted ${titles(object)}`,
  because: `its owner ${isForeground ? 'is being deleted in the foreground' : 'is gone'}`,
  saw: `its ownerReferences name ${titles(...owners)}`,
  decided: 'delete it',
  wrote: `deleted ${titles(object)}`,
  note: isForeground
    ? 'The finalizer foregroundDeletion keeps the owner until its dependents are gone.'
    : 'By default the owner goes first, and its dependents follow in the background.',
}));

export const dependentsAwaited = decisionType<{ object: Collected; dependents: number }>(
  'garbage.wait',
  'waits',
  ({ object, dependents }) => ({
    saw: `${titles(object)} is being deleted in the foreground`,
    decided: `wait until ${counted(dependents, 'dependent')} ${dependents === 1 ? 'is' : 'are'} deleted`,
  }),
);

export const foregroundEnded = decisionType<Collected>('garbage.end-foreground', 'acted', (object) => ({
  did: `removed the finalizer foregroundDeletion from ${titles(object)}`,
  because: 'its dependents are gone',
  saw: 'no dependent blocks its deletion',
  decided: 'remove its finalizer',
  wrote: 'removed finalizer foregroundDeletion',
  note: 'In a foreground deletion, the owner goes last.',
}));

export const dependentsOrphaned = decisionType<{ object: Collected; dependents: number; first: Collected | undefined }>(
  'garbage.orphan',
  'acted',
  ({ object, dependents, first }) => ({
    did:
      first === undefined
        ? `found no dependents of ${titles(object)} to orphan`
        : `kept ${dependents === 1 ? titles(first) : counted(dependents, 'dependent')}`,
    because: first && `${titles(object)} was deleted with the policy Orphan`,
    saw: `${titles(object)} has the finalizer orphan`,
    decided: `remove the owner reference from ${counted(dependents, 'dependent')}`,
    wrote: 'removed finalizer orphan',
    note: first && 'Orphans stay, and any pods keep running. A new owner with a matching selector adopts them.',
  }),
);
