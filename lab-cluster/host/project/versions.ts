// Turns the alternatives of a project into one list to choose from, such as dev, staging and prod.
import { listed } from '../../base/text/phrases.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { environmentRank } from '../../manifests/project/applications/variants.ts';
import type { Project, ProjectApplication, ProjectRequest } from '../../manifests/project/project-types.ts';
import {
  isPlainApplication,
  partPaths,
  wholeVersions,
  workloadNames,
} from '../../manifests/project/applications/whole-versions.ts';
import { relativePath } from '../../manifests/sources/places.ts';

export interface Version {
  readonly label: string;
  readonly applications: readonly string[];
  /** What a request needs to get this version. */
  readonly choice: Pick<ProjectRequest, 'prefer' | 'without'>;
}

type Applications = readonly ProjectApplication[];

/** The reader's own choice comes first. Empty if there is no other, or if the config has chosen. */
export function versionsOf(project: Project): readonly Version[] {
  const { applications, config } = project;
  const unused = wholeVersions(project);
  if (unused.length === 0 || config.prefer.length + config.applications.length > 0) return [];
  const used = applications.filter(({ reason }) => reason === undefined);
  const rivals = grouped(unused, ({ alternativeTo = '' }) => [alternativeTo]);
  const labelOf = (each: ProjectApplication): string => {
    const other = each.alternativeTo ?? rivals.get(each.name)?.[0]?.name ?? '';
    // The plain files in use have the name of their common folder, which may not tell their environment.
    const names = [
      each.name,
      ...(rivals.has(each.name) ? partPaths(each) : []).map((path) => relativePath(project.root, path)),
    ];
    return names.map((name) => difference(name, other)).find(isEnvironment) ?? difference(each.name, other);
  };
  const usedLabel = ([name, [other]]: readonly [string, Applications]): string =>
    used.filter((each) => each.name === name).map(labelOf)[0] ?? difference(name, other?.name ?? '');
  const labels = [...new Set([...rivals].map(usedLabel))];
  const usual = listed(labels.some(isEnvironment) ? labels.filter(isEnvironment) : labels);
  const byLabel = (list: Applications) => [...grouped(list, (each) => [labelOf(each)])];
  // Flux and Argo CD say themselves what belongs together.
  if (applications.some(({ isDelivered }) => isDelivered)) {
    const without = unrelatedPaths(project, labels);
    // What every cluster delivers is no version.
    const common = new Set(used.flatMap(partPaths));
    const entries = new Set(unused.flatMap(partPaths));
    const distinct = unused.filter(
      (each) => !entries.has(each.entryPoint ?? '') || !partPaths(each).every((path) => common.has(path)),
    );
    const whole = { label: `${usual} with all other applications`, applications: namesOf(used), choice: {} };
    return [
      { label: usual, applications: [...rivals.keys()], choice: { without } },
      ...byLabel(distinct).map(([label, same]) => ({
        label,
        applications: namesOf(same),
        choice: { prefer: namesOf(same), without },
      })),
      ...(without.length > 0 ? [whole] : []),
    ];
  }
  // Namespaces, classes and settings beside the versions go with each of them.
  const own = used
    .filter((each) => rivals.has(each.name) || workloadNames(each).length > 0)
    .toSorted((a, b) => Number(isEnvironment(labelOf(b))) - Number(isEnvironment(labelOf(a))));
  const all = [
    ...own.filter(({ name }) => rivals.has(name)),
    ...unused,
    ...own.filter(({ name }) => !rivals.has(name)),
  ];
  const versions = byLabel(all).map(([label, same]) => ({
    label,
    applications: namesOf(same),
    choice: choiceOf(same, all),
  }));
  const whole = { label: `${usual} with all other applications`, applications: namesOf(own), choice: {} };
  return byLabel(own).length > 1 ? [...versions, whole] : versions;
}

/**
 * The entry points, files and folders with workloads that belong to no version. `labels` are those of the version in
 * use.
 */
function unrelatedPaths({ applications, root }: Project, labels: readonly string[]): readonly string[] {
  const others = applications.filter(({ reason }) => reason === 'version');
  const rivals = new Set(others.map(({ alternativeTo }) => alternativeTo));
  const shared = new Set(others.flatMap(partPaths));
  const topsOf = (each: ProjectApplication): readonly string[] =>
    each.entryPoint === undefined ? partPaths(each) : [each.entryPoint];
  const versions = applications.filter(
    (each) => rivals.has(each.name) || partPaths(each).some((path) => shared.has(path)),
  );
  // All plain files in use have one name. Its rivals may be only other entry points.
  const hasPlainVersion = others.some((each) => workloadNames(each).length > 0 && !each.isDelivered);
  const related = new Set(versions.filter((each) => hasPlainVersion || !isPlainApplication(each)).flatMap(topsOf));
  const isOfVersion = (path: string): boolean =>
    related.has(path) ||
    relativePath(root, path)
      .split(/[-_./]/)
      .some((word) => labels.includes(word));
  return applications
    .flatMap((each) => (each.reason === undefined ? each.parts.map((part) => ({ ...each, parts: [part] })) : []))
    .flatMap((each) => (workloadNames(each).length > 0 ? topsOf(each) : []))
    .filter((path) => !isOfVersion(path));
}

function namesOf(applications: Applications): readonly string[] {
  return applications.map(({ name }) => name);
}

function choiceOf(chosen: Applications, all: Applications): Version['choice'] {
  // web-prod.yaml replaces only web-dev.yaml, and needs the other files beside it.
  const isShared = (other: ProjectApplication): boolean =>
    isPlainApplication(other) && chosen.some((each) => each.alternativeTo === other.name && isPlainApplication(each));
  return {
    prefer: namesOf(chosen.filter(({ reason }) => reason !== undefined)),
    without: all.filter((each) => !chosen.includes(each) && !isShared(each)).flatMap(partPaths),
  };
}

/** `web/overlays/prod` beside `web/overlays/dev` gives `prod`, and so does `web-prod.yaml`. */
function difference(name: string, other: string): string {
  const own = name.split('/').filter((step) => !other.split('/').includes(step));
  return own.flatMap((step) => step.split(/[-_. ]/)).find(isEnvironment) ?? (own.join('/') || name);
}

function isEnvironment(word: string): boolean {
  return /^\w+$/.test(word) && environmentRank(word) >= 0;
}
