// What the kubelet decides about pods and static manifests, and the words for it.
import { type Decision, type DecisionOutcome, defineDecision, type Words } from '../../../base/sim/decision.ts';
import type { ContainerRole } from '../pod-records.ts';
import type {
  ContainerSummary,
  KillCause,
  PassNotes,
  Plan,
  PodSummary,
  ProbeVerdict,
  StopFacts,
  SyncFacts,
} from './pass-facts.ts';
import type { Refusal } from './refusals.ts';

export const ROLE_NAMES: Readonly<Record<ContainerRole, string>> = {
  init: 'init container',
  sidecar: 'sidecar',
  main: 'container',
  ephemeral: 'ephemeral container',
};

export const KILL_REASONS: Readonly<Record<KillCause, string>> = {
  startup: 'its startup probe failed',
  liveness: 'its liveness probe failed',
  image: 'its image has changed',
  resize: 'its resizePolicy is RestartContainer',
};

const OUTCOMES: Readonly<Record<Plan['kind'], DecisionOutcome>> = {
  steady: 'unchanged',
  interrupted: 'unchanged',
  deadline: 'acted',
  complete: 'acted',
  start: 'acted',
  'restart-all': 'acted',
  'no-network': 'waits',
  'no-devices': 'waits',
  unmounted: 'waits',
  'no-sandbox': 'failed',
};

export const podSynced = defineDecision<SyncFacts>({
  name: 'kubelet.sync',
  outcome({ plan, notes }) {
    if (plan.kind === 'start' && plan.attempts.some(({ kind }) => kind === 'failure')) return 'failed';
    return plan.kind === 'steady' && (notes?.kills ?? notes?.resized ?? readinessChange(notes))
      ? 'acted'
      : OUTCOMES[plan.kind];
  },
  words(facts) {
    const { key, seen, reported } = facts;
    const words = planWords(facts, podName(key));
    return {
      ...words,
      saw: seen
        ? `The runtime says: ${seen.containers.map(seenText).join(', ')}`
        : `Pod ${key} is bound to this node and has no sandbox yet`,
      wrote: [words.wrote, statusText(reported)].filter(Boolean).join('; '),
    };
  },
});

function planWords({ plan, notes }: SyncFacts, pod: string): Words {
  switch (plan.kind) {
    case 'steady':
      return steadyWords(notes, pod);
    case 'start':
      return startWords(plan, pod);
    case 'deadline':
      return { decided: 'The pod has run longer than activeDeadlineSeconds allows: stop it' };
    case 'no-network':
      return { decided: 'The node has no addresses for pods yet: the pod waits for them' };
    case 'interrupted':
      return { decided: 'The pod must stop: start nothing more' };
    case 'complete':
      return { decided: 'All containers have ended and none will restart: the pod is complete' };
    case 'unmounted':
      return { decided: `Volume ${plan.volume} cannot be mounted: ${plan.message}` };
    case 'no-devices':
      return { decided: `The devices of the pod are not ready: ${plan.message}; retry in 10 to 15 s` };
    case 'no-sandbox':
      return { decided: 'Could not create a sandbox; retry in 10 to 15 s' };
    case 'restart-all':
      return {
        did: `removed all containers of ${pod}`,
        because: 'a restart rule with the action RestartAllContainers matches',
        decided: 'Remove all containers, then start them again',
      };
  }
}

function steadyWords(notes: PassNotes | undefined, pod: string): Words {
  const [kill] = notes?.kills ?? [];
  if (kill)
    return {
      did: `stopped container ${kill.name} of ${pod}`,
      because: KILL_REASONS[kill.cause],
      decided: `Stop ${kill.name}`,
    };
  if (notes?.resized) return { did: `resized ${pod}`, decided: 'Change the resources without a restart' };
  const verdict = readinessChange(notes);
  return {
    decided: 'All containers that should run are running',
    did: verdict && `marked container ${verdict.name} of ${pod} as ${verdict.hasPassed ? 'ready' : 'not ready'}`,
    because: verdict && probeReason(verdict),
  };
}

export function probeReason({ probe, hasPassed, threshold }: ProbeVerdict): string {
  return `its ${probe} probe ${hasPassed ? 'passed' : 'failed'}${threshold > 1 ? ` ${threshold} times in a row` : ''}`;
}

function startWords({ attempts, hasNewSandbox, retryMs }: Extract<Plan, { kind: 'start' }>, pod: string): Words {
  const started = attempts.filter((each) => each.kind === 'start');
  const failed = attempts.filter((each) => each.kind === 'failure');
  const decided = `${hasNewSandbox ? 'Create a sandbox and start' : 'Start'} ${attempts.map(({ name }) => name).join(', ')}`;
  const wrote = started.map(({ role, name }) => `started ${ROLE_NAMES[role]} ${name}`).join('; ');
  if (failed.length === 0) {
    const one = started[0]?.role === 'main' ? 'started the container' : wrote;
    return { did: `${started.length === 1 ? one : `started ${started.length} containers`} of ${pod}`, decided, wrote };
  }
  const problems = failed.map(({ name, reason }) => `${name}: ${reason}`);
  const texts = failed.map(({ reason, image }, index) =>
    isPullFailure(reason) ? `image ${image} cannot be pulled` : problems[index],
  );
  const seconds = Math.ceil(retryMs / 1000);
  return {
    did: `could not start ${pod}: ${texts.join(', ')}`,
    decided: `${decided}; that failed (${problems.join(', ')}), retry in ${seconds} to ${Math.ceil(seconds * 1.5)} s`,
    wrote,
  };
}

