// The decisions of the storage driver's controllers.
import { decisionType } from '../../../base/sim/decision.ts';
import type { NamedObject } from '../../client/pass-decisions.ts';

export const otherDriver = decisionType('csi.other-driver', 'unchanged', () => ({
  decided: 'it does not belong to this driver',
}))();
export const diskKept = decisionType('csi.keep', 'unchanged', () => ({ decided: 'keep the disk' }))();
export const volumeLetGo = decisionType('csi.let-go', 'acted', () => ({ decided: 'let the volume go' }))();
export const chosenNodeGone = decisionType('csi.node-gone', 'waits', () => ({
  saw: 'the chosen node is gone',
  decided: 'let the scheduler choose again',
}))();
export const populatorAwaited = decisionType('csi.populator', 'waits', () => ({
  decided: 'leave it to the program that knows its data source',
}))();

/** The attacher reads no Node, so it knows only the name in the VolumeAttachment. */
interface Attachment {
  readonly volume: string;
  readonly volumeUid: string | undefined;
  readonly node: string;
}

export const diskAttached = decisionType<Attachment>('csi.attach', 'acted', ({ volume, node }) => ({
  did: `attached disk ${volume} to ${node}`,
  saw: `node ${node} needs volume ${volume}`,
  decided: 'attach its disk',
  arrow: `attach disk to ${node}`,
  wrote: 'status of the VolumeAttachment',
}));

export const diskDetached = decisionType<Attachment>('csi.detach', 'acted', ({ volume, node }) => ({
  did: `detached disk ${volume} from ${node}`,
  saw: `node ${node} no longer needs volume ${volume}`,
  decided: 'detach its disk',
  wrote: 'status of the VolumeAttachment',
  note: 'The data stays on the disk.',
}));

export const diskModified = decisionType<{ key: string; volume: string; volumeUid: string; wanted: string }>(
  'csi.modify',
  'acted',
  ({ key, volume, wanted }) => ({
    did: `gave disk ${volume} the class ${wanted}`,
    saw: `claim ${key} asks for the class ${wanted}`,
    decided: 'modify its disk',
    wrote: `persistentvolumes/${volume}`,
  }),
);

export const diskCreated = decisionType<{
  claim: string;
  volume: string;
  volumeUid?: string;
  gib: number;
  storageClass: NamedObject;
}>('csi.create', 'acted', ({ claim, volume, gib, storageClass }) => ({
  did: `created a disk of ${gib}Gi for claim ${claim}`,
  saw: `the claim asks for the class ${storageClass.name}`,
  decided: 'create a disk and a PersistentVolume',
  wrote: `persistentvolumes/${volume}`,
}));

export const modeUnsupported = decisionType<{ claim: string; mode: string }>(
  'csi.access-mode',
  'failed',
  ({ claim, mode }) => ({
    did: `created no disk for claim ${claim}`,
    because: `its disks do not support ${mode}`,
    saw: `the claim asks for ${mode}`,
    note: 'A disk attaches to one node at a time. The claim stays Pending.',
  }),
);

export const diskDeleted = decisionType<string>('csi.delete', 'acted', (volume) => ({
  did: `deleted disk ${volume}`,
  because: 'its reclaim policy is Delete',
  saw: `volume ${volume} is released`,
  decided: 'delete its disk',
  wrote: `deleted persistentvolumes/${volume}`,
  note: 'The data is gone. The policy Retain would have kept it.',
}));

export const diskExpanded = decisionType<{ key: string; volume: NamedObject; from: string; to: string }>(
  'csi.expand',
  'acted',
  ({ key, volume, from, to }) => ({
    did: `expanded disk ${volume.name} from ${from} to ${to}`,
    saw: `claim ${key} asks for ${to}`,
    decided: 'expand its disk',
    wrote: `persistentvolumes/${volume.name}`,
    note: 'The claim shows the new size once a kubelet has grown the file system for a pod.',
  }),
);
