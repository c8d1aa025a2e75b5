// Lists the questions about objects. The first one that finds a cause answers, so the questions that explain others
// come first.
import type { Question } from '../question.ts';
import { faultyUpdateHeld, resizePending, updateHeld } from '../revisions/update-held.ts';
import { componentTrouble } from './absent-component.ts';
import { certificateUnissued } from './certificate-unissued.ts';
import { claimPending, volumeFailed } from './claim-pending.ts';
import { budgetRefuses } from './eviction-blocked.ts';
import { forbidden } from './forbidden.ts';
import { brokenLink, predictedFailure } from './mistaken.ts';
import { answersBadly } from './network/answers-badly.ts';
import { gatewayNotProgrammed, routeNotServed } from './network/gateway-not-programmed.ts';
import { incomingRequestFails } from './network/incoming-requests.ts';
import { ingressWithoutBackend } from './network/ingress-without-backend.ts';
import { outgoingCallFails } from './network/outgoing-calls.ts';
import { servicePortClosed } from './network/service-port-closed.ts';
import {
  serviceWithoutAddress,
  serviceWithoutEndpoints,
  serviceWithoutProxy,
} from './network/service-without-endpoints.ts';
import { nodeNotReady } from './node-not-ready.ts';
import { containerFailing } from './pods/container-failing.ts';
import { podFailed } from './pods/pod-failed.ts';
import { podNotReady } from './pods/pod-not-ready.ts';
import { hookWaits, podNotStarted } from './pods/pod-not-started.ts';
import { podRestarted } from './pods/pod-restarted.ts';
import { programFault, programFaultOfService } from './pods/program-fault.ts';
import { startCondition, startConditionOfPods, startConditionOfService } from './pods/start-condition.ts';
import { deviceClaimPending } from './scheduling/missing-device.ts';
import { podUnscheduled } from './scheduling/pod-unscheduled.ts';
import { namespaceTerminating, terminating } from './terminating.ts';
import { conditionFalse, conditionUnmet } from './unexplained.ts';
import { autoscalerIdle, workloadUnscaled } from './workloads/autoscaler-idle.ts';
import { cronJobIdle } from './workloads/cron-job-idle.ts';
import { jobFailed } from './workloads/job-failed.ts';
import { readyPodsFail } from './workloads/running-with-errors.ts';
import { workloadIncomplete } from './workloads/workload-incomplete.ts';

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
  serviceWithoutProxy,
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
