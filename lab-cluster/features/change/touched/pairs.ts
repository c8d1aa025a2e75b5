// Finds the old version of each member, also after it was renamed or moved.
import { grouped } from '../../../manifests/application/surroundings.ts';
import { readObjects } from '../../../clients/kubectl/read-objects.ts';
import {
  documentsOf,
  entryOf,
  headsOf,
  inputsOf,
  resourceSetsOf,
} from '../../../manifests/project/applications/heads.ts';
import { cached } from '../../../manifests/project/files/listing.ts';
import { ancestorsOf, unitKey } from '../../../manifests/project/gitops/owner-facts.ts';
import type { Owner, Part, ProjectApplication } from '../../../manifests/project/project-types.ts';
import { isBelow } from '../../../clients/rendering/is-below.ts';
import { failuresOf, hasChangedFiles, isApplied, type Member, membersOf, ownerKey, withReleaseOf } from './members.ts';
import type { ChartFacts } from '../charts/chart-types.ts';
import { both, type Both, otherSide, type Version } from './versions.ts';

export type Pair = Both<Member | undefined> & ChartFacts;

export interface Pairing {
  readonly pairs: readonly Pair[];
  /** They may well exist on the other side, where their owner cannot be read. */
  readonly unknown: readonly Member[];
}

export function membersIn({ before, after }: Pair): readonly Member[] {
  return [after ?? [], before ?? []].flat();
}

export function pairUp(versions: Both<Version>): Pairing {
  const delivered = both(
    (side) => new Set(versions[side].project.owners.flatMap(({ parts }) => parts.flatMap(inputsOf))),
  );
  const members = both((side) => {
    // The first Flux or Argo CD object of a repository takes over what was applied by hand.
    const isAdopted = side === 'before' && versions.before.project.owners.length === 0;
    const isDormant = (path: string): boolean =>
      !delivered[side].has(path) && delivered[otherSide(side)].has(versions[side].counterpartOf(path));
    const isOwned = (path: string): boolean => delivered[side].has(path) || isDormant(path);
    return membersOf(
      versions[side],
      (part) => !isAdopted && (isDormant(entryOf(part)) || isSpare(part, versions[side], isOwned)),
    );
  });
  const isUnreadable = both((side) => unreadableTest(versions[side]));
  const [pairs, unknown]: [Pair[], Member[]] = [[], []];
  for (const pair of matched(members)) {
    const [first, second] = membersIn(pair) as [Member, Member?];
    if (!membersIn(pair).some(({ application }) => isApplied(application))) continue;
    if (pair.after === undefined && isMereCopy(first, members)) continue;
    if (second !== undefined && losesSightOfSet(pair)) unknown.push(first);
    else if (second !== undefined)
      pairs.push({
        before: withReleaseOf(second, first),
        after: inSameCluster(second, withUnseenObjects(second, first)),
      });
    else if (isUnreadable[otherSide(first.version.side)](first) && !isNewRelease(first, versions)) unknown.push(first);
    else if (first.form === 'delivered' || first.form === 'values' || hasChangedFiles(first)) pairs.push(pair);
  }
  return { pairs, unknown };
}

/**
 * A further version of plain files that the change ends, but whose objects the chosen files have too. The comparison of
 * those files says what becomes of each object.
 */
function isMereCopy({ form, stage, application, objects }: Member, members: Both<readonly Member[]>): boolean {
  if (form !== 'plain' || stage >= 0 || application.reason === undefined) return false;
  const chosen = [...members.before, ...members.after].filter(
    (each) => each.form === 'plain' && each.application.reason === undefined,
  );
  return [...objects].every((object) => chosen.some((each) => each.objects.has(object)));
}

/**
 * A kustomization without an owner that only collects bases which owners apply, or only repeats their changed settings.
 */
