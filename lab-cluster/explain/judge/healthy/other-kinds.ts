// Summarises an object of a kind without a summary of its own, only by what it has stored.
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { named, type Summary, titles } from './summary.ts';
import { usersOf } from './users.ts';
import { newestWarning } from '../object-events.ts';
import { healthyState } from '../outcome.ts';
import type { WhySource } from '../question.ts';
import { quoted } from '../words.ts';
import { customState } from '../../view/custom-state.ts';

const ENVELOPE = ['apiVersion', 'kind', 'metadata', 'status'];

export function otherSummary(object: KubeObject, source: WhySource): Summary {
  const spec = valueAt(object, ['spec']);
  const fields = Object.keys(typeof spec === 'object' && spec !== null ? spec : object).filter((field) => !ENVELOPE.includes(field));
  const { text, problem } = customState(object);
  const [users, owner] = [usersOf(object, source), controllerOf(object)];
  const warning = newestWarning(source, object)?.message;
  const parts = [
    text === '' ? `sets ${named('field', fields)}` : `reports ${text}`,
    ...(owner === undefined ? [] : [`belongs to ${owner.kind} ${owner.name}`]),
    ...(users.length === 0 ? [] : [`is used by ${titles(users)}`]),
  ];
  return {
    state: healthyState(object, source) ?? parts.join(', and '),
    facts: [
      problem && `Its status says ${quoted(problem)}`,
      warning && `Its last warning was ${quoted(warning)}. kubelab does not know whether that still holds`,
    ],
  };
}
