// What the scheduler knows about devices and their claims, with the allocations that its informers do not show yet.
// Models pkg/scheduler/framework/plugins/dynamicresources/dra_manager.go.
import type { Pod } from '../../../api/core/pod/types.ts';
import { classesByResource, EXTENDED_CLAIM } from '../../../api/resource/allocation/extended-resources.ts';
import { Supply } from '../../../api/resource/allocation/supply.ts';
import { deviceClasses } from '../../../api/resource/device-class/kind.ts';
import { deviceTaintRules } from '../../../api/resource/device-taint-rule/kind.ts';
import { usableClaims } from '../../../api/resource/pod-claims.ts';
import { resourceClaims } from '../../../api/resource/resource-claim/kind.ts';
import { resourceSlices } from '../../../api/resource/resource-slice/kind.ts';
import type { DeviceClass, ResourceClaim } from '../../../api/resource/types.ts';
import { controllerOf, keyOf } from '../../../api/shared/object/object.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import type { Client } from '../../client/client.ts';
import { createInformer } from '../../client/informer.ts';

export interface PodDevices {
  /** The pod's claims, or why no node can take the pod yet. */
  readonly claims: readonly ResourceClaim[] | string;
  /** The classes that provide its extended resources. */
  readonly extended: ReadonlyMap<string, string>;
  /** The claim for these resources that a failed attempt has left. */
  readonly leftover: ResourceClaim | undefined;
  readonly classes: ReadonlyMap<string, DeviceClass>;
  readonly supply: Supply;
  readonly allClaims: readonly ResourceClaim[];
  /** A timestamp. */
  readonly now: string;
}

interface Listeners {
  /** Any waiting pod may get devices now. */
  changed(ctx: Context): void;
  /** The claims of the pod with this key have appeared or changed. */
  podReady(key: string, ctx: Context): void;
}

export class DeviceCache {
  /** Claims with the allocations that are being written, by key. */
  readonly inFlight = new Map<string, ResourceClaim>();
  /** The keys of the pods that are not queued, because a claim is missing. */
  readonly #held = new Set<string>();
  readonly #claims = new Map<string, ResourceClaim>();
  readonly #sim: Sim;
  readonly #listeners: Listeners;
  readonly #informers;
  #published: Pick<PodDevices, 'classes' | 'supply'> | undefined;

  constructor(sim: Sim, client: Client, listeners: Listeners) {
    this.#sim = sim;
    this.#listeners = listeners;
    this.#informers = {
      classes: createInformer(sim, client, deviceClasses),
      slices: createInformer(sim, client, resourceSlices),
      rules: createInformer(sim, client, deviceTaintRules),
      claims: createInformer(sim, client, resourceClaims),
    };
    const { claims, ...published } = this.#informers;
    const republish = (_: unknown, ctx: Context): void => {
      this.#published = undefined;
      listeners.changed(ctx);
    };
    for (const informer of Object.values(published))
      informer.handle({
        add: republish,
        update: (_: unknown, old: unknown, ctx: Context) => republish(old, ctx),
        delete: republish,
      });
    claims.handle({
      add: (claim, ctx) => this.put(claim, ctx),
      update: (claim, _, ctx) => this.put(claim, ctx),
      delete: (claim, ctx) => {
        this.#claims.delete(keyOf(claim));
        if (claim.status.allocation !== undefined || isExtended(claim)) listeners.changed(ctx);
      },
    });
    for (const informer of this.#watched) informer.start();
  }

  /** Without their gate, the scheduler has no right to read rules. */
  get #watched() {
    const hasRules = releaseOf(this.#sim).has('DRADeviceTaintRules');
    return Object.values(this.#informers).filter((informer) => hasRules || informer !== this.#informers.rules);
  }

  *waitForSync(): Task<void> {
    for (const informer of this.#watched) yield* informer.waitForSync();
  }

  readonly get = (key: string): ResourceClaim | undefined => this.#claims.get(key);

  /** For a version from the informer, or from the response to a write. */
  put(claim: ResourceClaim, ctx: Context): void {
    const known = this.get(keyOf(claim));
    if (Number(known?.metadata.resourceVersion) >= Number(claim.metadata.resourceVersion)) return;
    this.#claims.set(keyOf(claim), claim);
    const owner = controllerOf(claim);
    if (owner?.kind === 'Pod') this.#listeners.podReady(`${claim.metadata.namespace}/${owner.name}`, ctx);
    if (owner?.kind !== 'Pod' || (known?.status.allocation && !claim.status.allocation)) this.#listeners.changed(ctx);
    if (known !== undefined) return;
    for (const key of [...this.#held]) if (this.#held.delete(key)) this.#listeners.podReady(key, ctx);
  }

  /** Whether the pod must wait for a claim. Models PreEnqueue. */
  holds(pod: Pod): boolean {
    if (
      pod.spec.resourceClaims === undefined ||
      !releaseOf(this.#sim).has('DynamicResourceAllocation') ||
      typeof usableClaims(pod, this.get) !== 'string'
    )
      return false;
    // A claim from a template names its pod itself.
    if (pod.spec.resourceClaims.some(({ resourceClaimName }) => resourceClaimName)) this.#held.add(keyOf(pod));
    return true;
  }

  /** Undefined if the pod needs no devices. */
  of(pod: Pod): PodDevices | undefined {
    const { classes, slices, rules } = this.#informers;
    if (pod.spec.resourceClaims === undefined && classes.size === 0) return undefined;
    const release = releaseOf(this.#sim);
    const extended = classesByResource(pod, release.has('DRAExtendedResource') ? classes.list() : []);
    if ((pod.spec.resourceClaims === undefined && extended.size === 0) || !release.has('DynamicResourceAllocation'))
      return undefined;
    this.#published ??= {
      classes: new Map([...classes.list()].map((one) => [one.metadata.name, one])),
      supply: new Supply([...slices.list()], [...rules.list()]),
    };
    const claims = usableClaims(pod, this.get);
    const busy = typeof claims === 'string' ? undefined : claims.map(keyOf).find((key) => this.inFlight.has(key));
    const stored = [...this.#claims.values()];
    return {
      ...this.#published,
      claims: busy === undefined ? claims : `resource claim ${busy} is in the process of being allocated`,
      extended,
      leftover: stored.find((claim) => isExtended(claim) && controllerOf(claim)?.uid === pod.metadata.uid),
      allClaims: [
        ...stored,
        ...[...this.inFlight].flatMap(([key, claim]) => (this.get(key)?.status.allocation ? [] : claim)),
      ],
      now: this.#sim.clock.timestamp,
    };
  }
}

function isExtended({ metadata }: ResourceClaim): boolean {
  return metadata.annotations?.[EXTENDED_CLAIM] === 'true';
}
