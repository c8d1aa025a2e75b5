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

/** The folder in which a command runs, and the path by which it gets a file. */
interface Target {
  readonly folder: Bytes;
  readonly path: Bytes;
}

/** With one of these, find does not print by itself. */
export const WITH_ACTION: ReadonlySet<Bytes> = new Set([
  '-print',
  '-print0',
  '-exec',
  '-execdir',
  '-ok',
  '-delete',
  '-quit',
  '-ls',
  '-printf',
  '-fprint',
]);

const MAX_COLLECTED = 1000;

export function createAction(io: ToolIo, name: Bytes, next: () => Bytes): Action | undefined {
  if (name === '-exec' || name === '-execdir') return createExec(io, name, next);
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
function createExec(io: ToolIo, name: Bytes, next: () => Bytes): Action {
  const command: Bytes[] = [];
  let end = next();
  for (; end !== ';' && !(end === '+' && command.at(-1) === '{}'); end = next()) command.push(end);
  if (command.length === 0) throw new ToolFailure(`${name} requires an argument`);
  const targetOf = (path: Bytes): Target =>
    name === '-execdir' ? inOwnFolder(io, path) : { folder: io.process.folder, path };
  if (end === ';') {
    return {
      *step(found) {
        const { folder, path } = targetOf(found.path);
        const argv = command.map((word) => word.replaceAll('{}', () => path));
        return (yield* runAndWait(io, argv, { folder })) === 0;
      },
    };
  }
  const collected: Bytes[] = [];
  let collectedIn = io.process.folder;
  const run = function* (state: FindRun): Task<void> {
    if (collected.length === 0) return;
    const code = yield* runAndWait(io, [...command.slice(0, -1), ...collected.splice(0)], { folder: collectedIn });
    if (code !== 0) state.exitCode = 1;
  };
  return {
    *step(found, state) {
      const { folder, path } = targetOf(found.path);
      if (folder !== collectedIn) yield* run(state);
      collectedIn = folder;
      collected.push(path);
      if (collected.length >= MAX_COLLECTED) yield* run(state);
      return true;
    },
    finish: run,
  };
}

/** `-execdir` runs the command in the folder that contains the file. */
function inOwnFolder({ process }: ToolIo, path: Bytes): Target {
  const start = path.search(/[^/]+\/*$/);
  if (start < 0) return { folder: '/', path };
  const parent = `${path.startsWith('/') ? '' : `${process.folder}/`}${path.slice(0, start)}`;
  const resolved = process.files.resolve(parent);
  return { folder: resolved.ok ? resolved.value : parent, path: `./${path.slice(start)}` };
}
