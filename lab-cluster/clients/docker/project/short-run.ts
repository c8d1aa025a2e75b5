// Runs one command in a simulation of its own, at once and within limits.
import { changesVerdict } from '../../../unix/unsimulated.ts';
import { createKernel } from '../../../base/sim/kernel.ts';
import type { Sim } from '../../../base/sim/sim.ts';
import { isolatedNetwork } from '../../../components/node/runtime/isolated-network.ts';
import { emptyInput } from '../../../components/node/runtime/client-streams.ts';
import { finished } from '../../../base/sim/task.ts';
import type { OpenFile } from '../../../unix/program.ts';
import { ContainerSystem, type Launch, type SystemOptions } from '../../../unix/system/container-system.ts';

const MAX_EVENTS = 3_000;
const MAX_US = 10_000_000;
const NULL_DEVICE: OpenFile = { ...emptyInput, write: (bytes) => finished({ ok: true, value: bytes.length }) };

/**
 * `well`: it has succeeded or is still running. `listens`: it got as far as opening a port, which nothing can do here.
 * `failed`: it did not start, failed before that, or met a limit of the simulation.
 */
export type ShortRunEnd = 'well' | 'listens' | 'failed';

export function runBriefly(
  contentsOf: (sim: Sim) => Pick<SystemOptions, 'volume' | 'programs'>,
  launch: Launch,
): ShortRunEnd {
  const kernel = createKernel({ seed: 1, traceLimit: 1 });
  const state: { system?: ContainerSystem; code?: number; hasListened?: true } = {};
  const isolated = isolatedNetwork('127.0.0.1');
  const listen: typeof isolated.listen = (...ports) => {
    state.hasListened = true;
    return isolated.listen(...ports);
  };
  const run = (sim: Sim): void => {
    state.system = new ContainerSystem(sim, {
      ...contentsOf(sim),
      hostname: 'builder',
      network: { ...isolated, listen },
      background: false,
    });
    const descriptors = new Map([NULL_DEVICE, NULL_DEVICE, NULL_DEVICE].entries());
    if (!state.system.launch({ ...launch, descriptors, onEnd: (code) => (state.code = code) }).ok) state.code = 1;
  };
  kernel.start(kernel.machine('builder', '10.0.0.1'), { name: 'builder', run });
  for (
    let events = 0;
    events < MAX_EVENTS && state.code === undefined && (kernel.nextUs() ?? MAX_US) < MAX_US;
    events++
  )
    kernel.step();
  if (state.system?.unsimulated.some(changesVerdict) !== false) return 'failed';
  if (!state.code) return 'well';
  return state.hasListened ? 'listens' : 'failed';
}
