// Makes the link to an object that a field names: whole, unknown, or broken with the near miss and its repair.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { type Advice, safe } from '../../base/text/repair-harm.ts';
import { activityOf } from './activity.ts';
import { defineWording, mistakeOf } from './finding.ts';
import { nameOf } from './hazards/reading/neighbours.ts';
import { plainKind } from './links/known-kinds/name-fields.ts';
import {
  type Fit,
  type Found,
  hasMistypedNamespace,
  hintOf,
  isUnreadable,
  lookUp,
  type Missing,
  namesAround,
} from './look-up.ts';
import type { Finding, Link, LinkEnds, Note, ObjectName, Repair } from './model-types.ts';
import { type NearName, stemOf } from './near-miss.ts';
import { rows } from './note-rows.ts';
import { namesInUse } from './references.ts';
import { nameRepair } from './repairs/name-repairs.ts';
import type { Surroundings } from './surroundings.ts';
import { type Derived, wordsOf } from './wording.ts';

export type Need = Omit<LinkEnds, 'targets'>;

/** A mistake in the field that makes the link, unless it has another path. */
export type Fault = Omit<Finding, 'object' | 'path'> & Partial<Pick<Finding, 'path'>>;

export interface Absence extends Pick<Finding, 'name' | 'outcome' | 'state' | 'stopsPod'> {
  /** The near miss follows it. Default: `Service shoop does not exist`. */
  readonly because?: Finding['because'];
  /** The repair if no near miss shows one. */
  readonly advice?: Derived<Advice>;
  /** What stands before and after the name in the field: `shop/`. */
  readonly prefix?: string;
  readonly suffix?: string;
  readonly fits?: Fit;
}

const causes = defineWording({
  absent: (evidence: {
    own: Derived<string> | undefined;
    kind: string;
    name: string;
    found: Missing;
    near: NearName | undefined;
    chosen: Derived<Repair> | undefined;
    fallback: Derived<Advice> | undefined;
    need: Need;
  }) => {
    const { own, kind, name, found, near, chosen, fallback, need } = evidence;
    return {
      because: `${own === undefined ? `${kind} ${name} does not exist` : wordsOf(own)}${hintOf({ ...found, near })}`,
      repair: chosen ? wordsOf(chosen) : fallback ? wordsOf(fallback) : safe(`Create the ${kind}, or correct the name`),
      note: absenceNote({ ...need.wants, kind }, { ...found, near }),
    };
  },
  namespaceLeftOut: (evidence: { target: KubeObject; named: KubeObject; namespace: string; unnamed: KubeObject }) => {
    const { target, named, namespace, unnamed } = evidence;
    return {
      state: `may not find ${nameOf(target)}`,
      because: `${nameOf(named)} is in the namespace ${namespace}, but ${nameOf(unnamed)} names none, and both must be in one namespace`,
      repair: safe(`Give both the same namespace, or apply all with --namespace ${namespace}`),
    };
  },
  runsButCouldNotStartAgain: () => ({ state: 'runs, but could not start again' }),
});

/** `absence` says what happens without the object. `optional`: nothing, so the link is never broken. */
export function namedLink(need: Need, absence: Absence | 'optional', around: Surroundings): Link {
  const found =
    absence === 'optional'
      ? lookUp(need.wants, around)
      : orNamesake(lookUp(need.wants, around, absence.fits), need, around);
  if (found.is === 'present') return namespaceChecked(wholeLink(need, found.objects), around);
  if (found.is === 'unknown') return unknownLink(need, found.why);
  const { name } = need.wants;
  const kind = plainKind(need.wants.kind);
  if (absence === 'optional') return unknownLink(need, `the optional ${kind} ${name} does not exist${hintOf(found)}`);
  const other = found.elsewhere === undefined ? undefined : around.named({ kind: need.wants.kind, name })[0];
  if (other !== undefined && [need.from, other].some((end) => hasMistypedNamespace(end, around)))
    return unknownLink(need, `the namespace of this object or of ${kind} ${name} is mistyped`);
  const { because: own, advice: fallback, name: mistake, outcome, state, stopsPod, prefix = '', suffix = '' } = absence;
  // Files show only a sign of the mistake, and more words in a name are a weak one.
  const isGuess = around.scope === 'files' && outcome === 'fails' && found.near?.likeness === 'affix';
  const { near, repair: chosen } = nameRepair(need, found, (meant) => `${prefix}${meant}${suffix}`, around) ?? {};
  return brokenLink(need, {
    name: mistake,
    outcome: isGuess ? 'may-fail' : outcome,
    state,
    stopsPod,
    about: [kind, need.wants.namespace, name],
    ...(found.near?.likeness === 'affix' && { hasLooseMatch: true }),
    ...causes.absent({ own, kind, name, found, near, chosen, fallback, need }),
    other: near && around.named({ ...need.wants, name: near.name })[0],
  });
}

/** Secrets and classes are left out, because they usually come from elsewhere. */
const OWN_KINDS = /^(?:Service|ConfigMap|PersistentVolumeClaim|ServiceAccount|Role|Deployment|StatefulSet)$/;

