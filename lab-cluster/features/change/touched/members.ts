// Splits one side into the members of environments: what one owner applies, a chart with one values file, or a folder
// of plain files.
import { listed } from '../../../base/text/phrases.ts';
import { isSopsText } from '../../../manifests/application/sops.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import { applicationFolderOf, folderOf } from '../../../manifests/validation/warnings/folders.ts';
import { entryOf, headsOf, inputsOf } from '../../../manifests/project/applications/heads.ts';
import {
  environmentRank,
  folderVariants,
  isExample,
  nameVariants,
  type Variant,
} from '../../../manifests/project/applications/variants.ts';
import { type ChartPart, isChart } from '../../../manifests/project/installer.ts';
import { loadProject } from '../../../manifests/project/load-project.ts';
import { ancestorsOf, unitKey } from '../../../manifests/project/gitops/owner-facts.ts';
import type { Owner, Part, ProjectApplication } from '../../../manifests/project/project-types.ts';
import { relativePath } from '../../../manifests/sources/places.ts';
import { nameOf, sourceOf, valueFilesOf } from '../../../manifests/sources/source-of.ts';
import type { Version } from './versions.ts';

export interface Member {
  readonly version: Version;
  readonly application: ProjectApplication;
  readonly name: string;
  /** Equal on both sides, unless it is renamed or moved. */
  readonly key: string;
  readonly form: 'plain' | 'overlay' | 'chart' | 'values' | 'delivered';
  /** Members with different options for one choice never share a cluster. */
  readonly variants: readonly Variant[];
  /** Tells dev from prod. -1 if its names have no such word. */
  readonly stage: number;
  /** `Kind/name/namespace`, without the kinds of which applications bring their own copies. */
  readonly objects: ReadonlySet<string>;
  readonly hasWorkloads: boolean;
}

/** `isDormant`: the part only stands alone because Flux or Argo CD does not apply it on this side. */
export function membersOf(version: Version, isDormant: (part: Part) => boolean): readonly Member[] {
  const { applications: all, owners } = version.project;
  const applications = all
    .map((each) => (each.isDelivered ? each : { ...each, parts: each.parts.filter((part) => !isDormant(part)) }))
    .filter(({ parts }) => parts.length > 0);
  const isPlain = ({ parts, isDelivered }: ProjectApplication): boolean =>
    !isDelivered && parts.every((part) => 'text' in part);
  const others = [
    ...applications.filter((each) => !isPlain(each)),
    ...owners.filter(({ empty }) => empty).map(emptyApplication),
  ];
  return [
    ...plainMembers(version, applications.filter(isPlain).filter(isApplied)),
    ...others.flatMap((each) =>
      each.owner === undefined ? renderedMembers(version, each) : deliveredMember(version, each, each.owner),
    ),
  ];
}

export function isApplied({ reason = 'version' }: ProjectApplication): boolean {
  return reason === 'version';
}

export function failuresOf({ parts }: { readonly parts: readonly Part[] }): readonly string[] {
  return parts.flatMap((part) =>
    'rendered' in part ? part.rendered.rendering.failures.map(({ message }) => message) : [],
  );
}

export function hasChangedFiles({ version, application }: Member): boolean {
  return application.parts.flatMap(inputsOf).some(version.hasChanged);
}

/** Each cluster can have an owner of the same name. */
export function ownerKey(version: Version, owner: Owner): string {
  return [unitKey(owner), ...entryVariants(version, owner).map(({ option }) => option)].join(' ');
}

export function entryVariants({ nameOf: shown }: Version, { entryPoint }: Owner): readonly Variant[] {
  const path = `/${shown(entryPoint)}`;
  return /\.(?:ya?ml|json)$/.test(path)
    ? [...folderVariants(folderOf(path)), ...nameVariants(path)]
    : folderVariants(path);
}

