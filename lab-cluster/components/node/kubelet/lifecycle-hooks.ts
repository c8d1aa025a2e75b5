// Runs the lifecycle hooks of containers: postStart after the start, preStop before SIGTERM.
// Models pkg/kubelet/lifecycle/handlers.go, and executePreStopHook of pkg/kubelet/kuberuntime/kuberuntime_container.go.
import type { Container, LifecycleHandler } from '../../../api/core/pod/spec/container.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { Promised, sleep } from '../../../base/sim/task.ts';
import { type HookRecord, recordInPod } from '../pod-records.ts';
import type { CriContainer } from '../runtime/cri.ts';
import { actionOf } from './container-probes.ts';
import { fieldPathOf, type Kubelet, type PodWorker } from './kubelet-state.ts';
import { note } from './pass-notes.ts';

/** The shortest time between SIGTERM and SIGKILL, even with `--force` or after a long hook. */
export const MIN_GRACE_MS = 2_000;

/** Returns why the hook has failed, or undefined. */
export function* runPostStart(
  kubelet: Kubelet,
  worker: PodWorker,
  container: CriContainer,
  spec: Container,
  ctx: Context,
): Task<string | undefined> {
  const handler = spec.lifecycle?.postStart;
  if (handler === undefined) return undefined;
  const end = recordHook(kubelet, worker, spec.name, 'postStart');
  const error = yield* runHook(kubelet, container, spec, handler, ctx);
  end(error === undefined ? 'passed' : 'failed');
  return error;
}

/** Returns the function that records the hook's end. */
function recordHook(
  { sim }: Kubelet,
  worker: PodWorker,
  name: string,
  hook: HookRecord['hook'],
): (result: HookRecord['result']) => void {
  const record = recordInPod<HookRecord>(sim, worker.uid, {
    kind: 'hook',
    name,
    atUs: sim.clock.nowUs,
    hook,
    result: 'running',
    tookUs: 0,
  });
  return (result) => {
    record.result = result;
    record.tookUs = sim.clock.nowUs - record.atUs;
    note(worker, 'hooks', record);
  };
}

function* runHook(
  kubelet: Kubelet,
  { id }: CriContainer,
  spec: Container,
  handler: LifecycleHandler,
  ctx: Context,
): Task<string | undefined> {
  const { exec, sleep: pause } = handler;
  if (pause !== undefined) {
    yield* sleep(kubelet.sim, pause.seconds * 1000, ctx.background);
    return undefined;
  }
  if (exec !== undefined) {
    const command = exec.command ?? [];
    const ended = yield* kubelet.runtime.call(ctx, 'ExecSync', { containerId: id, command });
    if (!ended.ok) return ended.message;
    const { exitCode, output } = ended.value;
    return exitCode === 0 ? undefined : `command '${command.join(' ')}' exited with ${exitCode}: ${output}`;
  }
  const action = actionOf(handler, spec, `kube-lifecycle/${kubelet.release.minor}`);
  const answered = yield* kubelet.runtime.call(ctx, 'Probe', { containerId: id, action });
  if (!answered.ok) return answered.message;
  // Any answer of the server counts, whatever its status.
  return answered.value.success || answered.value.output.startsWith('HTTP') ? undefined : answered.value.output;
}

/** Runs the preStop hook, for as long as the grace period allows. Returns what is left of the grace period. */
export function* runPreStop(
  kubelet: Kubelet,
  worker: PodWorker,
  container: CriContainer,
  graceMs: number,
  ctx: Context,
): Task<number> {
  const { pod } = worker;
  const { containers, initContainers = [] } = pod.spec;
  const spec = [...containers, ...initContainers].find(({ name }) => name === container.name);
  const handler = spec?.lifecycle?.preStop;
  if (spec === undefined || handler === undefined) return graceMs;
  const { clock } = kubelet.sim;
  const startUs = clock.nowUs;
  const end = recordHook(kubelet, worker, spec.name, 'preStop');
  const done = new Promised<HookRecord['result']>();
  const timer = clock.after(graceMs * 1000, ctx.background, () => done.settle('timeout'));
  kubelet.sim.spawn(
    (function* (): Task<void> {
      const error = yield* runHook(kubelet, container, spec, handler, ctx);
      // A command that outlasts the grace period fails when its container ends, and is reported then.
      const fieldPath = fieldPathOf(pod, container.name);
      if (error !== undefined)
        kubelet.recorder.event(ctx, pod, 'Warning', 'FailedPreStopHook', 'PreStopHook failed', { fieldPath });
      done.settle(error === undefined ? 'passed' : 'failed');
    })(),
  );
  end(yield* done.wait());
  timer.cancel();
  return Math.max(MIN_GRACE_MS, graceMs - (clock.nowUs - startUs) / 1000);
}
