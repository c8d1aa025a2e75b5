// The actions of find: printing, running commands, removing.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import type { ToolIo } from '../../text/tool-io.ts';
import { printFormat } from '../gnu/find-printf.ts';
import type { FindRun, Step } from './find-types.ts';
import { runAndWait } from './run-and-wait.ts';

export interface Action {
  readonly step: Step;
  readonly finish?: (run: FindRun) => Task<void>;
}

/** With one of these, find does not print by itself. */
export const WITH_ACTION: ReadonlySet<Bytes> = new Set([
  '-print',
  '-print0',
  '-exec',
  '-ok',
  '-delete',
  '-quit',
  '-ls',
  '-printf',
  '-fprint',
]);

const MAX_COLLECTED = 1000;

export function createAction(io: ToolIo, name: Bytes, next: () => Bytes): Action | undefined {
  if (name === '-exec' || name === '-execdir') return createExec(io, next);
  if (name === '-printf' && io.isGnu) return { step: printFormat(io, next()) };
  const step = createStep(io, name);
  return step && { step };
}

function createStep(io: ToolIo, name: Bytes): Step | undefined {
  if (name === '-print' || name === '-print0') {
    const end = name === '-print' ? '\n' : '\0';
    return function* ({ path }) {
      io.print(path + end);
      if (io.isFull) yield* io.flush();
      return true;
    };
  }
  if (name === '-prune') {
    return function* (found) {
      found.isPruned = true;
      return true;
    };
  }
  if (name === '-quit') {
    return function* (_, run) {
      run.hasQuit = true;
      return true;
    };
  }
  if (name !== '-delete') return undefined;
  return function* ({ path, facts }, run) {
    if (path === '.') return true;
    const { files } = io.process;
    const removed = facts.type === 'folder' ? files.removeFolder(path) : files.remove(path);
    if (removed.ok) return true;
    run.exitCode = 1;
    yield* io.complain(`${path}: ${errorText(removed.error)}`);
    return false;
  };
}

/** `-exec CMD {} ;` runs the command for each file, `-exec CMD {} +` once for many. */
function createExec(io: ToolIo, next: () => Bytes): Action {
  const command: Bytes[] = [];
  let end = next();
  for (; end !== ';' && !(end === '+' && command.at(-1) === '{}'); end = next()) command.push(end);
  if (command.length === 0) throw new ToolFailure('-exec requires an argument');
  if (end === ';') {
    return {
      *step({ path }) {
        const argv = command.map((word) => word.replaceAll('{}', () => path));
        return (yield* runAndWait(io, argv)) === 0;
      },
    };
  }
  const collected: Bytes[] = [];
  const run = function* (state: FindRun): Task<void> {
    if (collected.length === 0) return;
    const code = yield* runAndWait(io, [...command.slice(0, -1), ...collected.splice(0)]);
    if (code !== 0) state.exitCode = 1;
  };
  return {
    *step({ path }, state) {
      collected.push(path);
      if (collected.length >= MAX_COLLECTED) yield* run(state);
      return true;
    },
    finish: run,
  };
}
