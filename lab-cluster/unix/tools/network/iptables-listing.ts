// Turns the lines of `iptables-save` into the columns of `iptables -L`. Simplified: addresses and ports are always
// numbers, and the counters are 0.
import type { Bytes } from '../../program.ts';

export interface ListOrder {
  readonly table: Bytes;
  readonly chain: Bytes | undefined;
  /** The letters of the options. `#` stands for `--line-numbers`. */
  readonly flags: ReadonlySet<string>;
}

const LONG_OPTIONS: Readonly<Record<Bytes, Bytes>> = {
  '--list': '-L',
  '--list-rules': '-S',
  '--numeric': '-n',
  '--verbose': '-v',
  '--exact': '-x',
  '--wait': '-w',
  '--table': '-t',
  '--line-numbers': '-#',
};

/** Undefined if the arguments ask for something else than a list. */
export function listOrder(words: readonly Bytes[]): ListOrder | undefined {
  const flags = new Set<string>();
  let table = 'filter';
  let chain: Bytes | undefined;
  for (let at = 0; at < words.length; at++) {
    const word = (words[at] ?? '').replace(/^--[a-z-]+=?/, (long) => LONG_OPTIONS[long.replace('=', '')] ?? long);
    const [, letters, own] = /^-([LSnvxw#]*)(?:t(.*))?$/.exec(word) ?? [];
    if (letters === undefined && word.startsWith('-')) return undefined;
    if (letters === undefined) chain ??= word;
    for (const letter of letters ?? '') flags.add(letter);
    if (own !== undefined) table = own === '' ? (words[++at] ?? '') : own;
  }
  return flags.has('L') || flags.has('S') ? { table, chain, flags } : undefined;
}

/** `lines`: those of one table. */
export function chainListing(lines: readonly Bytes[], { chain, flags }: ListOrder): readonly Bytes[] {
  const rules = lines.filter((line) => line.startsWith('-A ')).map(ruleOf);
  const row = (
    number: Bytes,
    counters: Bytes,
    { target, protocol, source, destination, rest }: Columns,
    ports: Bytes,
  ): Bytes =>
    (flags.has('#') ? `${number.padEnd(4)} ` : '') +
    (flags.has('v') ? counters : '') +
    `${target.padEnd(10)} ${protocol.padEnd(4)} ${number === 'num' ? 'opt' : '-- '}${flags.has('v') ? ports : ''}` +
    `${signed(source).padEnd(21)}${signed(destination).padEnd(21)}${rest}`;
  const heading = row(
    'num',
    ' pkts bytes ',
    { target: 'target', protocol: 'prot', source: 'source', destination: 'destination', rest: '' },
    ' in     out    ',
  );
  const anywhere = (address: Bytes): Bytes => address || (flags.has('n') ? '0.0.0.0/0' : 'anywhere');
  const listings = lines.flatMap((line) => {
    const [, name, policy] = /^:(\S+) (\S+)/.exec(line) ?? [];
    if (name === undefined || (chain !== undefined && chain !== name)) return [];
    const references = rules.filter(({ target }) => target === name).length;
    const state =
      policy === '-' ? `${references} references` : `policy ${policy}${flags.has('v') ? ' 0 packets, 0 bytes' : ''}`;
    const own = rules.filter((rule) => rule.chain === name);
    const rows = own.map((rule, index) =>
      row(
        String(index + 1),
        '    0     0 ',
        { ...rule, source: anywhere(rule.source), destination: anywhere(rule.destination) },
        ' *      *      ',
      ),
    );
    return ['', `Chain ${name} (${state})`, heading, ...rows];
  });
  return listings.slice(1);
}

/** A `!` takes the place of the space before an address. */
function signed(address: Bytes): Bytes {
  return address.startsWith('!') ? address : ` ${address}`;
}

interface Columns {
  readonly target: Bytes;
  readonly protocol: Bytes;
  readonly source: Bytes;
  readonly destination: Bytes;
  /** The other matches and the options of the target, each after a space. */
  readonly rest: Bytes;
}

function ruleOf(line: Bytes): Columns & { readonly chain: Bytes } {
  const [, chain = '', ...words] = line.match(/"[^"]*"|\S+/g) ?? [];
  const columns = { chain, target: '', protocol: 'all', source: '', destination: '', rest: '' };
  let not = '';
  for (const [at, word] of words.entries()) {
    const value = words[at + 1] ?? '';
    if (word === '-s') columns.source = not + value.replace(/\/32$/, '');
    else if (word === '-d') columns.destination = not + value.replace(/\/32$/, '');
    else if (word === '-p') columns.protocol = value;
    else if (word === '-j' || word === '-g') columns.target = value;
    else if (word.startsWith('--')) columns.rest += ` ${optionText(word, words.slice(at + 1), not)}`;
    else if (word === '-m' && value === columns.protocol) columns.rest += ` ${value}`;
    not = word === '!' ? '!' : '';
  }
  return columns;
}

function optionText(option: Bytes, [value = '', second = '']: readonly Bytes[], not: Bytes): Bytes {
  switch (option) {
    case '--comment':
      return `/* ${value.replaceAll('"', '')} */`;
    case '--dport':
      return `${value.includes(':') ? 'dpts' : 'dpt'}:${not}${value}`;
    case '--to-destination':
      return `to:${value}`;
    case '--mode':
      return `statistic mode ${value}`;
    case '--mark':
      return `mark match ${not === '' ? '' : '! '}${value}`;
    case '--set-xmark':
      return value.endsWith('/0x0') ? `MARK xor ${value.split('/')[0]}` : `MARK or ${value.split('/')[0]}`;
    case '--src-type':
    case '--dst-type':
      return `ADDRTYPE match ${option.slice(2)} ${not}${value}`;
    case '--match-set':
      return `${not === '' ? '' : '! '}match-set ${value} ${second}`;
    default:
      return `${not === '' ? '' : '! '}${option.slice(2)}${/^[^-!]/.test(value) ? ` ${value}` : ''}`;
  }
}
