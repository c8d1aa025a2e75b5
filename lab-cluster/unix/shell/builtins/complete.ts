// bash's builtin `complete`, which says how Tab completes the arguments of a command.
// Simplified: no function runs. `-F __start_NAME`, the function of a program built with cobra, makes the shell ask the
// program NAME.
import type { Task } from '../../../base/sim/sim.ts';
import { scanFlags } from '../../../base/text/flags.ts';
import type { Bytes } from '../../program.ts';
import { ShellError } from '../errors.ts';
import { quote } from '../expand/edit.ts';
import type { Shell } from '../shell.ts';

const WITH_VALUE = /^-[oAGWFCXPS]$/;
const WITHOUT_VALUE = /^-[abcdefgjksuvprDEI]$/;

export function* runComplete(shell: Shell, [, ...words]: readonly Bytes[]): Task<number> {
  const options: [flag: Bytes, value: Bytes][] = [];
  const names: Bytes[] = [];
  const tokens = scanFlags(words, {
    style: 'letters',
    find: (written) => (WITH_VALUE.test(written) || WITHOUT_VALUE.test(written) ? written : undefined),
    valueKind: (flag) => (WITH_VALUE.test(flag) ? 'required' : 'none'),
    stopsAtOperand: true,
  });
  for (const token of tokens) {
    if (token.type === 'operand') names.push(token.word);
    else if (token.type === 'flag') options.push([token.flag, token.value ?? '']);
    else if (token.type !== 'dashes')
      throw new ShellError(
        `${token.written}: ${token.type === 'unknown' ? 'invalid option' : 'option requires an argument'}`,
        2,
      );
  }
  const given = new Map(options);
  if (words.length === 0 || given.has('-p') || given.has('-r')) {
    for (const name of names.length > 0 ? names : [...shell.completions.keys()]) {
      const rule = shell.completions.get(name);
      if (rule === undefined) throw new ShellError(`${name}: no completion specification`, 1);
      if (given.has('-r')) shell.completions.delete(name);
      else yield* shell.process.print(`complete ${rule.text} ${name}\n`);
    }
    return 0;
  }
  if (names.length === 0)
    throw new ShellError('usage: complete [-pr] [-o option] [-W wordlist] [-F function] name ...', 2);
  const program = /^__start_(.+)$/.exec(given.get('-F') ?? '')?.[1];
  const text = options
    .map(([flag, value]) => `${flag} ${/^[\w-]*$/.test(value) ? value : quote(value, 'bash')}`.trimEnd())
    .join(' ');
  for (const name of names) shell.completions.set(name, { text, program, words: given.get('-W')?.trim().split(/\s+/) });
  const ignored = options.find(([flag]) => (flag === '-F' ? program === undefined : !/^-[oWf]$/.test(flag)));
  if (ignored !== undefined)
    yield* shell.process.notSimulated(
      { only: '-W WORDS and -F __start_PROGRAM' },
      `complete: ${ignored.join(' ').trimEnd()} has no effect: `,
    );
  return 0;
}
