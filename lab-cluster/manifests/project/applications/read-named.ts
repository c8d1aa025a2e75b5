// Reads one file or folder of a request into applications.
import { grouped } from '../../application/surroundings.ts';
import { applicationFolderOf, commonFolderOf } from '../../validation/warnings/folders.ts';
import { leftOut } from '../left-out.ts';
import type { CheckedManifest, ManifestPart, Owner, ProjectApplication } from '../project-types.ts';
import { chooseAmong, isPlainFile } from './alternatives.ts';
import { candidatesOf } from './candidates.ts';
import type { Discovery } from './discover.ts';
import { manifestPart, pipelineVariables } from './parts.ts';
import { type Candidate, familyOf, nameIn, type Reading } from './reading.ts';
import { isExample } from './variants.ts';

export interface Named {
  readonly applications: readonly ProjectApplication[];
  readonly owners: readonly Owner[];
  readonly manifests: readonly CheckedManifest[];
}

export function readNamed(reading: Reading, { seeds, roles, templates = [] }: Discovery): Named {
  const tops = candidatesOf(reading, seeds);
  chooseAmong(reading, tops);
  const all = tops.flatMap(familyOf);
  const main = all.find(({ skipped }) => skipped === undefined);
  for (const path of templates)
    main?.leftOut.push(leftOut('template', nameIn(reading, path), { path, start: 0, end: 0 }));
  const owners = all.flatMap(({ skipped, declared }) =>
    skipped === undefined || skipped.reason === 'version' ? declared : [],
  );
  return { applications: applicationsOf(reading, all), owners, manifests: manifestsOf(reading, all, roles) };
}

/** The chosen plain files form one application, in kubectl's order. The others form one for each folder. */
function applicationsOf(reading: Reading, all: readonly Candidate[]): readonly ProjectApplication[] {
  const usedFolders = new Set(
    all.flatMap((each) => (!isPlainFile(each) ? each.path : each.skipped ? [] : applicationFolderOf(each.path))),
  );
  const keyOf = (candidate: Candidate, index: number): string => {
    const { skipped, path, seed } = candidate;
    if (!isPlainFile(candidate)) return String(index);
    if (skipped === undefined) return `chosen ${seed.setting?.path}`;
    return usedFolders.has(applicationFolderOf(path)) ? path : `${skipped.reason} ${applicationFolderOf(path)}`;
  };
  const filled = all.filter(({ parts, leftOut }) => parts.length + leftOut.length > 0);
  const groups = [...grouped(filled.entries(), ([index, each]) => [keyOf(each, index)]).values()].map((entries) =>
    entries.map(([, each]) => each),
  );
  const uses = grouped(filled, ({ name }) => [name]);
  const nameOf = (members: readonly Candidate[]): string => {
    const first = members[0] as Candidate;
    if (members.length > 1)
      return first.seed.setting?.name ?? nameIn(reading, commonFolderOf(members.map(({ path }) => path)));
    // Each cluster has its own `apps`.
    const isShared = uses.get(first.name)?.some((other) => other !== first && other.skipped?.reason !== 'unused');
    return first.parent !== undefined && isShared ? nameIn(reading, first.path) : first.name;
  };
  const names = new Map(
    groups.flatMap((members) => [nameOf(members)].flatMap((name) => members.map((each) => [each, name] as const))),
  );
  const main = filled.find(({ skipped }) => skipped === undefined);
  const usedFor = ({ rival = main }: NonNullable<Candidate['skipped']>): string =>
    rival === undefined
      ? ''
      : rival.skipped
        ? usedFor(rival.skipped)
        : (names.get(rival) ?? nameOf(familyOf(rival).slice(1, 2)));
  return groups.map((members) => {
    const first = members[0] as Candidate;
    const parts = members.flatMap((each) => each.parts);
    return {
      name: names.get(first) ?? '',
      named: reading.named,
      parts,
      namespace: parts[0]?.namespace,
      isDelivered: first.parent !== undefined,
      ...(first.parent && { entryPoint: topOf(first).path, owner: first.owner }),
      leftOut: [...members, ...parts]
        .flatMap(({ leftOut = [] }) => leftOut)
        .filter(({ report }) => report !== 'warning' || first.skipped?.reason !== 'example'),
      ...(first.skipped && { reason: first.skipped.reason, alternativeTo: usedFor(first.skipped) }),
    };
  });
}

function topOf(candidate: Candidate): Candidate {
  return candidate.parent === undefined ? candidate : topOf(candidate.parent);
}

/**
 * The check of a chart or an overlay covers its files. Those of an overlay that cannot be built are checked one by one.
 */
function manifestsOf(
  reading: Reading,
  all: readonly Candidate[],
  roles: Discovery['roles'],
): readonly CheckedManifest[] {
  const { named, covered } = reading;
  const plain = new Map<string, { readonly part: ManifestPart; readonly owner: Candidate }>();
  const inCharts = new Set<string>();
  for (const owner of all)
    for (const part of owner.parts) {
      if ('text' in part) plain.set(part.path, { part, owner });
      else if (part.rendered.source.type === 'chart') for (const path of part.rendered.paths) inCharts.add(path);
      else if (part.rendered.rendering.failures.length === 0) for (const path of part.rendered.paths) covered.add(path);
    }
  return [...new Set([...roles.keys(), ...plain.keys()])].flatMap((path) => {
    if (covered.has(path) && !plain.has(path)) return [];
    const { part = manifestPart(reading, path, { variables: pipelineVariables(reading) }), owner } =
      plain.get(path) ?? {};
    const isOptional = inCharts.has(path) || (owner?.skipped !== undefined && isExample(path.slice(named.length)));
    return [{ ...part, named, role: roles.get(path) ?? 'manifest', isOptional }];
  });
}
