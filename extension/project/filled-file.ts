// A manifest file is checked with its variables and placeholders filled, as in `kubelab check`. This leads back to the
// written text. Pure.
import { DocumentCache } from '../../lab-cluster/clients/kubectl/yaml-documents.ts';
import { maxCheckedCharacters, splitDocuments } from '../../lab-cluster/clients/kubectl/yaml-text.ts';
import type { Range } from '../../lab-cluster/manifests/validation/field-ranges.ts';
import type { Problem, Reading } from '../../lab-cluster/manifests/validation/manifest-types.ts';
import { leftOut } from '../../lab-cluster/manifests/project/left-out.ts';
import type { Fill } from '../../lab-cluster/manifests/project/project-types.ts';
import { writtenRange } from '../../lab-cluster/manifests/project/values/fills.ts';
import {
  fillsIn,
  hasTemplateLogic,
  mayHavePlaceholder,
  type Variables,
} from '../../lab-cluster/manifests/project/values/placeholders.ts';

export type Filler = (text: string) => Generator<void, readonly Fill[]>;

/** It serves one file, and searches only the documents that have changed. */
export function createFiller(variables: Variables | undefined): Filler {
  const cache = new DocumentCache((text): readonly Fill[] => {
    const fills =
      variables === undefined || !/^kind:/m.test(text) || hasTemplateLogic(text) ? [] : fillsIn(text, variables);
    // Such a document stays a template, which has no Apply.
    return fills.some(({ placeholder }) => placeholder?.startsWith('{{')) ? [] : fills;
  });
  return function* (text) {
    if (variables === undefined || text.length > maxCheckedCharacters || !mayHavePlaceholder(text)) return [];
    const segments = splitDocuments(text);
    const found = yield* cache.resolve(segments.map((segment) => segment.text));
    return segments.flatMap(({ start }, at) =>
      (found[at] ?? []).map((fill) => ({ ...fill, start: start + fill.start, end: start + fill.end })),
    );
  };
}

export function writtenReading(reading: Reading, fills: readonly Fill[]): Reading {
  if (fills.length === 0 || reading.documents.length === 0) return reading;
  const notes = fills.flatMap(({ start, end, placeholder, isRejected }): readonly Problem[] => {
    if (placeholder === undefined || !isRejected) return [];
    return [
      {
        start,
        end,
        severity: 'information',
        code: 'file',
        message: leftOut('placeholder', placeholder, undefined).text,
        fixes: [],
      },
    ];
  });
  return {
    ...(fills.some(({ placeholder }) => placeholder !== undefined) && { hasPlaceholders: true }),
    documents: reading.documents.map((outline) => ({ ...outline, ...writtenRange(outline, fills) })),
    problems: [...writtenProblems(reading.problems, fills), ...notes].sort((a, b) => a.start - b.start),
  };
}

/** A made-up value is not the user's mistake, and no quick fix may write a value in place of its variable. */
export function writtenProblems(problems: readonly Problem[], fills: readonly Fill[]): readonly Problem[] {
  if (fills.length === 0) return problems;
  const written = <T extends Range>(range: T): T => ({ ...range, ...writtenRange(range, fills) });
  const touched = ({ start, end }: Range): readonly Fill[] =>
    fills.filter((fill) => fill.start < end && start < fill.end);
  const isMadeUp = (text: string): boolean =>
    fills.some((fill) => fill.placeholder !== undefined && fill.text.length > 1 && text.includes(fill.text));
  return problems
    .map(written)
    .filter((problem) => touched(problem).every(({ placeholder }) => placeholder === undefined))
    .map((problem) => {
      const fixes = problem.fixes.map((fix) => ({ ...fix, changes: fix.changes.map(written) }));
      return {
        ...problem,
        fixes: fixes.filter(({ changes }) =>
          changes.every((each) => touched(each).length === 0 && !isMadeUp(each.text)),
        ),
      };
    });
}
