// The commands of crictl that stop and remove containers and pods, and pull and remove images. The kubelet then starts
// what is missing.
import type { Task } from '../../../../base/sim/sim.ts';
import { containersOf, containerTable, imageStore } from '../../runtime/container-table.ts';
import type { CriImage } from '../../runtime/cri.ts';
import type { Call } from '../node-tool.ts';
import { ask, type CriCommand, Fatal, findContainer, findSandbox, idsOf } from './cri-call.ts';
import { imageStatus } from './inspect.ts';
import { isImageNamed } from './lists.ts';

export const stop: CriCommand = {
  options: 't,timeout= a,all',
  *run(call) {
    const timeoutMs = (Number(call.value('timeout')) || 0) * 1000;
    const running = [...containerTable(call.machine).containers.values()].filter(({ state }) => state === 'running');
    for (const id of call.has('all') ? running.map((container) => container.id) : idsOf(call)) {
      yield* ask(call, 'StopContainer', { containerId: findContainer(call, id).id, timeoutMs });
      yield* call.print(id);
    }
    return 0;
  },
};

export const rm: CriCommand = {
  options: 'f,force a,all',
  *run(call) {
    let hasFailed = false;
    for (const id of call.has('all') ? [...containerTable(call.machine).containers.keys()] : idsOf(call)) {
      const { id: containerId, state } = findContainer(call, id);
      if (state === 'running' && !call.has('force')) {
        hasFailed = true;
        yield* call.fail(`ERRO[0000] container "${id}" is running, please stop it first`);
        continue;
      }
      if (state === 'running') yield* ask(call, 'StopContainer', { containerId, timeoutMs: 0 });
      yield* ask(call, 'RemoveContainer', { containerId });
      yield* call.print(id);
    }
    if (hasFailed) throw new Fatal('unable to remove container(s)');
    return 0;
  },
};

export const stopp: CriCommand = {
  options: '',
  *run(call) {
    for (const id of idsOf(call)) {
      yield* stopPod(call, findSandbox(call, id).id);
      yield* call.print(`Stopped sandbox ${id}`);
    }
    return 0;
  },
};

export const rmp: CriCommand = {
  options: 'f,force a,all',
  *run(call) {
    for (const id of call.has('all') ? [...containerTable(call.machine).sandboxes.keys()] : idsOf(call)) {
      const { id: sandboxId, state } = findSandbox(call, id);
      if (state === 'ready' && !call.has('force'))
        throw new Fatal(`pod sandbox "${id}" is running, please stop it first`);
      if (state === 'ready') yield* stopPod(call, sandboxId);
      yield* ask(call, 'RemovePodSandbox', { sandboxId });
      yield* call.print([...(state === 'ready' ? [`Stopped sandbox ${id}`] : []), `Removed sandbox ${id}`]);
    }
    return 0;
  },
};

export const pull: CriCommand = {
  options: '',
  *run(call) {
    const [image] = call.operands;
    if (image === undefined) throw new Fatal('image name cannot be empty');
    return yield* call.print(`Image is up to date for ${imageStatus(yield* ask(call, 'PullImage', { image })).id}`);
  },
};

export const rmi: CriCommand = {
  options: 'a,all q,prune',
  *run(call) {
    const used = new Set([...containerTable(call.machine).containers.values()].map(({ imageRef }) => imageRef));
    const all = [...imageStore(call.machine).values()].filter(({ ref }) => !call.has('prune') || !used.has(ref));
    for (const { name } of call.has('all') || call.has('prune')
      ? all
      : idsOf(call).map((written) => findImage(call, written))) {
      yield* ask(call, 'RemoveImage', { image: name });
      yield* call.print(`Deleted: ${name}`);
    }
    return 0;
  },
};

export function findImage({ machine }: Call, written: string): CriImage {
  const found = [...imageStore(machine).values()].find((image) => isImageNamed(image, written));
  if (found === undefined)
    throw new Fatal(written === '' ? 'image ID cannot be empty' : `no such image "${written}" present`);
  return found;
}

function* stopPod(call: Call, sandboxId: string): Task<void> {
  for (const { id, state } of containersOf(containerTable(call.machine), sandboxId))
    if (state === 'running') yield* ask(call, 'StopContainer', { containerId: id, timeoutMs: 0 });
  yield* ask(call, 'StopPodSandbox', { sandboxId });
}
