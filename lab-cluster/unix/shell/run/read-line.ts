// Reads one line of an input that others read too, so nothing after its end may be taken.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, OpenFile } from '../../program.ts';
import type { Shell } from '../shell.ts';

export interface LineOptions {
  readonly delimiter?: Bytes;
  /** Ends the line after so many characters. */
  readonly maxLength?: number;
  /** A backslash joins the next line. */
  readonly joinsLines?: boolean;
}

export interface ReadLine {
  /** Without the delimiter, but with its backslashes. */
  readonly text: Bytes;
  /** The input ended, or the time was up, before the line ended. */
  readonly isEnded: boolean;
}

export function* readLine(input: Pick<OpenFile, 'read'>, options: LineOptions = {}): Task<ReadLine> {
  const { delimiter = '\n', maxLength = Number.POSITIVE_INFINITY, joinsLines = false } = options;
  let text = '';
  let isEscaped = false;
  while (text.length < maxLength) {
    const character = yield* input.read(1);
    if (character === '') return { text, isEnded: true };
    if (character === delimiter && !isEscaped) return { text, isEnded: false };
    if (character === '\0' && delimiter !== '\0') continue;
    isEscaped = joinsLines && character === '\\' && !isEscaped;
    text += character;
  }
  return { text, isEnded: false };
}

const BLOCK = 1023;

/** Takes what is there from the input, as much as ash does, and gives it away by characters. */
export function readAhead(input: OpenFile): Pick<OpenFile, 'read'> {
  let block = '';
  let position = 0;
  return {
    *read() {
      if (position === block.length) [block, position] = [yield* input.read(BLOCK), 0];
      return block.charAt(position++);
    },
  };
}

/** Reads in a process of its own, which ends when the time is up, or when the user types Ctrl-C. */
export function* readLineInTime(
  shell: Shell,
  input: OpenFile,
  options: LineOptions,
  timeoutMs?: number,
): Task<ReadLine> {
  const { process } = shell;
  const { reader, writer } = process.system.createPipe();
  const child = process.fork(
    function* (copy) {
      const line = yield* readLine(input, options);
      yield* copy.print(line.text);
      return line.isEnded ? 1 : 0;
    },
    { descriptors: new Map([[1, writer]]) },
  );
  if (timeoutMs === undefined) {
    const isEnded = (yield* child.wait()) !== 0;
    return { text: yield* reader.read(), isEnded };
  }
  const endUs = process.system.clock.nowUs + timeoutMs * 1000;
  // The end of the child interrupts the sleep.
  process.onSignal('CHLD', () => {});
  while (child.isRunning && process.system.clock.nowUs < endUs)
    yield* process.sleep((endUs - process.system.clock.nowUs) / 1000);
  process.onSignal('CHLD', 'default');
  if (child.isRunning) {
    process.system.kill(child.pid, 'KILL', process);
    yield* child.wait();
    return { text: '', isEnded: true };
  }
  const isEnded = (yield* child.wait()) !== 0;
  return { text: yield* reader.read(), isEnded };
}
