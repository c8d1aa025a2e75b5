// Simplified: these options of `set` and `shopt` keep their state. A script that needs the other state gets a note.
import type { Bytes } from '../../program.ts';
import type { Shell } from '../shell.ts';

/** `any`: both states look the same here. */
type Entry = readonly [name: string, letter: string, state: 'on' | 'off' | 'any'];

const COMMON: readonly Entry[] = [
  ['ignoreeof', 'I', 'off'],
  ['notify', 'b', 'off'],
  ['vi', 'V', 'off'],
];
const ASH: readonly Entry[] = [...COMMON, ['interactive', 'i', 'off'], ['stdin', 's', 'any']];
const DASH: readonly Entry[] = [
  ...ASH,
  ['debug', '', 'any'],
  ['emacs', '', 'any'],
  ['nolog', '', 'any'],
  ['privileged', 'p', 'any'],
];
const BASH: readonly Entry[] = [
  ...COMMON,
  ['braceexpand', 'B', 'on'],
  ['emacs', '', 'any'],
  ['functrace', 'T', 'any'],
  ['hashall', 'h', 'any'],
  ['histexpand', 'H', 'off'],
  ['history', '', 'on'],
  ['interactive-comments', '', 'on'],
  ['keyword', 'k', 'off'],
  ['nolog', '', 'any'],
  ['onecmd', 't', 'off'],
  ['physical', 'P', 'off'],
  ['posix', '', 'off'],
  ['privileged', 'p', 'any'],
];

/** The first three work. The others only tune the terminal. */
const QUIET_SHOPT = /^(?:dotglob|extglob|nullglob|checkhash|checkwinsize|cmdhist|histappend|hostcomplete|progcomp)$/;
const ENABLED_SHOPT =
  /^(?:expand_aliases|extquote|globasciiranges|globskipdots|interactive_comments|promptvars|sourcepath)$/;

/** Undefined if the option works, or if the real shell lacks it too. */
export function fixedState({ dialect, isDash }: Shell, option: Bytes, isLetter: boolean): Entry[2] | undefined {
  const entries = dialect === 'bash' ? BASH : isDash ? DASH : ASH;
  return entries.find(([name, letter]) => option === (isLetter ? letter : name))?.[2];
}

export function isIgnoredShopt(name: Bytes, isOn: boolean): boolean {
  return !QUIET_SHOPT.test(name) && isOn !== ENABLED_SHOPT.test(name);
}
