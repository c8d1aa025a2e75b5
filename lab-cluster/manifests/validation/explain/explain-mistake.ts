// Says in a sentence or two what is wrong and how to repair it. The words come from the kind of error and the schema.
import { isBelow } from '../../../api/shared/schema/field-path.ts';
import { fieldsAt, formAt } from '../../../api/field-lookup.ts';
import { kindOf } from '../../../api/registry.ts';
import { listed, upperFirst } from '../../../base/text/phrases.ts';
import { valueAt } from '../../../clients/kubectl/values.ts';
import { dotted, entriesAt } from '../assist/known-objects.ts';
import type { FieldPath } from '../field-ranges.ts';
import { isMissing } from './consequences.ts';
import { homeOf } from './field-homes.ts';
import { allowedValues, isTypo } from './intents.ts';
import { missingSentence } from './missing-sentences.ts';
import type { Mistake } from './mistake-types.ts';
import { ruleSentence } from './rule-sentences.ts';
import { hasField, isWrongType } from './shapes.ts';
import { typeSentence } from './type-sentences.ts';
import { choices, code, faultAndRepair, lastKey, ownerOf, placeName, subjectOf, withArticle } from './words.ts';
import { adviceSentence, safe } from '../../../base/text/repair-harm.ts';

/**
 * `source`: the value as it is written, such as `1.10` or `yes`. Undefined if the server's message is all that is
 * known.
 */
export function explainMistake(mistake: Mistake, source?: string): string | undefined {
  const { releaseNote, isOfOtherVersion, message } = mistake.finding;
  if (releaseNote === undefined) return sentenceOf(mistake, source);
  return isOfOtherVersion === true ? releaseNote : `${sentenceOf(mistake, source) ?? `${message}.`} ${releaseNote}`;
}

function sentenceOf(mistake: Mistake, source: string | undefined): string | undefined {
  const { finding, intent, path } = mistake;
  const { reason, message } = finding;
  if (finding.otherReleaseOf !== undefined) return otherReleaseSentence(mistake, finding.otherReleaseOf);
  if (reason === 'NoMatch') return kindSentence(mistake);
  if (reason === 'UnknownField' || intent.type === 'move' || intent.type === 'unwrap') return fieldSentence(mistake);
  // A cluster can reject a custom kind whose schema is not known here.
  const [, wanted] = (formAt(mistake.kind, []) === undefined && /must be of type ([\w,-]+): /.exec(message)) || [];
  if (wanted !== undefined) return `${subjectOf(path)} must be of type ${choices(wanted.split(','))}.`;
  if (isWrongType(finding)) return typeSentence(mistake, source);
  if (reason === 'Warning') return path.length === 0 ? undefined : warningSentence(mistake);
  if (!reason.startsWith('FieldValue')) return refusalSentence(message);
  return isMissing(mistake) ? missingSentence(mistake) : ruleSentence(mistake);
}

function otherReleaseSentence(mistake: Mistake, project: string): string {
  const { kind, object, path, finding } = mistake;
  const { reason, message, suggestion } = finding;
  const doubt = `Another release of ${project} may`;
  if (reason === 'NoMatch') {
    const known = suggestion === undefined ? '' : ` kubelab knows ${code(suggestion)}.`;
    return `${code(kind.kind)} in ${code(kind.apiVersion)} is not checked. ${doubt} have it.${known}`;
  }
  if (reason === 'FieldValueTooMany')
    return `${subjectOf(path)} has more items than kubelab's schema allows. ${doubt} allow more.`;
  if (reason !== 'UnknownField')
    return `kubelab does not know the value ${code(valueAt(object, path))}. ${doubt} have it. Otherwise use ${choices(allowedValues(message))}.`;
  const home = homeOf(mistake);
  const otherwise = home === undefined ? suggestion && `write ${code(suggestion)}` : `move it to ${placeName(home)}`;
  return `kubelab knows no field ${code(path.at(-1))} here. ${doubt} have it.${otherwise ? ` Otherwise ${otherwise}.` : ''}`;
}

function warningSentence({ path, finding: { message } }: Mistake): string {
  const words = message
    .replace(/^spec\.\w+ is (?=deprecated)/, '')
    .replace(/\bspec\.(?:\w+\.)*?(?=\w+\[)/g, '')
    .replace(/,? *regex used for validation is '.*?'\)/g, ')')
    .replace(/\.?$/, '.');
  return /^(?:deprecated|non-functional|ignored)\b/.test(words)
    ? `${code(lastKey(path))} is ${words}`
    : upperFirst(words);
}

