// Finds all mistakes of an object at once. The API server stops at an unknown kind or a wrong type, so a copy is
// corrected and checked again.
import type { CatalogFor } from '../../../api/custom/catalog-for.ts';
import { formAt, type Typed, typedOf } from '../../../api/field-lookup.ts';
import type { ManifestProblem } from '../../../api/manifest-problem.ts';
import { isBelow, printPath } from '../../../api/shared/schema/field-path.ts';
import { grouped } from '../../application/surroundings.ts';
import { stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { entriesAt, kindOf } from '../assist/known-objects.ts';
import type { FieldPath } from '../field-ranges.ts';
import type { CheckObject } from '../manifest-types.ts';
import { EditedObject } from '../rewrite/edited-object.ts';
import { joined, withoutConsequences } from './consequences.ts';
import { intentOf, UNKNOWN } from './intents.ts';
import type { MeantObject, Mistake } from './mistake-types.ts';
import { isAboutShape, scalarTypeAt } from './shapes.ts';

export interface Checker {
  readonly check: CheckObject;
  readonly catalogFor: CatalogFor;
}

const MAX_ROUNDS = 8;
/** With more findings in one object, each is reported as it is, because comparing them all would take too long. */
const MAX_COMPARED = 200;

export interface Examined {
  readonly mistakes: readonly Mistake[];
  /** Absent for a List, and for an object with too many mistakes. */
  readonly meant?: MeantObject | undefined;
}

/** `findings`: the result of checking `object`. If one of them is an error, so is one of the mistakes. */
export function findMistakes(
  object: unknown,
  findings: readonly ManifestProblem[],
  checker: Checker,
): readonly Mistake[] {
  return examine(object, findings, checker).mistakes;
}

export function examine(object: unknown, findings: readonly ManifestProblem[], checker: Checker): Examined {
  const isList = kindOf(object).endsWith('List') && Array.isArray(valueAt(object, ['items']));
  if (isList) return { mistakes: itemMistakes(object, findings, checker) };
  const draft = new Draft(object);
  const corrected: Mistake[] = [];
  let found = findings;
  for (let round = 1; ; round++) {
    const isLast = round === MAX_ROUNDS || found.length > MAX_COMPARED;
    const kind = typeOf(draft.object, checker.catalogFor);
    const all = found.map((finding): Mistake => {
      const site = { kind, object: draft.object, path: finding.path };
      const intent = isLast ? UNKNOWN : intentOf(site, finding);
      return { ...site, finding: { ...finding, path: draft.writtenPath(finding.path) }, intent, others: [] };
    });
    if (isLast) return { mistakes: [...joined(corrected), ...all] };
    const misshapen = all.filter(({ finding }) => isAboutShape(finding) && finding.otherReleaseOf === undefined);
    const next =
      misshapen.length > 0
        ? misshapen
        : all.filter(({ finding, intent }) => finding.severity === 'error' && intent.type === 'replace');
    const fresh = next.filter(
      ({ path }) => !draft.gaps.some((gap) => gap.length === path.length && isBelow(path, gap)),
    );
    if (fresh.length === 0)
      return {
        mistakes: joined([...corrected, ...withoutConsequences(all, draft.gaps)]),
        meant: meantObject(draft, kind, corrected, found),
      };
    // A field may move into a part that has a correction of its own, so moves come last.
    for (const mistake of fresh.toSorted((a, b) => Number(a.intent.type === 'move') - Number(b.intent.type === 'move')))
      draft.correct(mistake);
    const foreign = fresh.flatMap(({ path, intent }) =>
      intent.type === 'foreign' ? intent.successors.filter((each) => isBelow(path, each)) : [],
    );
    corrected.push(
      ...fresh.filter(({ path, intent }) => intent.type === 'foreign' || !foreign.some((part) => isBelow(path, part))),
    );
    found = checker.check(draft.object, checker.catalogFor);
  }
}

/** `left` are the findings of the draft. */
function meantObject(
  draft: Draft,
  kind: Typed,
  corrected: readonly Mistake[],
  left: readonly ManifestProblem[],
): MeantObject {
  const invalid = left.flatMap(({ severity, path }) => (severity === 'error' ? [path] : []));
  // An unknown field may have been meant as any field of its parent.
  const lost = corrected.flatMap(({ finding, intent, path }) =>
    finding.reason === 'UnknownField' && intent.type === 'unknown' ? [path] : [],
  );
  const emptyItems = invalid
    .map((path) => path.slice(0, -1))
    .filter((parent) => valueAt(draft.object, parent) === null);
  // As in the API server's Go types, a required field that is missing is empty.
  const filled = new EditedObject(draft.object);
  for (const path of invalid) filled.add(path, emptyValue(kind, path));
  return {
    value: filled.object,
    corrected: draft.corrected,
    unknown: [...draft.gaps, ...lost.map((path) => path.slice(0, -1)), ...emptyItems, ...invalid],
  };
}

function emptyValue(kind: Typed, path: FieldPath): unknown {
  const form = formAt(kind, path);
  if (form === 'struct' || form === 'map') return {};
  if (form === 'list') return [];
  return scalarTypeAt(kind, path) === 'string' ? '' : undefined;
}

/** The mistakes behind findings that only a cluster can make, so that nothing can be checked again. */
export function mistakesOf(
  object: unknown,
  findings: readonly ManifestProblem[],
  catalogFor: CatalogFor,
): readonly Mistake[] {
  const kind = typeOf(object, catalogFor);
  const all = findings.map((finding) => {
    const site = { kind, object, path: finding.path };
    return { ...site, finding, intent: intentOf(site, finding), others: [] };
  });
  return all.length > MAX_COMPARED ? all : joined(withoutConsequences(all, []));
}

export function typeOf(object: unknown, catalogFor: CatalogFor): Typed {
  const type = { apiVersion: stringAt(object, 'apiVersion') ?? '', kind: kindOf(object) };
  return typedOf(type, catalogFor);
}

function itemMistakes(list: unknown, findings: readonly ManifestProblem[], checker: Checker): readonly Mistake[] {
  return [...grouped(findings, ({ path }) => [String(path[1])]).values()].flatMap((own) => {
    const root = own[0]?.path.slice(0, 2) ?? [];
    if (root[0] !== 'items') return mistakesOf(list, own, checker.catalogFor);
    const inList = (mistake: Mistake): Mistake => {
      const path = [...root, ...mistake.finding.path];
      return {
        ...mistake,
        finding: { ...mistake.finding, path, field: printPath(path) },
        others: mistake.others.map(inList),
      };
    };
    const inItem = own.map((finding) => ({ ...finding, path: finding.path.slice(2) }));
    return findMistakes(valueAt(list, root), inItem, checker).map(inList);
  });
}

/** The object as its author probably meant it. */
class Draft extends EditedObject {
  /** The places whose value is unknown, because it could not be corrected. */
  readonly gaps: FieldPath[] = [];
  readonly corrected: FieldPath[] = [];

  correct({ path, intent }: Mistake): void {
    const [parent, value] = [path.slice(0, -1), valueAt(this.object, path)];
    if (value === undefined) return;
    this.corrected.push(path);
    this.set(path, intent.type === 'replace' ? intent.value : undefined);
    if (intent.type === 'rename') this.#move(path, [...parent, intent.name], value);
    else if (intent.type === 'move') this.#move(path, [...intent.home, ...path.slice(-1)], value);
    else if (intent.type === 'unwrap')
      for (const [key, inner] of entriesAt(value, [])) this.#move([...path, key], [...parent, key], inner);
    else if (intent.type !== 'replace') this.gaps.push(path, ...(intent.type === 'foreign' ? intent.successors : []));
    else if (Array.isArray(intent.value)) this.noteMove(path, [...path, 0]);
    else if (Array.isArray(value))
      for (const at of value.keys())
        for (const [key] of entriesAt(value, [at])) this.noteMove([...path, at, key], [...path, key]);
  }

  #move(from: FieldPath, to: FieldPath, value: unknown): void {
    this.set(to, value);
    this.noteMove(from, to);
    this.corrected.push(to);
    if (value === null) this.gaps.push(to);
  }
}
