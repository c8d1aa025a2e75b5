// Asks the user before a tool overwrites or removes something.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes } from '../../program.ts';
import type { ToolIo } from '../../text/tool-io.ts';

/** Reads one line of standard input. `y` and `Y` at its start mean yes. */
export function* confirm(io: ToolIo, question: Bytes): Task<boolean> {
  yield* io.flush();
  yield* io.process.complain(`${io.name}: ${question}? `);
  let answer = '';
  for (;;) {
    const character = yield* io.process.read(1);
    if (character === '' || character === '\n') return /^[yY]/.test(answer);
    answer += character;
  }
}