function memberOf(
  version: Version,
  application: ProjectApplication,
  facts: Pick<Member, 'name' | 'form'> & Partial<Member>,
): Member {
  const { name, form } = facts;
  const heads = application.parts
    .flatMap(headsOf)
    .filter(({ kind }) => kind !== 'Namespace' && kind !== 'CustomResourceDefinition');
  return {
    key: `${form} ${name}`,
    variants: folderVariants(`/${name}`),
    stage: environmentRank(name),
    ...facts,
    version,
    application,
    objects: new Set(heads.map((head) => `${head.kind}/${head.name}/${head.namespace ?? version.project.namespace}`)),
    hasWorkloads: heads.some(({ isWorkload }) => isWorkload),
  };
}

/** The installer must know that the Application still exists. */
function emptyApplication(owner: Owner): ProjectApplication {
  const { object, delivery, entryPoint } = owner;
  const parts = [{ path: object.file.path, text: '', delivery }];
  return {
    name: object.name,
    parts,
    namespace: undefined,
    named: entryPoint,
    isDelivered: true,
    entryPoint,
    owner,
    leftOut: [],
  };
}

function deliveredMember(version: Version, application: ProjectApplication, owner: Owner): Member {
  const names = ancestorsOf(owner).map(({ object }) => object.name);
  const ofEntry = entryVariants(version, owner);
  return memberOf(version, application, {
    name: application.name.replace(/ \(\d+\)$/, ''),
    form: 'delivered',
    key: ownerKey(version, owner),
    // Two entry points with the same root, such as Flux's own, are two clusters whatever their folders are called.
    variants: [
      ...ofEntry,
      { choice: 'cluster', option: owner.cluster },
      { choice: unitKey(ancestorsOf(owner).at(-1) ?? owner), option: version.nameOf(owner.entryPoint) },
    ],
    stage: environmentRank([...ofEntry.map(({ option }) => option), ...names.toReversed()].join(' ')),
  });
}

/** In a folder with web-dev.yaml and web-prod.yaml, each of the two goes with the other files. */
function plainMembers(version: Version, applications: readonly ProjectApplication[]): readonly Member[] {
  const files = applications.flatMap((application) =>
    application.parts.map((part) => ({ application, part, path: entryOf(part) })),
  );
  return [...grouped(files, ({ path }) => [applicationFolderOf(path)])].flatMap(([folder, all]) => {
    const name = version.nameOf(folder);
    const stageOf = ({ path }: { path: string }): number => environmentRank(nameOf(path));
    const chosen = all.filter(({ application }) => application.reason === undefined);
    const leaders = leadersOf(
      all.filter((file) => !chosen.includes(file) && stageOf(file) < 0),
      chosen,
    );
    const versions = grouped(all, (file) => [
      chosen.length === 0 || chosen.includes(file) ? '' : (leaders.get(file) ?? `${stageOf(file)}`),
    ]);
    return [...versions].map(([option, own]) => {
      const { application, path } = own[0] as (typeof files)[number];
      const taken = new Set(option === '' ? [] : own.flatMap(titlesOf));
      const shared =
        option === ''
          ? []
          : chosen.filter((file) => stageOf(file) < 0 && !titlesOf(file).some((title) => taken.has(title)));
      const parts = all.filter((file) => own.includes(file) || shared.includes(file)).map(({ part }) => part);
      const leftOut = application.leftOut.filter(({ place }) => parts.some((part) => entryOf(part) === place?.path));
      const shown =
        option === ''
          ? name
          : listed((option === path ? own : own.slice(0, 1)).map((file) => version.nameOf(file.path)));
      const variants = [...folderVariants(`/${name}`), { choice: `files ${name}`, option: shown }];
      return memberOf(version, { ...application, parts, leftOut }, { name: shown, form: 'plain', variants });
    });
  });
}

interface PlainFile {
  readonly part: Part;
  readonly path: string;
}

function titlesOf({ part }: PlainFile): readonly string[] {
  return headsOf(part).map((head) => `${head.kind}/${head.name}`);
}

/**
 * For each unused file, the path of the first file of its version. Files that repeat different parts of one chosen
 * file, such as all-in-one.yaml, are one version.
 */
