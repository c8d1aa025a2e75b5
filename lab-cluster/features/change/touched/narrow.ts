// Narrows an environment to what must run: the changed applications, the objects that use a changed one, and all that
// these need. Both sides lose the same unchanged objects, so that narrowing never looks like pruning.
import { valueAt } from '../../../clients/kubectl/values.ts';
import { ImageCatalogue } from '../../../components/node/images/image-catalogue.ts';
import { databaseOf } from '../../../manifests/application/logins.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import { POD_PATHS } from '../../../manifests/application/workload.ts';
import { applicationFolderOf } from '../../../manifests/validation/warnings/folders.ts';
import { isChart } from '../../../manifests/project/installer.ts';
import { textsAt } from '../../../manifests/project/needs/survey.ts';
import type { Part, ProjectApplication } from '../../../manifests/project/project-types.ts';
import type { EntriesOf, Entry } from './entries.ts';
import { failuresOf, type Member } from './members.ts';
import { membersIn, type Pair } from './pairs.ts';
import { createNeeds, isWorkload } from './relations.ts';
import { both } from './versions.ts';

/** With more, a member is taken for several applications: one in each folder, or else in each file. */
const MAX_WORKLOADS = 8;
/** A change reaches workloads through these. */
const PASSES_ON = /^(?:ConfigMap|Secret|ServiceAccount|PersistentVolumeClaim|\w*RoleBinding)$/;
/** Like workloads, these send requests to a Service. */
const CALLS = /^(?:Rollout|Service|Ingress|\w+Route|APIService|\w+WebhookConfiguration)$/;
/** These bring further workloads with them. */
const BRINGS_WORKLOADS = /^(?:Service|ResourceQuota)$/;

/** Returns their ids. */
export function objectsToRun(
  pairs: readonly Pair[],
  changed: readonly Entry[],
  entriesOf: EntriesOf,
): ReadonlySet<string> {
  const entries = both((side) => pairs.flatMap((pair) => entriesOf(pair[side])));
  const needs = both((side) => createNeeds(entries[side]));
  const needsOf = (entry: Entry): readonly Entry[] => needs[entry.member.version.side](entry);
  const all = [...entries.before, ...entries.after];
  const users = grouped(all, (entry) => needsOf(entry).map(({ id }) => id));
  const usersOf = ({ id }: Entry): readonly Entry[] => users.get(id) ?? [];
  // A policy also concerns the callers of its pods.
  const guarded = changed
    .filter(({ kind }) => kind === 'NetworkPolicy')
    .flatMap(usersOf)
    .flatMap(usersOf);
  const withPassedOn = (first: readonly Entry[]): readonly Entry[] => {
    const found = new Set(first);
    for (const entry of found) for (const user of usersOf(entry)) if (PASSES_ON.test(user.kind)) found.add(user);
    return [...found];
  };
  const direct = withPassedOn([...changed, ...guarded]);
  // A database also concerns its clients, because it may now refuse their logins.
  const images = new ImageCatalogue([]);
  const databases = [...direct, ...direct.flatMap(usersOf)].filter((entry) => isDatabase(entry, images));
  const passing = [...direct, ...withPassedOn(databases.flatMap(usersOf).filter(({ kind }) => kind === 'Service'))];
  const isChanged = new Set(changed);
  const own = pairs.flatMap((pair) => {
    const objects = membersIn(pair).flatMap(entriesOf);
    return objects.some((entry) => isChanged.has(entry)) ? ownObjects(objects, isChanged) : [];
  });
  const kept = new Set([...own, ...passing.flatMap(usersOf)].map(({ id }) => id));
  const byId = grouped(all, ({ id }) => [id]);
  // An unchanged alert or dashboard can name each Service of the cluster, and calls none.
  const isActive = (entry: Entry): boolean =>
    isChanged.has(entry) ||
    isWorkload(entry) ||
    CALLS.test(entry.kind) ||
    (/^(?:ConfigMap|Secret)$/.test(entry.kind) && usersOf(entry).some(isWorkload));
  const charts = new Set<Part>();
  for (const id of kept)
    for (const entry of byId.get(id) ?? []) {
      // helm installs all of a chart.
      const isNewChart = isChart(entry.part) && charts.size < charts.add(entry.part).size;
      const needed = isActive(entry)
        ? needsOf(entry)
        : needsOf(entry).filter(({ kind }) => !BRINGS_WORKLOADS.test(kind));
      for (const other of [...needed, ...(isNewChart ? entriesOf(entry.member) : [])]) kept.add(other.id);
    }
  return kept;
}

function isDatabase({ kind, value }: Entry, images: ImageCatalogue): boolean {
  const path = POD_PATHS.get(kind);
  const found = (path === undefined ? [] : textsAt(valueAt(value, path), 'spec.containers.*.image')).map((image) =>
    images.find(image),
  );
  return found.some((each) => each !== undefined && 'definition' in each && databaseOf(each.definition) !== undefined);
}

/** `objects` are those of both sides of a changed pair. */
function ownObjects(objects: readonly Entry[], changed: ReadonlySet<Entry>): readonly Entry[] {
  const fileOf = ({ member, source }: Entry): string => `/${member.version.nameOf(source)}`;
  const split = (keyOf: (entry: Entry) => string) => (group: readonly Entry[]) => {
    const workloads = new Set(
      group.filter((each) => isWorkload(each) || each.kind === 'HelmRelease').map(({ id }) => id),
    );
    return workloads.size <= MAX_WORKLOADS ? [group] : [...grouped(group, (each) => [keyOf(each)]).values()];
  };
  const groups = [objects].flatMap(split((each) => applicationFolderOf(fileOf(each)))).flatMap(split(fileOf));
  const kept = groups.filter((group) => group.some((entry) => changed.has(entry))).flat();
  // Argo CD runs all hooks in each sync, and does not prune an Application that looks empty.
  const hooks = objects.filter(
    ({ text, part }) => part.delivery?.tool === 'argocd' && /(?:argoproj\.io|helm\.sh)\/hook\b/.test(text),
  );
  const remains = (entry: Entry): boolean =>
    entry.member.version.side === 'after' && entry.member.form === 'delivered' && !hooks.includes(entry);
  return [...kept, ...hooks, ...(kept.some(remains) ? [] : objects.filter(remains).slice(0, 1))];
}

export function narrowed(member: Member, kept: ReadonlySet<string>, entriesOf: EntriesOf): ProjectApplication {
  const { alternativeTo: _, reason: _reason, ...application } = member.application;
  const entries = entriesOf(member);
  const parts = application.parts.flatMap((part): readonly Part[] => {
    const own = entries.filter((entry) => entry.part === part);
    const wanted = own.filter(({ id }) => kept.has(id));
    if (wanted.length === own.length || failuresOf({ parts: [part] }).length > 0) return [part];
    return wanted.length === 0 ? [] : [{ ...part, only: [...new Set(wanted.map(({ text }) => text))] }];
  });
  const [first] = application.parts;
  // The installer would take an owner without a part for new or removed.
  const sign = first?.delivery === undefined || isChart(first) ? [] : [{ ...first, only: [] }];
  const sources = new Set(entries.filter(({ id }) => kept.has(id)).map(({ source }) => source));
  const dropped = new Set(entries.map(({ source }) => source).filter((source) => !sources.has(source)));
  const leftOut = application.leftOut.filter(({ place }) => !dropped.has(place?.path ?? ''));
  return { ...application, name: member.name, parts: parts.length > 0 ? parts : sign, leftOut };
}
