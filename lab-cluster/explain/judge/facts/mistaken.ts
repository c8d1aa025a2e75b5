// Why does an object not work although nothing has failed yet? The model has found a mistake in it.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import {
  type InstalledProgram,
  placeholderFor,
} from '../../../manifests/application/assumptions/installed-programs.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { ownMistakes } from '../mistakes.ts';
import { defineQuestion, type Finding, type WhySource } from '../question.ts';
import { predictedCauses } from '../wording/examined.ts';
import { isOfGatewayApi } from './network/gateway-not-programmed.ts';

/** The status of a Service or an Ingress says little, so its mistakes come before it. */
export const brokenLink = defineQuestion({
  cause: 'mistake',
  answer: (object, source) => (reportsItself(object) ? undefined : firstFailure(object, source)),
});

/** For workloads and the Gateway API, what was observed comes first. */
export const predictedFailure = defineQuestion({
  cause: 'mistake',
  answer: (object, source) => (reportsItself(object) ? firstFailure(object, source) : undefined),
});

function reportsItself(object: KubeObject): boolean {
  return workloadOf(object) !== undefined || isOfGatewayApi(object);
}

function firstFailure(object: KubeObject, source: WhySource): Finding | undefined {
  const failures = ownMistakes(object, source).filter(({ outcome }) => outcome === 'fails');
  // A missing controller is a property of this cluster, so a mistake in the manifest itself comes first.
  const mistake = failures.find(({ name }) => name !== 'missing-class') ?? failures[0];
  if (mistake === undefined) return undefined;
  const setter = labelSetter(mistake, source);
  if (setter !== undefined)
    return { ...predictedCauses.labelOfOperator({ mistake, setter }), mistake, isAssumed: true };
  const isUnboundClaim = object.kind === 'PersistentVolumeClaim' && valueAt(object, ['status', 'phase']) !== 'Bound';
  // The model also reads files, whose claim may be bound in a cluster. This one has never had a volume.
  if (isUnboundClaim && mistake.name === 'missing-class' && mistake.repair.harm === 'deletes-data')
    return { ...predictedCauses.classOfEmptyClaim({ mistake, object }), mistake };
  return { ...predictedCauses.mistake({ isUnboundClaim, mistake, object }), mistake };
}

/** Some operators label pods themselves, with a key in their own domain. */
function labelSetter({ name, object, path, repair }: Mistake, source: WhySource): InstalledProgram | undefined {
  if (name !== 'selector-matches-nothing' || repair.edits !== undefined) return undefined;
  const { around } = source.application();
  const isUnset = (key: string, value: unknown): boolean =>
    around.selected(object.metadata.namespace, { matchLabels: { [key]: String(value) } }).length === 0;
  const keys = Object.entries(valueAt(object, path) ?? {}).flatMap(([key, value]) =>
    key.includes('/') && isUnset(key, value) ? [key] : [],
  );
  const domains = keys
    .map((key) => key.replace(/\/.*/, ''))
    .filter((domain) => !/(?:kubernetes\.io|k8s\.io|helm\.sh)$/.test(domain));
  return domains.map((domain) => placeholderFor(domain, around)).find((program) => program !== undefined);
}
