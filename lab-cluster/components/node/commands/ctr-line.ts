// Reads the command line of ctr.

export interface CtrLine {
  readonly operands: readonly string[];
  /** By their long names. A switch has an empty value. */
  readonly flags: ReadonlyMap<string, string>;
}

const LONG_NAMES = new Map(
  Object.entries({ d: 'detach', h: 'help', k: 'skip-verify', n: 'namespace', q: 'quiet', s: 'signal', t: 'tty', u: 'user' }),
);
const SWITCHES = `all all-platforms debug detach digests help keep-snapshot local net-host no-unpack null-io plain-http privileged quiet
  read-only rm skip-verify tty`.split(/\s+/);
const WITH_VALUE = `address base-name cpus cwd env hosts-dir label memory-limit mount namespace platform runtime signal snapshotter timeout
  user`.split(/\s+/);

/** A string is the mistake. */
export function readCtrLine(words: readonly string[]): CtrLine | string {
  const rest = [...words];
  const operands: string[] = [];
  const flags = new Map<string, string>();
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    // The container's own command follows `run IMAGE ID`.
    const [, written, given] = operands[0] === 'run' && operands.length > 3 ? [] : (/^--?(\w[^=]*)(?:=(.*))?$/s.exec(word) ?? []);
    if (written === undefined) {
      if (word !== '--' || operands.length > 3) operands.push(word);
      continue;
    }
    const name = written === 'a' ? (operands.length === 0 ? 'address' : 'all') : (LONG_NAMES.get(written) ?? written);
    const hasValue = WITH_VALUE.includes(name);
    if (!hasValue && !SWITCHES.includes(name)) return `flag provided but not defined: -${written}, or one that kubelab does not simulate`;
    const value = hasValue ? (given ?? rest.shift()) : '';
    if (value === undefined) return `flag needs an argument: -${written}`;
    if (hasValue || given !== 'false') flags.set(name, value);
  }
  return { operands, flags };
}

/** The given flags that have no effect on a command such as `images pull`. */
export function ignoredFlags(command: string, { flags }: CtrLine): readonly string[] {
  const isList = / (?:ls|list)$/.test(command);
  const hasEffect = (name: string, value: string): boolean => {
    if (name === 'namespace') return value === 'default' || (value === 'k8s.io' && (isList || command === 'images import'));
    if (name === 'signal') return /^(?:9|(?:SIG)?KILL)$/i.test(value);
    return name === 'help' || (command === 'run' ? name === 'detach' || name === 'rm' : isList && name === 'quiet');
  };
  return [...flags].flatMap(([name, value]) => (hasEffect(name, value) ? [] : `--${name}`));
}
