// Decides whether a failure rests on a placeholder, so that only the real program could confirm it. Such a failure is
// an open question in every command.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import type { RequestCause } from '../../../pictures/request/cause-types.ts';
import { type Cause, disagreementIn } from '../cause.ts';
import { containersWithDisagreeingProbe } from '../causes/port-disagreement.ts';
import { containerOf } from '../mistakes.ts';
import { podsBehind } from '../owned-pods.ts';
import type { WhySource } from '../question.ts';
import { imageAssumptionsOf } from '../records/start-assumptions.ts';
import { isDown } from './workload-state.ts';

interface Failure {
  readonly cause: Cause | undefined;
  readonly mistake: Mistake | undefined;
  /** The judge has found that the object fails, or lacks something, and not only that it is unwell. */
  readonly isEstablished: boolean;
}

/** The real program may never read the setting that has such an address. */
const WRONG_ADDRESSES: readonly unknown[] = ['missing-service', 'missing-service-port', 'no-such-name'];
/** The real program may have other pages, ports and protocols than its manifest shows. */
const WRONG_ANSWERS: readonly unknown[] = ['no-page', 'path-not-rewritten', 'port-closed', 'wrong-protocol'];

export function restsOnPlaceholder(object: KubeObject, failure: Failure, source: WhySource): boolean {
  if (disagreementIn(failure.cause) !== undefined) return true;
  if (workloadOf(object) === undefined) return false;
  if (WRONG_ADDRESSES.includes(failure.mistake?.name)) return !isDown(object) && hasPlaceholder(object, source);
  // Between two restarts, the pod is ready and the judge has no failed probe to explain.
  const probed = podsBehind(object, source).flatMap((pod) => containersWithDisagreeingProbe(pod, source));
  return probed.length > 0 && (!failure.isEstablished || probed.some((name) => isOfProbe(failure, name)));
}

/** The same for a request that was sent to the object, or for a call that kubelab made in its name. */
export function requestRestsOnPlaceholder(
  object: KubeObject,
  direction: 'entrance' | 'call',
  { type }: RequestCause,
  source: WhySource,
): boolean {
  const isOfProgram = WRONG_ANSWERS.includes(type) || (direction === 'call' && WRONG_ADDRESSES.includes(type));
  return isOfProgram && hasPlaceholder(object, source);
}

function hasPlaceholder(object: KubeObject, source: WhySource): boolean {
  return imageAssumptionsOf(object, source).length > 0;
}

/** A fault of another container, or of another field, stands whatever the placeholder does. */
function isOfProbe({ cause, mistake }: Failure, container: string): boolean {
  const [name, field] = mistake === undefined ? [cause?.container, cause?.field] : [containerOf(mistake), mistake.path];
  return name === container && field?.some((step) => step === 'livenessProbe' || step === 'startupProbe') === true;
}
