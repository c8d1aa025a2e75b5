// Moves the problems of a rendering from its text to the user's files.
import { stringAt } from '../../clients/kubectl/values.ts';
import { readDocument } from '../../clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../clients/kubectl/yaml-text.ts';
import type { Place, RenderedDocument, RenderingFailure, SourceFiles } from '../../clients/rendering/rendering.ts';
import { isSopsText } from '../application/sops.ts';
import { grouped } from '../application/surroundings.ts';
import { firstLine } from '../validation/field-ranges.ts';
import type { Fix, Problem } from '../validation/manifest-types.ts';
import { characterProblem } from '../validation/syntax-advice.ts';
import { MARK, type Switch, switchesIn } from '../validation/warnings/switches.ts';
import { changed } from '../validation/yaml-edits.ts';
import { type Blame, type Recheck, relatedPlaces, writerOf } from './blame.ts';
import type { ChartModel } from './chart/chart-model.ts';
import { blameFailure } from './chart/failure-blame.ts';
import { blameField, type Question } from './chart/field-blame.ts';
import { blameLayout } from './chart/layout-blame.ts';
import { kustomizeAdvice } from './kustomize-advice.ts';
import { fileText, isPacked, lineAround, textAt, withNote } from './places.ts';
import type { RenderedText, Spot } from './rendered-text.ts';
import { entryFileOf, nameOf, releaseNameOf } from './source-of.ts';
import type { FieldSource, Source, SourceProblem } from './source-types.ts';

export interface Rendered {
  readonly source: Source;
  readonly files: SourceFiles;
  /** Absent for an overlay, and for a chart that cannot be loaded. */
  readonly chart?: ChartModel | undefined;
}

/** Each repair that is tried reads a whole document. A rendering gets this many characters for them. */
const MAX_RECHECKED_CHARACTERS = 1_500_000;

/** Errors that text in a wrong column causes. */
const MISPLACED = /unknown field|Required value|unmarshal (?:object|array)|does not match|is missing|not set/;

export class ProblemPlacer {
  readonly #rendered: Rendered;
  readonly #text: RenderedText;
  readonly #switches = new Map<string, readonly Switch[]>();
  #budget = MAX_RECHECKED_CHARACTERS;

  constructor(rendered: Rendered, text: RenderedText) {
    this.#rendered = rendered;
    this.#text = text;
  }

