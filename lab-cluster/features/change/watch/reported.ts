// Gives a finding its line and its moment, and applies what the user accepts.
import { isIgnorable } from '../../../base/causes/ignored.ts';
import { counted } from '../../../base/text/phrases.ts';
import { NO_ADVICE } from '../../../base/text/repair-harm.ts';
import { nameKey, objectNameOf } from '../../../manifests/application/object-names.ts';
import { isAccepted } from '../../../manifests/project/accepted.ts';
import type { FilePlace } from '../../../manifests/project/project-types.ts';
import { entryFileOf } from '../../../manifests/sources/source-of.ts';
import { fieldsInManifest } from '../../forecast/changed-fields.ts';
import { urgencyOf } from '../change-result.ts';
import {
  type ChangeEffect,
  type ChangeRequest,
  type EffectKind,
  effectTitles,
  type NotJudged,
  OFTEN_INTENDED,
} from '../change-types.ts';
import type { Finding, Observed } from './observed.ts';
import { storeKeyOf } from '../../runner/waiting.ts';
import { idOf } from './snapshot.ts';
import { byWeight, fieldName } from './words.ts';

type Reader = Pick<ChangeRequest, 'accepted' | 'showPath'>;

/** A failure gives exit code 1, and a question 2. A remark stops nothing. */
export type Weight = 'failure' | 'question' | 'remark';

export function effectOf(finding: Finding, kind: EffectKind, observed: Observed, reader: Reader): ChangeEffect {
  const { reason, object: stored, fields = [], others = [], text, answers = [], advice = NO_ADVICE } = finding;
  const object = stored && objectNameOf(stored);
  const spot = spotOf(finding, observed);
  const rules = { release: observed.next.release, ignored: reader.accepted };
  const accepts = (name: string): boolean =>
    isAccepted({ name, object, field: [] }, rules) ||
    isAccepted({ name, object: spot?.object, field: spot?.path ?? [] }, rules);
  const weight = weightOf(finding);
  const isWanted = (weight !== 'remark' || kind === 'may-fail') && [kind, reason].some(accepts);
  const place = placeOf(finding, observed, reader);
  const more = answers.length > 2 ? [`The same goes for ${counted(answers.length - 2, 'more request')}.`] : [];
  const timeUs = finding.timeUs ?? (stored && observed.changes.get(idOf(stored))?.step?.atUs) ?? observed.after.timeUs;
  return {
    kind,
    reason,
    object,
    fields: [...new Set(byWeight(fields).map((field) => fieldName(stored, field)))],
    others: [...new Map(others.map((each) => [nameKey(each), each])).values()],
    subjects: finding.subjects,
    isLogin: finding.isLogin,
    text: [text, ...answers.slice(0, 2), ...more].join(' '),
    answers,
    advice,
    place,
    otherPlace: otherPlaceOf(finding, place),
    ...verdictOn({ kind, reason, object }, weight, isWanted),
    moment: { timeUs, object: stored && storeKeyOf(observed.cluster, stored) },
  };
}

function weightOf({ kind, fails, isQuestion = kind === 'may-fail' || kind === 'rejected' }: Finding): Weight {
  if (fails === true) return 'failure';
  return isQuestion ? 'question' : 'remark';
}

export function verdictOn(
  { kind, reason, object }: Pick<ChangeEffect, 'kind' | 'object'> & Partial<ChangeEffect>,
  weight: Weight,
  isWanted: boolean,
): Pick<ChangeEffect, 'fails' | 'isQuestion' | 'isAccepted' | 'acceptWith'> {
  if (isWanted || weight === 'remark') return { fails: false, isQuestion: false, isAccepted: isWanted };
  // The kind would also accept every other trouble of the objects with that name.
  const isNarrow =
    reason !== undefined && (weight === 'question' ? isIgnorable(reason) : OFTEN_INTENDED.includes(reason));
  const acceptWith = object && `${isNarrow ? reason : kind}:${object.name}`;
  return { fails: weight === 'failure', isQuestion: weight === 'question', isAccepted: false, acceptWith };
}

export function notJudgedOf(finding: Finding, observed: Observed, reader: Reader): NotJudged {
  const { text, object, others = [], madeUp } = finding;
  const objects = [...(object ? [objectNameOf(object)] : []), ...others];
  return { text, objects, place: placeOf(finding, observed, reader), ...(madeUp && { madeUp }) };
}

export function worstFirst<T extends Pick<ChangeEffect, 'kind' | 'fails' | 'isQuestion'>>(
  effects: readonly T[],
): readonly T[] {
  const kinds = Object.keys(effectTitles);
  return effects.toSorted((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind) || urgencyOf(b) - urgencyOf(a));
}

function otherPlaceOf({ lines = [] }: Finding, place: ChangeEffect['place']): ChangeEffect['place'] {
  const other =
    lines.length < 2 ? undefined : lines.find(({ file, line }) => file !== place?.file || line !== place.line);
  return other && { ...other, side: 'next' };
}

function spotOf({ at, object, fields = [] }: Finding, { changes }: Observed): Finding['at'] {
  if (at !== undefined || object === undefined) return at;
  const [path = []] = fieldsInManifest(byWeight(fields), object, changes.get(idOf(object))?.next);
  return { object: objectNameOf(object), path };
}

/** Several values can make up one rendered field. This is the first of their lines that the previous version lacks. */
function editedLine(
  { object, path }: NonNullable<Finding['at']>,
  { previous, next }: Observed,
): Pick<FilePlace, 'path' | 'line'> | undefined {
  const old = previous.release.linesBehind(object, path).map(({ text }) => text);
  return next.release.linesBehind(object, path).find(({ text }) => !old.includes(text));
}

function placeOf(finding: Finding, observed: Observed, { showPath }: Reader): ChangeEffect['place'] {
  if (finding.place !== undefined)
    return { file: showPath(finding.place.path, 'next'), line: finding.place.line, side: 'next' };
  const [line] = finding.lines ?? [];
  if (line !== undefined && finding.at === undefined) return { ...line, side: 'next' };
  const spot = spotOf(finding, observed);
  const edited = spot && editedLine(spot, observed);
  if (edited !== undefined) return { file: showPath(edited.path, 'next'), line: edited.line, side: 'next' };
  for (const side of ['next', 'previous'] as const) {
    const { release } = observed[side];
    const source =
      spot &&
      (release.placeOf(spot.object, spot.path) ?? release.placeOf({ ...spot.object, kind: 'Rollout' }, spot.path));
    if (source !== undefined) return { file: showPath(source.path, side), line: source.line, side };
  }
  const wanted = finding.part ?? (spot && observed.changes.get(nameKey(spot.object))?.step?.path);
  const part = observed.next.release.parts.find((each) => each.path === wanted)?.source;
  if (part === undefined) return undefined;
  const path = 'text' in part ? part.path : entryFileOf(part.rendered.source, part.files);
  return { file: showPath(path, 'next'), line: 1, side: 'next' };
}
