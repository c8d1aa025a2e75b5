// Finds the applications that a change touches, in each environment. Pure.
import { listed } from '../../../base/text/phrases.ts';
import { environmentRank, folderVariants } from '../../../manifests/project/applications/variants.ts';
import { commonFolderOf } from '../../../manifests/validation/warnings/folders.ts';
import type { ChangeSide } from '../change-types.ts';
import { treatsValuesDifferently } from '../charts/chart-effects.ts';
import { withCompletedCharts } from '../charts/completed.ts';
import {
  changedEntries,
  createEntryReader,
  type EntriesOf,
  type Entry,
  isWanted,
  mayDiffer,
  ownerText,
} from './entries.ts';
import { environmentsOf } from './environments.ts';
import { failuresOf, hasChangedFiles, type Member } from './members.ts';
import { narrowed, objectsToRun } from './narrow.ts';
import { blockedOwners, withBlocked } from './owners/blocked-owners.ts';
import { membersIn, type Pair, pairUp } from './pairs.ts';
import { upgradesDifferently } from './templates.ts';
import type { Touched, TouchedEnvironment } from './touched-types.ts';
import { unjudgedIn } from './unjudged/unjudged.ts';
import { both, type Both, readVersions, type Version } from './versions.ts';

interface Run {
  readonly pairs: readonly Pair[];
  readonly changedPairs: readonly Pair[];
  readonly changed: readonly Entry[];
  readonly kept: ReadonlySet<string>;
  /** All that it applies on either side, and how. */
  readonly content: ReadonlySet<string>;
}

export function touchedBy(before: ChangeSide, after: ChangeSide): Touched {
  const versions = readVersions({ before, after });
  const { errors } = versions.after.project;
  if (errors.length > 0) return { environments: [], versions, unjudged: [], errors };
  const { pairs: asRead, unknown } = pairUp(versions);
  const pairs = withCompletedCharts(asRead);
  const entriesOf = createEntryReader();
  const wanted = pairs.filter((pair) => membersIn(pair).some((member) => isWanted(member)));
  const rebuilt = imagesWithChangedSettings(versions.after);
  const runsRebuilt = (pair: Pair): boolean =>
    rebuilt.some((image) => entriesOf(pair.after).some(({ text }) => text.includes(image)));
  const whole = new Set(
    wanted.filter(
      (pair) =>
        runsRebuilt(pair) ||
        failsDifferently(pair) ||
        treatsValuesDifferently(pair) ||
        membersIn(pair).some((each) => upgradesDifferently(versions, each)),
    ),
  );
  const suspects = new Set(pairs.filter((pair) => whole.has(pair) || mayDiffer(pair)));
  const runs = (suspects.size === 0 ? [] : environmentsOf(pairs)).flatMap(
    (all) => runOf(all, { suspects, whole }, entriesOf) ?? [],
  );
  const touched = new Set(runs.flatMap(({ changedPairs }) => changedPairs));
  const changed = runs.flatMap((run) => run.changed);
  const unjudged = unjudgedIn({ versions, pairs: wanted, unknown, touched, changed });
  const tried = distinct(runs).map((same) => environmentOf(same, versions, entriesOf));
  return {
    environments: withBlocked(tried, blockedOwners(versions, { pairs, unknown }, changed), versions),
    versions,
    unjudged,
    errors,
  };
}

function imagesWithChangedSettings({ project, hasChanged }: Version): readonly string[] {
  const { matches, settingFiles } = project.images();
  return matches.filter((match) => !match.isDoubtful && settingFiles(match).some(hasChanged)).map(({ image }) => image);
}

function failsDifferently(pair: Pair): boolean {
  const { before, after } = both((side) => (pair[side] === undefined ? '' : failuresOf(pair[side].application).join()));
  if (before === '' || after === '') return before !== after;
  return essenceOf(before) !== essenceOf(after) && membersIn(pair).some(hasChangedFiles);
}

/** `suspects` may have changed objects. All objects of `whole` count as changed. */
function runOf(
  all: readonly Pair[],
  { suspects, whole }: Record<'suspects' | 'whole', ReadonlySet<Pair>>,
  entriesOf: EntriesOf,
): Run | undefined {
  const objectsOf = (pair: Pair): readonly Entry[] => membersIn(pair).flatMap(entriesOf);
  const different = new Set([
    ...changedEntries(
      all.filter((pair) => suspects.has(pair)),
      entriesOf,
    ),
    ...all.filter((pair) => whole.has(pair)).flatMap(objectsOf),
  ]);
  const changed = [...different].filter(({ member, source }) => isWanted(member, source));
  if (changed.length === 0 && !all.some((pair) => whole.has(pair))) return undefined;
  const kept = objectsToRun(all, changed, entriesOf);
  const keptOf = (pair: Pair): readonly Entry[] => objectsOf(pair).filter(({ id }) => kept.has(id));
  const pairs = all.filter((pair) => whole.has(pair) || keptOf(pair).length > 0);
  const changedPairs = pairs.filter((pair) => whole.has(pair) || keptOf(pair).some((entry) => different.has(entry)));
  const content = new Set([
    ...pairs
      .flatMap(keptOf)
      .map(({ member, part, id, text }) => [member.version.side, ownerText(part), id, text].join()),
    ...pairs
      .flatMap(membersIn)
      .flatMap(({ version, application }) => failuresOf(application).map((text) => version.side + text)),
  ]);
  return { pairs, changedPairs, changed, kept, content };
}