/** A manifest that was copied from another application still names an object of that one, and nothing uses its own. */
function orNamesake(found: Found, { from, wants }: Need, around: Surroundings): Found {
  const { kind, namespace, name } = wants;
  if (
    found.is !== 'unknown' ||
    !OWN_KINDS.test(kind) ||
    isUnreadable(wants, around) ||
    namespace !== from.metadata.namespace
  )
    return found;
  const own = stemOf(from.metadata.name.replace(/-(?:ingress|ingressroute|route|hpa|binding|rolebinding)$/, ''));
  // A proxy for logins stands in front of the application's own Service. A name with the same stem was not copied.
  if (/auth|proxy/.test(name) || name.includes(own)) return found;
  const meant = namesAround(kind, namespace, around)
    .flatMap((index) => index.candidates(own))
    .find((other) => stemOf(other) === own && !around.index(namesInUse).has(`${kind}/${other}`));
  return meant === undefined ? found : { is: 'missing', near: { name: meant, likeness: 'affix' } };
}

export function absenceNote({ kind, namespace = 'default', name }: ObjectName, { near, elsewhere }: Missing): Note {
  if (elsewhere === undefined || near?.likeness === 'typo')
    return {
      ...(kind.endsWith('Class') && { title: `No ${kind} has this name.` }),
      ...rows(['Wants', name], ['Exists', near === undefined ? [] : [near.name]]),
    };
  const title = `The ${kind === 'PersistentVolumeClaim' ? 'claim' : kind} is in another namespace.`;
  return { title, ...rows(['Wants', `${namespace}/${name}`], ['Exists', [`${elsewhere}/${name}`]]) };
}

export function wholeLink(need: Need, targets: readonly KubeObject[]): Link {
  return { ...need, targets, state: 'whole' };
}

export function unknownLink(need: Need, why: string, targets: readonly KubeObject[] = []): Link {
  return { ...need, targets, state: 'unknown', why };
}

export function brokenLink(need: Need, fault: Fault, targets: readonly KubeObject[] = []): Link {
  return {
    ...need,
    targets,
    state: 'broken',
    mistake: mistakeOf({
      object: need.from,
      path: need.path,
      evidence: [need.wants.name, need.part],
      restsOnAbsence: targets.length === 0,
      ...fault,
    }),
  };
}

/** A workload that wants no pods has no mistake. */
export function whileActive(link: Link): Link {
  if (link.state !== 'broken' || activityOf(link.from) !== 'idle') return link;
  const { mistake, ...ends } = link;
  return { ...ends, state: 'unknown', why: `it needs no pods now, but ${mistake.because}` };
}

/**
 * A manifest without a namespace goes where the command says. That is probably not the namespace of the other end of
 * the link, if the files create that namespace, and one end is the only object that names it, or the only one that
 * names none.
 */
export function namespaceChecked(link: Link, around: Surroundings): Link {
  const { from, targets, wants } = link;
  const [target] = targets;
  const isOwn = wants.namespace === from.metadata.namespace && !/Class$|^Cluster|^PersistentVolume$/.test(wants.kind);
  if (around.scope === 'cluster' || target === undefined || targets.length > 1 || !isOwn) return link;
  const [named, unnamed] = from.metadata.namespace === undefined ? [target, from] : [from, target];
  const { namespace } = named.metadata;
  if (namespace === undefined || namespace === 'default' || unnamed.metadata.namespace !== undefined) return link;
  const counts = around.index(countsByNamespace);
  const [inside, without] = [counts.get(namespace) ?? 0, counts.get(undefined) ?? 0];
  const isOddOneOut = (inside === 1 && without >= 3) || (without === 1 && inside >= 2);
  if (around.named({ kind: 'Namespace', name: namespace }).length === 0 || !isOddOneOut) return link;
  if (around.index(namespacesOfCommands).has(namespace)) return link;
  return brokenLink(
    link,
    {
      name: 'namespace-left-out',
      outcome: 'may-fail',
      ...causes.namespaceLeftOut({ target, named, namespace, unnamed }),
    },
    targets,
  );
}

/**
 * A binding expects an account in a namespace, and the account's manifest names none. So the command names that
 * namespace.
 */
function namespacesOfCommands(around: Surroundings): ReadonlySet<unknown> {
  const unplaced = new Set(
    around
      .ofKind('ServiceAccount')
      .flatMap(({ metadata }) => (metadata.namespace === undefined ? [metadata.name] : [])),
  );
  const subjects = ['RoleBinding', 'ClusterRoleBinding']
    .flatMap((kind) => around.ofKind(kind))
    .flatMap((binding) => (valueAt(binding, ['subjects']) ?? []) as readonly ObjectName[]);
  return new Set(
    subjects
      .filter(({ kind, name }) => kind === 'ServiceAccount' && unplaced.has(name))
      .map(({ namespace }) => namespace),
  );
}

function countsByNamespace({ objects }: Surroundings): ReadonlyMap<string | undefined, number> {
  const counts = new Map<string | undefined, number>();
  for (const { kind, metadata } of objects)
    if (kind !== 'Namespace') counts.set(metadata.namespace, (counts.get(metadata.namespace) ?? 0) + 1);
  return counts;
}

/** For what a pod needs only at its start: without pods nothing is broken, and pods that run are not affected. */
export function neededAtStart(link: Link): Link {
  if (link.state !== 'broken' || link.mistake.outcome !== 'fails' || activityOf(link.from) !== 'running')
    return whileActive(link);
  return {
    ...link,
    mistake: {
      ...link.mistake,
      outcome: 'can-hang',
      state: wordsOf(causes.runsButCouldNotStartAgain().state),
      stopsPod: undefined,
    },
  };
}

/** The repair that writes another value into a field. */
export function replacement({ path }: Pick<Need, 'path'>, value: string | number, advice: Advice): Repair {
  return { ...advice, edits: [{ op: 'set', path, value }] };
}