function isSpare(
  part: Part,
  { project: { owners }, hasChanged }: Version,
  isOwned: (path: string) => boolean,
): boolean {
  if (!('rendered' in part) || part.rendered.source.type !== 'overlay' || owners.length === 0) return false;
  if (owners.some(({ writtenIn, parts }) => parts.length > 0 && entryOf(writtenIn) === entryOf(part))) return false;
  const sources = documentsOf(part).map(({ source }) => source);
  if (sources.some(isOwned)) return sources.every((source) => isBelow(source, part.rendered.source.path));
  const edited = inputsOf(part).filter(hasChanged);
  return edited.length > 0 && edited.every(isOwned) && !headsOf(part).some(({ isWorkload }) => isWorkload);
}

/** No kustomization and no other owner applies its root, so only the reader's guess can switch it off. */
function hasLooseRoot({ owner }: ProjectApplication): boolean {
  return 'text' in (ancestorsOf(owner).at(-1)?.writtenIn ?? {});
}

/** What leaves the files may now come from a remote base or a plugin. */
function withUnseenObjects(old: Member, next: Member): Member {
  const gapsOf = ({ application: { parts } }: Member): readonly string[] =>
    parts.flatMap(({ leftOut = [] }) =>
      leftOut.flatMap(({ type, name }) => (/^(?:remote|plugin|private)/.test(type) ? name : [])),
    );
  const [known, gaps] = [gapsOf(old), gapsOf(next)];
  if (gaps.length <= known.length || [...old.objects].every((object) => next.objects.has(object))) return next;
  const assumption = `The objects that leave ${next.name} do not come back through ${gaps.find((name) => !known.includes(name)) ?? gaps[0]}, which kubelab cannot read.`;
  return { ...next, application: { ...next.application, assumption } };
}

/** Both versions run in one simulated cluster, but an owner prunes nothing in a cluster that it has left. */
function inSameCluster(old: Member, next: Member): Member {
  const [from, to] = [old.application.owner, next.application.owner];
  if (from === undefined || to === undefined || from.cluster === to.cluster || unitKey(from) !== unitKey(to))
    return next;
  const text = `Both destinations of ${next.name} are the same cluster. Otherwise its old objects stay, and all new ones are created.`;
  return {
    ...next,
    application: { ...next.application, assumption: [next.application.assumption ?? [], text].flat().join(' ') },
  };
}

/** The objects of a ResourceSet that only one version can render would seem to come or go. */
function losesSightOfSet(pair: Pair): boolean {
  const { before, after } = both((side) => pair[side]?.application.parts.flatMap(resourceSetsOf) ?? []);
  return after.some((next) => before.some((old) => old.name === next.name && !old.documents !== !next.documents));
}

/** A HelmRelease counts as created once the folder around it builds, and so do the objects of its chart. */
function isNewRelease(member: Member, { before }: Both<Version>): boolean {
  const isKnown = before.project.owners.some((owner) => ownerKey(before, owner) === member.key);
  return member.application.owner?.object.kind === 'HelmRelease' && !isKnown && !hasChangedFiles(member);
}