/** Admission rejects an object as a whole. */
const REFUSALS: readonly (readonly [RegExp, string])[] = [
  [/^namespaces "(.*)" not found$/, 'The namespace `$1` does not exist. Create it first.'],
  [/^.*serviceaccount "(.*)" not found$/, 'The ServiceAccount `$1` does not exist. Create it first.'],
  [/^.*no PriorityClass with name (\S+) was found$/, 'The PriorityClass `$1` does not exist. Create it first.'],
  [/^.*exceeded quota: ([^,]+).*$/, 'This exceeds the ResourceQuota `$1`. Request less, or raise the quota.'],
  [/^.*failed quota: (\S+): must specify (.*)$/, 'Add `resources` with $2. The ResourceQuota `$1` requires that.'],
  [/^\S+ "[^"]*" is forbidden: (.*?)\.?$/, '$1.'],
];

function refusalSentence(message: string): string | undefined {
  const [pattern, sentence = ''] = REFUSALS.find(([each]) => each.test(message)) ?? [];
  return pattern && upperFirst(message.replace(pattern, sentence));
}

function kindSentence({
  kind: { apiVersion, kind },
  path,
  intent,
  finding: { suggestion, severity },
}: Mistake): string {
  if (intent.type !== 'replace') {
    if (severity === 'warning')
      return `${code(kind)} is not checked. Add its CustomResourceDefinition to your files, or install it in the cluster.`;
    if (kind === 'PodSecurityPolicy')
      return `PodSecurityPolicy was removed in 1.25. ${adviceSentence(safe('Delete it, and use Pod Security Admission'))}`;
    return `${code(apiVersion)} has no kind ${code(kind)}. Check \`kind\` and \`apiVersion\` with \`kubectl api-resources\`.`;
  }
  if (severity === 'warning')
    return `Did you mean ${code(suggestion)}? No CustomResourceDefinition has ${code(kind)} in ${code(apiVersion)}.`;
  if (path[0] === 'kind') return faultAndRepair(`There is no kind ${code(kind)}.`, `Write ${code(suggestion)}.`);
  const state = kindOf(suggestion ?? '', kind)?.needs === undefined ? 'no longer served' : 'not served by default';
  const fault = /beta\d$/.test(apiVersion) ? `This beta version is ${state}.` : `${code(apiVersion)} has no ${kind}.`;
  return faultAndRepair(fault, `Write ${code(suggestion)}.`);
}

/** With more fields, a list of them would not help. */
const MAX_LISTED_FIELDS = 6;

function fieldSentence(mistake: Mistake): string {
  const { kind, path, intent } = mistake;
  const [parent, name] = [path.slice(0, -1), String(path.at(-1))];
  const fault = `${upperFirst(ownerOf(mistake, parent))} has no ${code(name)}.`;
  if (intent.type === 'foreign') return intent.sentence;
  if (intent.type === 'move') return moveSentence(mistake, intent.home);
  if (intent.type === 'rename') return faultAndRepair(fault, `Write ${code(intent.name)}.`);
  if (intent.type === 'unwrap')
    return faultAndRepair(
      fault,
      /labels$/i.test(name) ? 'List the labels directly.' : 'Remove this line and unindent its fields.',
    );
  const known = fieldsAt(kind, parent).map((field) => field.name);
  const twin = known.find((other) => name.length > 4 && isTypo(name, other));
  if (twin !== undefined) return faultAndRepair(fault, `Merge it into ${code(twin)}, or remove it.`);
  const specific = known.filter((other) => name.length > 4 && other.endsWith(upperFirst(name.replace(/s$/, ''))));
  if (specific.length > 1 && typeof valueAt(mistake.object, path) === 'object')
    return faultAndRepair(fault, `Use ${choices(specific)} instead.`);
  const hasFew = known.length > 0 && known.length <= MAX_LISTED_FIELDS && parent.length > 0;
  return faultAndRepair(fault, 'Remove this field.') + (hasFew ? ` Only ${choices(known)} can go here.` : '');
}

function moveSentence({ kind, object, path, others }: Mistake, home: FieldPath): string {
  const parent = path.slice(0, -1);
  const all = [path, ...others.map((other) => other.path)].map((each) => code(each.at(-1)));
  const names =
    all.join().length <= 32 ? listed(all) : all.length > 1 ? `this field and ${all.length - 1} more` : 'this field';
  const detail = names.endsWith('more') ? ` They are ${listed(all, 8)}.` : '';
  if (isBelow(home, parent) && valueAt(object, home.slice(0, parent.length + 1)) === undefined) {
    const levels = dotted(home.slice(parent.length)).split('.');
    const nested = levels.map((level) => code(`${level}:`)).join(' → ');
    const form = typeof home.at(-1) === 'number' ? ', as a list item' : '';
    return `Add ${nested} above, and indent ${names} under it${form}.${detail}`;
  }
  const neighbour = entriesAt(object, home).find(([key]) => hasField(kind, home, key))?.[0];
  const fault = ` ${upperFirst(parent.length === 0 ? withArticle(kind.kind) : ownerOf({ kind }, parent))} has no such field${all.length > 1 ? 's' : ''}.`;
  return `Move ${names} to ${placeName(home)}${neighbour === undefined ? '' : `, next to ${code(neighbour)}`}.${detail || fault}`;
}
