// Finds mistakes of indentation and punctuation. It tries small repairs near each error, keeps the one that the schema
// likes best, and goes on with the repaired text. So it marks the line to change, which is often not the line at which
// the parser stops.
import { formAt, type Typed } from '../../../api/field-lookup.ts';
import type { ManifestProblem } from '../../../api/manifest-problem.ts';
import { isMap, valueAt } from '../../../clients/kubectl/values.ts';
import { parseYaml } from '../../../clients/kubectl/yaml-documents.ts';
import { startOfLine } from '../../../clients/kubectl/yaml-text.ts';
import { entriesAt } from '../assist/known-objects.ts';
import { duplicateProblems } from '../duplicate-keys.ts';
import type { Checker } from '../explain/find-mistakes.ts';
import { intentOf, isTypo } from '../explain/intents.ts';
import { couldBeAt, hasField, isAboutShape, presentPart } from '../explain/shapes.ts';
import { type FieldPath, placeOf } from '../field-ranges.ts';
import { messageWithHint, originalOf, serverMessage } from '../finding-problems.ts';
import type { Problem } from '../manifest-types.ts';
import { characterProblem, copiedSpacesProblem, parserMessage, syntaxProblem, tabRepairs } from '../syntax-advice.ts';
import { changed } from '../yaml-edits.ts';
import { indentationRepairs, lineRepair, parentRepairs, textRepairs } from './indentation-repairs.ts';
import { blockOf, hasDash, type Line, linesOf, type Repair, slotsAbove } from './lines.ts';
import { separatorRepairs, strayRepairs, unclosed, valueRepairs } from './punctuation-repairs.ts';
import type { RepairedText } from './repaired-text.ts';
import { slippedLines } from './slipped-lines.ts';
import { doesHarm, isAsGood, type Trial, tryText } from './trial.ts';

/** Each trial reads the whole document. These limits keep a keystroke fast, whatever the document is like. */
const MAX_TRIED_CHARACTERS = 300_000;
const MAX_REPAIRS = 20;
const MAX_TRIED_SLIPS = 4;
/** After such a repair has made the document valid, no other line is tried. */
const MAX_CONVINCING_DOUBT = 0.02;

/** Whether a line in a wrong column, or wrong punctuation, could cause this finding. */
export function mayBeLayout(kind: Typed, object: unknown, finding: ManifestProblem): boolean {
  const { path, reason, suggestion, severity, isOfOtherVersion } = finding;
  if (severity !== 'error' || isOfOtherVersion === true) return false;
  const [name, value] = [String(path.at(-1)), valueAt(object, path)];
  if (reason === 'UnknownField')
    return (
      suggestion === undefined ||
      name.startsWith('-') ||
      !isTypo(name, suggestion) ||
      !couldBeAt(kind, [...path.slice(0, -1), suggestion], value)
    );
  if (isAboutShape(finding))
    return typeof value === 'object' || formAt(kind, path) !== 'scalar' || formAt(kind, path.slice(0, -1)) === 'map';
  return (
    reason === 'NoMatch' ||
    (value === undefined &&
      (typeof presentPart(object, path).at(-1) === 'number' || swallowed(object, path).length > 0))
  );
}

/** A missing field may have slipped to the end of a neighbour, as `name` into `labels`. */
function swallowed(object: unknown, path: FieldPath): readonly FieldPath[] {
  const [parent, name] = [path.slice(0, -1), String(path.at(-1))];
  return entriesAt(object, parent).flatMap(([key, value]) =>
    entriesAt(value, []).at(-1)?.[0] === name ? [[...parent, key, name]] : [],
  );
}

export function repairLayout(document: RepairedText, kind: Typed, checker: Checker): void {
  const search = new Search(kind, checker);
  for (let count = 0; count < MAX_REPAIRS && search.canAfford(document.text); count++) {
    const problem = copiedSpacesProblem(document.text) ?? search.next(document.text);
    if (problem === undefined) return;
    document.repair(problem);
  }
}

class Search {
  readonly #kind: Typed;
  readonly #checker: Checker;
  readonly #trials = new Map<string, Trial>();
  /** The fields for which no repair was found. */
  readonly #hopeless = new Set<string>();
  #budget = MAX_TRIED_CHARACTERS;

