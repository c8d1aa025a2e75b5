// Rehearses files for the editor, which also needs the texts that the report is about.
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';
import type { RevisionFiles } from '../../../manifests/sources/git/revision-types.ts';
import { loadChange } from '../../change/load-change.ts';
import type { BeforeRun, RehearsalRequest, RehearsalResult, RehearsalSource } from '../rehearsal-types.ts';
import { rehearse } from '../rehearse.ts';
import { type NamedApplication, type ReadApplication, readApplication } from './read-application.ts';

export type RehearsalOrder = NamedApplication & Pick<RehearsalRequest, 'only' | 'ignored'>;

export interface RehearsedFiles {
  readonly result: RehearsalResult;
  /** The manifest files, charts and overlays of each version. */
  readonly parts: readonly string[];
  readonly previousParts: readonly string[];
  /** A change of one of these files, or a new file in one of these folders, outdates the result. */
  readonly texts: ReadonlyMap<string, string>;
  readonly folders: readonly string[];
  /** The files of a revision in which effects have their lines. */
  readonly revisionTexts: ReadonlyMap<string, string>;
}

/** Reads every file that the rehearsal will need, so that a browser can fetch them first. */
export function readOrder(order: RehearsalOrder, files: SourceFiles, revision?: RevisionFiles): ReadApplication {
  const { old, today } = revision?.ignored() ?? {};
  const application = readApplication(
    { ...order, ignoredPaths: today },
    files,
    revision && { request: { ...order, ignoredPaths: old }, files: revision },
  );
  const { sides, errors, notes = [] } = application;
  for (const { before, after } of sides ? loadChange().touchedBy(sides.previous, sides.next).environments : [])
    for (const project of [before, after]) project.images().definitions();
  if (revision === undefined) return application;
  // Today's content stands in for these, which would hide their changes.
  const unknown = [
    ...order.paths.filter((path) => ['ignored', 'outside'].includes(revision.statusOf(path))),
    ...revision.unread(order.paths).map(({ path }) => path),
  ];
  return {
    ...application,
    errors: [
      ...errors,
      ...unknown.map((path) => `error: Git cannot supply the older version of ${path}. Choose a folder that has it`),
    ],
    notes: [
      ...revision.borrowed().map((path) => `Git ignores ${path}, so both versions get today's content.`),
      ...notes,
    ],
  };
}

/** `revision` has the previous version at the same paths. */
export async function rehearseFiles(
  order: RehearsalOrder,
  files: SourceFiles,
  beforeRun: BeforeRun,
  revision?: RevisionFiles,
): Promise<RehearsedFiles> {
  const application = readOrder(order, files, revision);
  const { sources, from, errors, folders: searched, ignoredByConfig } = application;
  const ignored = [...(order.ignored ?? []), ...ignoredByConfig];
  const texts = new Map<string, string>();
  const folders = [...searched];
  for (const source of [...sources, ...(revision === undefined ? (from ?? []) : [])])
    for (const path of 'text' in source ? [source.path] : source.rendered.paths) {
      const text = 'text' in source ? source.text : source.files.text(path);
      if (text !== undefined) texts.set(path, text);
      else if (files.names(path) !== undefined) folders.push(path);
    }
  const result =
    errors.length > 0
      ? ({ type: 'refused', errors } as const)
      : await rehearse({ ...order, ...application, ignored }, beforeRun);
  const pathOf = (source: RehearsalSource): string => ('text' in source ? source.path : source.rendered.source.path);
  const revisionTexts = new Map<string, string>();
  for (const { place } of result.type === 'report' ? (result.report.change?.effects ?? []) : [])
    if (revision !== undefined && place?.side === 'previous')
      revisionTexts.set(place.file, revision.text(place.file) ?? '');
  return { result, texts, revisionTexts, folders, parts: sources.map(pathOf), previousParts: (from ?? []).map(pathOf) };
}
