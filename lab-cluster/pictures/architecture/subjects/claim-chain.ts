// Says what each box and link of a claim's chain shows at one step, and which of them is lit.
import type { Run } from '../../paint/words.ts';
import type { ClaimVolume, StorageStage, StorageSubject } from './storage-record.ts';
import { type BandObject, EMPHASES, type Emphasis, nameIn } from './subject-pieces.ts';

export interface ChainLink {
  readonly words: string;
  /** `later`: it does not hold yet. */
  readonly state: 'done' | 'later' | 'lit';
}

export interface Chain {
  /** The claim, its class, its volume and the disk. */
  readonly boxes: readonly [BandObject, BandObject, BandObject, BandObject];
  readonly links: readonly [ChainLink, ChainLink, ChainLink];
}

const DISK_KINDS: Readonly<Record<ClaimVolume['disk']['type'], string>> = {
  csi: 'Disk',
  folder: 'Folder',
  remote: 'Server',
};
const DISK_PLACES: Readonly<Record<ClaimVolume['disk']['type'], string>> = {
  csi: 'holds the data',
  folder: 'on the node',
  remote: 'on the network',
};

/** Undefined unless the step is at one of these stages. */
export function emphasisAt(
  { stage, isStuck }: StorageSubject,
  ...stages: readonly StorageStage[]
): Emphasis | undefined {
  if (!stages.includes(stage)) return undefined;
  return isStuck ? 'waiting' : 'lit';
}

export function chainOf(subject: StorageSubject): Chain {
  const { storageClass, volume, stage, isStuck } = subject;
  const link = (words: string, holds: boolean, ...stages: readonly StorageStage[]): ChainLink => {
    if (!holds) return { words, state: 'later' };
    return { words, state: stages.includes(stage) && !isStuck ? 'lit' : 'done' };
  };
  const isMade = volume?.isProvisioned ?? storageClass.type === 'dynamic';
  const isOwn = volume !== undefined && volume.otherClaim === undefined;
  const hasClass = storageClass.type === 'dynamic' || storageClass.type === 'manual';
  return {
    boxes: [claimBox(subject), classBox(subject), volumeBox(subject), diskBox(subject)],
    links: [
      link(storageClass.type === 'none' ? '' : 'names', hasClass || subject.phase === 'Bound', 'class'),
      link(isMade ? 'makes' : 'matches', isOwn && (isMade || subject.phase === 'Bound'), isMade ? 'provision' : 'bind'),
      link('stands for', isOwn, 'provision'),
    ],
  };
}

function details(emphasis: Emphasis | undefined, ...wordings: readonly string[]): readonly Run[] {
  return wordings.map((text) =>
    emphasis === 'waiting' ? { text, ink: EMPHASES.waiting.text, face: 'strong' } : { text },
  );
}

function claimBox(subject: StorageSubject): BandObject {
  const { key, size, phase, volume, isStuck } = subject;
  const name = nameIn(key);
  return {
    key: 'claim',
    label: `Claim ${name} asks for ${size}, and is ${phase}.`,
    object: key,
    kind: 'PersistentVolumeClaim',
    name,
    detail: details(undefined, `asks for ${size} · ${phase}`, `${size} · ${phase}`, phase),
    emphasis: volume && !isStuck ? emphasisAt(subject, 'claim', 'bind') : emphasisAt(subject, 'claim'),
  };
}

