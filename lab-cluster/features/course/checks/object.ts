// `object`: objects exist, and have certain fields.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { compileExpression } from '../../../api/cel/environment.ts';
import type { FieldReader } from '../../../api/shared/yaml/field-reader.ts';
import { dateOf } from '../../../base/sim/calendar.ts';
import { defineCheck, type Verdict, type Words } from '../check.ts';
import { absenceOf } from '../misses/absence.ts';
import { fieldsRead } from '../misses/expression-words.ts';
import { type Flaw, flawOf, groupFlaw } from '../misses/object-flaw.ts';
import { contrast, shownValue } from '../misses/shown.ts';
import { isMatching, isTrue, type ObjectCheck, SCOPE } from '../object-match.ts';
import { inCluster, readSelection, selected, selectionText } from '../selection.ts';
import { likeness } from '../subset.ts';

export const object = defineCheck<ObjectCheck>({
  key: 'object',
  read(reader) {
    const selection = readSelection(reader, 'object');
    const has = reader.value('has');
    if (has !== undefined && !isPlainObject(has))
      reader.addProblem('has', 'must be a map: a part of the object, such as {spec: {replicas: 3}}');
    const condition = reader.text('condition');
    if (condition !== undefined && !/^[\w./-]+(?:=(?:True|False|Unknown))?$/.test(condition))
      reader.addProblem('condition', 'must be a type such as Ready, or Ready=False');
    const where = readExpression(reader, 'where', (text) => text);
    // Expressions know only the variable `object`, so a macro gives the list its name.
    const together = readExpression(reader, 'together', (text) => `[object].all(objects, ${text})`);
    const countsDeleted = JSON.stringify([has, where]).includes('deletionTimestamp');
    return { selection, has, condition, where, together, countsDeleted, ...readCount(reader) };
  },
  test(written, { cluster }, words): Verdict {
    const check = { ...written, selection: inCluster(cluster, written.selection) };
    const { selection, least, most, together } = check;
    const all = selected(cluster, selection).filter(
      ({ metadata }) => check.countsDeleted || metadata.deletionTimestamp === undefined,
    );
    const matching = all.filter((each) => isMatching(each, check));
    const isCounted = matching.length >= least && matching.length <= most;
    const holds = isCounted && (together === undefined || isTrue(together, matching));
    if (all.length === 0) return { holds, ...absenceOf(cluster, selection) };
    if (isCounted && !holds) return { holds, ...groupFlaw(matching, check, words) };
    const [first] = matching;
    if (
      first !== undefined &&
      (most === 0 || (holds && least === 1 && (most > 1 || all.length === 1) && together === undefined))
    )
      return { holds, ...presenceOf(first, check, words) };
    const flaw =
      matching.length < Math.max(1, least)
        ? nearestFlaw(
            all.filter((each) => !matching.includes(each)),
            check,
            words,
          )
        : undefined;
    if (flaw !== undefined && all.length === 1 && least <= 1) return { holds, ...flaw };
    const count = `${matching.length} of ${all.length} ${selection.plural} ${matching.length === 1 ? 'matches' : 'match'}`;
    const range = least === most ? `${least}` : matching.length < least ? `at least ${least}` : `at most ${most}`;
    if (flaw !== undefined)
      return {
        holds,
        text: `${count}${least > 1 ? `, but the goal needs ${range}` : ''}. ${flaw.text}`,
        miss: flaw.miss,
      };
    if (first === undefined) {
      const miss = {
        about: selectionText(selection),
        wanted: words.wanted ?? 'one that fits the task',
        actual: 'none that fits',
      };
      return {
        holds,
        text: `No ${selection.kind} meets this goal${words.wanted === undefined ? '' : `, which needs ${words.wanted}`}.`,
        miss,
      };
    }
    const there =
      matching.length < all.length
        ? count
        : `There ${all.length === 1 ? `is 1 such ${selection.kind}` : `are ${all.length} such ${selection.plural}`}`;
    const about = `the number of ${selectionText({ ...selection, kind: `matching ${selection.plural}` })}`;
    const miss = { about, wanted: holds ? 'a different number' : range, actual: `${matching.length}` };
    return { holds, text: holds ? `${there}.` : contrast(there, miss), miss };
  },
});

/** What a matching object has, for a goal that forbids it. */
function presenceOf(found: KubeObject, { selection, has, condition, where, most }: ObjectCheck, words: Words): Flaw {
  const about = `${selection.kind} ${found.metadata.name}`;
  const labels = selection.name === '' ? '' : selection.labels;
  const actual = [
    labels,
    has === undefined ? '' : shownValue(has),
    condition && `the condition ${condition}`,
    where && fieldsRead(where, found),
  ]
    .filter(Boolean)
    .join(' and ');
  if (actual === '')
    return {
      text: `${about} exists${most === 0 ? ', which the goal does not allow' : ''}.`,
      miss: { about, wanted: 'it does not exist', actual: 'it exists' },
    };
  const miss = { about, wanted: (most === 0 ? words.wanted : undefined) ?? 'something else', actual };
  return { text: most === 0 ? contrast(`${about} has ${actual}`, miss) : `${about} has ${actual}.`, miss };
}

function nearestFlaw(others: readonly KubeObject[], check: ObjectCheck, words: Words): Flaw | undefined {
  const { selection, where, has } = check;
  const isAny = selection.name === '' && selection.labels === '';
  // Without a name or labels, `where` picks the objects that the goal is about. Naming another one would mislead the
  // learner.
  const meant =
    isAny && where !== undefined && (others.length > 1 || where.includes('object.metadata'))
      ? others.filter((each) => isTrue(where, each))
      : others;
  const fit = (each: KubeObject): number => (isAny && has !== undefined ? Math.floor(likeness(each, has)) : 0);
  // During a rollout, the newest pod shows what the learner has just changed.
  const [nearest] = meant.toSorted(
    (a, b) => fit(b) - fit(a) || dateOf(b.metadata.creationTimestamp) - dateOf(a.metadata.creationTimestamp),
  );
  return nearest && flawOf(nearest, check, words);
}

function readExpression(reader: FieldReader, field: string, wrap: (text: string) => string): string | undefined {
  const text = reader.text(field);
  if (text === undefined) return undefined;
  const compiled = compileExpression(wrap(text), SCOPE);
  if ('problem' in compiled) reader.addProblem(field, `is not valid CEL: ${compiled.problem.split('\n')[0]}`);
  return wrap(text);
}

function readCount(reader: FieldReader): { readonly least: number; readonly most: number } {
  const written = reader.value('count') ?? '>=1';
  const [, sign = '', digits] =
    /^(>=|<=|>|<)? ?(\d{1,6})$/.exec(typeof written === 'string' ? written : JSON.stringify(written)) ?? [];
  if (digits === undefined) reader.addProblem('count', "must be a whole number, or a string such as '>=2' or '<5'");
  const count = Number(digits ?? 1);
  const margin = sign.length === 1 ? 1 : 0;
  if (sign.startsWith('>')) return { least: count + margin, most: Number.POSITIVE_INFINITY };
  return { least: sign === '' ? count : 0, most: count - margin };
}