/** The surest signs come first. */
function matched(members: Both<readonly Member[]>): readonly Pair[] {
  const open = new Set(members.before);
  const found = new Map<Member, Member>();
  const match = (keysOf: (member: Member) => readonly string[], fits: (old: Member, next: Member) => boolean): void => {
    const index = grouped(open, keysOf);
    for (const next of members.after.filter((each) => !found.has(each))) {
      const scores = new Map<Member, number>();
      for (const old of keysOf(next).flatMap((key) => index.get(key) ?? []))
        if (open.has(old) && fits(old, next)) scores.set(old, (scores.get(old) ?? 0) + 1);
      const [best] = [...scores].sort((a, b) => b[1] - a[1])[0] ?? [];
      if (best === undefined) continue;
      found.set(next, best);
      open.delete(best);
    }
  };
  const mayBeOne = (old: Member, next: Member): boolean =>
    isApplied(old.application) && isApplied(next.application) && (old.form === 'values') === (next.form === 'values');
  const isSameStage = (old: Member, next: Member): boolean => mayBeOne(old, next) && old.stage === next.stage;
  const isSameCluster = (old: Member, next: Member): boolean =>
    isSameStage(old, next) &&
    old.variants.every((mine) =>
      next.variants.every(({ choice, option }) => choice !== mine.choice || option === mine.option),
    );
  const entryPointOf = ({ version, application }: Member): string => version.nameOf(application.entryPoint ?? '');
  // An application that is switched on or off is new or removed. Only the reader's guess about the others can change.
  const isSwitchedAlike = (old: Member, next: Member): boolean =>
    old.form !== 'delivered' ||
    isApplied(old.application) === isApplied(next.application) ||
    (hasLooseRoot(old.application) && hasLooseRoot(next.application) && entryPointOf(old) === entryPointOf(next));
  match(
    ({ key, application: { entryPoint }, version }) => [`${key} ${entryPoint && version.nameOf(entryPoint)}`],
    isSwitchedAlike,
  );
  match(({ key }) => [key], isSwitchedAlike);
  for (const fits of [isSameCluster, isSameStage, mayBeOne]) match(signsOf, fits);
  return [
    ...members.after.map((after) => ({ before: found.get(after), after })),
    ...[...open].map((before) => ({ before, after: undefined })),
  ];
}

/** What stays when a folder or an owner gets another name. The names in a chart follow its folder. */
function signsOf({ objects, application: { owner, parts }, version }: Member): readonly string[] {
  const charts = parts.flatMap((part) =>
    'rendered' in part ? (part.rendered.chart?.parts[0]?.chart.metadata.name ?? []) : [],
  );
  const paths = parts.flatMap((part) => [entryOf(part), ...(part.vendored ?? [])]);
  return [
    ...objects,
    ...(owner === undefined ? charts : [unitKey(owner)]),
    ...paths.map((path) => version.nameOf(path)),
  ];
}

/**
 * Whether `version` lacks a member of the other side only because its owner, or one above it, is broken or remote
 * there.
 */
function unreadableTest(version: Version): (member: Member) => boolean {
  const { owners, applications } = version.project;
  const broken = applications.flatMap((each) =>
    hasLooseRoot(each) && failuresOf(each).length > 0 ? (each.owner ?? []) : [],
  );
  const known = new Map([...broken, ...owners].map((owner) => [ownerKey(version, owner), owner]));
  const tops = new Map(applications.flatMap(({ parts }) => parts.map((part) => [entryOf(part), part] as const)));
  const isBroken = cached((part: Part): boolean =>
    'text' in part
      ? documentsOf(part).some(({ text }) => readObjects(text).errors.length > 0)
      : failuresOf({ parts: [part] }).length > 0,
  );
  const isUnread = ({ parts, empty }: Owner): boolean =>
    parts.length === 0 ? empty === undefined : parts.some(isBroken);
  const unrun = new Set(
    applications.flatMap(({ leftOut }) =>
      leftOut.flatMap(({ type, place }) => (type === 'plugin' && place ? [place.path] : [])),
    ),
  );
  const unrendered = new Set(
    owners
      .flatMap(({ parts }) => parts.flatMap(resourceSetsOf))
      .flatMap(({ documents, source }) => (documents ? [] : source)),
  );
  return ({ application, version: own }) =>
    ancestorsOf(application.owner).some((owner) => {
      const same = known.get(ownerKey(own, owner));
      if (same !== undefined) return isUnread(same);
      const part = tops.get(own.counterpartOf(entryOf(owner.writtenIn)));
      return (
        (part !== undefined && isBroken(part)) ||
        unrendered.has(own.counterpartOf(owner.object.file.path)) ||
        (owner.object.generator !== undefined && unrun.has(own.counterpartOf(owner.object.file.path)))
      );
    });
}