  /**
   * `problems` have offsets in the whole text. `check` has found them, unless a cluster or the application's model has.
   */
  *place(problems: readonly Problem[], check?: Recheck): Generator<void, readonly SourceProblem[]> {
    const spotted = problems.flatMap((problem) => {
      const spot = this.#text.spotOf(problem);
      return spot === undefined ? [] : [{ problem, spot }];
    });
    const placed: SourceProblem[] = [];
    for (const all of grouped(spotted, ({ spot }) => [String(this.#text.startOf(spot.document))]).values()) {
      const recheck = (): Recheck | undefined =>
        this.#budget > 0 && check ? (text) => ((this.#budget -= text.length), check(text)) : undefined;
      const layout = this.#layoutProblem(all, recheck());
      if (layout !== undefined) placed.push(layout.problem);
      for (const { problem, spot } of all) {
        if (layout?.explains(problem) === true) continue;
        const again = problem.code === 'yaml' ? undefined : recheck();
        const isRepaired =
          again && ((text: string) => !again(text).some(({ code }) => code === problem.code || code === 'yaml'));
        const blame = this.blame({ spot, isRepaired, message: problem.message });
        const message = problem.message + this.#releaseNote(problem, spot);
        placed.push(
          this.#problemAt(
            blame,
            { ...problem, message, fixes: blame.fixes ?? this.#movedFixes(problem, spot, blame.place) },
            spot.document,
          ),
        );
      }
      yield;
    }
    return placed;
  }

  failure({ message, origin }: RenderingFailure, kind: Pick<Problem, 'severity' | 'isUnchecked'>): SourceProblem {
    const { source, chart } = this.#rendered;
    const known = origin ?? { place: this.#entry(), through: [], values: [] };
    const blame = chart === undefined ? writerOf(known) : blameFailure(chart, message, known);
    return this.#problemAt(blame, {
      ...kind,
      start: 0,
      end: 0,
      message,
      code: source.type === 'chart' ? 'helm' : 'kustomize',
      fixes: [],
      ...kustomizeAdvice({ message, origin }, this.#rendered.files),
      ...quotingAdvice(message, blame.place, this.#rendered.files),
      ...characterAdvice(blame.place, this.#rendered.files),
    });
  }

  blame(question: Question): Blame {
    const { chart, files } = this.#rendered;
    const { document, start, end } = question.spot;
    if (chart !== undefined) return blameField(chart, question);
    // The first line of an item stands for the item. kustomize sorts its fields, so the user's item can begin with
    // another one.
    const isItem = /^- [\w.-]+:(?: |$)/.test(document.text.slice(Math.max(0, start - 2), end));
    if (isItem) return writerOf(document.originOf(start - 2, start - 1));
    // The origin of a key is its whole entry.
    const origin = document.originOf(start, end);
    const isAtStart = textAt(files, origin.place).startsWith(`${document.text.slice(start, end)}:`);
    return isAtStart ? { origin, place: { ...origin.place, end: origin.place.start + end - start } } : writerOf(origin);
  }

  /** The first line of the blamed text. What is inside a packed subchart moves to its entry in Chart.yaml. */
  sourceOf(blame: Blame): FieldSource {
    const { source, files } = this.#rendered;

    const place = isPacked(blame.place) && !isPacked(source) ? this.#entry(blame.place.path) : blame.place;
    const text = fileText(files, place);
    const { start, end } = firstLine(text, place);
    const range =
      end > start
        ? { start, end: start + Math.max(1, text.slice(start, end).trimEnd().length) }
        : lineAround(text, start);
    const line = lineAround(text, start);
    const isInLine = (other: Place): boolean =>
      other.path === place.path && line.start <= other.start && other.start < line.end;
    return {
      path: place.path,
      ...range,
      related: relatedPlaces(blame).filter((other) => !isPacked(other) && !isInLine(other)),
    };
  }

  /** Whether a comment at one of the places switches this warning off. */
  isOff(name: string, { related, ...place }: FieldSource): boolean {
    return [place, ...related].some(({ path, start }) => {
      const text = fileText(this.#rendered.files, { path });
      if (!text.includes(MARK)) return false;
      const startsOf = (): number[] => splitDocuments(text).map((segment) => segment.start);
      const switches = this.#switches.get(path) ?? switchesIn(text, startsOf()).switches;
      this.#switches.set(path, switches);
      return switches.some((each) => each.name === name && each.covers.start <= start && start < each.covers.end);
    });
  }

  #layoutProblem(
    all: readonly { readonly problem: Problem; readonly spot: Spot }[],
    recheck: Recheck | undefined,
  ): { readonly problem: SourceProblem; explains(problem: Problem): boolean } | undefined {
    const { chart } = this.#rendered;
    const errors = all.filter(({ problem }) => problem.severity === 'error');
    const first =
      errors.find(({ problem }) => problem.code === 'yaml') ??
      errors.find(({ problem }) => problem.message.includes('unknown field')) ??
      errors.find(({ problem }) => MISPLACED.test(problem.message));
    if (chart === undefined || recheck === undefined || first === undefined) return undefined;
    const blame = blameLayout(chart, first.spot, recheck);
    if (blame === undefined || blame.remaining.includes(first.problem.code)) return undefined;
    // The advice for plain files would name lines and repairs that the template does not have.
    const words = blame.note === undefined ? undefined : /yaml: (.*?)\)?$/.exec(first.problem.message)?.[1];
    const message =
      words === undefined
        ? first.problem.message.replace(/ Did you mean .*/, '')
        : `The rendered YAML is invalid: ${words}`;
    const fixes =
      blame.fixes ?? (blame.note === undefined ? this.#movedFixes(first.problem, first.spot, blame.place) : []);
    return {
      problem: this.#problemAt(
        blame,
        { ...first.problem, message, ...(blame.note && { explanation: '' }), fixes },
        first.spot.document,
      ),
      explains: ({ severity, code }) => severity === 'error' && !blame.remaining.includes(code),
    };
  }

  #problemAt(blame: Blame, problem: Problem, document?: RenderedDocument): SourceProblem {
    const kind =
      blame.key === undefined || problem.outcome !== undefined
        ? undefined
        : /^kind: *["']?(\w+)/m.exec(document?.text ?? '')?.[1];
    // The place alone does not say which template in an archive, or which object, has the problem.
    const template = isPacked(blame.place) ? stringAt(document, 'template') : undefined;
    const subject = template === undefined ? kind : `In ${template}`;
    const message = (subject === undefined ? '' : `${subject}: `) + withNote(problem.message, blame.note);
    // A note knows the template, so it comes first. If the template is at fault, advice about the value would mislead.
    const parts = [
      blame.note,
      blame.isOfTemplate === true ? '' : problem.explanation,
      subject && `(${template === undefined ? `in the ${subject}` : `in ${template}`})`,
    ];
    const explanation = problem.explanation === undefined ? '' : parts.filter((part) => part).join(' ');
    return {
      ...problem,
      ...this.sourceOf(blame),
      message,
      ...(explanation && { explanation }),
      fixes: isPacked(blame.place) || isSopsText(fileText(this.#rendered.files, blame.place)) ? [] : problem.fixes,
    };
  }

  /** A fix stays if it changes only the underlined text, and the user's file has the same text. */
  #movedFixes(problem: Problem, spot: Spot, place: Place): readonly Fix[] {
    const { document, start, end } = spot;
    if (textAt(this.#rendered.files, place) !== document.text.slice(start, end)) return [];
    const shift = place.start - problem.start;
    return problem.fixes
      .filter(({ changes }) =>
        changes.every(
          (change) => problem.start <= change.start && change.end <= problem.end && !change.text.includes('\n'),
        ),
      )
      .filter((fix) => !this.#writesRelease(fix, problem, spot))
      .map((fix) => ({
        ...fix,
        changes: fix.changes.map((change) => ({ ...change, start: change.start + shift, end: change.end + shift })),
      }));
  }

  /** Rendered names contain a release name that may be only a guess, which must not get into a file. */
  #writesRelease({ changes }: Fix, problem: Problem, { document, start, end }: Spot): boolean {
    if (this.#rendered.chart === undefined) return false;
    const release = releaseNameOf(this.#rendered.source);
    const written = document.text.slice(start, end);
    const inside = changes.filter((change) => problem.start <= change.start && change.end <= problem.end);
    const moved = inside.map((change) => ({
      ...change,
      start: change.start - problem.start,
      end: change.end - problem.start,
    }));
    return !written.includes(release) && changed(written, moved).includes(release);
  }

  #releaseNote(problem: Problem, spot: Spot): string {
    if (problem.outcome === undefined || !problem.fixes.some((fix) => this.#writesRelease(fix, problem, spot)))
      return '';
    return ` kubelab assumes the release name ${releaseNameOf(this.#rendered.source)}, so that name may differ in your release.`;
  }

  /** The first line of the kustomization or of Chart.yaml, or the line there that names an archive's chart. */
  #entry(archive?: string): Place {
    const { source, files } = this.#rendered;
    if (isPacked(source)) return { path: source.path, start: 0, end: 0 };
    const path = entryFileOf(source, files);
    const text = files.text(path) ?? '';
    const entries = [...text.matchAll(/^[ -]+name: *["']?([\w.-]+)/gm)].filter(([, name]) =>
      nameOf(archive ?? '').startsWith(`${name}-`),
    );
    const longest = entries.sort((a, b) => (b[1]?.length ?? 0) - (a[1]?.length ?? 0))[0];
    return { path, ...lineAround(text, longest?.index ?? Math.max(0, text.search(/^[^\s#-]/m))) };
  }
}

/** Many objects can share one faulty line or value. It gets one problem, which names the other places too. */
export function withoutRepeats(problems: readonly SourceProblem[]): readonly SourceProblem[] {
  const keyOf = ({ path, start, severity, code, outcome, message }: SourceProblem): readonly string[] => {
    const isShared = outcome !== undefined || (severity === 'error' && code !== 'helm' && code !== 'kustomize');
    const isArchive = isPacked({ path }) || nameOf(path) === 'Chart.yaml';
    return [`${path} ${start} ${severity} ${isShared && !isArchive ? (outcome ? code : '') : message}`];
  };
  return [...grouped(problems, keyOf).values()].flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    const related = new Map(
      [first, ...others].flatMap((each) =>
        each.related.map((place) => [`${place.path} ${place.start}`, place] as const),
      ),
    );
    return [{ ...first, related: [...related.values()].slice(0, MAX_RELATED) }];
  });
}

const MAX_RELATED = 10;

/** A function of a template has got a number or a boolean from a values file, and needs a string. */
function quotingAdvice(
  message: string,
  place: Place,
  files: SourceFiles,
): Partial<Pick<Problem, 'explanation' | 'fixes'>> {
  if (!/wrong type for value; expected string; got (?:float64|int64|bool)$/.test(message)) return {};
  const written = textAt(files, place);
  if (!/^[\w.+-]+$/.test(written) || written.startsWith('.')) return {};
  return {
    explanation: `The chart needs a string here. Put the value in quotes: \`"${written}"\`.`,
    fixes: [
      {
        title: `Put \`${written}\` in quotes`,
        changes: [{ start: place.start, end: place.end, text: `"${written}"` }],
      },
    ],
  };
}

/** A values file has a tab, a non-breaking space or a code fence. */
function characterAdvice({ path }: Place, files: SourceFiles): Partial<Pick<Problem, 'explanation' | 'fixes'>> {
  const text = /\.ya?ml$/.test(path) && !path.includes('/templates/') ? (files.text(path) ?? '') : '';
  const read = readDocument(text);
  const problem = read.ok ? undefined : characterProblem(text, read);
  return problem?.explanation === undefined ? {} : { explanation: problem.explanation, fixes: problem.fixes };
}
