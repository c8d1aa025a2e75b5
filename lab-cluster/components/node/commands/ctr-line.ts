// Reads the command line of ctr.
import { scanFlags, type ValueKind } from '../../../base/text/flags.ts';

export interface CtrLine {
  readonly operands: readonly string[];
  /** By their long names. */
  readonly flags: ReadonlyMap<string, string>;
}

const LONG_NAMES = new Map(
  Object.entries({
    d: 'detach',
    h: 'help',
    k: 'skip-verify',
    n: 'namespace',
    q: 'quiet',
    s: 'signal',
    t: 'tty',
    u: 'user',
  }),
);
const SWITCHES =
  `all all-platforms debug detach digests help keep-snapshot local net-host no-unpack null-io plain-http privileged quiet
  read-only rm skip-verify tty`.split(/\s+/);
const WITH_VALUE =
  `address base-name cpus cwd env hosts-dir label memory-limit mount namespace platform runtime signal snapshotter timeout
  user`.split(/\s+/);

/** A string is the mistake. */
export function readCtrLine(words: readonly string[]): CtrLine | string {
  const operands: string[] = [];
  const flags = new Map<string, string>();
  const find = (written: string): string | undefined => {
    const bare = written.replace(/^-+/, '');
    const name = bare === 'a' ? (operands.length === 0 ? 'address' : 'all') : (LONG_NAMES.get(bare) ?? bare);
    return [...SWITCHES, ...WITH_VALUE].find((each) => each === name);
  };
  const valueKind = (name: string): ValueKind => (WITH_VALUE.includes(name) ? 'required' : 'none');
  let rest = words;
  // Each round reads up to the next operand. The container's own command follows `run IMAGE ID`.
  while (rest.length > 0 && !(operands[0] === 'run' && operands.length > 3)) {
    const later: string[] = [];
    for (const token of scanFlags(rest.slice(rest[0] === '--' ? 1 : 0), {
      style: 'go',
      find,
      valueKind,
      stopsAtOperand: true,
    })) {
      if (token.type === 'unknown') return `flag provided but not defined: ${token.written}`;
      if (token.type === 'missing-value') return `flag needs an argument: ${token.written}`;
      if (token.type === 'operand') later.push(token.word);
      else if (token.type === 'flag' && token.value !== 'false') flags.set(token.flag, token.value ?? '');
    }
    operands.push(...later.slice(0, 1));
    rest = later.slice(1);
  }
  return { operands: [...operands, ...rest], flags };
}

/** The given flags that have no effect on a command such as `images pull`. */
export function ignoredFlags(command: string, { flags }: CtrLine): readonly string[] {
  const isList = / (?:ls|list)$/.test(command);
  const hasEffect = (name: string, value: string): boolean => {
    if (name === 'namespace')
      return value === 'default' || (value === 'k8s.io' && (isList || command === 'images import'));
    if (name === 'signal') return /^(?:9|(?:SIG)?KILL)$/i.test(value);
    return name === 'help' || (command === 'run' ? name === 'detach' || name === 'rm' : isList && name === 'quiet');
  };
  return [...flags].flatMap(([name, value]) => (hasEffect(name, value) ? [] : `--${name}`));
}