function classBox(subject: StorageSubject): BandObject {
  const { storageClass, volume, user, stage } = subject;
  const base = { key: 'class', kind: 'StorageClass' };
  const hasVolume = volume !== undefined && volume.otherClaim === undefined;
  if (storageClass.type === 'none') {
    const shown = hasVolume
      ? {
          label: 'It needs no StorageClass.',
          name: 'not needed',
          detail: details(undefined, 'the volume already exists', 'volume exists'),
        }
      : {
          label: 'It names no StorageClass.',
          name: 'none',
          detail: details(undefined, 'so no disk is made', 'makes no disk'),
        };
    return { ...base, ...shown };
  }
  const { name, type, waitsForPod } = storageClass;
  const isWaiting = waitsForPod && volume === undefined && user?.node === undefined;
  const emphasis = isWaiting && stage === 'schedule' ? 'waiting' : emphasisAt(subject, 'class');
  const wordings = {
    missing: hasVolume ? ['only a name to match', 'only a name'] : ['does not exist'],
    manual: ['makes no disks'],
    dynamic: ['says how to make disks', 'makes disks'],
  };
  const waits = user
    ? ['waits for the pod’s node', 'waits for a node']
    : ['waits for the first pod', 'waits for a pod'];
  const says = isWaiting ? waits : wordings[type];
  const isOnlyName = type === 'missing' && hasVolume;
  return {
    ...base,
    label: `Its StorageClass ${name} ${isOnlyName ? 'is ' : ''}${says[0]}.`,
    object: type === 'missing' ? undefined : `storageclasses/${name}`,
    name,
    isAbsent: type === 'missing' && !isOnlyName,
    emphasis,
    detail: details(emphasis, ...says),
  };
}

function volumeBox(subject: StorageSubject): BandObject {
  const { volume, phase, storageClass } = subject;
  const base = { key: 'volume', kind: 'PersistentVolume' };
  const emphasis = emphasisAt(subject, 'provision', 'bind');
  if (volume === undefined) {
    const isSearched = emphasis === 'waiting' && storageClass.type !== 'dynamic';
    const detail = isSearched ? details(emphasis, 'no free volume fits', 'none fits') : [];
    return {
      ...base,
      label: isSearched ? 'No free volume fits it.' : 'It has no volume yet.',
      name: 'none yet',
      isAbsent: true,
      emphasis,
      detail,
    };
  }
  const { name, size, otherClaim } = volume;
  const object = `persistentvolumes/${name}`;
  if (otherClaim !== undefined) {
    const label = `PersistentVolume ${name} belongs to another claim, ${otherClaim}.`;
    return {
      ...base,
      label,
      object,
      name,
      emphasis: 'waiting',
      detail: details('waiting', `belongs to claim ${otherClaim}`, 'taken'),
    };
  }
  const says = phase === 'Bound' ? [`${size}, bound to the claim`] : [];
  return {
    ...base,
    label: `PersistentVolume ${name} has ${size}, and is ${volume.phase}.`,
    object,
    name,
    emphasis,
    detail: details(emphasis, ...says, `${size} · ${volume.phase}`, volume.phase),
  };
}

function diskBox(subject: StorageSubject): BandObject {
  const { volume } = subject;
  if (volume === undefined || volume.otherClaim !== undefined)
    return { key: 'disk', label: '', kind: 'Disk', name: 'none yet', isAbsent: true };
  const { type, name } = volume.disk;
  const kind = DISK_KINDS[type];
  const label = `The volume stands for the ${kind.toLowerCase()} ${name}.`;
  return {
    key: 'disk',
    label,
    kind,
    name,
    detail: [{ text: DISK_PLACES[type] }],
    emphasis: emphasisAt(subject, 'provision', 'attach'),
  };
}

/** What has happened between the disk and the pod. */
export function useText({ user, volume }: StorageSubject): string {
  if (user === undefined) return 'No pod uses the claim yet.';
  const pod = `Pod ${nameIn(user.pod)}`;
  if (user.node === undefined) return `${pod} uses the claim, and has no node yet.`;
  if (!user.isOnNode) return `${pod} will run on ${user.node} once the claim is ready.`;
  const attached = volume?.disk.needsAttachment
    ? `The disk is ${user.isAttached ? '' : 'not yet '}attached to ${user.node}. `
    : '';
  return `${attached}${pod} on ${user.node} ${user.isMounted ? 'has mounted the volume' : 'waits for the mount'}${user.path && ` at ${user.path}`}.`;
}