function leadersOf(unused: readonly PlainFile[], chosen: readonly PlainFile[]): ReadonlyMap<PlainFile, string> {
  const overlap = (left: PlainFile, right: PlainFile): boolean =>
    titlesOf(left).some((title) => titlesOf(right).includes(title));
  const teams: { readonly rival: PlainFile | undefined; readonly path: string; readonly files: PlainFile[] }[] = [];
  for (const file of unused) {
    const rival = chosen.find((each) => overlap(each, file));
    const team =
      rival && teams.find((each) => each.rival === rival && !each.files.some((other) => overlap(other, file)));
    if (team === undefined) teams.push({ rival, path: file.path, files: [file] });
    else team.files.push(file);
  }
  return new Map(teams.flatMap(({ path, files }) => files.map((file) => [file, path] as const)));
}

function renderedMembers(version: Version, application: ProjectApplication): readonly Member[] {
  const [part] = application.parts;
  if (part === undefined || !('rendered' in part)) return [];
  const { type: form, path } = part.rendered.source;
  const isListed = version.project.config.applications.some((setting) => setting.path === path);
  const name = isListed && application.name !== nameOf(version.project.root) ? application.name : version.nameOf(path);
  const variantsWith = (option: string): readonly Variant[] => [
    ...folderVariants(`/${name}`),
    { choice: `values ${name}`, option },
  ];
  const main = memberOf(version, application, { name, form, variants: variantsWith('') });
  if (
    !isChart(part) ||
    !isApplied(application) ||
    part.rendered.request.valueFiles.some((file) => file !== part.guessedValues)
  )
    return [main];
  const isChanged = hasChangedFiles(main);
  const files = otherValueFiles(version, path).filter((file) => isChanged || version.hasChanged(file));
  const others = files.flatMap((file) => {
    const other = renderedAgain(version, part, [file], part.release);
    const option = relativePath(path, file);
    const facts = { name: `${name} with ${option}`, form: 'values', variants: variantsWith(option) } as const;
    return other === undefined
      ? []
      : memberOf(version, { ...other, reason: 'version', alternativeTo: application.name }, facts);
  });
  return [main, ...others];
}

/** Those in `ci/` are for the chart's own tests. */
function otherValueFiles({ project: { files }, isNamed }: Version, chart: string): readonly string[] {
  const beside = (files.names(folderOf(chart)) ?? [])
    .map((name) => `${folderOf(chart)}/${name}`)
    .filter((path) => /values.*\.ya?ml$/i.test(nameOf(path)) && isNamed(path) && sourceOf(path, files)?.path === chart);
  return [...valueFilesOf(chart, files), ...beside].filter(
    (path) =>
      !path.startsWith(`${chart}/ci/`) &&
      !/schema\.ya?ml$/.test(path) &&
      !isExample(`/${nameOf(path)}`) &&
      !isSopsText(files.text(path) ?? ''),
  );
}

function renderedAgain(
  { request, project }: Version,
  part: ChartPart,
  valueFiles: readonly string[],
  release: string | undefined,
): ProjectApplication | undefined {
  const chart = { valueFiles, set: request.chart?.set ?? [], release };
  const { path } = part.rendered.source;
  const within = request.project ?? (path === project.root ? undefined : project.root);
  const { applications } = loadProject().readProject(
    { ...request, paths: [path], project: within, chart },
    project.files,
  );
  const found = applications.find(({ parts }) => parts.some((each) => entryOf(each) === entryOf(part)));
  return found && part.delivery?.place !== undefined
    ? { ...found, parts: found.parts.map((each) => ({ ...each, delivery: part.delivery })) }
    : found;
}

/** A release that is only named after its folder keeps its name when the folder has another one. */
export function withReleaseOf(old: Member, next: Member): Member {
  const [[mine], [theirs]] = [old.application.parts, next.application.parts];
  if (mine === undefined || theirs === undefined || !isChart(mine) || !isChart(theirs) || mine.release !== undefined)
    return old;
  const [{ name: own, valueFiles }, { name }] = [mine.rendered.request, theirs.rendered.request];
  const again =
    own === name
      ? undefined
      : renderedAgain(
          old.version,
          mine,
          valueFiles.filter((file) => file !== mine.guessedValues),
          name,
        );
  return again === undefined
    ? old
    : memberOf(old.version, { ...old.application, parts: again.parts, leftOut: again.leftOut }, old);
}
