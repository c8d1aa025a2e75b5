// The sentence, the advice and the remedy for the edit that revisions/breaking-edit.ts finds.
import { fieldText } from '../../../api/shared/object/field-pattern.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { listed } from '../../../base/text/phrases.ts';
import { type Remedy, remedy, remedyTarget } from '../../../base/text/remedy.ts';
import { type Advice, inCluster, NO_ADVICE, reworded } from '../../../base/text/repair-harm.ts';
import { restartHarm } from '../../view-model/deletion-harm.ts';
import { objectIdentityOf } from '../cause.ts';
import { isPrivateValue } from '../checked-fields.ts';
import type { WhySource } from '../question.ts';
import { restartRemedy } from '../remedies.ts';
import type { BreakingEdit } from '../revisions/breaking-edit.ts';
import { hasLaterEdit, oldValues } from '../revisions/edited-fields.ts';
import { strategyHold } from '../revisions/pod-revision.ts';
import type { BlamedEdit } from '../why-types.ts';
import { lowerFirst } from '../words.ts';

const MAX_VALUE_CHARACTERS = 60;
/** Nobody can check a longer command before they run it. */
const MAX_PATCH_CHARACTERS = 1000;

export function blamedEdit(edit: BreakingEdit, source: WhySource): BlamedEdit {
  const { action, key: object, present, atCause, inEvidence, fields, isOtherSide } = edit;
  const named = [atCause, inEvidence].find((each) => each.length > 0) ?? fields;
  const place = { object: objectIdentityOf(present), path: named[0] ?? [] };
  const isAddition = named.every((path) => valueAt(edit.before, path) === undefined);
  const hasNewPods = edit.reader !== undefined && strategyHold(edit.reader) === undefined;
  const restart = hasNewPods ? ' The new pods of a later rollout read the new value.' : '';
  return {
    action,
    object,
    fields: named,
    place,
    isOtherSide,
    isAddition,
    sentence: untilSentence(edit, named, source) + restart,
  };
}

/** `Service web worked until “kubectl set selector web” changed spec.selector.app from web to api.` */
function untilSentence(edit: BreakingEdit, named: readonly Path[], source: WhySource): string {
  const { victim, present, action, hadWorked } = edit;
  const until = `${victim.kind} ${victim.metadata.name} ${hadWorked ? 'worked' : 'had no known problem'} until “${action}”`;
  const target = `${fieldsText(edit, named)}${present === victim ? '' : ` of ${present.kind} ${present.metadata.name}`}`;
  const [path] = named;
  if (path === undefined || named.length > 1) return `${until} changed ${target}.`;
  if (valueAt(edit.after, path) === undefined) return `${until} removed ${target}.`;
  const [old, next] = [shownValue(edit, 'before', path, source), shownValue(edit, 'after', path, source)];
  if (valueAt(edit.before, path) === undefined)
    return next === undefined ? `${until} added ${target}.` : `${until} set ${target} to ${next}.`;
  return `${until} changed ${target}${old === undefined || next === undefined ? '' : ` from ${old} to ${next}`}.`;
}

/** The rule's own advice comes second, because it is right only if the edit was. A report about files keeps it. */
export function undoAdvice(edit: BreakingEdit, source: WhySource, ofRule: Advice = NO_ADVICE): Advice {
  const [path, second] = edit.fields;
  const isSingle = path !== undefined && second === undefined && !hasLaterEdit(edit, edit.present, path);
  const old = isSingle ? shownValue(edit, 'before', path, source) : undefined;
  const undo = inCluster(
    old === undefined ? 'Undo that change' : `Set ${fieldsText(edit, edit.fields)} back to ${old}`,
  );
  const both =
    ofRule.text === ''
      ? undo
      : reworded(ofRule, `${undo.text}. If the change was intended, ${lowerFirst(ofRule.text)}`);
  return { ...both, forFiles: ofRule.forFiles ?? ofRule.text };
}

/**
 * Undefined if its command would show a private value or take back a later edit, or if it would not bring the working
 * state back safely.
 */
export function undoRemedy(edit: BreakingEdit, source: WhySource): Remedy | undefined {
  const { key, before, present, fields, reader } = edit;
  const restart = reader && restartHarm(reader) === 'none' ? restartRemedy(reader)?.steps : undefined;
  if (reader !== undefined && restart === undefined) return undefined;
  const values = oldValues(before, present, fields);
  const wouldFail = source
    .application()
    .mistakesOf(before)
    .some(({ outcome }) => outcome === 'fails');
  const isPrivate = values.some(({ path }) => isPrivateValue(before, path, source));
  const losesWork = values.some(({ path }) => hasLaterEdit(edit, present, path));
  if (wouldFail || isPrivate || losesWork || JSON.stringify(values).length > MAX_PATCH_CHARACTERS) return undefined;
  return {
    ...remedy(
      'Undo the change',
      { do: 'undo', target: remedyTarget(key.split('/')[0] ?? '', present.metadata), values },
      ...(restart ?? []),
    ),
    ...(fields.length > 1 && { warning: `This undoes the changes to ${fieldsText(edit, fields, fields.length)}.` }),
  };
}

function fieldsText({ after }: BreakingEdit, fields: readonly Path[], most = 3): string {
  const names = fields.map((path) => fieldText(after, path).replace(/^spec\.template\.spec\./, ''));
  return listed(names, most);
}

function shownValue(
  edit: BreakingEdit,
  version: 'before' | 'after',
  path: Path,
  source: WhySource,
): string | undefined {
  const value = valueAt(edit[version], path);
  if (value === undefined || isPrivateValue(edit[version], path, source)) return undefined;
  const text = typeof value === 'string' && /^\S+$/.test(value) ? value : JSON.stringify(value);
  return text.length > MAX_VALUE_CHARACTERS ? undefined : text;
}
