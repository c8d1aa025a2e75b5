// Groups the parts of a version into what one run of a tool applies, and puts these runs in order. Pure.
import { isClusterScoped } from '../../../api/known/projects.ts';
import type { ObjectName } from '../../application/model-types.ts';
import { resourceByKind } from '../../../clients/kubectl/resources.ts';
import { stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import type { Release, ReleasePart } from '../release.ts';
import type { Delivery, Unit } from './delivery-types.ts';
import { deliveryOf } from './detect.ts';
import { rulesOf } from './tool-rules.ts';

export interface Batch {
  /** That of its unit. kubectl has no units, so each of its parts is a batch. */
  readonly key: string;
  readonly delivery: Delivery;
  readonly parts: ReleasePart[];
  /** By ID, as the project has read them: a chart's random values are the same on both sides. */
  readonly manifests: Map<string, unknown>;
}

export interface Identity {
  /** The same for each API version of a kind. */
  readonly id: string;
  readonly object: ObjectName;
}

export class Version {
  readonly namespace: string;
  readonly batches = new Map<string, Batch>();
  /** The last batch with each object, by ID. */
  readonly holders = new Map<string, Batch>();
  readonly #clusterKinds: Set<string | undefined>;

  constructor(
    { parts, namespace, objects }: Pick<Release, 'parts' | 'namespace' | 'objects'>,
    earlier: Version | undefined,
  ) {
    this.namespace = namespace;
    const own = objects.filter((each) => valueAt(each, ['spec', 'scope']) === 'Cluster').map(definedBy);
    this.#clusterKinds = new Set([...own, ...(earlier === undefined ? [] : earlier.#clusterKinds)]);
    for (const part of parts) {
      const delivery = deliveryOf(part.source);
      const key = unitKey(delivery.unit) + (delivery.unit.kind === 'files' ? part.path : '');
      const batch: Batch = this.batches.get(key) ?? { key, delivery, parts: [], manifests: new Map() };
      this.batches.set(key, batch);
      batch.parts.push(part);
      for (const manifest of part.manifests.filter((each) => each !== part.createdNamespace)) {
        const { id } = this.identify(manifest, part);
        batch.manifests.set(id, manifest);
        this.holders.set(id, batch);
      }
    }
  }

  identify(manifest: unknown, { source }: ReleasePart): Identity {
    const [apiVersion = '', kind = ''] = [stringAt(manifest, 'apiVersion'), stringAt(manifest, 'kind')];
    const metadata = valueAt(manifest, ['metadata']);
    const type = typeOf(manifest);
    const isNamespaced =
      resourceByKind(apiVersion, kind)?.namespaced ??
      !(this.#clusterKinds.has(type) || isClusterScoped(apiVersion.replace(/\/.*/, ''), kind));
    const namespace = isNamespaced
      ? stringAt(metadata, 'namespace') || (source.namespace ?? this.namespace)
      : undefined;
    const name = stringAt(metadata, 'name') ?? stringAt(metadata, 'generateName') ?? '';
    return {
      id: `${type}/${namespace ?? ''}/${name}`,
      object: { kind, name, ...(namespace !== undefined && { namespace }) },
    };
  }
}

export function unitKey({ kind, namespace = '', name, set }: Unit): string {
  return `${kind}/${namespace}/${name}${set === undefined ? '' : `/${set}`}`;
}

function typeOf(manifest: unknown): string {
  return `${stringAt(manifest, 'apiVersion')?.replace(/\/?[^/]*$/, '')}/${stringAt(manifest, 'kind')}`;
}

/** The namespace or the kind that a manifest defines, as `definitionsUsedBy` names it. */
export function definedBy(manifest: unknown): string | undefined {
  const [kind, spec] = [stringAt(manifest, 'kind'), valueAt(manifest, ['spec'])];
  if (kind === 'Namespace') return stringAt(valueAt(manifest, ['metadata']), 'name');
  return kind === 'CustomResourceDefinition'
    ? `${stringAt(spec, 'group')}/${stringAt(valueAt(spec, ['names']), 'kind')}`
    : undefined;
}

export function definitionsUsedBy(id: string): readonly [type: string, namespace: string] {
  const [group, kind, namespace = ''] = id.split('/');
  return [`${group}/${kind}`, namespace];
}

/**
 * The batches of `next`, and those that only `old` has. Each follows its parent and its `dependsOn`. Where these leave
 * a choice:
 * - A definition comes before its users, because a tool or a person would try again.
 * - A unit prunes an object before another unit takes it over. Their real order is a race, and this is its worse end.
 */
export function inOrder(old: ReadonlyMap<string, Batch>, next: Version): readonly Batch[] {
  const all = new Map([...[...old].filter(([key]) => !next.batches.has(key)), ...next.batches]);
  const before = new Map([...all.keys()].map((key) => [key, new Set<string>()]));
  const follows = (key: string, other: string): boolean => {
    const reached = new Set([key]);
    for (const each of reached) for (const earlier of before.get(each) ?? []) reached.add(earlier);
    return reached.has(other);
  };
  const putAfter = (key: string, first: string | undefined): void => {
    if (first !== undefined && !before.get(key)?.has(first) && !follows(first, key)) before.get(key)?.add(first);
  };
  for (const { key, delivery } of all.values())
    for (const unit of [delivery.parent?.unit ?? [], delivery.options.dependsOn ?? []].flat())
      putAfter(key, unitKey(unit));
  const definers = new Map([...next.holders].map(([id, { key, manifests }]) => [definedBy(manifests.get(id)), key]));
  const losers = [...old.values()].filter(({ delivery }) => rulesOf(delivery).family !== 'kubectl');
  const oldHolders = new Map(losers.flatMap(({ key, manifests }) => [...manifests.keys()].map((id) => [id, key])));
  for (const [id, { key }] of next.holders) putAfter(key, oldHolders.get(id));
  for (const [id, { key }] of next.holders) for (const used of definitionsUsedBy(id)) putAfter(key, definers.get(used));
  const ordered = new Set<string>();
  const visit = (key: string): void => {
    if (ordered.has(key)) return;
    for (const earlier of before.get(key) ?? []) visit(earlier);
    ordered.add(key);
  };
  for (const key of all.keys()) visit(key);
  return [...ordered].flatMap((key) => all.get(key) ?? []);
}
