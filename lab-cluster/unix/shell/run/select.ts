// Runs bash's `select`: prints a numbered list, reads a number, and runs the body with the chosen word.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes } from '../../program.ts';
import type { Shell } from '../shell.ts';
import { readLine } from './read-line.ts';

export function* runSelect(
  shell: Shell,
  words: readonly Bytes[],
  name: Bytes,
  runBody: () => Task<number>,
  isOver: (shell: Shell) => boolean,
): Task<number> {
  let status = 0;
  const menu = words.map((word, index) => `${index + 1}) ${word}\n`).join('');
  for (let isShown = false; ;) {
    if (!isShown) yield* shell.process.complain(menu);
    isShown = true;
    yield* shell.process.complain(shell.variables.get('PS3') ?? '#? ');
    const input = shell.process.descriptors.get(0);
    const { text, isEnded } = input === undefined ? { text: '', isEnded: true } : yield* readLine(input);
    if (isEnded) return 1;
    if (text === '') isShown = false;
    else {
      shell.variables.set('REPLY', text);
      shell.variables.set(name, words[Number(text) - 1] ?? '');
      status = yield* runBody();
      if (isOver(shell)) return status;
    }
  }
}
