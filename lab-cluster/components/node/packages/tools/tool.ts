// What the package tools of a node share: their options, and how they print and fail.
import type { Task } from '../../../../base/sim/sim.ts';
import { scanFlags } from '../../../../base/text/flags.ts';
import type { Bytes, Process } from '../../../../unix/program.ts';
import { limitText, optionLimit } from '../../../../unix/unsimulated.ts';
import type { CommandHost } from '../../commands/command.ts';
import type { Database } from './database.ts';

export interface PackageCall extends CommandHost {
  readonly process: Process;
  readonly database: Database;
  /** The long names of the given options. */
  readonly options: ReadonlySet<string>;
  /** Those after the action. */
  readonly operands: readonly Bytes[];
}

export type Action = (call: PackageCall) => Task<number>;

export const READING = [
  'Reading package lists... Done',
  'Building dependency tree... Done',
  'Reading state information... Done',
];

const SHORT: Readonly<Record<string, string>> = {
  ...{
    a: 'all-versions',
    d: 'download-only',
    f: 'fix-broken',
    o: 'option',
    q: 'quiet',
    s: 'simulate',
    V: 'verbose-versions',
    y: 'yes',
  },
};
const ALIASES: Readonly<Record<string, string>> = {
  'assume-yes': 'yes',
  'dry-run': 'simulate',
  upgradeable: 'upgradable',
};
const LONG = [
  ...Object.values(SHORT),
  ...[
    'allow-change-held-packages',
    'allow-downgrades',
    'allow-unauthenticated',
    'auto-remove',
    'fix-missing',
    'installed',
  ],
  ...['no-install-recommends', 'only-upgrade', 'purge', 'reinstall', 'upgradable'],
];

const NOT_SIMULATED =
  `-c -m -t -u -v --allow-insecure-repositories --allow-releaseinfo-change --allow-remove-essential --assume-no --force-yes
--ignore-hold --ignore-missing --install-recommends --install-suggests --manual-installed --names-only --no-download --no-install-suggests
--no-remove --no-upgrade --print-uris --show-progress --target-release --version --with-new-pkgs`.split(/\s/);

/** Returns apt's error for an unknown option. */
export function readAptLine(words: readonly Bytes[]): Pick<PackageCall, 'options' | 'operands'> | Bytes {
  const find = (written: string): string | undefined => {
    const isLong = written.length > 2;
    const name = written.slice(isLong ? 2 : 1);
    const long = isLong ? (Object.hasOwn(ALIASES, name) ? ALIASES[name] : name) : SHORT[name];
    return LONG.find((each) => each === long);
  };
  const options = new Set<string>();
  const operands: Bytes[] = [];
  for (const token of scanFlags(words, {
    style: 'getopt',
    find,
    valueKind: (name) => (name === 'option' ? 'required' : 'none'),
  })) {
    if (token.type === 'flag') options.add(token.flag);
    else if (token.type === 'operand') operands.push(token.word);
    else if (token.type !== 'dashes') {
      if (NOT_SIMULATED.includes(token.written)) return `E: ${limitText(optionLimit(token.written))}`;
      const written = token.written.length > 2 ? token.word : `'${token.written.slice(1)}' [from ${token.word}]`;
      return `E: Command line option ${written} is not understood in combination with the other options`;
    }
  }
  return { options, operands };
}

export function* say({ process }: Pick<PackageCall, 'process'>, ...lines: readonly Bytes[]): Task<number> {
  yield* process.print(lines.map((line) => `${line}\n`).join(''));
  return 0;
}

export function* refuse(
  { process }: Pick<PackageCall, 'process'>,
  lines: readonly Bytes[],
  exitCode = 100,
): Task<number> {
  yield* process.complain(lines.map((line) => `${line}\n`).join(''));
  return exitCode;
}
