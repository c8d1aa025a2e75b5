// Tells a denied request by its gap: what the role or binding has, and what the request needs.
import {
  type AccessGrant,
  accessTitle,
  type AccessSubject,
  isRuleGap,
  neededValue,
  type ShownRule,
  valueText,
} from '../../../pictures/architecture/subjects/access-record.ts';
import type { EvidenceCell } from '../../../pictures/flow-types.ts';
import { brief, cell, code, distinct } from '../wording.ts';
import type { DeniedAccess } from './denied-access.ts';

const MAX_VALUES = 4;

/** The judge's clause about a namesake of the caller says "it", so that one needs the request before it. */
export function denialClause({ subject: { gap, grant, caller }, denial, because }: DeniedAccess): string {
  if (because === undefined) return denial;
  const isNamesake = gap === 'subject' && grant?.subject.kind === caller.kind && grant.subject.name === caller.name;
  return isNamesake ? `${denial}; ${because}` : because;
}

/** The first two cells say what there is, and what is needed. */
export function accessCells(subject: AccessSubject): readonly EvidenceCell[] {
  return [...gapCells(subject), cell('Caller', accessTitle(subject.caller)), cell('Wants to', subject.wish)];
}

function gapCells(subject: AccessSubject): readonly EvidenceCell[] {
  const { gap, grant, caller, request } = subject;
  const group = request.apiGroup === '' ? '' : `apiGroups: [${request.apiGroup}], `;
  const rule = code(`${group}resources: [${request.resource}], verbs: [${request.verb}]`);
  const wanted = request.resource.startsWith('/')
    ? code(`nonResourceURLs: [${request.resource}], verbs: [${request.verb}]`)
    : rule;
  if (grant === undefined)
    return [cell('Missing', `a binding that gives ${brief(caller.name, 40)} a role`), cell('The role needs', wanted)];
  const [nearest] = grant.rules;
  const roleHas = `The ${grant.role.kind} has`;
  if (isRuleGap(gap) && nearest)
    return [cell(roleHas, code(listText(gap, nearest[gap]))), neededCell(subject, gap, nearest)];
  if (gap === 'subject')
    return [cell('The binding names', accessTitle(grant.subject)), cell('The caller is', accessTitle(caller))];
  if (gap === 'namespace')
    return [
      cell('The binding is in', scopeText(grant.binding.namespace)),
      cell('The request is for', scopeText(request.namespace)),
    ];
  if (gap === 'role')
    return [
      cell('The binding names', accessTitle(grant.role)),
      cell('It needs', `that ${grant.role.kind}, which does not exist`),
    ];
  const has = grant.nearestRule === undefined || nearest === undefined ? coveredText(grant) : code(ruleText(nearest));
  return [cell(roleHas, has), cell('It needs', wanted)];
}

function neededCell(subject: AccessSubject, field: keyof ShownRule, rule: ShownRule): EvidenceCell {
  const value = neededValue(subject, field);
  if (field === 'resourceNames' && value === '') return cell('It needs', 'a rule without resourceNames');
  return cell('It needs', code(listText(field, rule[field], value)));
}

function ruleText(rule: ShownRule): string {
  const fields = (['apiGroups', 'resources', 'resourceNames', 'verbs'] as const).filter(
    (field) => rule[field].length > 0,
  );
  return fields.map((field) => listText(field, rule[field])).join(', ');
}

function coveredText({ rules }: AccessGrant): EvidenceCell['value'] {
  return rules.length === 0
    ? ['no rules']
    : code(listText('resources', distinct(rules.flatMap(({ resources }) => resources))));
}

function listText(field: string, values: readonly string[], ...added: readonly string[]): string {
  const shown = values.length > MAX_VALUES ? [...values.slice(0, MAX_VALUES - 1), '…'] : values;
  return `${field}: [${[...shown, ...added].map(valueText).join(', ')}]`;
}

function scopeText(namespace = ''): string {
  return namespace === '' ? 'the whole cluster' : `namespace ${namespace}`;
}
