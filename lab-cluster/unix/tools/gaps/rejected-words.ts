// Words the note after a program's error about an unknown option or subcommand. Real programs have hidden and newer
// ones, so our lists cannot prove a typing mistake.
import { scanFlags } from '../../../base/text/flags.ts';
import type { Bytes, Process } from '../../program.ts';
import { noteOnUnlisted } from '../../unsimulated.ts';
import { isOfBusybox } from '../../text/real-options.ts';

/**
 * kubectl adds its own notes, and kubelab has no real counterpart. The others print the errors of the user's programs.
 */
const WITHOUT_NOTES = /^(?:kubectl|kubelab|node|nodejs|python[\d.]*|ssh)$/;

const OPTION_ERRORS = [
  /^(?:unrecognized|invalid|unknown|illegal) option:? (?:-- )?['"]?([^\s'"]+)/i,
  /^(?:.*failed to parse kubelet flag: )?unknown (?:shorthand )?flag: '?([^\s'"]+)/,
  /^(?:flag provided but not defined: |unknown predicate `|unrecognized: )(-[^\s']+)/,
  /^option (\S+): is unknown/,
  /^Command line option '?([^\s']+).* is not understood/,
];
const COMMAND_ERROR =
  /^(?:(?:unknown|unrecognized) command(?: verb |: docker | `podman | ")|No help topic for ')([^"'`.\n]+)/i;
/** Only bash's: the builtins of ash and dash have few options, and their errors show that a script needs bash. */
const BUILTIN_ERROR = /^\S+: (?:line \d+: )?(?:([a-z]+): )?([-+].*): invalid option/;

/** Undefined for any other error, and for one that already names a limit of the simulation or suggests a command. */
export function noteOnRejection({ argv: [path = '', ...words], toolkit }: Process, error: Bytes): Bytes | undefined {
  const name = path.replace(/^.*\/|^-/, '');
  if (WITHOUT_NOTES.test(name) || /kubelab|not simulated|Did you mean this\?/.test(error)) return undefined;
  if (/^(?:a|ba|da)?sh$/.test(name)) {
    const [, builtin = name, option] = BUILTIN_ERROR.exec(error) ?? [];
    return option && noteOnUnlisted(builtin, option === '--' ? '--NAME' : option);
  }
  const prefix = [path, name, 'Error', 'error', 'ERROR', 'E'].find((each) => error.startsWith(`${each}: `));
  const message = prefix === undefined ? error : error.slice(prefix.length + 2);
  const rejected = rejectedIn(message.replace(/^(?:FATA|FAIL: )\[\d+\] /, ''), words);
  return rejected && noteOnUnlisted(toolkit === 'busybox' && isOfBusybox(name) ? `BusyBox ${name}` : name, rejected);
}

function rejectedIn(message: Bytes, words: readonly Bytes[]): Bytes | undefined {
  // ps does not name the option.
  if (/^(?:unknown gnu long|unsupported SysV) option/.test(message)) return longOrOddOptions(words);
  const option = OPTION_ERRORS.map((pattern) => pattern.exec(message)?.[1]).find((found) => found !== undefined);
  // A program without long options rejects their second dash.
  if (option === '-') return longOrOddOptions(words);
  if (option !== undefined) return option.startsWith('-') ? option : `-${option}`;
  return COMMAND_ERROR.exec(message)?.[1];
}

/** The options that are more than a dash and letters. */
function longOrOddOptions(words: readonly Bytes[]): Bytes {
  const tokens = [...scanFlags(words, { style: 'words', find: () => undefined, valueKind: () => 'none' })];
  return tokens
    .flatMap((token) => (token.type === 'unknown' && !/^-[a-z]+$/i.test(token.written) ? [token.written] : []))
    .join(' or ');
}
