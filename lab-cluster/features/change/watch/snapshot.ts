// The cluster at one instant, with the judge's ruling on each of the user's objects.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type Application, createApplication } from '../../../manifests/application/application.ts';
import { objectOfManifest } from '../../../manifests/application/manifest-object.ts';
import { kindKeyOf } from '../../../manifests/application/surroundings.ts';
import { mayHaveMore } from '../../../manifests/project/needs/survey.ts';
import type { Release } from '../../../manifests/project/release.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import type { InstalledFiles, Ruled } from '../../../explain/judge/settled/ruling.ts';
import { nameKey, objectNameOf } from '../../../manifests/application/object-names.ts';
import { ruledOn } from '../../runner/answers.ts';
import type { Run } from '../../runner/run.ts';
import { storeKeyOf } from '../../runner/waiting.ts';
import { findingsOfRun, type TrialFindings } from '../../try/findings.ts';
import type { Written } from '../../try/trial.ts';
import { hooksOf } from '../../runner/hooks.ts';
import { withSubstitutes } from '../../runner/substitutes.ts';
import { mayMakeObjects } from './custom-kinds.ts';

/** One version of the application. Its model is built when a ruling first needs it. */
export class Version implements InstalledFiles {
  readonly written: Written;
  readonly release: Release;
  readonly manifests: readonly KubeObject[];
  readonly isWhole: boolean;
  readonly #cluster: Cluster;
  #model: Application | undefined;

  constructor(written: Written, cluster: Cluster) {
    const { release } = written;
    this.written = written;
    this.release = release;
    this.#cluster = cluster;
    this.manifests = release.objects.flatMap((each) =>
      each.kind === 'Rollout' ? (withSubstitutes([each]) as KubeObject[]) : [each],
    );
    this.isWhole =
      !release.parts.some(({ source }) => mayHaveMore(source.leftOut)) && !release.objects.some(mayMakeObjects);
  }

  get model(): Application {
    const { store, images } = this.#cluster.parts;
    return (this.#model ??= createApplication({
      objects: this.manifests.flatMap((each) => objectOfManifest(each, this.release.namespace, store.release) ?? []),
      scope: 'files',
      release: store.release,
      images,
    }));
  }

  storedIn({ around }: Application, manifest: KubeObject): KubeObject | undefined {
    const { name, namespace } = manifest.metadata;
    return around.named({ kind: kindKeyOf(manifest), namespace: namespace || this.release.namespace, name })[0];
  }

  /** Hooks have their own steps. `more`: manifests that only the tool's own rendering has. */
  objectsIn(model: Application, more: readonly KubeObject[] = []): readonly KubeObject[] {
    const stored = [...this.manifests, ...more].flatMap((each) =>
      hooksOf(each) === undefined ? (this.storedIn(model, each) ?? []) : [],
    );
    return [...new Set(stored)].filter(isPresent);
  }
}

export interface Snapshot {
  readonly timeUs: number;
  readonly revision: number;
  readonly model: Application;
  /** By `idOf`. */
  readonly rulings: ReadonlyMap<string, Ruled>;
}

export function snapshotOf(cluster: Cluster, version: Version, objects: readonly KubeObject[]): Snapshot {
  const rulings = objects.flatMap((object) => judged(cluster, version, object) ?? []);
  const { nowUs: timeUs, revision, parts } = cluster;
  return {
    timeUs,
    revision,
    model: parts.application.at(),
    rulings: new Map(rulings.map((each) => [idOf(each.object), each])),
  };
}

/**
 * Judges the snapshot's objects as `kubelab try` does, and sends its requests. The files and the writes are compared
 * elsewhere.
 */
export function findingsIn(run: Run, { written }: Version, { rulings }: Snapshot): TrialFindings {
  const { cluster } = run;
  const applied = new Map([...rulings.values()].map(({ object }) => [storeKeyOf(cluster, object), object]));
  // The report of a change shows what the user accepts, so the run must not leave that out.
  const request = { ...written.request, ignored: [] };
  return findingsOfRun({ ...written, request, cluster, run, applied, rejected: [], skipped: [] });
}

export function judged(cluster: Cluster, version: Version, earlier: KubeObject, timeUs?: number): Ruled | undefined {
  return ruledOn(cluster, storeKeyOf(cluster, earlier), version, timeUs);
}

export function isWell(ruled: Ruled | undefined): boolean {
  return ruled?.ruling.state === 'well' || ruled?.ruling.state === 'recovered';
}

export function idOf(object: KubeObject): string {
  return nameKey(objectNameOf(object));
}

/** An object that only finalizers hold counts as deleted. */
export function isPresent(object: KubeObject | undefined): boolean {
  return object !== undefined && object.metadata.deletionTimestamp === undefined;
}

/** The object of the same name. */
export function namesakeIn({ model }: Pick<Snapshot, 'model'>, object: KubeObject): KubeObject | undefined {
  return model.around.named({ ...objectNameOf(object), kind: kindKeyOf(object) }).find(isPresent);
}

export function survivesIn(snapshot: Snapshot, object: KubeObject): boolean {
  return namesakeIn(snapshot, object)?.metadata.uid === object.metadata.uid;
}

export function podsOf(workload: KubeObject, { model: { around } }: Pick<Snapshot, 'model'>): readonly KubeObject[] {
  return around.ofKind('Pod').filter((pod) => idOf(around.topOwner(pod)) === idOf(workload));
}

/** The ids of the workloads that keep a pod. Those of Jobs do not count. */
export function lastingOwners({ model: { around } }: Snapshot, after: Snapshot): ReadonlySet<string> {
  const owners = around.ofKind('Pod').flatMap((pod) => (survivesIn(after, pod) ? around.topOwner(pod) : []));
  return new Set(owners.filter(({ kind }) => !kind.endsWith('Job')).map(idOf));
}
