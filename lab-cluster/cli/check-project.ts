// Checks all files of a project, also those of its alternatives, for `kubelab check`, `try` and `draw`.
import type { Application } from '../manifests/application/application.ts';
import type { Problem } from '../manifests/validation/manifest-types.ts';
import type { WarningOptions } from '../manifests/validation/warnings/file-warnings.ts';
import { loadProject } from '../manifests/project/load-project.ts';
import type { CheckedManifest } from '../manifests/project/project-types.ts';
import { filledText, writtenRange } from '../manifests/project/values/fills.ts';
import { createStandInTest, problemsOfGaps } from '../manifests/project/gap-problems.ts';
import type { Place } from '../clients/rendering/rendering.ts';
import { fileText } from '../manifests/sources/places.ts';
import { type Checked, checkSource, createLocator, type Finding, type Source } from './check-file.ts';
import { warningsIn } from './check-warnings.ts';
import { type NamedProject, sourcesAmong } from './named-project.ts';
import { findingOf, problemsOf, unusedValueFiles } from './source-findings.ts';
import { withoutExplainedUnits } from '../manifests/validation/unit-warnings.ts';

export interface CheckOptions extends Omit<WarningOptions, 'purpose'> {
  readonly unchecked: 'note' | 'error';
}

export interface CheckedProject {
  readonly findings: readonly Finding[];
  /** The number of objects for each argument that has some, by its absolute path. */
  readonly objects: ReadonlyMap<string, number>;
  /** The model behind the warnings, if it has exactly the project's objects. */
  readonly model: () => Application | undefined;
  /** The plain files got no warnings. */
  readonly isTooLarge: boolean;
}

/** For the warnings, the objects of all files are in memory together. */
const MAX_WARNED_CHARACTERS = 64_000_000;

/** The project without its alternatives, and without the files that only they have. */
export function chosenOf(project: NamedProject): NamedProject {
  const applications = project.applications.filter(({ alternativeTo }) => alternativeTo === undefined);
  const used = new Set(
    applications.flatMap(({ parts }) => parts.flatMap((part) => ('text' in part && !part.vendored ? [part.path] : []))),
  );
  return { ...project, applications, manifests: project.manifests.filter(({ path }) => used.has(path)) };
}

export function checkProject(project: NamedProject, { unchecked, ...rest }: CheckOptions): CheckedProject {
  const { applications, manifests } = project;
  const options = { ...rest, release: project.definitions.release, purpose: 'command' } as const;
  const objects = new Map<string, number>();
  const count = (named: string, more: number): unknown =>
    more > 0 && objects.set(named, more + (objects.get(named) ?? 0));
  const optional = new Set(manifests.map(({ path }) => path));
  for (const { path, isOptional } of manifests) if (!isOptional) optional.delete(path);
  const judged = <T extends Problem>(problem: T, path: string): T => {
    if (unchecked !== 'error' || problem.isUnchecked !== true || optional.has(path)) return problem;
    return { ...problem, severity: 'error' };
  };
  const gaps = [...applications, ...manifests].flatMap(({ leftOut = [] }) => leftOut);
  const isOnStandIn = createStandInTest(gaps);
  const isTooLarge = manifests.reduce((sum, { text }) => sum + text.length, 0) > MAX_WARNED_CHARACTERS;
  const checked = manifests.map((manifest) => ({
    manifest,
    ...checkedManifest(project, manifest),
    ...(isTooLarge && { documents: [] }),
  }));
  const warnings = warningsIn(checked, options, applications);
  const inFiles = checked.flatMap(
    ({ manifest: { path, text, named, fills, vendored }, source, problems, objects: own }) => {
      count(named, own);
      const warned = vendored === undefined ? warnings.of(source) : [];
      const all = [...withoutExplainedUnits(problems, warned), ...warned]
        .map((problem) => judged({ ...problem, ...writtenRange(problem, fills) }, path))
        .filter((problem) => !isOnStandIn({ ...problem, path }));
      return all.length === 0 ? [] : all.sort((a, b) => a.start - b.start).map(createLocator({ ...source, text }));
    },
  );
  const rendered = applications.flatMap(({ parts, named }) => {
    const sources = sourcesAmong(parts, project);
    for (const source of sources) count(named, source.rendered.rendering.documents.length);
    return sources;
  });
  const inSources = problemsOf(rendered, options)
    .filter(({ problem }) => !isOnStandIn(problem))
    .map(({ source, problem }) => findingOf({ source, problem: judged(problem, problem.path) }));
  const notes = problemsOfGaps(gaps).map((problem) => findingIn(project, judged(problem, problem.path)));
  const model = (): Application | undefined =>
    options.cluster === undefined && isPlain(project) ? warnings.model() : undefined;
  return {
    findings: [
      ...inFiles,
      ...inSources,
      ...notes,
      ...ownerFindings(project, options.ignored),
      ...unusedValueFiles(rendered),
    ],
    objects,
    model,
    isTooLarge,
  };
}

/** Several clusters can share the file with the mistake. */
function ownerFindings(project: NamedProject, ignored: CheckOptions['ignored']): readonly Finding[] {
  const mistakes = new Map(
    loadProject()
      .ownerMistakes(project, ignored)
      .map((each) => [`${each.name} ${each.place.path} ${each.place.start}`, each]),
  );
  return [...mistakes.values()].map(({ name, place: { path, start, end }, text, advice }) =>
    findingIn(project, {
      path,
      start,
      end,
      severity: 'warning',
      code: name,
      outcome: 'may-fail',
      message: `${text} ${advice}.`,
      fixes: [],
    }),
  );
}

/** All its files are applied together, as they are. */
function isPlain({ applications, manifests }: NamedProject): boolean {
  const parts = applications.flatMap((application) => application.parts);
  return (
    parts.length === manifests.length &&
    applications.every(({ alternativeTo }) => alternativeTo === undefined) &&
    parts.every((part) => 'text' in part && part.namespace === undefined && part.vendored === undefined)
  );
}

export function findingIn({ shown, files }: NamedProject, problem: Problem & Place): Finding {
  const file = shown(problem.path);
  return createLocator({ file, named: file, text: fileText(files, problem) })(problem);
}

export function checkedManifest(
  { shown, definitions }: NamedProject,
  { path, text, fills, named, role }: CheckedManifest,
): Checked & { readonly source: Source } {
  const source = { file: shown(path), text: filledText(text, fills), named: shown(named), key: path, role };
  return { source, ...checkSource(source, definitions) };
}