export function isPullFailure(reason: string): boolean {
  return reason === 'ErrImagePull' || reason === 'ImagePullBackOff';
}

export const podRejected = defineDecision<Refusal>({
  name: 'kubelet.reject',
  outcome: () => 'failed',
  words: ({ reason, message }) => ({
    saw: 'A new pod for this node',
    decided: `Rejected: ${message}`,
    wrote: `phase Failed, reason ${reason}`,
  }),
});

export const podStopped = defineDecision<StopFacts>({
  name: 'kubelet.stop',
  outcome: () => 'acted',
  words: ({ key, cause, eviction, graceMs, running, reported }) => ({
    did: `stopped ${podName(key)}`,
    saw: {
      deleted: `Pod ${key} is being deleted, with ${graceMs / 1000} s of grace`,
      gone: `Pod ${key} is gone from the API`,
      manifest: `The manifest of pod ${key} has changed or is gone`,
      evicted: `Pod ${key} is evicted. ${eviction?.message.trim()}`,
      rejected: `The kubelet has restarted, and pod ${key} no longer matches the labels of its node`,
      deadline: `Pod ${key} has run longer than activeDeadlineSeconds allows`,
      finished: `All containers of pod ${key} have ended`,
    }[cause],
    decided:
      running.length === 0
        ? 'No container runs: stop only the sandbox'
        : `SIGTERM to ${running.join(', ')}, SIGKILL after ${graceMs / 1000} s to what still runs`,
    wrote: statusText(reported),
  }),
});

export const podCleanedUp = defineDecision<{
  readonly key: string;
  readonly removed: 'volumes' | 'object' | 'sandbox';
}>({
  name: 'kubelet.cleanup',
  outcome: ({ removed }) => (removed === 'volumes' ? 'unchanged' : 'acted'),
  words: ({ key, removed }) =>
    ({
      volumes: { saw: 'The pod has ended', decided: 'Keep its object until a client deletes it' },
      object: {
        did: `removed ${podName(key)} from the API`,
        saw: 'All containers of the deleted pod have ended',
        wrote: `pod ${key} removed from the API`,
      },
      sandbox: {
        saw: `Pod ${key} is gone from the API`,
        decided: 'Remove its sandbox',
        wrote: 'sandbox removed from the container runtime',
      },
    })[removed],
});

export const manifestRead = defineDecision<{
  readonly origin: string;
  readonly pods: readonly string[];
  readonly error?: string;
}>({
  name: 'kubelet.manifest',
  outcome: ({ error }) => (error === undefined ? 'acted' : 'failed'),
  words: ({ origin, pods, error }) =>
    error === undefined
      ? {
          saw: `${origin} is new or has changed`,
          decided: pods.length === 0 ? 'Run no pod' : `Run pod ${pods.join(', ')}`,
        }
      : { saw: `${origin} has no valid pod: ${error}`, decided: 'Ignore it' },
});

/** What a pass did to a pod that was already running. It builds no words, so it suits a scan of the trace. */
export function podChangeOf(end: Partial<Decision>): 'restart' | 'unready' | 'ready' | 'eviction' | undefined {
  const facts = podSynced.factsOf(end);
  if (facts === undefined) return podStopped.factsOf(end)?.cause === 'evicted' ? 'eviction' : undefined;
  if (facts.plan.kind === 'start' && facts.plan.attempts.some((each) => each.kind === 'start' && each.attempt > 0))
    return 'restart';
  const verdict = readinessChange(facts.notes);
  return verdict && (verdict.hasPassed ? 'ready' : 'unready');
}

function readinessChange(notes: PassNotes | undefined): ProbeVerdict | undefined {
  return notes?.probes?.findLast(({ probe, hadPassed }) => probe === 'readiness' && hadPassed);
}

function podName(key: string): string {
  return key.slice(key.indexOf('/') + 1);
}

function seenText({ name, state, exitCode }: ContainerSummary): string {
  const exited = `ended with exit code ${exitCode}`;
  return `${name} ${{ waiting: 'has not been started', created: 'is created', running: 'runs', ready: 'runs', exited }[state]}`;
}

function statusText(status: PodSummary | undefined): string | undefined {
  const text = ({ name, state, reason, exitCode }: ContainerSummary): string => {
    const exited = `ended (${reason}, exit code ${exitCode})`;
    return `${name} ${{ waiting: `waiting (${reason})`, created: 'created', running: 'running', ready: 'running and ready', exited }[state]}`;
  };
  return status && `status ${status.phase}: ${status.containers.map(text).join(', ')}`;
}
