// The sentence, the advice and the remedy for the edit that revisions/breaking-edit.ts finds.
import { fieldText } from '../../../api/shared/object/field-pattern.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { listed } from '../../../base/text/phrases.ts';
import { type Remedy, remedy, remedyTarget } from '../../../base/text/remedy.ts';
import { type Advice, inCluster, NO_ADVICE, reworded } from '../../../base/text/repair-harm.ts';
import { withoutSecretValues } from '../hidden-secrets.ts';
import type { WhySource } from '../question.ts';
import type { BreakingEdit } from '../revisions/breaking-edit.ts';
import { hasLaterEdit, isPrivateValue, oldValues } from '../revisions/edited-fields.ts';
import type { BlamedEdit } from '../why-types.ts';
import { lowerFirst } from '../words.ts';

const MAX_VALUE_CHARACTERS = 60;
/** Nobody can check a longer command before they run it. */
const MAX_PATCH_CHARACTERS = 1000;

export function blamedEdit(edit: BreakingEdit, source: WhySource): BlamedEdit {
  const { action, key: object, atCause, fields, isOtherSide } = edit;
  const named = atCause.length > 0 ? atCause : fields;
  const isAddition = named.every((path) => valueAt(edit.before, path) === undefined);
  return { action, object, fields: named, isOtherSide, isAddition, sentence: untilSentence(edit, named, source) };
}

/** `Service web worked until “kubectl set selector web” changed spec.selector.app from web to api.` */
function untilSentence(edit: BreakingEdit, named: readonly Path[], source: WhySource): string {
  const { victim, present, action, wasAssumed } = edit;
  const until = `${victim.kind} ${victim.metadata.name} ${wasAssumed ? 'had no known problem' : 'worked'} until “${action}”`;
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
  const undo = inCluster(old === undefined ? 'Undo that change' : `Set ${fieldsText(edit, edit.fields)} back to ${old}`);
  const both = ofRule.text === '' ? undo : reworded(ofRule, `${undo.text}. If the change was intended, ${lowerFirst(ofRule.text)}`);
  return { ...both, forFiles: ofRule.forFiles ?? ofRule.text };
}

/** Undefined if its command would show a private value or take back a later edit, or if the old version would fail now too. */
export function undoRemedy(edit: BreakingEdit, source: WhySource): Remedy | undefined {
  const { key, before, present, fields } = edit;
  const values = oldValues(before, present, fields);
  const wouldFail = source
    .application()
    .mistakesOf(before)
    .some(({ outcome }) => outcome === 'fails');
  const isPrivate = values.some(({ path }) => isPrivateValue(before, path, hiding(edit, source)));
  const losesWork = values.some(({ path }) => hasLaterEdit(edit, present, path));
  if (wouldFail || isPrivate || losesWork || JSON.stringify(values).length > MAX_PATCH_CHARACTERS) return undefined;
  return {
    ...remedy('Undo the change', { do: 'undo', target: remedyTarget(key.split('/')[0] ?? '', present.metadata), values }),
    ...(fields.length > 1 && { warning: `This undoes the changes to ${fieldsText(edit, fields, fields.length)}.` }),
  };
}

function fieldsText({ after }: BreakingEdit, fields: readonly Path[], most = 3): string {
  const names = fields.map((path) => fieldText(after, path).replace(/^spec\.template\.spec\./, ''));
  return listed(names, most);
}

function shownValue(edit: BreakingEdit, version: 'before' | 'after', path: Path, source: WhySource): string | undefined {
  const value = valueAt(edit[version], path);
  if (value === undefined || isPrivateValue(edit[version], path, hiding(edit, source))) return undefined;
  const text = typeof value === 'string' && /^\S+$/.test(value) ? value : JSON.stringify(value);
  return text.length > MAX_VALUE_CHARACTERS ? undefined : text;
}

function hiding({ present }: BreakingEdit, source: WhySource): (text: string) => string {
  return (text) => withoutSecretValues(text, present, source);
}