  constructor(kind: Typed, checker: Checker) {
    this.#kind = kind;
    this.#checker = checker;
  }

  canAfford(text: string): boolean {
    return this.#budget > text.length * 8;
  }

  /** The first mistake that a repair removes. That repair is its first fix. */
  next(text: string): Problem | undefined {
    const now = this.#try(text);
    const found = now.read.ok
      ? this.#misplacement(now, now.read)
      : (this.#missingLineAbove(now, now.read.line) ?? this.#syntaxError(now, now.read));
    return this.#slippedLine(now, found) ?? found;
  }

  /** Moving the one line that is out of step wins over `found`, if it repairs as much. */
  #slippedLine(now: Trial, found: Problem | undefined): Problem | undefined {
    const { text, read } = now;
    const cause = found ?? (read.ok ? undefined : { ...syntaxProblem(text, read), original: parserMessage(read) });
    if (cause === undefined) return undefined;
    const rival = this.#try(changed(text, found?.fixes[0]?.changes ?? []));
    const lines = linesOf(text);
    const repairs = slippedLines(lines, cause.start)
      .slice(0, MAX_TRIED_SLIPS)
      .map((move) => lineRepair(lines, move));
    const best = this.#best(text, repairs, (trial) => trial.score > now.score && isAsGood(trial, rival));
    if (best === undefined || changed(text, best.changes) === rival.text) return undefined;
    return { ...cause, ...problemOf(best, cause.code, read.ok ? cause.message : (best.message ?? cause.message)) };
  }

