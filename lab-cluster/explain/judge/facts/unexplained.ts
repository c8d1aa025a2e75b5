// The last rules: where no other one knows a cause, they quote what Kubernetes or a controller reports, and claim
// nothing else.
import type { Condition, KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { customState } from '../../view-model/custom-state.ts';
import { isExtension } from '../../view-model/object-texts.ts';
import { shownEventMessage, withoutSecretValues } from '../hidden-secrets.ts';
import { newestWarning } from '../object-events.ts';
import { type Ask, defineQuestion, type ExplainedCause, type WhySource } from '../question.ts';
import { standingOf } from '../standing.ts';
import { inState } from '../wording/shared.ts';
import { conditionCauses, unexplainedCauses } from '../wording/unexplained.ts';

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
  return unexplainedCauses.reported({
    object,
    condition: condition && {
      ...condition,
      message: withoutSecretValues(condition.message?.trim() ?? '', object, source),
    },
    warning: warning && { reason: warning.reason, message: shownEventMessage(warning, object, source).trim() },
  });
}

function badCondition(object: KubeObject): Condition | undefined {
  const conditions = valueAt(object, ['status', 'conditions']);
  if (!Array.isArray(conditions)) return undefined;
  return (conditions as readonly Condition[]).findLast(({ type, status }) =>
    status === 'True' ? BAD_IF_TRUE.test(type) : GOOD_IF_TRUE.has(type),
  );
}

export const conditionUnmet = defineQuestion({
  cause: 'condition-unmet',
  answer(object, source, ask) {
    if (!isExtension(object)) return undefined;
    const { text, health, problem, isLimit } = customState(object);
    if (health !== 'broken') return undefined;
    return {
      ...conditionCauses.unmet({
        object,
        condition: text,
        problem: problem && withoutSecretValues(problem, object, source),
      }),
      ...(isLimit && { isAssumed: true }),
      ...(awaitsServer(object, source, ask) && { type: 'transient' }),
    };
  },
});

/** The server of an APIService is starting, as metrics-server does after a drain. */
function awaitsServer(object: KubeObject, source: WhySource, ask: Ask): boolean {
  if (object.kind !== 'APIService') return false;
  const [name, namespace] = ['name', 'namespace'].map((field) => valueAt(object, ['spec', 'service', field]));
  const service = source.list('services', String(namespace)).find(({ metadata }) => metadata.name === name);
  const found = service && ask(service);
  return service !== undefined && found !== undefined && standingOf(found, service, source) === 'transient';
}
