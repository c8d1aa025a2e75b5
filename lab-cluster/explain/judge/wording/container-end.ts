// The sentences and repairs for containers that have ended, and for pods that have restarted or failed.
import type { RestartPolicy } from '../../../api/core/pod/spec/pod-spec.ts';
import type { ContainerStatus, Pod } from '../../../api/core/pod/types.ts';
import type { ObjectMeta } from '../../../api/shared/object/object.ts';
import { counted } from '../../../base/text/phrases.ts';
import { inCluster, safe } from '../../../base/text/repair-harm.ts';
import { defineCauses, defineCausesOf, wordsOf } from '../diagnosis.ts';
import { reports } from '../kubernetes-messages.ts';
import type { ExplainedCause } from '../question.ts';
import { inNamespace, quoted, rootMessage } from '../words.ts';
import { probeReport } from './shared.ts';

/** Exit codes with one usual meaning, by the conventions of shells and of the kernel (128 + signal). */
const MEANINGS: Readonly<Record<number, string>> = {
  126: 'the command cannot be executed',
  127: 'the command was not found',
  137: 'it was stopped with SIGKILL',
  139: 'it accessed memory that it does not own (SIGSEGV)',
  143: 'it was stopped with SIGTERM',
};

export const endCauses = defineCauses({
  startError: ({ name, error }: { name: string; error: string }) => ({
    because: `container ${name}: ${error}`,
    next: safe('Correct the container in spec.containers, and then create the pod again'),
  }),
  completed({
    name,
    output,
    policy,
    isOwnPolicy,
  }: {
    name: string;
    output: string;
    policy: RestartPolicy;
    isOwnPolicy: boolean;
  }) {
    const headline = `container ${name} exited normally, but ${isOwnPolicy ? 'its' : "the pod's"} restartPolicy is ${policy}`;
    return {
      because: withOutput(headline, output),
      headline,
      steps: ['With this policy, Kubernetes expects the program to keep running, as a server does'],
      next: safe('Give it a program that keeps running. If the work is meant to end, use a Job'),
    };
  },
  crashed(evidence: { pod: Pod; status: ContainerStatus; exitCode: number; output: string; isByRule: boolean }) {
    const { pod, status, exitCode, output, isByRule } = evidence;
    const meaning = MEANINGS[exitCode];
    const headline = `container ${status.name} ended with exit code ${exitCode}${meaning === undefined ? '' : `, which means that ${meaning}`}`;
    const previous = status.restartCount > 0 ? ' --previous' : '';
    return {
      because: withOutput(headline, output),
      headline,
      ...(isByRule && {
        steps: ['This exit code matches one of its restartPolicyRules, so the kubelet starts it again'],
      }),
      next: inCluster(
        'Read its logs',
        `kubectl logs ${pod.metadata.name} -c ${status.name}${previous}${inNamespace(pod.metadata)}`,
      ),
    };
  },
  endedWithMachine: ({ name }: { name: string }) => ({
    because: `container ${name} ended when its node went down`,
    next: safe('The container needs no change. If this happens again, examine the node'),
  }),
  allRestarted: ({ names, metadata }: { names: string[]; metadata: ObjectMeta }) => ({
    because: `container ${names.join(' or ')} ended with an exit code that matches its rule RestartAllContainers`,
    steps: [
      'The kubelet removes all containers and starts them again, beginning with the init containers. The pod keeps its address and volumes',
    ],
    next: inCluster(
      'Follow its logs until it ends',
      `kubectl logs -f ${metadata.name} -c ${names[0]}${inNamespace(metadata)}`,
    ),
  }),
  outOfMemory: ({
    name,
    memory,
    own,
    folder,
  }: { name: string } & Record<'memory' | 'own' | 'folder', string | undefined>) => ({
    because: `container ${name} was OOMKilled${memory === undefined ? '' : `: it needed more memory than its limit of ${memory}`}`,
    ...(folder !== undefined && {
      steps: [`Files in ${folder} count as memory, and stay there when the container restarts`],
    }),
    next:
      memory === undefined
        ? safe('Set resources.requests.memory to what the program needs, or make it use less')
        : safe(
            `Raise resources.limits.memory of the ${memory === own ? 'container' : 'pod'}, or make the program use less`,
          ),
  }),
  replaced: ({ name }: { name: string }) => ({
    because: `the kubelet stopped container ${name}, because its definition changed`,
  }),
  killedByHook: ({ name, report }: { name: string; report: string | undefined }) => ({
    because: `the kubelet stopped container ${name}, because its postStart hook failed${report ? `: ${report.replace(/:$/, '')}` : ''}`,
    next: safe('Correct lifecycle.postStart of the container, then create the pod again'),
  }),
  killedByProbe: ({ name, report, metadata }: { name: string; report: string; metadata: ObjectMeta }) => ({
    because: `the kubelet restarts container ${name}, because its ${probeReport(report)}`,
    steps: [
      'When the probe fails failureThreshold times in a row, the kubelet stops the container and starts it again',
    ],
    next: inCluster(
      'Check the path and port of the probe, and whether it gives the program enough time',
      `kubectl describe pod ${metadata.name}${inNamespace(metadata)}`,
    ),
  }),
});

function withOutput(clause: string, output: string): string {
  return output === '' ? clause : `${clause}. The last thing it printed was ${quoted(output)}`;
}

export const restartCauses = defineCauses({
  restarted: ({
    isInLoop,
    restartCount,
    found,
  }: {
    isInLoop: boolean;
    restartCount: number;
    found: ExplainedCause;
  }) => ({
    state: stateOf(isInLoop, restartCount),
    ...wordsOf(found),
  }),
});

function stateOf(isInLoop: boolean, restartCount: number): string {
  if (!isInLoop) return `is running again after ${counted(restartCount, 'restart')}`;
  return restartCount > 1 ? 'keeps restarting' : 'has restarted after a short run';
}

const NO_ROOM = 'Lower its requests. If it sets nodeName, remove that, so that the scheduler finds a node with room';
const CHECKS_AGAIN =
  'A kubelet compares its pods with the labels of its node when they arrive, and again each time that it starts';

/** What the user can do about the kubelet's reasons. */
const ADVICE: Readonly<Record<string, string>> = {
  Evicted: 'Set resources.requests, so that the pod gets a node with enough room',
  NodeAffinity:
    'Make the labels of the node and the nodeSelector or affinity of the pod agree. Only a new pod can then run',
  OutOfcpu: NO_ROOM,
  OutOfmemory: NO_ROOM,
  DeadlineExceeded: 'Raise spec.activeDeadlineSeconds, or make the work shorter',
};

export const failedPodCauses = defineCausesOf('has failed', {
  endedByKubelet({
    reason,
    isReplaced,
    message,
  }: {
    reason: string;
    isReplaced: boolean;
    message: string | undefined;
  }) {
    const advice = reports(message, 'storage-limit')
      ? 'Raise that limit, or make the program write less'
      : ADVICE[reason];
    const next = isReplaced
      ? `${advice}. Its workload replaces the pod, and this one only remains as a record`
      : advice;
    return {
      because: `${reason}: ${rootMessage(message ?? '')}`,
      ...(reason === 'NodeAffinity' && { steps: [CHECKS_AGAIN] }),
      ...(next !== undefined && { next: safe(next) }),
    };
  },
  reported: ({ message }: { message: string }) => ({ because: message }),
});