/** Equal runs are joined. One that only repeats a part of another is dropped. */
function distinct(runs: readonly Run[]): readonly (readonly Run[])[] {
  const contains = (big: Run, small: Run): boolean => [...small.content].every((text) => big.content.has(text));
  const isPartOf = (small: Run, big: Run): boolean =>
    big.content.size > small.content.size &&
    small.pairs.every((pair) => big.pairs.includes(pair)) &&
    !small.pairs.some((pair) => membersIn(pair).some(({ hasWorkloads }) => hasWorkloads)) &&
    contains(big, small);
  const groups = new Map<Run, Run[]>();
  for (const run of withoutCopies(runs.filter((each) => !runs.some((other) => isPartOf(each, other))))) {
    const same =
      [...groups.keys()].find((other) => other.content.size === run.content.size && contains(other, run)) ?? run;
    groups.set(same, [...(groups.get(same) ?? []), run]);
  }
  return [...groups.values()];
}

/**
 * An unchanged copy of some plain files, such as the next step of a tutorial, is no reason to try the same change
 * again.
 */
function withoutCopies(runs: readonly Run[]): readonly Run[] {
  const isEnvironment = ({ form, stage, name, application }: Member): boolean =>
    form === 'delivered' ||
    (application.reason !== undefined && (form !== 'plain' || stage >= 0 || folderVariants(name).length > 0));
  const isDelivered = (pair: Pair): boolean => membersIn(pair).every(({ form }) => form === 'delivered');
  const tried = new Set<Pair>();
  return runs.filter(({ pairs, changedPairs }) => {
    const isNew = changedPairs.some((pair) => !tried.has(pair));
    // What an owner applies has one cluster, so only further owners can add to its result.
    const isRepeat = changedPairs.every(isDelivered) && pairs.filter(isDelivered).every((pair) => tried.has(pair));
    for (const pair of [...changedPairs, ...pairs.filter(isDelivered)]) tried.add(pair);
    return isNew || (!isRepeat && pairs.flatMap(membersIn).some(isEnvironment));
  });
}

function environmentOf(same: readonly Run[], versions: Both<Version>, entriesOf: EntriesOf): TouchedEnvironment {
  const { pairs: all, changedPairs, kept } = same[0] as Run;
  const pairs = all.map((pair) => ({
    ...pair,
    ...both((side) => pair[side] && narrowed(pair[side], kept, entriesOf)),
    isChanged: changedPairs.includes(pair),
  }));
  const projects = both((side) => versions[side].project.narrowedTo(pairs.flatMap((pair) => pair[side] ?? [])));
  return { name: listed([...new Set(same.flatMap(namesOf))]), ...projects, pairs, blocked: [] };
}

/** The cluster's folder, or else the applications that tell it from other environments. */
function namesOf({ pairs, changedPairs }: Run): readonly string[] {
  const mainOf = (pair: Pair): Member => membersIn(pair)[0] as Member;
  const telling = [changedPairs, pairs].map((list) =>
    list.map(mainOf).filter(({ stage, application }) => stage >= 0 || application.reason !== undefined),
  );
  const members = telling.find(({ length }) => length > 0) ?? changedPairs.map(mainOf);
  const names = members.map(({ name, variants, stage }) => {
    const cluster = variants.find(({ choice }) => choice.endsWith('/clusters/*'));
    if (cluster === undefined) return name;
    // One cluster can have several stages.
    const own = stage >= 0 && environmentRank(cluster.option) < 0 && environmentRank(name) >= 0 ? ` (${name})` : '';
    return `${cluster.choice.slice(1, -1)}${cluster.option}${own}`;
  });
  const folder = members.every(({ form }) => form === 'plain') ? commonFolderOf(names.map((name) => `${name}/`)) : '';
  return folder === '' ? names : [folder];
}

/** Paths and line numbers in a message can differ for the same mistake. */
function essenceOf(message: string): string {
  return message.replace(/[^\s'"]*\/|\d+/g, '');
}
