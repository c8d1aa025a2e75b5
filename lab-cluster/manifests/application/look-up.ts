// Finds the object that a field names. If it is absent, this says whether it is missing or may exist elsewhere, and
// what was meant.
import { nearestName } from '../../api/shared/names/nearest-name.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { listed } from '../../base/text/phrases.ts';
import { madeSecretNames } from './made-secrets.ts';
import type { ObjectName } from './model-types.ts';
import { type Likeness, NameIndex, nearMisses, type NearName } from './near-miss.ts';
import { namesInUse } from './references.ts';
import { grouped, kindKeyOf, type Surroundings } from './surroundings.ts';
import { kindsWithPods } from './workload.ts';

export type Found<T extends KubeObject = KubeObject> =
  | { readonly is: 'present'; readonly objects: readonly T[] }
  /** `why` is a clause. */
  | { readonly is: 'unknown'; readonly why: string }
  | Missing;

export interface Missing {
  readonly is: 'missing';
  /** An object of the same namespace that was probably meant. */
  readonly near?: NearName | undefined;
  /** Other names with the same likeness. */
  readonly further?: readonly NearName[];
  /** Another namespace that has an object with this name. */
  readonly elsewhere?: string | undefined;
}

/**
 * Whether an object with a similar name could serve instead. For a Secret that an operator makes, it gets the custom
 * resource.
 */
export type Fit = (object: KubeObject, likeness: Likeness) => boolean;

/** In files, an absent object is missing only if a near miss shows the mistake. */
export function lookUp<T extends KubeObject>(wants: ObjectName, around: Surroundings, fits?: Fit): Found<T> {
  const objects = around.named<T>(wants);
  if (objects.length > 0) return { is: 'present', objects };
  const { kind, name } = wants;
  const maker = kind === 'Secret' ? around.index(secretMakers).get(name)?.[0] : undefined;
  if (maker !== undefined)
    return { is: 'unknown', why: `the operator of ${maker.kind} ${maker.metadata.name} creates Secret ${name}` };
  if (isUnreadable(wants, around)) return { is: 'unknown', why: `the manifest of ${kind} ${name} cannot be read` };
  const [near = generatedElsewhere(wants, around), ...others] = nearObjects(wants, around, fits);
  const further = others.filter(({ likeness }) => likeness === near?.likeness);
  const missing = { is: 'missing', near, further, elsewhere: otherNamespace(wants, around) } as const;
  if (around.scope === 'cluster' || missing.near !== undefined || missing.elsewhere !== undefined) return missing;
  return { is: 'unknown', why: `${kind} ${name} is not in these files` };
}

/** A mistyped namespace explains all the missing neighbours of an object. */
export function hasMistypedNamespace(object: KubeObject, around: Surroundings): boolean {
  return meantNamespace(object, around) !== undefined;
}

/**
 * The namespace of which that of the object is a mistyped form: one that the files create, or that far more objects
 * have.
 */
export function meantNamespace(
  { metadata: { namespace: name } }: KubeObject,
  around: Surroundings,
): string | undefined {
  if (name === undefined || around.scope === 'cluster' || BUILT_IN_NAMESPACES.includes(name)) return undefined;
  const wants = { kind: 'Namespace', name };
  if (around.named(wants).length > 0 || isUnreadable(wants, around)) return undefined;
  const { members, names } = around.index(namespaceUse);
  const sizeOf = (namespace: string): number => members.get(namespace)?.length ?? 0;
  const isEstablished = (other: string): boolean =>
    BUILT_IN_NAMESPACES.includes(other) ||
    around.named({ ...wants, name: other }).length > 0 ||
    sizeOf(other) >= 2 * sizeOf(name);
  return names.near(name).find((near) => near.likeness === 'typo' && isEstablished(near.name))?.name;
}

const BUILT_IN_NAMESPACES = ['default', 'kube-system', 'kube-public', 'kube-node-lease'];

function namespaceUse({ objects }: Surroundings): {
  readonly members: ReadonlyMap<string, readonly KubeObject[]>;
  readonly names: NameIndex;
} {
  const members = grouped(objects, ({ kind, metadata }) => [
    kind === 'Namespace' ? metadata.name : (metadata.namespace ?? 'default'),
  ]);
  return { members, names: new NameIndex([...members.keys(), ...BUILT_IN_NAMESPACES]) };
}

/** `; shop exists`, `; the namespace shop has one`, or ''. */
export function hintOf({ near, elsewhere }: Missing): string {
  const other =
    elsewhere === undefined || near?.likeness === 'typo' ? [] : [`the namespace ${elsewhere} has one with this name`];
  const hints = [...other, ...(near === undefined ? [] : [`${near.name} exists${other.length > 0 ? ' here' : ''}`])];
  return hints.length === 0 ? '' : `; ${hints.join(', and ')}`;
}

/** For keys and ports: `; port exists` for a near miss, or else `; it has a and b`. */
export function alternativesOf(written: string, names: readonly string[], meant?: string): string {
  // `username` contains `name`, and means something else.
  const comparable = names.filter(({ length }) => length < 2 * written.length);
  const near = meant ?? nearMisses(written, names)[0]?.name ?? nearestName(written, comparable);
  return near !== undefined ? `; ${near} exists` : names.length === 0 ? '' : `; it has ${listed(names)}`;
}

