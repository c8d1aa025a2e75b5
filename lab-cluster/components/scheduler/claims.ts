// The claims of a pod with everything that a scheduling decision needs to know: their volumes, free volumes, storage
// classes, and how many volumes each node can have. Models podHasPVCs and GetPodVolumeClaims of
// pkg/scheduler/framework/plugins/volumebinding.
import { persistentVolumeClaims } from '../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../api/core/persistent-volume-claim/types.ts';
import { BIND_COMPLETED, SELECTED_NODE } from '../../api/core/persistent-volume/binding.ts';
import { persistentVolumes } from '../../api/core/persistent-volume/kind.ts';
import type { PersistentVolume } from '../../api/core/persistent-volume/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { controllerOf, keyOf } from '../../api/shared/object/object.ts';
import { type CSIDriver, csiDrivers } from '../../api/storage/csi-driver/kind.ts';
import { type CSINode, csiNodes } from '../../api/storage/csi-node/kind.ts';
import { storageClassOf } from '../../api/storage/storage-class-name.ts';
import { type StorageClass, storageClasses } from '../../api/storage/storage-class/kind.ts';
import type { Client } from '../client/client.ts';
import { createInformer, type StartableInformer } from '../client/informer.ts';
import type { Context, Sim, Task } from '../../base/sim/sim.ts';
import { type ClaimReference, claimReferences, type VolumeUse } from './volume-use.ts';
import type { FilterCause } from './table-types.ts';

/** A claim whose storage class binds or creates its volume only for the node that the pod gets. */
export interface DelayedClaim {
  readonly claim: PersistentVolumeClaim;
  readonly storageClass: StorageClass;
  /** The node for which a volume is being created. */
  readonly selectedNode: string | undefined;
  /** The free volumes of its class. */
  readonly candidates: readonly PersistentVolume[];
}

/** The volumes of one driver that the pod needs, and those that each node has already. */
export interface DriverUse {
  readonly driver: string;
  readonly wanted: readonly string[];
  readonly onNodes: ReadonlyMap<string, ReadonlySet<string>>;
  readonly limits: ReadonlyMap<string, number>;
  /** The nodes that have the driver, if it keeps pods off the others. */
  readonly onlyOn?: ReadonlySet<string> | undefined;
}

export interface PodClaims {
  /** Why no node can take the pod yet. */
  readonly problem?: string;
  readonly cause?: FilterCause | undefined;
  readonly bound: readonly PersistentVolume[];
  /** Whether a claim is bound to a volume that does not exist. */
  readonly lacksVolume: boolean;
  readonly delayed: readonly DelayedClaim[];
  /** The other pods that have one of its claims for themselves. */
  readonly rivals: readonly { readonly claim: string; readonly uid: string }[];
  readonly drivers: readonly DriverUse[];
}

const UNBOUND = 'pod has unbound immediate PersistentVolumeClaims';
const NO_CLAIMS: PodClaims = { bound: [], lacksVolume: false, delayed: [], rivals: [], drivers: [] };
const BY_CLASS = 'free-by-class';

export class Claims {
  readonly claims;
  readonly volumes;
  readonly #classes;
  readonly #csiNodes;
  #csiDrivers: StartableInformer<CSIDriver> | undefined;
  readonly #use: VolumeUse;
  /** Volumes and nodes that were chosen for claims, by the claim's or volume's name, until the informers show it. */
  readonly assumedVolumes = new Map<string, string>();
  readonly assumedNodes = new Map<string, string>();

