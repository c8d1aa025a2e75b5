// Lists the questions about objects. The first one that finds a cause answers, so the questions that explain others come first.
import { answersBadly } from './answers-badly.ts';
import { autoscalerIdle } from './autoscaler-idle.ts';
import { certificateUnissued } from './certificate-unissued.ts';
import { claimPending, volumeFailed } from './claim-pending.ts';
import { componentTrouble } from './component-trouble.ts';
import { conditionUnmet } from './condition-unmet.ts';
import { containerFailing } from './container-failing.ts';
import { cronJobIdle } from './cron-job-idle.ts';
import { deviceClaimPending } from './device-claim-pending.ts';
import { budgetRefuses } from './eviction-blocked.ts';
import { forbidden } from './forbidden.ts';
import { gatewayNotProgrammed } from './gateway-not-programmed.ts';
import { incomingRequestFails } from './incoming-requests.ts';
import { ingressWithoutBackend } from './ingress-without-backend.ts';
import { jobFailed } from './job-failed.ts';
import { brokenLink, predictedFailure } from './mistaken.ts';
import { namespaceTerminating } from './namespace-terminating.ts';
import { nodeNotReady } from './node-not-ready.ts';
import { outgoingCallFails } from './outgoing-calls.ts';
import { podFailed } from './pod-failed.ts';
import { podNotReady } from './pod-not-ready.ts';
import { podNotStarted, hookWaits } from './pod-not-started.ts';
import { podRestarted } from './pod-restarted.ts';
import { podUnscheduled } from './pod-unscheduled.ts';
import { programFault, programFaultOfService } from './program-fault.ts';
import type { Question } from './question.ts';
import { resizePending } from './resize-pending.ts';
import { updateHeld, faultyUpdateHeld } from './revisions/update-held.ts';
import { routeNotServed } from './route-not-served.ts';
import { readyPodsFail } from './running-with-errors.ts';
import { servicePortClosed } from './service-port-closed.ts';
import { serviceWithoutAddress } from './service-without-address.ts';
import { serviceWithoutEndpoints } from './service-without-endpoints.ts';
import { startCondition, startConditionOfPods, startConditionOfService } from './start-condition.ts';
import { terminating } from './terminating.ts';
import { conditionFalse } from './unexplained.ts';
import { workloadIncomplete } from './workload-incomplete.ts';
import { workloadUnscaled } from './workload-unscaled.ts';

export const questions: readonly Question[] = [
  componentTrouble,
  namespaceTerminating,
  hookWaits,
  terminating,
  startCondition,
  podFailed,
  podUnscheduled,
  containerFailing,
  programFault,
  podNotStarted,
  podNotReady,
  podRestarted,
  forbidden,
  workloadIncomplete,
  startConditionOfPods,
  brokenLink,
  autoscalerIdle,
  jobFailed,
  cronJobIdle,
  serviceWithoutEndpoints,
  serviceWithoutAddress,
  startConditionOfService,
  servicePortClosed,
  programFaultOfService,
  readyPodsFail,
  gatewayNotProgrammed,
  routeNotServed,
  faultyUpdateHeld,
  predictedFailure,
  answersBadly,
  updateHeld,
  workloadUnscaled,
  outgoingCallFails,
  ingressWithoutBackend,
  incomingRequestFails,
  claimPending,
  volumeFailed,
  deviceClaimPending,
  nodeNotReady,
  budgetRefuses,
  resizePending,
  certificateUnissued,
  conditionUnmet,
  conditionFalse,
];
