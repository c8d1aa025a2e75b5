// Brings back the containers that the computer's files list, after a reload or a skipped task.
import type { Task } from '../../../base/sim/sim.ts';
import { type Call, hasFlag } from '../command.ts';
import { type ListedContainer, readContainerList } from '../containers/container-list.ts';
import { EngineError } from '../engine.ts';
import { orderOf, startContainer } from './run.ts';

const KILLED = 137;

export function* restoreContainers(call: Call): Task<void> {
  for (const listed of readContainerList(call.tool, call.process.files).toReversed()) {
    if (call.containers.all.some(({ name }) => name === listed.name)) continue;
    const flags = new Map(Object.entries({ ...listed.flags, name: [listed.name] }));
    try {
      yield* restore({ ...call, flags, operands: listed.operands }, listed);
    } catch (error) {
      // Its image is gone, or the list was edited.
      if (!(error instanceof EngineError)) throw error;
    }
  }
}

/**
 * Simplified: a running container starts again with the files of its image. One in the foreground has ended with its
 * terminal.
 */
function* restore(
  call: Call,
  { id, imageId, imageName, createdMs, endedMs, exitCode, log }: ListedContainer,
): Task<void> {
  const container = call.containers.create(call, {
    ...orderOf(call, call.store.get(imageId)),
    id,
    imageName,
    createdMs,
  });
  if (endedMs !== undefined) {
    container.record(1, log);
    return container.finish(exitCode, endedMs);
  }
  if (!hasFlag(call, 'detach')) return container.finish(KILLED);
  const isStarted = container.publish() === undefined && (yield* startContainer(call, container)) === 0;
  if (!isStarted) container.finish(undefined);
}
