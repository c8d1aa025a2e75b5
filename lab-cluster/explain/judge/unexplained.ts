// The last rule: where no other one knows a cause, it quotes what Kubernetes reports, and claims nothing else.
import type { KubeObject, Condition } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { isExtension } from '../view/object-texts.ts';
import { withoutSecretValues } from './hidden-secrets.ts';
import { newestWarning } from './object-events.ts';
import { type ExplainedCause, type WhySource, defineQuestion } from './question.ts';
import { inState } from './wording/shared.ts';
import { unexplainedCauses } from './wording/unexplained.ts';

const GOOD_IF_TRUE: ReadonlySet<string> = new Set(['Ready', 'Available', 'Progressing']);
const BAD_IF_TRUE = /(?:Failed|Failure|Error)$/;

export const conditionFalse = defineQuestion({
  cause: 'unexplained',
  answer(object, source) {
    // The counts and statuses of these say more than their conditions, and have their own rules.
    if (workloadOf(object) !== undefined || isExtension(object) || badCondition(object) === undefined) return undefined;
    return inState('troubled', lastReport(object, source));
  },
});

export function lastReport(object: KubeObject, source: WhySource): ExplainedCause {
  const [condition, warning] = [badCondition(object), newestWarning(source, object)];
  const hidden = (message = ''): string => withoutSecretValues(message.trim(), object, source);
  return unexplainedCauses.reported({
    object,
    condition: condition && { ...condition, message: hidden(condition.message) },
    warning: warning && { reason: warning.reason, message: hidden(warning.message) },
  });
}

function badCondition(object: KubeObject): Condition | undefined {
  const conditions = valueAt(object, ['status', 'conditions']);
  if (!Array.isArray(conditions)) return undefined;
  return (conditions as readonly Condition[]).findLast(({ type, status }) =>
    status === 'True' ? BAD_IF_TRUE.test(type) : GOOD_IF_TRUE.has(type),
  );
}
