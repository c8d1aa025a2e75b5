// Turns a mistake of the model into a warning on the faulty line, with its quick fix. Offsets start at the beginning of
// the document.
import { bytesOfBase64 } from '../../../base/text/base64.ts';
import { decodeUtf8 } from '../../../base/text/utf8.ts';
import type { FieldEdit, Mistake, Outcome, Repair } from '../../application/model-types.ts';
import { valueAt } from '../../../clients/kubectl/values.ts';
import { type FieldPath, firstLine, placeOf, type Range, underline } from '../field-ranges.ts';
import type { Fix, Problem, Purpose } from '../manifest-types.ts';
import { editedFields, isJsonText } from './field-edits.ts';
import { switchOffLine } from './switches.ts';
import type { WrittenDocument, WrittenObject } from './written-document.ts';

const OUTCOMES: Readonly<Record<Outcome, string>> = {
  fails: 'Will fail',
  'may-fail': 'May fail',
  'can-hang': 'Can hang',
};

/** The last warnings of each object by their content. A keystroke in another document seldom changes them. */
const known = new WeakMap<WrittenObject, ReadonlyMap<string, Problem>>();

/** Without the objects of a cluster, only what fails in every cluster is certain. */
export function inAnyCluster(mistake: Mistake): Mistake {
  const dependsOnCluster = mistake.restsOnAbsence === true || mistake.isOfCluster === true;
  return mistake.outcome === 'fails' && dependsOnCluster ? { ...mistake, outcome: 'may-fail' } : mistake;
}

/** `budget` is how much text the quick fixes of the document may still parse. Warnings beyond it get no fix. */
export function mistakeProblems(
  document: WrittenDocument,
  written: WrittenObject,
  mistakes: readonly Mistake[],
  purpose: Purpose,
  budget: { characters: number },
): readonly Problem[] {
  if (mistakes.length === 0) return [];
  const before = known.get(written);
  const problems = new Map(
    mistakes.map((found) => {
      budget.characters -= document.text.length * offersOf(found.repair, purpose).length;
      const inWords = { ...found.repair, edits: undefined, choices: undefined };
      const mistake = budget.characters < 0 ? { ...found, repair: inWords } : found;
      const key = JSON.stringify({ ...mistake, object: purpose });
      return [key, before?.get(key) ?? problemOf(document, written, mistake, purpose)];
    }),
  );
  known.set(written, problems);
  return [...problems.values()];
}

function problemOf(document: WrittenDocument, written: WrittenObject, mistake: Mistake, purpose: Purpose): Problem {
  const { text } = document;
  const { name, outcome, state, because, repair } = mistake;
  const { kind, metadata } = written.object;
  const message = `${mistake.heading ?? OUTCOMES[outcome]}: ${kind} ${metadata.name} ${state}: ${because}. ${repair.text}.`;
  const range = faultyRange(document, written, mistake.path);
  const fixes = offersOf(repair, purpose).flatMap(({ edits, ...fix }): Fix[] => {
    const change = editedFields(
      text,
      edits.map((edit) => writtenEdit(written, edit)),
    );
    return change === undefined ? [] : [{ ...fix, changes: [change] }];
  });
  // JSON has no comments.
  if (purpose === 'editor' && !isJsonText(text))
    fixes.push({
      title: `Switch ${name} off for this line`,
      changes: [switchOffLine(text, range.start, name)],
      isLastResort: true,
    });
  return { ...range, severity: 'warning', code: name, outcome, message, fixes };
}

type Offer = Omit<Fix, 'changes'> & { readonly edits: readonly FieldEdit[] };

function offersOf({ text, edits, choices = [] }: Repair, purpose: Purpose): readonly Offer[] {
  if (edits !== undefined) return [{ title: text, edits }];
  if (purpose !== 'editor') return [];
  return choices.map((choice) => ({ title: choice.text, edits: choice.edits, isLastResort: true }));
}

/** The text to underline for a field of the stored object. */
export function faultyRange(document: WrittenDocument, written: WrittenObject, field: FieldPath): Range {
  const { text } = document;
  const path = writtenPath(written, field);
  const first = Math.max(0, text.search(/^[^\s#%]/m));
  const whole = firstLine(text, { start: first, end: text.length });
  const { tree } = document;
  if (tree === undefined) return { start: first, end: first + 1 };
  const place = placeOf(tree, [...written.root, ...(path.length === 0 ? ['kind'] : path)]);
  const { start, end } = firstLine(text, underline(place, text) ?? whole);
  return { start, end: start + text.slice(start, end).trimEnd().length };
}

/** The server moves `stringData` into `data`. */
function writtenPath({ manifest }: WrittenObject, path: FieldPath): FieldPath {
  const moved = ['stringData', ...path.slice(1)];
  const isMoved = path.length > 1 || manifest['data'] === undefined;
  return manifest['kind'] === 'Secret' && path[0] === 'data' && isMoved && valueAt(manifest, moved) !== undefined
    ? moved
    : path;
}

function writtenEdit(written: WrittenObject, edit: FieldEdit): FieldEdit {
  const path = writtenPath(written, edit.path);
  const placed = { ...edit, path: [...written.root, ...path] };
  return path !== edit.path && placed.op === 'set' && typeof placed.value === 'string'
    ? { ...placed, value: decodeUtf8(Uint8Array.from(bytesOfBase64(placed.value))) }
    : placed;
}
