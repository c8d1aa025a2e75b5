// A claim's way to its disk at one step, as plain data. What does not exist yet is absent.

/** What a step works on. `provision` creates the volume and its disk, `bind` joins the volume to the claim. */
export type StorageStage = 'claim' | 'class' | 'schedule' | 'provision' | 'bind' | 'attach' | 'mount';

/** `missing`: the claim names a class that does not exist. `manual`: the class creates no volumes. */
export type ClaimClass =
  | { readonly type: 'none' }
  | { readonly type: 'missing' | 'manual' | 'dynamic'; readonly name: string; readonly waitsForPod: boolean };

export interface ClaimVolume {
  readonly name: string;
  readonly size: string;
  readonly phase: string;
  /** The claim that it belongs to, if that is another one. */
  readonly otherClaim?: string | undefined;
  /** A provisioner has created it for a claim. Otherwise a user has. */
  readonly isProvisioned: boolean;
  /** Where its data is: on the disk of a CSI driver, in a folder of the node, or on a server. */
  readonly disk: {
    readonly type: 'csi' | 'folder' | 'remote';
    readonly name: string;
    readonly needsAttachment: boolean;
  };
}

export interface ClaimUser {
  /** `pods/namespace/name` */
  readonly pod: string;
  /** Its node, or the one that the scheduler has chosen for it. */
  readonly node: string | undefined;
  /** The scheduler binds a pod to its node only once the claim has a volume. */
  readonly isOnNode: boolean;
  /** Where its container sees the volume. Empty if no container mounts it. */
  readonly path: string;
  readonly isAttached: boolean;
  readonly isMounted: boolean;
}

export interface ClaimState {
  /** `persistentvolumeclaims/namespace/name` */
  readonly key: string;
  readonly size: string;
  readonly phase: string;
  readonly storageClass: ClaimClass;
  readonly volume: ClaimVolume | undefined;
  readonly user: ClaimUser | undefined;
}

export interface StorageSubject extends ClaimState {
  readonly kind: 'storage';
  readonly stage: StorageStage;
  /** The stage cannot go on until the user changes something. */
  readonly isStuck: boolean;
}