  /** Calls `changed` when a claim, volume or storage class changes, because pods may have waited for it. */
  constructor(sim: Sim, client: Client, use: VolumeUse, changed: (ctx: Context) => void) {
    this.#use = use;
    this.claims = createInformer<PersistentVolumeClaim>(sim, client, persistentVolumeClaims);
    this.volumes = createInformer<PersistentVolume>(sim, client, persistentVolumes);
    this.#classes = createInformer<StorageClass>(sim, client, storageClasses);
    this.#csiNodes = createInformer<CSINode>(sim, client, csiNodes);
    this.volumes.addIndex(BY_CLASS, (volume) => (volume.spec.claimRef?.uid ? [] : [storageClassOf(volume)]));
    const tell = (_: unknown, ctx: Context): void => changed(ctx);
    const update = (_: unknown, __: unknown, ctx: Context): void => changed(ctx);
    this.claims.handle({ add: tell, update });
    this.volumes.handle({ add: tell, update });
    this.#classes.handle({ add: tell });
    this.#csiNodes.handle({ add: tell, update });
    for (const informer of this.#all) informer.start();
  }

  /** For the field preventPodSchedulingIfMissing. */
  watchDrivers(sim: Sim, client: Client, changed: (ctx: Context) => void): void {
    this.#csiDrivers = createInformer(sim, client, csiDrivers);
    this.#csiDrivers.handle({ update: (_, __, ctx) => changed(ctx), delete: (_, ctx) => changed(ctx) });
    this.#csiDrivers.start();
  }

  get #all() {
    return [this.claims, this.volumes, this.#classes, this.#csiNodes] as const;
  }

  *waitForSync(): Task<void> {
    for (const informer of this.#all) yield* informer.waitForSync();
    if (this.#csiDrivers !== undefined) yield* this.#csiDrivers.waitForSync();
  }

  /** Undefined if the pod has no claims. */
  of(pod: Pod): PodClaims | undefined {
    const references = claimReferences(pod);
    if (references.length === 0) return undefined;
    const claims: PersistentVolumeClaim[] = [];
    for (const reference of references) {
      const claim = this.claims.get(reference.key);
      const problem = problemOf(pod, reference, claim);
      const cause =
        claim || reference.isEphemeral ? undefined : ({ name: 'missing-claim', claim: reference.name } as const);
      if (problem !== undefined || claim === undefined) return { ...NO_CLAIMS, problem: problem ?? '', cause };
      claims.push(claim);
    }
    const bound: PersistentVolume[] = [];
    const delayed: DelayedClaim[] = [];
    let lacksVolume = false;
    for (const claim of claims) {
      if (isBound(claim)) {
        const volume = this.volumes.get(claim.spec.volumeName ?? '');
        if (volume === undefined) lacksVolume = true;
        else bound.push(volume);
        continue;
      }
      const storageClass = this.#classes.get(storageClassOf(claim));
      if (storageClass?.volumeBindingMode !== 'WaitForFirstConsumer' || claim.spec.volumeName)
        return { ...NO_CLAIMS, problem: UNBOUND, cause: { name: 'unbound-claim' } };
      delayed.push(this.#delayedClaim(claim, storageClass));
    }
    return { bound, lacksVolume, delayed, rivals: this.#rivals(pod, claims), drivers: this.#drivers(claims) };
  }

  #delayedClaim(claim: PersistentVolumeClaim, storageClass: StorageClass): DelayedClaim {
    const key = keyOf(claim);
    const isFree = ({ metadata }: PersistentVolume): boolean => (this.assumedVolumes.get(metadata.name) ?? key) === key;
    const candidates = this.volumes.byIndex(BY_CLASS, storageClass.metadata.name).filter(isFree);
    return {
      claim,
      storageClass,
      selectedNode: claim.metadata.annotations?.[SELECTED_NODE] ?? this.assumedNodes.get(key),
      candidates,
    };
  }

  #rivals(pod: Pod, claims: readonly PersistentVolumeClaim[]): PodClaims['rivals'] {
    return claims
      .filter(({ spec }) => spec.accessModes?.includes('ReadWriteOncePod'))
      .flatMap((claim) => [...this.#use.podsWith(keyOf(claim))].map((uid) => ({ claim: claim.metadata.name, uid })))
      .filter(({ uid }) => uid !== pod.metadata.uid);
  }

  #drivers(claims: readonly PersistentVolumeClaim[]): readonly DriverUse[] {
    const wanted = new Map<string, string[]>();
    for (const claim of claims) {
      const driver = this.#driverOf(claim);
      if (driver !== undefined) wanted.set(driver, [...(wanted.get(driver) ?? []), keyOf(claim)]);
    }
    return [...wanted].map(([driver, keys]) => {
      const limits = new Map<string, number>();
      const onlyOn =
        this.#csiDrivers?.get(driver)?.spec.preventPodSchedulingIfMissing === true ? new Set<string>() : undefined;
      for (const { metadata, spec } of this.#csiNodes.list()) {
        const installed = spec.drivers?.find(({ name }) => name === driver);
        if (installed !== undefined) onlyOn?.add(metadata.name);
        const count = installed?.allocatable?.count;
        if (count !== undefined) limits.set(metadata.name, count);
      }
      const isOfDriver = (key: string): boolean => this.#driverOf(this.claims.get(key)) === driver;
      return { driver, wanted: keys, limits, onlyOn, onNodes: this.#use.claimsOnNodes(isOfDriver) };
    });
  }

  /** The driver that attaches the claim's volume. Undefined for volumes that belong to a node. */
  #driverOf(claim: PersistentVolumeClaim | undefined): string | undefined {
    if (claim === undefined) return undefined;
    if (isBound(claim)) return this.volumes.get(claim.spec.volumeName ?? '')?.spec.csi?.driver;
    const provisioner = this.#classes.get(storageClassOf(claim))?.provisioner;
    return provisioner?.startsWith('kubernetes.io/') === true ? undefined : provisioner;
  }
}

export function isBound(claim: PersistentVolumeClaim): boolean {
  return (claim.spec.volumeName ?? '') !== '' && claim.metadata.annotations?.[BIND_COMPLETED] !== undefined;
}

function problemOf(
  pod: Pod,
  { name, isEphemeral }: ClaimReference,
  claim: PersistentVolumeClaim | undefined,
): string | undefined {
  const quoted = `persistentvolumeclaim ${JSON.stringify(name)}`;
  if (claim === undefined)
    return isEphemeral ? `waiting for ephemeral volume controller to create the ${quoted}` : `${quoted} not found`;
  if (claim.status.phase === 'Lost')
    return `${quoted} bound to non-existent persistentvolume ${JSON.stringify(claim.spec.volumeName ?? '')}`;
  if (claim.metadata.deletionTimestamp !== undefined) return `${quoted} is being deleted`;
  if (!isEphemeral || controllerOf(claim)?.uid === pod.metadata.uid) return undefined;
  const { namespace = '' } = pod.metadata;
  return `PVC ${namespace}/${name} was not created for pod ${namespace}/${pod.metadata.name} (pod is not owner)`;
}
