// Computes which containers of a pod to start and to kill, from its spec and what runs now. Pure functions: pod-run.ts
// acts on the result.
// Models pkg/kubelet/kuberuntime/kuberuntime_manager.go computePodActions.
import { lastingContainers } from '../../../api/core/pod/lasting-containers.ts';
import type { Container } from '../../../api/core/pod/spec/container.ts';
import { restartPolicyOf, restartsAfter } from '../../../api/core/pod/spec/restart-rules.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { CriContainer, CriSandbox } from '../runtime/cri.ts';
import { newEphemeralContainers } from './ephemeral-containers.ts';
import type { KillCause } from './pass-facts.ts';
import { newestContainer, newestSandbox, readySandbox, type RuntimePod } from './pod-cache.ts';

export interface PodActions {
  readonly sandbox: CriSandbox | undefined;
  /** The number of earlier sandboxes, for a new sandbox. */
  readonly sandboxAttempt: number;
  readonly start: readonly StartAction[];
  readonly kill: readonly KillAction[];
  /** All containers have ended and none will restart. */
  readonly ended: boolean;
}

export interface StartAction {
  readonly container: Container;
  readonly init: boolean;
  /** The same pass kills its container, which has failed a probe. */
  readonly followsKill?: true;
}

export interface KillAction {
  readonly container: CriContainer;
  readonly cause: KillCause;
  /** The text of the event. */
  readonly message: string;
  /** Set if the pod's image changed. The new container starts at once, regardless of the restart policy. */
  readonly replacement?: Container;
  /** The grace period of the probe that failed, which replaces the pod's. */
  readonly graceSeconds?: number | undefined;
}

export interface ActionInputs {
  readonly pod: Pod;
  readonly runtime: RuntimePod;
  /** Containers that failed a probe, by id. */
  readonly unhealthy: ReadonlyMap<string, string>;
  isStarted(container: CriContainer): boolean;
  /** Whether an init container that the runtime does not have did its work before a reload. */
  hasCompletedBefore?(container: Container): boolean;
  /** Whether a running container must start again to get its new resources. */
  restartsToResize(container: Container, running: CriContainer): boolean;
}

export function computePodActions(inputs: ActionInputs): PodActions {
  const { pod, runtime } = inputs;
  const sandbox = readySandbox(runtime);
  const newest = newestSandbox(runtime);
  const sandboxAttempt = newest === undefined ? 0 : newest.config.attempt + 1;
  const kill = killsOf(inputs);
  if (sandbox === undefined && newest !== undefined) return { sandbox, sandboxAttempt, kill, ...beginAgain(inputs) };
  const init = nextInit(sandbox === undefined || runtime.sandboxes.length === 1 ? inputs : within(sandbox, inputs));
  if (init.failed) return { sandbox, sandboxAttempt, start: [], kill, ended: true };
  const debuggers =
    sandbox === undefined ? [] : newEphemeralContainers(pod, runtime).map((container) => ({ container, init: false }));
  const start: StartAction[] = [...debuggers, ...init.start.map((container) => ({ container, init: true }))];
  if (init.done) {
    const due = pod.spec.containers.filter((container) => isDue(inputs, container));
    for (const container of due) start.push({ container, init: false });
    for (const { replacement } of kill)
      if (replacement !== undefined)
        start.push({ container: replacement, init: !pod.spec.containers.includes(replacement) });
    const running = pod.spec.containers.some(
      (container) => newestContainer(runtime, container.name)?.state === 'running',
    );
    if (due.length === 0 && !running) return { sandbox, sandboxAttempt, start: [], kill, ended: true };
  }
  return { sandbox, sandboxAttempt, start, kill, ended: false };
}

/** Adds the restarts of the containers that are killed for a failed probe. Their exit codes do not matter. */
export function withProbeRestarts(pod: Pod, actions: PodActions): PodActions {
  if (actions.kill.length === 0 || actions.sandbox === undefined) return actions;
  const killed = actions.kill
    .filter(({ cause }) => cause === 'liveness' || cause === 'startup')
    .map(({ container }) => container.name);
  const restarts = lastingContainers(pod)
    .filter((container) => killed.includes(container.name) && restartPolicyOf(pod.spec, container) !== 'Never')
    .map(
      (container): StartAction => ({ container, init: !pod.spec.containers.includes(container), followsKill: true }),
    );
  return { ...actions, start: [...actions.start, ...restarts] };
}

