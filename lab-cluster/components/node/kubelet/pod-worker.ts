// Runs the passes of each pod one at a time, and chooses the next one: run, stop or finish.
// Models pkg/kubelet/pod_workers.go.
import type { Decision } from '../../../base/sim/decision.ts';
import { mergedIntoNewer } from '../../../base/sim/further-causes.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { isParked } from '../../client/parked-pods.ts';
import { podSynced } from './decisions.ts';
import { type Kubelet, type PodWorker, mustStop, spanName } from './kubelet-state.ts';
import { finishPod, shortenGrace, stopPod } from './pod-stop.ts';
import { runPod } from './pod-run.ts';

/** Requests a pass. It follows the pass in progress. A stop interrupts a pass that only waits. */
export function requestSync(kubelet: Kubelet, worker: PodWorker, ctx: Context): void {
  if (isParked(kubelet.sim.machine, worker.uid) && !mustStop(worker)) return;
  kubelet.syncCount += 1;
  worker.due = mergedIntoNewer(worker.due, ctx);
  if (worker.busy) {
    shortenGrace(kubelet, worker, ctx);
    if (!(worker.interruptible && mustStop(worker))) return;
    worker.epoch += 1;
    worker.interruptible = false;
  }
  worker.busy = true;
  kubelet.sim.spawn(work(kubelet, worker, worker.epoch));
}

function* work(kubelet: Kubelet, worker: PodWorker, epoch: number): Task<void> {
  while (worker.due !== undefined && worker.epoch === epoch) {
    const cause = worker.due;
    worker.due = undefined;
    const { verb, pass } = nextPass(worker);
    const span = kubelet.sim.trace.start('sync', cause, { verb, object: spanName(worker) });
    const { rule, facts } = yield* pass(kubelet, worker, span);
    const notes = podSynced.factsOf({ rule, facts })?.notes;
    const reads =
      notes && [...(notes.sources ?? []), ...(notes.probes ?? [])].flatMap(({ revision }) => revision ?? []);
    kubelet.sim.trace.end(
      span,
      reads?.length ? { rule, facts, uid: worker.uid, reads } : { rule, facts, uid: worker.uid },
    );
    if (worker.epoch !== epoch) return;
    // A pass that was requested meanwhile runs after the next relist, with the current state of the runtime.
    if (worker.due !== undefined && nextPass(worker).pass === runPod) {
      kubelet.lifecycle.mark(worker.uid, worker.due);
      worker.due = undefined;
    }
  }
  if (worker.epoch === epoch) worker.busy = false;
}

interface Pass {
  readonly verb: string;
  readonly pass: (kubelet: Kubelet, worker: PodWorker, ctx: Context) => Task<Decision>;
}

function nextPass(worker: PodWorker): Pass {
  if (worker.stage === 'stopped') return { verb: 'cleanup', pass: finishPod };
  return mustStop(worker) ? { verb: 'stop', pass: stopPod } : { verb: 'sync', pass: runPod };
}