  /**
   * A missing line such as `spec:` changes the meaning of all lines below it, so it comes before a syntax error there.
   */
  #missingLineAbove({ text, errors }: Trial, line = 0): Problem | undefined {
    if (!errors.some(({ reason }) => reason === 'UnknownField')) return undefined;
    const above = this.#try(text.slice(0, startOfLine(text, line)));
    const problem = above.read.ok ? this.#misplacement(above, above.read) : undefined;
    this.#hopeless.clear();
    return problem?.fixes[0]?.changes.every((change) => change.text.endsWith('\n')) === true ? problem : undefined;
  }

  #syntaxError({ text }: Trial, failure: Extract<Trial['read'], { ok: false }>): Problem | undefined {
    const character = characterProblem(text, failure);
    const offset = startOfLine(text, failure.line ?? 0);
    const tabs = tabRepairs(text, offset);
    if (character !== undefined && tabs.length === 0) return character;
    const lines = linesOf(text);
    const repairs =
      tabs.length > 0 ? tabs : this.#syntaxRepairs(lines, lines.find(({ end }) => end >= offset) ?? lines.at(-1));
    const getsFurther = ({ read }: Trial, { changes }: Pick<Repair, 'changes'>): boolean =>
      read.ok || (read.line ?? 0) > (failure.line ?? 0) + changes.filter((change) => change.text.includes('\n')).length;
    const fits = ({ errors }: Trial, { retypes }: Repair): boolean =>
      !errors.some((error) => isAboutShape(error) && error.path.at(-1) === retypes);
    const best = this.#best(text, repairs, (trial, repair) => getsFurther(trial, repair) && fits(trial, repair));
    const plain = character ?? syntaxProblem(text, failure);
    if (best !== undefined) return { ...problemOf(best, 'yaml', plain.message), original: parserMessage(failure) };
    const [fix] = plain.fixes;
    return fix !== undefined && (character !== undefined || getsFurther(this.#try(changed(text, fix.changes)), fix))
      ? plain
      : undefined;
  }

  /**
   * The cause is in the line itself, just above it, in a line that opens its block, or in one that leaves a quote open.
   */
  #syntaxRepairs(lines: readonly Line[], failing: Line | undefined): readonly Repair[] {
    if (failing === undefined) return [];
    const above = lines.slice(0, failing.index);
    const blocks = slotsAbove(lines, failing)
      .toReversed()
      .flatMap(({ opener, child }) => [child?.line, lines[(opener?.index ?? -1) + 1]]);
    const open = above
      .filter(
        ({ value, content, isText }) =>
          !isText && (/^-\w/.test(content) || (value.length > 1 && unclosed(value) !== undefined)),
      )
      .slice(-2);
    const near = new Set([
      failing,
      ...above.slice(-2).reverse(),
      ...open,
      lines[(above.findLast(({ key }) => key)?.index ?? -1) + 1],
      blocks[2],
    ]);
    return [...new Set([...near, ...blocks])].flatMap((line, rank) => {
      if (line === undefined) return [];
      const suspect = { kind: this.#kind, lines, line, mayJoinMap: true };
      const own = near.has(line)
        ? [...separatorRepairs(lines, line), ...valueRepairs(lines, line), ...strayRepairs(lines, line)]
        : [];
      const all = [
        ...indentationRepairs(suspect),
        ...own,
        ...textRepairs(suspect),
        ...(rank === 0 ? parentRepairs(suspect) : []),
      ];
      return all.map((repair) => ({ ...repair, doubt: repair.doubt + rank / 200 }));
    });
  }

  #misplacement(now: Trial, { value, duplicates }: Extract<Trial['read'], { ok: true }>): Problem | undefined {
    // A List has no schema that could rate a move. Its items get the fixes that move whole fields.
    if (this.#kind.kind === 'List') return undefined;
    const { text, errors } = now;
    const suspicious = errors.filter(
      (error) =>
        error.reason !== 'NoMatch' && !this.#hopeless.has(error.field) && mayBeLayout(this.#kind, value, error),
    );
    const [first] = errors;
    if (first === undefined || suspicious.length + duplicates.length === 0) return undefined;
    const [lines, tree] = [linesOf(text), parseYaml(text)];
    const lineAt = (offset = -1): Line | undefined => lines.find(({ start, column }) => start + column === offset);
    const lineOf = (path: FieldPath): Line | undefined => {
      const place = placeOf(tree, path);
      return place.complete ? lineAt((place.key ?? place.value)?.start) : undefined;
    };
    const isBetter = (trial: Trial, { doubt }: Repair): boolean =>
      trial.score - doubt > now.score && !doesHarm(now, trial);
    // A field in a wrong column can replace another one of the same name.
    for (const { start } of duplicates.length === 0 ? [] : duplicateProblems(text, tree)) {
      const line = lineAt(start);
      const repairs =
        line === undefined ? [] : indentationRepairs({ kind: this.#kind, lines, line, mayJoinMap: false });
      const best = this.#best(
        text,
        repairs,
        (trial, repair) => isBetter(trial, repair) && trial.errors.length < errors.length,
      );
      if (best !== undefined) return this.#explaining(now, best, first);
    }
    for (const error of suspicious.slice(0, MAX_REPAIRS)) {
      const isSame = (other: ManifestProblem): boolean =>
        other.field === error.field && other.message === error.message;
      const repairs = this.#placeRepairs(error, value, lines, lineOf);
      const best = this.#best(
        text,
        repairs,
        (trial, repair) => isBetter(trial, repair) && !(isAboutShape(error) && trial.errors.some(isSame)),
      );
      if (best !== undefined) return this.#explaining(now, best, error);
      this.#hopeless.add(error.field);
    }
    return undefined;
  }

  /** One problem for all errors that the repair removes. */
  #explaining({ text, errors }: Trial, repair: Repair, error: ManifestProblem): Problem {
    const left = new Set(this.#try(changed(text, repair.changes)).errors.map(serverMessage));
    const removed = errors.filter(
      (each) => !left.has(serverMessage(each)) && isAboutShape(each) === isAboutShape(error),
    );
    return {
      ...problemOf(repair, error.field, repair.message ?? messageWithHint(error)),
      original: originalOf([error, ...removed]),
    };
  }

  #placeRepairs(
    error: ManifestProblem,
    object: unknown,
    lines: readonly Line[],
    lineOf: (path: FieldPath) => Line | undefined,
  ): readonly Repair[] {
    const [kind, { path }] = [this.#kind, error];
    const moves = (line: Line | undefined, mayJoinMap = false): readonly Repair[] =>
      line ? indentationRepairs({ kind, lines, line, mayJoinMap }) : [];
    if (!isAboutShape(error)) {
      // A dash too many splits one item into two incomplete ones.
      const item = presentPart(object, path);
      const halves = typeof item.at(-1) === 'number' ? [item, [...item.slice(0, -1), Number(item.at(-1)) + 1]] : [];
      return [...halves, ...swallowed(object, path)].flatMap((each) => moves(lineOf(each)));
    }
    const line = lineOf(path);
    if (line === undefined) return [];
    const [value, next] = [valueAt(object, path), lines[line.index + 1]];
    const intent = intentOf({ kind, object, path }, error);
    if (error.reason === 'UnknownField') {
      const isEntry = intent.type === 'move' && formAt(kind, intent.home) === 'map';
      const texts = textRepairs({ kind, lines, line, mayJoinMap: false });
      // The fields after a parent are valid where they are, and would mean something else if they moved with it.
      const outer = [path.slice(0, -1), path.slice(0, -2)]
        .flatMap((parent) => (parent.length > 0 ? (lineOf(parent) ?? []) : []))
        .flatMap((parent) =>
          moves(parent).filter(({ changes }) => hasDash(parent) || changes.length <= blockOf(lines, parent).length),
        );
      const parents =
        intent.type === 'move' ? parentRepairs({ kind, lines, line, mayJoinMap: false }, intent.home) : [];
      const previous = lines[line.index - 1];
      const emptied = previous?.value === '' ? moves(previous) : [];
      const others = [...outer, ...emptied].map((repair) => ({ ...repair, doubt: repair.doubt + 0.02 }));
      return [
        ...moves(line, isEntry),
        ...separatorRepairs(lines, line),
        ...(intent.type === 'unknown' ? texts : []),
        ...parents,
        ...others,
      ];
    }
    const inner = line.value === '' ? next : line.key === undefined ? line : undefined;
    // A list in place of a map, or the reverse, has a better sentence than any move of its first line.
    const isConvertible = intent.type === 'replace' || (inner !== undefined && (hasDash(inner) || !isMap(value)));
    const lacksList =
      inner !== undefined &&
      hasDash(inner) &&
      formAt(kind, path) === 'struct' &&
      !hasField(kind, path, inner.key ?? '');
    const orphan = lacksList ? inner : intent.type === 'move' ? line : undefined;
    const parents = orphan ? parentRepairs({ kind, lines, line: orphan, mayJoinMap: false }) : [];
    return [
      ...parents,
      ...(inner && formAt(kind, path) !== 'scalar' ? separatorRepairs(lines, inner) : []),
      ...moves(line),
      ...(isConvertible ? [] : moves(inner)),
    ];
  }

  #best(
    text: string,
    repairs: readonly Repair[],
    helps: (trial: Trial, repair: Repair) => boolean,
  ): Repair | undefined {
    let [best, highest]: [Repair | undefined, number] = [undefined, -Infinity];
    let isConvincing = false;
    for (const repair of repairs) {
      if (this.#budget < text.length || (isConvincing && repair.range.start !== best?.range.start)) break;
      if (this.#kind.kind === 'Secret' && quotesValue(this.#kind, text, repair)) continue;
      const trial = this.#try(changed(text, repair.changes));
      if (trial.score - repair.doubt <= highest || !helps(trial, repair)) continue;
      [best, highest] = [repair, trial.score - repair.doubt];
      isConvincing =
        trial.read.ok &&
        trial.errors.length + trial.read.duplicates.length === 0 &&
        repair.doubt < MAX_CONVINCING_DOUBT;
    }
    return best;
  }

  #try(text: string): Trial {
    const known = this.#trials.get(text);
    if (known !== undefined) return known;
    this.#budget -= text.length;
    const trial = tryText(text, this.#kind, this.#checker);
    this.#trials.set(text, trial);
    return trial;
  }
}

/**
 * Whether the sentence quotes more than keys and punctuation. The values of a Secret must stay out of the log of a CI
 * job.
 */
function quotesValue(kind: Typed, text: string, { sentence }: Repair): boolean {
  const isKey = (word: string): boolean =>
    text.includes(` ${word}:`) || hasField(kind, [], word) || hasField(kind, ['metadata'], word);
  return [...sentence.matchAll(/`(.*?):?`/g)].some(
    ([, word = '']) => /\w/.test(word) && word !== 'key: value' && !isKey(word),
  );
}

function problemOf(
  { sentence, range, title, changes, isLastResort, isCertain }: Repair,
  code: string,
  message: string,
): Problem {
  return {
    ...range,
    severity: 'error',
    code,
    message,
    explanation: sentence,
    fixes: [{ title, changes, ...(isLastResort && { isLastResort }), ...(isCertain && { isCertain }) }],
  };
}
