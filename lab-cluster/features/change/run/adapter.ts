// Gives the manifests of both versions the form in which a try runs them. That must neither add a difference nor hide
// one.
import { cloneValue, deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { SUBSTITUTE } from '../../../api/shared/object/stand-in.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { applyEdit } from '../../../manifests/application/apply-edit.ts';
import type { FieldEdit } from '../../../manifests/application/model-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { withStandIns } from '../../../manifests/project/needs/stand-ins.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { objectNameOf, titleOf } from '../../../manifests/application/object-names.ts';
import { changedFields } from '../../forecast/changed-fields.ts';
import { containerOf, OWN_COMMANDS, withoutCommand } from '../../runner/restart.ts';
import { assuming, keepingFailedPods, withSubstitutes } from '../../runner/substitutes.ts';
import type { NotJudged, Side } from '../change-types.ts';
import { hasPinned, immutableFields, pinnedFields } from '../watch/fixed-fields.ts';
import { idOf, namesakeIn } from '../watch/snapshot.ts';
import type { Sides } from './needs.ts';
import type { OldVersions } from './old-versions.ts';

const SIDES = ['previous', 'next'] as const;
/** Immutable fields that an object still has with its stand-ins, and another value for them. */
const FIXED = new Map<string, readonly (readonly [Path, unknown])[]>([
  ['PersistentVolume', ['nfs', 'hostPath'].map((source) => [['spec', source, 'path'], '/changed'])],
  ['StorageClass', [[['parameters'], { standIn: 'changed' }]]],
  ['StatefulSet', [[['spec', 'serviceName'], 'changed']]],
  ['Pod', [[['spec', 'hostname'], 'changed']]],
  ['Service', [[['spec', 'clusterIP'], '10.96.0.250']]],
  ['RuntimeClass', [[['handler'], 'changed']]],
  ['GatewayClass', [[['spec', 'controllerName'], 'example.com/changed']]],
]);
const TEMPLATE = ['spec', 'template'];

export class Adapter {
  readonly #sides: Sides;
  readonly #release: Release;
  readonly #oldVersions: OldVersions;
  readonly #standIns: Readonly<Record<Side, ReturnType<typeof withStandIns>>>;
  readonly #skipped: { readonly object: KubeObject; readonly container: string }[] = [];

  constructor(sides: Sides, oldVersions: OldVersions, cluster: Cluster) {
    const standIns = (side: Side): ReturnType<typeof withStandIns> =>
      withStandIns(sides[side].needs, sides[side].release.namespace);
    this.#sides = sides;
    this.#release = cluster.parts.store.release;
    this.#oldVersions = oldVersions;
    this.#standIns = { previous: standIns('previous'), next: standIns('next') };
  }

  /** The new version also runs without this command. */
  skip(object: KubeObject, container: string): void {
    this.#skipped.push({ object, container });
  }

  skipsCommandOf(manifest: KubeObject): boolean {
    return this.#skipped.some(({ object }) => idOf(object) === idOf(manifest));
  }

  /** Undefined leaves the object out. */
  adapt(side: Side, written: KubeObject): unknown {
    const manifest = this.#oldVersions.convert(written, side);
    if (this.#oldVersions.isLeftOut(manifest)) return undefined;
    const [old, next] = SIDES.map((each) => namesakeIn(this.#sides[each], manifest));
    const isSame = (path: readonly string[]): boolean =>
      changedFields(valueAt(old, path), valueAt(next, path)).length === 0;
    const standIns = this.#standIns[valueAt(old, ['spec']) !== undefined && isSame(['spec']) ? 'previous' : side];
    const supplied = standIns(withSubstitutes([manifest])[0] as KubeObject);
    const adapted = side === 'next' && old && next ? this.#withSameVerdict(supplied, old, next) : supplied;
    if (side === 'previous' || old === undefined || next === undefined || workloadOf(next) === undefined)
      return adapted;
    const result = this.#skipped
      .filter(({ object }) => idOf(object) === idOf(manifest))
      .reduce((rest, { container }) => without(rest, container), adapted);
    // What was replaced may be all that differs, and must still replace the pods.
    const runnable = keepingFailedPods(result);
    if (runnable !== manifest && !isSame(TEMPLATE))
      applyEdit(runnable, {
        op: 'set',
        path: [...TEMPLATE, 'metadata', 'annotations', SUBSTITUTE],
        value: 'kubelab runs these pods in a changed form',
      });
    return runnable;
  }

  /** The server must reject the adapted manifest exactly if the files prove that it rejects the written one. */
  #withSameVerdict(adapted: KubeObject, old: KubeObject, next: KubeObject): KubeObject {
    const edited = (edits: readonly FieldEdit[], text: string): KubeObject => {
      const copy = edits.length === 0 ? adapted : cloneValue({ ...adapted, metadata: assuming(adapted, text) });
      for (const edit of edits) applyEdit(copy, edit);
      return copy;
    };
    if (!FIXED.has(next.kind) && next.kind !== 'PersistentVolumeClaim') return adapted;
    if (immutableFields(old, next, this.#release).length === 0)
      return edited(
        pinnedFields(old, next)
          .filter((path) => hasPinned(this.#sides.previous, next, path) || !hasPinned(this.#sides.next, next, path))
          .map((path) => ({ op: 'remove', path })),
        'kubelab keeps the value that the simulated cluster has chosen',
      );
    const first = this.#standIns.previous(withSubstitutes([old])[0] as KubeObject);
    const second = this.#standIns.next(withSubstitutes([next])[0] as KubeObject);
    if (immutableFields(first, second, this.#release).length > 0) return adapted;
    const marks = (FIXED.get(next.kind) ?? []).filter(([path]) => valueAt(adapted, path.slice(0, -1)) !== undefined);
    return edited(
      marks.map(([path, value]) => ({ op: 'set', path, value })),
      'kubelab changes another immutable field in place of yours',
    );
  }

  /** The skipped commands that the change alters. */
  unjudged(): readonly NotJudged[] {
    return this.#skipped.flatMap(({ object, container }) => {
      const [old, next] = SIDES.map((side) => {
        const placed = containerOf(namesakeIn(this.#sides[side], object), container);
        return OWN_COMMANDS.map((field) => valueAt(placed?.container, [field]));
      });
      const text = `${titleOf(object)} changes the command or the probes of container ${container}, which kubelab cannot run.`;
      return deepEqual(old, next) || next?.every((each) => each === undefined)
        ? []
        : [{ text, objects: [objectNameOf(object)] }];
    });
  }
}

export function without(object: KubeObject, container: string): KubeObject {
  return withoutCommand(
    { ...object, metadata: assuming(object, 'kubelab skips a command that it cannot judge') },
    container,
  );
}
