// Explains a missing field: what to add, where, and with which value.
import { fieldAt, fieldsAt, formAt } from '../../../api/field-lookup.ts';
import { listed } from '../../../base/text/phrases.ts';
import { valueAt } from '../../../clients/kubectl/values.ts';
import { dotted, itemPaths } from '../assist/known-objects.ts';
import { usualValues } from '../assist/usual-values.ts';
import type { FieldPath } from '../field-ranges.ts';
import { knownExample } from '../quick-fixes.ts';
import { allowedValues } from './intents.ts';
import type { Mistake } from './mistake-types.ts';
import { detailOf, plainRule } from './plain-rule.ts';
import { knownRule, missingSelectorSentence } from './rule-sentences.ts';
import { presentPart } from './shapes.ts';
import { choices, code, itemNoun, subjectOf } from './words.ts';

export function missingSentence(mistake: Mistake): string {
  const { kind, object, path, others, finding } = mistake;
  const present = presentPart(object, path.slice(0, -1));
  // The server reports the size of a claim at `resources[storage]`.
  const below = (each: FieldPath): string =>
    dotted(each.slice(present.length + 1)).replace(/resources\.storage$/, 'resources.requests.storage');
  const inner = [...new Set([path, ...others.map((other) => other.path)].map(below))].filter((name) => name !== '');
  const first = path.slice(0, present.length + 1);
  if (inner.length > 1) {
    const names = listed(inner.map((name) => code(name)));
    return valueAt(object, first) === null
      ? `${subjectOf(first)} is empty. Add ${names}.`
      : `Add ${code(first.at(-1))} with ${names}.`;
  }
  const special = knownRule(mistake) ?? (kind.custom === undefined ? builtInSentence(mistake) : undefined);
  if (special !== undefined) return special;
  // The server names some fields that no manifest has.
  if (formAt(kind, path) === undefined && formAt(kind, []) !== undefined && detailOf(mistake) !== '')
    return plainRule({ ...mistake, path: present });
  const content = typeof path.at(-1) === 'number' ? '' : contentOf(mistake);
  if (valueAt(object, path) !== undefined) return `${subjectOf(path)} is empty. Fill it in${content}.`;
  const owner =
    typeof present.at(-1) === 'number'
      ? `this ${itemNoun(present)}`
      : present.length === 0
        ? `this ${kind.kind}`
        : code(present.at(-1));
  const condition = / (?:when|if) .*/.exec(detailOf(mistake))?.[0];
  const reason =
    condition !== undefined && finding.reason === 'FieldValueRequired' ? ` It is required${condition}.` : '';
  const name = code(dotted(path.slice(present.length)) || path.at(-1));
  return content === ''
    ? `Add the required field ${name} to ${owner}.${reason}`
    : `Add ${name} to ${owner}${content}.${reason}`;
}

function builtInSentence({ kind, object, path }: Mistake): string | undefined {
  const field = dotted(path);
  if (field === 'spec.selector' && formAt(kind, path) === 'struct') return missingSelectorSentence(object);
  if (field.endsWith('resources.storage'))
    return 'Add the size of the claim, such as `resources: {requests: {storage: 1Gi}}`.';
  if (field === 'spec.ports.name') return 'Add a `name` to this port. With several ports, each needs its own.';
  if (field.endsWith('template.spec.restartPolicy'))
    return itemPaths(object, [...path.slice(0, -1), 'containers']).some(
      (item) => valueAt(object, [...item, 'restartPolicy']) !== undefined,
    )
      ? "Move `restartPolicy` from the container to the pod's `spec`, next to `containers`."
      : "Add `restartPolicy: Never` or `OnFailure` to the pod's `spec`. A Job cannot use the default, `Always`.";
  if (field === 'subjects.namespace')
    return 'Add the `namespace` of this ServiceAccount, such as `namespace: default`.';
  if (field === 'rules.apiGroups')
    return 'Add `apiGroups` to this rule, such as `[""]` for pods or `[apps]` for Deployments.';
  if (field.endsWith('.openAPIV3Schema'))
    return 'Add `schema: {openAPIV3Schema: {type: object}}` to this version, and list its `properties`.';
  if (kind.kind === 'Secret' && path[0] === 'data')
    return `Add the key ${code(path[1])} to \`data\`, or use \`type: Opaque\`.`;
  return undefined;
}

/** What the field takes, as the end of a sentence. */
function contentOf({ kind, path, finding }: Mistake): string {
  const field = fieldAt(kind, path);
  const example = kind.custom === undefined && path.at(-1) !== 'image' ? knownExample(path) : undefined;
  if (example !== undefined)
    return `, such as ${code(typeof example === 'object' ? JSON.stringify(example).replaceAll('"', '').replace(/[:,]/g, '$& ') : example)}`;
  const allowed = [allowedValues(finding.message), field?.values ?? []].find((values) => values.length > 0);
  if (allowed !== undefined) return `: ${field?.isList === true ? 'a list with ' : ''}${choices(allowed)}`;
  const usual = usualValues(kind.kind, dotted(path)).slice(0, 3);
  if (usual.length > 0) return `, such as ${field?.isList === true ? code(`["${usual[0]}"]`) : choices(usual)}`;
  const required = fieldsAt(kind, field?.isList === true ? [...path, 0] : path).flatMap(({ name, required }) =>
    required ? [code(name)] : [],
  );
  if (required.length === 0) return field?.isList === true ? ', with at least one item' : '';
  return `, ${field?.isList === true ? 'as a list of items ' : ''}with ${listed(required)}`;
}
