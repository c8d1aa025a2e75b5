// The program vi: reads its arguments, and runs the editor on the terminal of its process.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../bytes.ts';
import { contentFile } from '../../files/open-regular-file.ts';
import type { Process } from '../../program.ts';
import { readAll } from '../../read-all.ts';
import { InputEnded } from '../editor-host.ts';
import { TerminalHost } from '../terminal-host.ts';
import { runSession, type ViStart } from './session.ts';
import { limitText } from '../../unsimulated.ts';

const VERSION = 'VIM - Vi IMproved 9.0, as kubelab simulates it';
const USAGE = `${VERSION}

Usage: vim [options] [file ...]
   -            take the text from standard input
   +N, +, +/RE  begin in line N, in the last line, or at a match
   -c COMMAND   run an ex command first
   -R           refuse to write without !
   -u FILE      take the settings from FILE instead of ~/.vimrc, or NONE
`;
/** The real editor writes this file, too. Here it only shows that the user has seen how to leave. */
const STATE_FILE = '.viminfo';

export function* runVi(process: Process): Task<number> {
  const start = readArguments(process.argv.slice(1).map(toText));
  if ('answer' in start) {
    yield* start.exitCode === 0 ? process.print(start.answer) : process.complain(toBytes(start.answer));
    return start.exitCode;
  }
  const stdin = process.descriptors.get(0) ?? contentFile('');
  const content = start.readsInput ? yield* readAll(process, stdin) : undefined;
  const stderr = process.descriptors.get(2);
  const keys = start.readsInput && stderr?.isTerminal === true ? stderr : stdin;
  // Simplified: busybox's vi is this editor without settings, so it can do more than the real one.
  const isBusybox = process.toolkit === 'busybox' && process.argv[0]?.endsWith('vim') !== true;
  if (!isBusybox && process.descriptors.get(1)?.isTerminal !== true)
    yield* process.complain('Vim: Warning: Output is not to a terminal\n');
  if (!isBusybox && !keys.isTerminal) yield* process.complain('Vim: Warning: Input is not from a terminal\n');
  const host = new TerminalHost(process, keys);
  const stateFile = toBytes(`${host.home}/${STATE_FILE}`);
  const saysHowToLeave = keys.isTerminal && !process.files.facts(stateFile).ok;
  try {
    const exitCode = yield* runSession(host, {
      ...start,
      content,
      saysHowToLeave,
      ...(isBusybox && { settings: 'NONE' }),
    });
    if (saysHowToLeave) process.files.writeFile(stateFile, '');
    host.close();
    return exitCode;
  } catch (error) {
    if (!(error instanceof InputEnded)) throw error;
    host.close();
    yield* process.complain(
      isBusybox ? "vi: can't read user input\n" : 'Vim: Error reading input, exiting...\nVim: Finished.\n',
    );
    return 1;
  }
}

function readArguments(
  words: string[],
): (ViStart & { readonly readsInput: boolean }) | { readonly answer: string; readonly exitCode: number } {
  const start = {
    names: [] as string[],
    commands: [] as string[],
    settings: undefined as string | undefined,
    readsInput: false,
  };
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === '--version') return { answer: `${VERSION}\n`, exitCode: 0 };
    if (word === '--help' || word === '-h') return { answer: USAGE, exitCode: 0 };
    if (word === '--') start.names.push(...words.splice(0));
    else if (word === '-') start.readsInput = true;
    else if (word === '-R') start.commands.unshift('set readonly');
    else if (word === '--clean') start.settings = 'DEFAULTS';
    else if (word === '-c' || word === '-u') {
      const value = words.shift();
      if (value === undefined) return { answer: `${VERSION}\nArgument missing after: "${word}"\n`, exitCode: 1 };
      if (word === '-c') start.commands.push(value);
      else start.settings = value;
    } else if (word.startsWith('+'))
      start.commands.push(word.startsWith('+/') ? `$;${word.slice(1)}` : word.slice(1) || '$');
    else if (!word.startsWith('-')) start.names.push(word);
    else if (word !== '-n' && word !== '-N')
      return { answer: `vim: ${limitText(`the option ${word}\n`)}`, exitCode: 1 };
  }
  return start;
}
