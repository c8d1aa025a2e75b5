// Finds the commands that a pod's command line names, for images whose programs are unknown.
import { isShell } from './entry-point.ts';

/** A command stands at the beginning, or after another one. Keywords and variables may stand before it. */
const COMMAND = /(?:^|[;&|({`\n])\s*(?:(?:do|then|else|exec|if|while|until|!)\s+)*(?:\w+=\S*\s+)*([./\w][\w./+-]*)/g;
const NOT_COMMANDS = /^(?:if|then|else|elif|fi|for|while|until|do|done|case|esac|in|exec|\d+|\.+|function)$/;
const MAX_CHARACTERS = 100_000;
const MAX_COMMANDS = 100;
const COMMON = 'apk apt-get chmod chown curl echo mkdir npm pip python python3 touch useradd adduser wget yarn'.split(
  ' ',
);

/** Whether the name is a common command with swapped or doubled letters. */
export function isMisspelt(name: string): boolean {
  const letters = (word: string): string => [...new Set(word)].sort().join('');
  return !COMMON.includes(name) && COMMON.some((common) => letters(common) === letters(name));
}

/** The programs with which a start script ends: those after `exec`, and that of its last line. */
export function finalCommands(script: string): readonly string[] {
  const lines = script.slice(0, MAX_CHARACTERS).replaceAll('\\\n', ' ').trimEnd().split('\n');
  const final = lines.filter((line, at) => /^\s*exec\s/.test(line) || at === lines.length - 1);
  return namedCommands(['sh', `${final.join('\n')}\n`]);
}

export function namedCommands(words: readonly string[]): readonly string[] {
  const shell = words.findIndex(isShell);
  const script = shell < 0 ? '' : (words.slice(shell).find((word) => /\s/.test(word)) ?? '');
  const inScript = [...script.slice(0, MAX_CHARACTERS).matchAll(COMMAND)].map(([, name = '']) => name);
  const first = words.find((word) => !/^-|=/.test(word) && !isShell(word));
  const names = [...(first === undefined || /\s/.test(first) ? [] : [first]), ...inScript];
  return [...new Set(names)].filter((name) => !NOT_COMMANDS.test(name)).slice(0, MAX_COMMANDS);
}
