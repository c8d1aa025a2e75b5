// Asks a program what its next argument can be, as bash does for programs that are built with cobra, such as kubectl.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, OpenFile } from '../../program.ts';
import { readAll } from '../../read-all.ts';
import type { Shell } from '../shell.ts';
import type { Completion } from './line-editor.ts';

/** A bit of the number in the answer's last line. Without it, file names are offered if the program offers nothing. */
const NO_FILES = 4;

/** `text` ends at the cursor. Returns undefined if the shell has to complete it itself. */
export function* completeArguments(
  shell: Shell,
  text: Bytes,
  programs: readonly Bytes[],
): Task<Completion | undefined> {
  const [command = ''] = /[^;&|(`]*$/.exec(text) ?? [];
  const typed = command.trimStart().split(/\s+/);
  while (typed.length > 1 && /^(?:\w+=.*|then|do|else|if|while|until|sudo|watch|time)$/.test(typed[0] ?? ''))
    typed.shift();
  const [name = '', ...rest] = typed;
  const current = rest.at(-1);
  if (current === undefined || /[$<>]/.test(current) || /^\d*[<>]+$/.test(rest.at(-2) ?? '')) return undefined;
  const [meant = '', ...first] = (shell.aliases.get(name)?.text ?? name).trim().split(/\s+/);
  const rule = shell.completions.get(name) ?? shell.completions.get(meant);
  if (rule?.words !== undefined)
    return { start: text.length - current.length, choices: rule.words.filter((choice) => choice.startsWith(current)) };
  const program = programs.includes(meant) ? meant : rule?.program;
  if (program === undefined) return undefined;
  const { process } = shell;
  const { reader, writer } = process.system.createPipe();
  const descriptors = new Map<number, OpenFile | undefined>(
    [0, 1, 2].map((number) => [number, number === 1 ? writer : undefined]),
  );
  const words = [...first, ...rest].map((word) => word.replace(/["']/g, ''));
  const started = process.start([program, '__complete', ...words], { descriptors });
  if (!started.ok) return undefined;
  const lines = (yield* readAll(process, reader)).split('\n').filter((line) => line !== '');
  yield* started.value.wait();
  const directive = /^:(\d+)$/.exec(lines.pop() ?? '')?.[1];
  // The value of `--flag=` is completed alone.
  const word = current.replace(/^-[^=]*=/, '');
  const choices = lines.map((line) => line.replace(/\t.*/, '')).filter((choice) => choice.startsWith(word));
  if (directive === undefined || (choices.length === 0 && (Number(directive) & NO_FILES) === 0)) return undefined;
  return { start: text.length - word.length, choices };
}
