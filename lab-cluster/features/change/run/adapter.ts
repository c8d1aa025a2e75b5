// Gives the manifests of both versions the form in which a try runs them. That must neither add a difference nor hide one.
import { cloneValue, deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { SUBSTITUTE } from '../../../api/shared/object/stand-in.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { applyEdit } from '../../../clients/application/apply-edit.ts';
import { type PlacedContainer, workloadOf } from '../../../clients/application/workload.ts';
import { withStandIns } from '../../../clients/project/needs/stand-ins.ts';
import { itemsAt } from '../../../clients/project/release.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { changedFields } from '../../forecast/changed-fields.ts';
import { OWN_COMMANDS, skippingEdits } from '../../try/skipped-commands.ts';
import { assuming, keepingFailedPods, withSubstitutes } from '../../try/substitutes.ts';
import { objectNameOf } from '../../try/trial.ts';
import type { NotJudged, Side } from '../change-types.ts';
import { idOf, namesakeIn } from '../watch/snapshot.ts';
import { titleOf } from '../watch/words.ts';
import type { Sides } from './needs.ts';
import type { OldVersions } from './old-versions.ts';

const SIDES = ['previous', 'next'] as const;
/** The immutable fields that a stand-in replaces, and one that it has in their place. */
const FIXED = new Map([
  ['PersistentVolume', { fields: /^spec\.(?:nfs|csi|local|iscsi|cephfs|rbd)\b/, standIn: ['spec', 'nfs', 'path'] }],
  ['StorageClass', { fields: /^(?:provisioner|parameters)\b/, standIn: ['parameters', 'standIn'] }],
]);
const TEMPLATE = ['spec', 'template'];

export class Adapter {
  readonly #sides: Sides;
  readonly #oldVersions: OldVersions;
  readonly #standIns: Readonly<Record<Side, ReturnType<typeof withStandIns>>>;
  /** The simulated cluster's own add-ons must keep working. */
  readonly #taken: ReadonlySet<string>;
  readonly #skipped: { readonly object: KubeObject; readonly container: string }[] = [];

  /** The cluster has no stand-ins yet. */
  constructor(sides: Sides, oldVersions: OldVersions, cluster: Cluster) {
    const standIns = (side: Side): ReturnType<typeof withStandIns> => withStandIns(sides[side].needs, sides[side].release.namespace);
    const { objects } = cluster.parts.application.at().around;
    this.#sides = sides;
    this.#oldVersions = oldVersions;
    this.#standIns = { previous: standIns('previous'), next: standIns('next') };
    this.#taken = new Set(
      objects.filter(({ kind, metadata }) => metadata.namespace === 'kube-system' || kind.startsWith('ClusterRole')).map(idOf),
    );
  }

  /** The new version also runs without this command. */
  skip(object: KubeObject, container: string): void {
    this.#skipped.push({ object, container });
  }

  /** Undefined leaves the object out. */
  adapt(side: Side, written: KubeObject): unknown {
    const manifest = this.#oldVersions.convert(written, side);
    if (this.#oldVersions.isLeftOut(manifest) || manifest.kind === 'APIService' || this.#taken.has(idOf(manifest))) return undefined;
    if (manifest.kind.endsWith('WebhookConfiguration')) {
      const webhooks = itemsAt(manifest, ['webhooks']).map((hook) => ({ ...(hook as object), rules: [] }));
      return { ...manifest, metadata: assuming(manifest, 'kubelab does not call its webhooks'), webhooks };
    }
    const [old, next] = SIDES.map((each) => namesakeIn(this.#sides[each], manifest));
    const isSame = (path: readonly string[]): boolean => changedFields(valueAt(old, path), valueAt(next, path)).length === 0;
    const standIns = this.#standIns[valueAt(old, ['spec']) !== undefined && isSame(['spec']) ? 'previous' : side];
    const adapted = standIns(withSubstitutes([manifest])[0] as KubeObject);
    // The stand-in of a volume or a class must be rejected if what it replaces cannot change.
    const fixed = side === 'next' && adapted !== manifest && old !== undefined ? FIXED.get(manifest.kind) : undefined;
    if (fixed !== undefined && changedFields(old, next).some((field) => fixed.fields.test(field.join('.'))))
      applyEdit(adapted, { op: 'set', path: fixed.standIn, value: '/changed' });
    if (side === 'previous' || old === undefined || next === undefined || workloadOf(next) === undefined) return keepingFailedPods(adapted);
    const result = this.#skipped
      .filter(({ object }) => idOf(object) === idOf(manifest))
      .reduce((rest, { container }) => without(rest, container), adapted);
    // What was replaced may be all that differs, and must still replace the pods.
    if (result !== manifest && !isSame(TEMPLATE))
      applyEdit(result, {
        op: 'set',
        path: [...TEMPLATE, 'metadata', 'annotations', SUBSTITUTE],
        value: 'kubelab runs these pods in a changed form',
      });
    return keepingFailedPods(result);
  }

  /** The skipped commands that the change alters. */
  unjudged(): readonly NotJudged[] {
    return this.#skipped.flatMap(({ object, container }) => {
      const [old, next] = SIDES.map((side) => {
        const placed = containerOf(namesakeIn(this.#sides[side], object), container);
        return OWN_COMMANDS.map((field) => valueAt(placed?.container, [field]));
      });
      const text = `${titleOf(object)} changes the command or the probes of container ${container}, which kubelab cannot run.`;
      return deepEqual(old, next) || next?.every((each) => each === undefined) ? [] : [{ text, objects: [objectNameOf(object)] }];
    });
  }
}

function containerOf(object: KubeObject | undefined, name: string): PlacedContainer | undefined {
  return object && workloadOf(object)?.containers.find(({ container }) => container.name === name);
}

export function without(object: KubeObject, container: string): KubeObject {
  const placed = containerOf(object, container);
  const copy = cloneValue({ ...object, metadata: assuming(object, 'kubelab skips a command that it cannot judge') });
  for (const edit of placed === undefined ? [] : skippingEdits(placed)) applyEdit(copy, edit);
  return copy;
}