/** Whether a manifest that cannot be read may be this object. A template may have any name. */
export function isUnreadable({ kind, name }: Pick<ObjectName, 'kind' | 'name'>, around: Surroundings): boolean {
  const names = around.index(unreadableNames);
  // The list has custom kinds without their groups.
  const [plain] = kind.split('.', 1);
  return names.has(`${plain}/${name}`) || names.has(`${plain}/`);
}

/** The names of a kind that an object in `namespace` can reach. */
export function namesAround(kind: string, namespace: string | undefined, around: Surroundings): readonly NameIndex[] {
  const known = around.index(nameIndexes);
  let ofKind = known.get(kind);
  if (ofKind === undefined) {
    // A manifest with generateName has only the beginning of its name.
    const named = around.ofKind(kind).filter(({ metadata }) => metadata.name !== metadata.generateName);
    const makers = kind === 'Secret' ? [...around.index(secretMakers)] : [];
    const made = makers.flatMap(([name, all]) =>
      all.map((maker) => ({ ...maker, metadata: { ...maker.metadata, name } })),
    );
    const groups = grouped([...named, ...made], ({ metadata }) => ['*', metadata.namespace ?? '']);
    ofKind = new Map(
      [...groups].map(([space, objects]) => [space, new NameIndex(objects.map(({ metadata }) => metadata.name))]),
    );
    known.set(kind, ofKind);
  }
  return (namespace === undefined ? ['*'] : [namespace, '']).flatMap((space) => ofKind.get(space) ?? []);
}

function nameIndexes(): Map<string, ReadonlyMap<string, NameIndex>> {
  return new Map();
}

/** In files, an object with more or fewer words has its own purpose if something uses it by its right name. */
function nearObjects(
  { kind, namespace, name }: ObjectName,
  around: Surroundings,
  fits: Fit = () => true,
): readonly NearName[] {
  const indexes = namesAround(kind, namespace, around);
  const isFit = (near: NearName): boolean => {
    const objects = around.named({ kind, namespace, name: near.name });
    return (objects.length > 0 ? objects : (around.index(secretMakers).get(near.name) ?? [])).some((object) =>
      fits(object, near.likeness),
    );
  };
  const all = indexes.flatMap((index) => index.near(name)).filter(isFit);
  const isUnused = (other: string): boolean => !around.index(namesInUse).has(`${kind}/${other}`);
  if (around.scope === 'cluster') {
    if (all.length > 0) return all;
    // The object is missing in any case, so a looser likeness is a good hint.
    const loose = nearestName(
      name,
      indexes
        .flatMap((index) => index.candidates(name))
        .filter((other) => other[0] === name[0] && isUnused(other) && isFit({ name: other, likeness: 'affix' })),
    );
    return loose === undefined ? [] : [{ name: loose, likeness: 'affix' }];
  }
  // Classes, issuers and Flux's sources belong to the cluster, and are seldom in the files of an application.
  return all.filter((near) => near.likeness !== 'affix' || (!/Class$|\./.test(kind) && isUnused(near.name)));
}

/**
 * Kustomize adds its suffix only to the references in the generator's namespace, so nothing uses the generated object.
 */
function generatedElsewhere({ kind, name }: ObjectName, around: Surroundings): NearName | undefined {
  if (kind !== 'ConfigMap' && kind !== 'Secret') return undefined;
  return namesAround(kind, undefined, around)
    .flatMap((index) => index.near(name))
    .find((near) => near.likeness === 'hash' && !around.index(namesInUse).has(`${kind}/${near.name}`));
}

function otherNamespace({ kind, name }: ObjectName, around: Surroundings): string | undefined {
  const namespace = around.named({ kind, name })[0]?.metadata.namespace;
  if (namespace === undefined || around.scope === 'cluster') return namespace;
  const { annotations = {} } = around.named({ kind, name })[0]?.metadata ?? {};
  // These operators copy an object into other namespaces.
  if (Object.keys(annotations).some((key) => /^(?:reflector|replicator|kubed)\./.test(key))) return undefined;
  // Each namespace may get its own copy from elsewhere.
  return around.index(namesInUse).has(`${kind}/${name}/${namespace}`) ? undefined : namespace;
}

function unreadableNames({ unreadable }: Surroundings): ReadonlySet<string> {
  const names = unreadable.map(({ kind, name }) => `${kind}/${/^[\w.:-]+$/.test(name) ? name : ''}`);
  return new Set([...names, ...unreadable.flatMap(({ kind }) => (kindsWithPods.includes(kind) ? ['Pod/'] : []))]);
}

/**
 * Custom resources from which an operator makes a Secret: those of cert-manager, External Secrets, Sealed Secrets and
 * similar ones.
 */
export function secretMakers({ objects }: Surroundings): ReadonlyMap<string, readonly KubeObject[]> {
  return grouped(objects, (object) => {
    if (
      !/^(?:Certificate|\w*Secret\w*|OnePasswordItem|KafkaUser)\./.test(kindKeyOf(object)) ||
      object.kind.endsWith('Store')
    )
      return [];
    const names = madeSecretNames(object);
    return names.length > 0 ? names : [object.metadata.name];
  });
}
