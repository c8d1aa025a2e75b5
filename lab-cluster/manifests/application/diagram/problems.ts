// Turns a mistake, or a failure that the cluster has shown, into a problem with its note and its place in the diagram.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { causeNamed } from '../../../base/causes/catalogue.ts';
import type { Problem } from '../../../pictures/diagram-types.ts';
import { lineKey } from '../../../pictures/line-key.ts';
import type { Mistake, Note } from '../model-types.ts';
import { rows } from '../note-rows.ts';
import { inFuture } from './future.ts';
import type { Sketch } from './sketch.ts';

/** What only the running cluster shows, such as a crash. */
export interface Failure extends Pick<Mistake, 'object' | 'path' | 'state' | 'because' | 'other'> {
  readonly repair: Pick<Mistake['repair'], 'text' | 'edits'>;
  readonly name: 'observed';
  readonly note: Note & { readonly title: string; readonly log?: string };
  /** Another problem that makes it fail. Only that one gets a cross and a note. */
  readonly cause?: Mistake | Failure | undefined;
  /** The cross belongs on the line that leads to the object. */
  readonly isAtEntrance?: true;
}

const MAX_VALUE_CHARACTERS = 60;
/** The field of other mistakes is only near the cause, as the image of a container that lacks a password. */
const VALUE_IS_WRONG: ReadonlySet<string> = new Set<Mistake['name']>([
  'folder-in-place-of-file',
  'image-tag-withdrawn',
  'ingress-annotation-value',
  'ingress-path-is-literal',
  'memory-limit-too-small',
  'mount-blocks-token',
  'mount-hides-files',
  'no-node-fits',
  'rewrite-drops-path',
  'role-cluster-resource',
  'route-taken',
  'schedule-too-frequent',
]);

export function problemOf(sketch: Sketch, found: Mistake | Failure, tense: 'present' | 'future'): Problem {
  const { object, path, name, because, repair } = found;
  const key = sketch.keyOf(object);
  const isFuture = tense === 'future' && found.name !== 'observed';
  const { wrong, near } = found.note?.wrong === undefined ? rowsOfEdit(found) : found.note;
  const usual = found.name === 'observed' ? found.note.title : usualTitle(found.name, isFuture);
  const card =
    sketch.cardOf(key) ?? (found.other && sketch.cardOf(sketch.keyOf(found.other))) ?? userOf(sketch, object) ?? key;
  const line = lineOf(sketch, found, card);
  const [, namespace, last] = key.split('/');
  return {
    // The field of a failure changes with the state of its pods.
    key: JSON.stringify([key, name, name === 'observed' ? [] : path, ...(name === 'policy-blocks-call' ? [line] : [])]),
    object: key,
    path,
    ...(line !== undefined && { line }),
    card,
    namespace: last === undefined ? '' : (namespace ?? ''),
    title: found.note?.title ?? usual,
    ...(wrong && { wrong }),
    ...(near && { near }),
    ...(found.name === 'observed' && found.note.log !== undefined && { log: found.note.log }),
    sentence: ended(
      `${object.kind} ${object.metadata.name} ${isFuture ? inFuture(found.state, found.outcome) : found.state}: ${because}`,
    ),
    repair: ended(repair.text),
  };
}

function ended(text: string): string {
  return text === '' || /[.!?]$/.test(text) ? text : `${text}.`;
}

function lineOf(sketch: Sketch, found: Mistake | Failure, card: string): string | undefined {
  if (found.name === 'observed' && found.isAtEntrance)
    return [...sketch.lines.values()].find(
      ({ to, role }) => to === card && (role === 'enters' || (role === 'routes' && found.object.kind !== 'Service')),
    )?.key;
  const other = found.other && sketch.cardOf(sketch.keyOf(found.other));
  const between = other !== undefined ? lineKey(card, other) : '';
  return (found.name === 'observed' ? undefined : sketch.breaks.get(found)) ?? sketch.lines.get(between)?.key;
}

/** The card of a workload that needs an object without a card, such as the role of its account. */
function userOf(sketch: Sketch, object: KubeObject): string | undefined {
  const { application } = sketch;
  const isReached = (from: KubeObject, depth: number): boolean =>
    application
      .linksOf(from)
      .some(
        ({ role, targets }) =>
          (role === 'needs' || role === 'grants') &&
          targets.some((each) => each === object || (depth > 0 && isReached(each, depth - 1))),
      );
  // From a workload to its account, to a binding, and to the role.
  return /Role|Account/.test(object.kind)
    ? sketch.shown('workload').find(([, workload]) => isReached(workload, 2))?.[0]
    : undefined;
}

/** Without rows of its own, a mistake shows the value in its field, and the one that its repair writes there. */
function rowsOfEdit({ name, object, path, repair: { edits = [] } }: Mistake | Failure): Note {
  const edit = edits.length === 1 ? edits[0] : undefined;
  const label = (at: Path): string => String(at.findLast((step) => typeof step === 'string')).replace(/^.*\//, '');
  if (edit?.op === 'rename') return rows(['Written', label(edit.path)], ['Meant', [label([edit.key])]]);
  if (edit === undefined && !VALUE_IS_WRONG.has(name)) return {};
  const at = edit?.path ?? path;
  // Variables, commands and data can hold passwords.
  const mayBeSecret = object.kind === 'Secret' || at.some((step) => /^(?:env|data|args|command)$/.test(String(step)));
  const isMode = /^(?:defaultM|m)ode$/.test(label(at));
  const [written, right] = [valueAt(object, at), edit?.op === 'set' ? edit.value : undefined].map((value) =>
    shortText(isMode && typeof value === 'number' ? `0${value.toString(8)}` : value),
  );
  return mayBeSecret || written === undefined
    ? {}
    : rows([label(at), written], ['Should be', right === undefined ? [] : [right]]);
}

function shortText(value: unknown): string | undefined {
  const text =
    typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : '';
  return text === '' || text.length > MAX_VALUE_CHARACTERS || text.includes('\n') ? undefined : text;
}

function usualTitle(name: Mistake['name'], isFuture: boolean): string {
  const { title = '', futureTitle = title } = causeNamed(name, 'check') ?? {};
  return isFuture ? futureTitle : title;
}
