// Summarises claims and volumes: their phase and size, and why a claim waits. Pure.
import type { KubeObject } from '../../lab-cluster/index.ts';

/** The same as `Summary` of summary.ts, which uses this file. */
interface StorageSummary {
  readonly text: string;
  readonly health: 'ok' | 'busy' | 'bad' | 'plain';
  readonly state?: 'ready' | 'stopping';
  readonly reason: string;
}

interface Claim extends KubeObject {
  readonly spec?: { readonly volumeName?: string; readonly storageClassName?: string };
  readonly status?: {
    readonly phase?: string;
    readonly capacity?: { readonly storage?: string };
    readonly conditions?: readonly { readonly type: string; readonly status: string; readonly message?: string }[];
  };
}

const PROVISIONER = 'volume.kubernetes.io/storage-provisioner';

export function claimSummary(claim: Claim): StorageSummary {
  const { phase = 'Pending', capacity, conditions = [] } = claim.status ?? {};
  if (claim.metadata.deletionTimestamp !== undefined)
    return { text: 'stopping', health: 'busy', state: 'stopping', reason: 'It will be deleted once no pod uses it.' };
  if (phase === 'Lost')
    return { text: `failing: ${phase}`, health: 'bad', reason: 'Its volume no longer exists, and the data is lost.' };
  if (phase !== 'Bound') return { text: `waiting: ${phase}`, health: 'busy', reason: whyPending(claim) };
  const resize = conditions.find(({ type, status }) => status === 'True' && /Resiz/.test(type));
  const text = [phase, capacity?.storage ?? ''].filter((part) => part !== '').join(', ');
  return resize === undefined
    ? { text, health: 'ok', state: 'ready', reason: '' }
    : { text: `${text}, ${resize.type}`, health: 'busy', reason: resize.message ?? '' };
}

function whyPending({ metadata, spec = {} }: Claim): string {
  const { volumeName, storageClassName } = spec;
  const provisioner = metadata.annotations?.[PROVISIONER];
  if (volumeName) return `Waiting for volume ${volumeName}.`;
  if (provisioner !== undefined) return `Waiting for ${provisioner} to create a volume.`;
  if (!storageClassName) return 'No free volume fits, and it has no storage class that could create one.';
  return `Waiting for a pod that uses it, or for a volume of class ${storageClassName}.`;
}

interface PersistentVolume extends KubeObject {
  readonly spec?: { readonly capacity?: { readonly storage?: string }; readonly claimRef?: { readonly name?: string } };
  readonly status?: { readonly phase?: string; readonly message?: string };
}

export function volumeSummary({ spec, status }: PersistentVolume): StorageSummary {
  const phase = status?.phase ?? '';
  const claim = spec?.claimRef?.name;
  const text = [phase, spec?.capacity?.storage, claim === undefined ? undefined : `claim ${claim}`]
    .filter(Boolean)
    .join(', ');
  if (phase === 'Failed') return { text, health: 'bad', reason: status?.message ?? '' };
  const reason = phase === 'Released' ? 'Its claim is gone. Remove spec.claimRef to make it available again.' : '';
  return { text, health: phase === 'Bound' || phase === 'Available' ? 'ok' : 'plain', reason };
}
