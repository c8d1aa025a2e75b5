// Turns the answer of "why?" about one object into the rows that the screens show.
import { firstEdit } from '../judge/edits/problem-edit.ts';
import { answerForCause } from '../../base/text/answer-links.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Application } from '../../manifests/application/application.ts';
import type { Mistake } from '../../manifests/application/model-types.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { failureNote } from './failure-note.ts';
import type { ProblemRow } from './picture-types.ts';
import { type Cause, isCausedBy } from '../judge/cause.ts';
import type { WhySource } from '../judge/question.ts';
import { breakingEdit } from '../judge/revisions/breaking-edit.ts';
import { type Why, whyOf } from '../judge/why.ts';
import { blamedEdit, undoAdvice, undoRemedy } from '../judge/wording/breaking-edit.ts';
import { sentence } from '../judge/words.ts';
import { causeKey } from '../../manifests/application/cause-key.ts';
import { mistakeRemedy } from '../judge/remedies.ts';

/** Stands for the name of a mistake if only the running cluster shows the problem. */
export const OBSERVED = 'observed';

export interface RowSources {
  readonly application: Application;
  /** As `plural/namespace/name`. */
  readonly keyOf: (object: KubeObject) => string;
  /** Without it, nothing is asked, and the model alone decides. */
  readonly source?: WhySource | undefined;
}

/** The mistakes that break an object now. The others are warnings in the editor. */
export function failuresOf(application: Application, object: KubeObject): readonly Mistake[] {
  return application.mistakesOf(object).filter(({ outcome }) => outcome === 'fails');
}

/** Whether the cause of the answer breaks the object. Otherwise only a further mistake can. */
export function isLasting(why: Why | undefined): boolean {
  return why?.isProblem === true && why.standing === 'lasting';
}

/**
 * The row with the cause comes first. Each further mistake has a row too, so that the user sees all faulty lines at
 * once.
 */
export function problemRows(stored: KubeObject, why: Why | undefined, sources: RowSources): readonly ProblemRow[] {
  if (why !== undefined && why.verdict !== 'broken') return [];
  const failing = failuresOf(sources.application, stored);
  if (failing.length === 0 && !isLasting(why)) return [];
  const named = { object: sources.keyOf(stored), title: `${stored.kind} ${stored.metadata.name}`, isNew: false };
  const blamed = failing.find((mistake) => isCausedBy(why?.cause, mistake));
  // Several fields may name the same missing object.
  const said = new Set<string>();
  const rows = [...new Set([...(blamed ? [blamed] : []), ...failing])].flatMap((mistake): ProblemRow[] => {
    const { name, path, state, because, repair } = mistake;
    if (said.has(causeKey(mistake))) return [];
    said.add(causeKey(mistake));
    const cause = mistake === blamed ? why?.cause : undefined;
    const remedy = mistake === blamed ? why?.remedy : sources.source && mistakeRemedy(mistake, sources.source);
    const edit = mistake === blamed || why === undefined ? undefined : editBehind(mistake, sources.source);
    return [
      {
        ...named,
        mistake: name,
        path,
        state,
        because,
        repair: sentence(repair.text),
        cause,
        ...(remedy && { remedy }),
        ...edit,
      },
    ];
  });
  const observed =
    why !== undefined && blamed === undefined && isLasting(why) ? observedRow(stored, why, sources) : undefined;
  const all = observed === undefined ? rows : [{ ...named, ...observed }, ...rows];
  const hasEdit =
    why !== undefined && sources.source !== undefined && firstEdit(stored, why, sources.source) !== undefined;
  return all.map((row) => withReading(withBlamedEdit({ ...row, ...(hasEdit && { hasEdit }) }, why), stored.kind));
}

/**
 * The answer names only the edit behind its own cause. Without this, a further mistake would blame a field that nobody
 * has changed.
 */
function editBehind(mistake: Mistake, source: WhySource | undefined): Partial<ProblemRow> | undefined {
  const edit = source && breakingEdit(mistake.object, { cause: 'mistake', mistake }, source, whyOf);
  if (source === undefined || edit === undefined) return undefined;
  const remedy = undoRemedy(edit, source);
  const advice = edit.isOtherSide ? undoAdvice(edit, source, mistake.repair) : mistake.repair;
  return { since: blamedEdit(edit, source), repair: sentence(advice.text), ...(remedy && { remedy }) };
}

function withBlamedEdit(row: ProblemRow, why: Why | undefined): ProblemRow {
  if (why?.since === undefined || row.cause === undefined) return row;
  return { ...row, since: why.since, repair: sentence(why.next) };
}

function withReading(row: ProblemRow, kind: string): ProblemRow {
  const reading = answerForCause(kind, [row.mistake, row.cause?.name]);
  return reading === undefined ? row : { ...row, reading };
}

function observedRow(
  stored: KubeObject,
  { cause, short, place: own, next, remedy, because: whole }: Why,
  { application, keyOf, source }: RowSources,
): Omit<ProblemRow, 'object' | 'title' | 'isNew'> | undefined {
  if (cause === undefined || short === undefined || source === undefined) return undefined;
  // A workload speaks for its pods.
  const { state, because, headline } =
    workloadOf(stored) !== undefined && cause.object.kind !== 'Service'
      ? short
      : { state: short.ownState, because: whole, headline: undefined };
  const place = droppingPolicy(cause) ?? own;
  const [other] =
    place === undefined || place.object.uid === stored.metadata.uid ? [] : application.around.named(place.object);
  const path = place?.path.length ? place.path : ['spec'];
  return {
    // A mistake that might fail has come true.
    mistake: cause.mistake?.name ?? OBSERVED,
    ...(other === undefined ? { path } : { path: ['spec'], elsewhere: { object: keyOf(other), path } }),
    state,
    because,
    headline,
    repair: sentence(next),
    ...(remedy && { remedy }),
    cause,
    note: failureNote(cause, state, source),
  };
}

/** The pod whose call is dropped has no field that could repair that. */
function droppingPolicy({ name, mistake, checked }: Cause): Why['place'] {
  if (name !== 'policy-drops-request' || mistake !== undefined) return undefined;
  return checked.find(({ object }) => object.kind === 'NetworkPolicy');
}
