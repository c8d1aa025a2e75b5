// Gives the problems of a chart or an overlay their files and lines, for `kubelab check`, `run` and `draw`.
import { grouped } from '../manifests/application/surroundings.ts';
import { listed } from '../base/text/phrases.ts';
import { finished } from '../manifests/validation/manifest-reader.ts';
import { lineAt } from '../manifests/validation/picture/excerpt.ts';
import { CHART_WARNINGS } from '../manifests/validation/warnings/switches.ts';
import type { Place } from '../clients/rendering/rendering.ts';
import { fileText, isPacked, reworded } from '../manifests/sources/places.ts';
import { valueFilesOf } from '../manifests/sources/source-of.ts';
import type { ProblemOptions, SourceProblem } from '../manifests/sources/source-types.ts';
import { type Finding, lineOf, ruleOf } from './check-file.ts';
import type { NamedSource } from './named-project.ts';

export interface FoundProblem {
  readonly source: NamedSource;
  readonly problem: SourceProblem;
}

/**
 * Overlays that share a base share its problems. Each counts once, and names its overlays unless all of them have it.
 */
export function problemsOf(sources: readonly NamedSource[], options: ProblemOptions): readonly FoundProblem[] {
  const all = sources.flatMap((source) =>
    finished(source.rendered.problems(options)).map((problem) => ({ source, problem })),
  );
  const groups = grouped(all, ({ problem: { path, start, code, outcome, message } }) => [
    `${path} ${start} ${outcome ? code : message}`,
  ]);
  const overlays = grouped(sources, ({ rendered }) => (rendered.source.type === 'overlay' ? rendered.paths : []));
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    const { source, problem } = first;
    const users = overlays.get(problem.path) ?? [];
    const names = [first, ...others].map((each) => source.shown(each.source.rendered.source.path));
    return names.length >= users.length
      ? first
      : { source, problem: reworded(problem, (text) => `In ${listed(names)}: ${text}`) };
  });
}

export function findingOf({ source, problem }: FoundProblem): Finding {
  const { start, end, severity, message, explanation = message, original, fixes, code, outcome, related } = problem;
  const { line: endLine, column: endColumn } = positionOf(source, { ...problem, start: end });
  return {
    ...positionOf(source, problem),
    endLine,
    endColumn,
    severity,
    ...ruleOf(problem),
    message,
    explanation,
    excerpt: { text: fileText(source.files, problem), start, end, original },
    fixes: fixes.map(({ title }) => title),
    ...(outcome && { name: code, outcome }),
    ...(CHART_WARNINGS.includes(code) && { name: code }),
    ...(related.length > 0 && {
      related: related.map((place) => ({ ...positionOf(source, place), message: place.message })),
    }),
  };
}

/** `run` and `draw` cannot apply a quick fix, and print none. */
export function problemLine(found: FoundProblem): string {
  return lineOf({ ...findingOf(found), fixes: [] });
}

/** A chart's other values files may exclude each other, so the user chooses among them. */
export function unusedValueFiles(sources: readonly NamedSource[]): readonly Finding[] {
  const used = new Set(
    sources.flatMap(({ rendered: { source } }) => (source.type === 'chart' ? source.valueFiles : [])),
  );
  const message = 'These values are not checked. Name this file, or add it with --values.';
  return sources.flatMap(({ shown, files, rendered: { source } }) => {
    const others = source.type === 'chart' && source.valueFiles.length === 0 ? valueFilesOf(source.path, files) : [];
    return others
      .filter((file) => !used.has(file) && used.add(file))
      .map(
        (file): Finding => ({
          file: shown(file),
          line: 1,
          column: 1,
          endLine: 1,
          endColumn: 1,
          rule: 'not-checked',
          isUnchecked: true,
          severity: 'information',
          message,
          explanation: message,
          fixes: [],
        }),
      );
  });
}

function positionOf({ files, shown }: NamedSource, place: Place): Pick<Finding, 'file' | 'line' | 'column'> {
  const text = isPacked(place) ? '' : (files.text(place.path) ?? '');
  const column = place.start - text.slice(0, place.start).lastIndexOf('\n');
  return { file: shown(place.path), line: lineAt(text, place.start), column };
}
