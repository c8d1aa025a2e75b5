// pg_isready never logs in, so its probe passes with any user and any database, even one whose variable was not
// replaced.
import { expandProbeCommand } from '../../../../api/core/pod/variables/variables.ts';
import type { Container } from '../../../../api/core/pod/spec/container.ts';
import { type FlagSyntax, scanFlags } from '../../../../base/text/flags.ts';
import { baseName, type CommandLine, scriptOf } from '../reading/command-lines.ts';
import { statementsOf } from '../reading/script.ts';

const LOGIN_OPTIONS = ['-U', '--username', '-d', '--dbname'];
const ADDRESS_OPTIONS = ['-h', '--host', '-p', '--port', '-t', '--timeout'];
const SWITCHES = ['-q', '--quiet'];

const SYNTAX: FlagSyntax<string> = {
  style: 'getopt',
  find: (written) => [...LOGIN_OPTIONS, ...ADDRESS_OPTIONS, ...SWITCHES].find((option) => option === written),
  valueKind: (option) => (SWITCHES.includes(option) ? 'none' : 'required'),
};

/** Whether only pg_isready gets the references of this probe, and still reaches the server. */
export function isWorkingPgIsReady(line: CommandLine, container: Container): boolean {
  const withReferences = line.statements?.filter(({ words, values }) =>
    [...words, ...values].some((word) => word.includes('$(')),
  );
  if (!withReferences?.length || !withReferences.every(({ words }) => isPgIsReady(words))) return false;
  const calls = commandsOf(line, container).filter(isPgIsReady);
  return calls.length > 0 && calls.every(reachesServer);
}

/**
 * The commands that the probe runs in the end. A shell takes a remaining `$(NAME)` for a command that doesn't exist and
 * prints nothing.
 */
function commandsOf(line: CommandLine, container: Container): readonly (readonly string[])[] {
  const script = scriptOf(line);
  const texts = (script === undefined ? line.words : [script]).map(({ text }) => text);
  const expanded = expandProbeCommand(texts, container);
  if (script === undefined) return [expanded];
  const statements = statementsOf(expanded.join('').replace(/\$\([A-Z_][A-Z\d_]*\)/g, '')) ?? [];
  return statements.map(({ words }) => words);
}

function isPgIsReady([program = '']: readonly string[]): boolean {
  return baseName(program) === 'pg_isready';
}

/** An empty host or port means the default. If a value has vanished, its option takes the next word instead. */
function reachesServer([, ...words]: readonly string[]): boolean {
  return [...scanFlags(words, SYNTAX)].every((token) => {
    if (token.type !== 'flag') return false;
    return !ADDRESS_OPTIONS.includes(token.flag) || !/^-|\$\(/.test(token.value ?? '');
  });
}