/** Running containers that failed a probe, or whose image differs from the pod's spec. */
function killsOf({ pod, runtime, unhealthy, restartsToResize, isStarted }: ActionInputs): readonly KillAction[] {
  const kills: KillAction[] = [];
  for (const container of runtime.containers) {
    if (container.state !== 'running') continue;
    const message = unhealthy.get(container.id);
    const wanted = lastingContainers(pod).find((each) => each.name === container.name);
    if (message !== undefined) {
      const cause = isStarted(container) ? 'liveness' : 'startup';
      kills.push({ container, cause, message, graceSeconds: wanted?.[`${cause}Probe`]?.terminationGracePeriodSeconds });
    } else if (wanted !== undefined && wanted.image !== container.userSpecifiedImage) {
      kills.push({
        container,
        cause: 'image',
        message: killMessage(pod, { name: container.name, why: 'definition changed', willRestart: true }),
        replacement: wanted,
      });
    } else if (wanted !== undefined && restartsToResize(wanted, container)) {
      kills.push({
        container,
        cause: 'resize',
        message: `Container ${container.name} resize requires restart`,
        replacement: wanted,
      });
    }
  }
  return kills;
}

interface Kill {
  readonly name: string;
  readonly why: string;
  readonly willRestart: boolean;
}

/** The text of the event Killing. */
export function killMessage(pod: Pod, { name, why, willRestart }: Kill): string {
  const isSidecar = !pod.spec.containers.some((main) => main.name === name);
  if (isSidecar) return `Init container ${name} ${why}`;
  return `Container ${name} ${why}${willRestart ? ', will be restarted' : ''}`;
}

interface InitPlan {
  readonly start: readonly Container[];
  readonly done: boolean;
  readonly failed: boolean;
}

/** Init containers run one after another. Sidecars among them keep running. */
function nextInit(inputs: ActionInputs): InitPlan {
  const { pod, runtime } = inputs;
  const restarts: Container[] = [];
  const { initContainers = [], containers } = pod.spec;
  for (const [index, container] of initContainers.entries()) {
    const newest = newestContainer(runtime, container.name);
    if (container.restartPolicy === 'Always') {
      // Only its first start holds up the containers after it.
      const later = [...initContainers.slice(index + 1), ...containers];
      const isPassed = hasRun(runtime, later);
      if (newest?.state === 'running') {
        if (isPassed || inputs.isStarted(newest)) continue;
        return { start: restarts, done: false, failed: false };
      }
      if (isPassed || (newest !== undefined && hasStartedMain(inputs))) restarts.push(container);
      else return { start: [...restarts, container], done: false, failed: false };
      continue;
    }
    if (newest?.state === 'exited' && newest.exitCode === 0) continue;
    // In a later sandbox, all init containers run again.
    if (
      newest === undefined &&
      !newestSandbox(runtime)?.config.attempt &&
      inputs.hasCompletedBefore?.(container) === true
    )
      continue;
    if (newest?.state === 'running' || newest?.state === 'created')
      return { start: restarts, done: false, failed: false };
    if (newest !== undefined && !restartsAfter(pod.spec, container, newest.exitCode))
      return { start: [], done: false, failed: true };
    return { start: [...restarts, container], done: false, failed: false };
  }
  return { start: restarts, done: true, failed: false };
}

/** A pod whose sandbox has ended, for example in a reboot, gets a new one and begins with its first init container. */
function beginAgain({ pod, runtime }: ActionInputs): Pick<PodActions, 'start' | 'ended'> {
  const { containers, initContainers: [first] = [], restartPolicy } = pod.spec;
  if (restartPolicy === 'Never' && runtime.containers.length > 0) return { start: [], ended: true };
  const hasSucceeded = ({ name }: Container): boolean => {
    const newest = newestContainer(runtime, name);
    return newest?.state === 'exited' && newest.exitCode === 0;
  };
  const due = containers.filter(
    (container) => restartPolicyOf(pod.spec, container) !== 'OnFailure' || !hasSucceeded(container),
  );
  if (due.length === 0) return { start: [], ended: true };
  const start =
    first === undefined ? due.map((container) => ({ container, init: false })) : [{ container: first, init: true }];
  return { start, ended: false };
}

/** Init containers of an earlier sandbox do not count. */
function within(sandbox: CriSandbox, inputs: ActionInputs): ActionInputs {
  const containers = inputs.runtime.containers.filter(({ sandboxId }) => sandboxId === sandbox.id);
  return { ...inputs, runtime: { ...inputs.runtime, containers } };
}

/**
 * Whether a main container has ever started. After that, a sidecar that ends restarts while the main containers run.
 */
function hasStartedMain({ pod, runtime }: ActionInputs): boolean {
  return hasRun(runtime, pod.spec.containers);
}

function hasRun(runtime: RuntimePod, containers: readonly Container[]): boolean {
  return containers.some((container) => newestContainer(runtime, container.name) !== undefined);
}

function isDue({ pod, runtime }: ActionInputs, container: Container): boolean {
  const newest = newestContainer(runtime, container.name);
  // The kubelet or the runtime may have died before it started a created container. Models ShouldContainerBeRestarted.
  if (newest === undefined || newest.state === 'created') return true;
  if (newest.state === 'running') return false;
  return restartsAfter(pod.spec, container, newest.exitCode);
}
