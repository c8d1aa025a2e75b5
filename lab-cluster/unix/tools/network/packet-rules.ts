// iptables-save, iptables, ipvsadm and nft: print the packet rules of the kernel. They change none.
import type { RuleFormat } from '../../network.ts';
import type { Bytes, Process } from '../../program.ts';
import { defineTool } from '../../tool.ts';
import { optionValue } from '../../servers/option-values.ts';
import { chainListing, listOrder } from './iptables-listing.ts';
import { recordLimit } from '../../unsimulated.ts';

function rules({ system }: Process, format: RuleFormat): Bytes {
  return system.network.rules?.(format) ?? '';
}

/** The part of one table: from `*nat` to `COMMIT`. */
function tableOf(text: Bytes, table: Bytes): Bytes {
  const start = text.indexOf(`*${table}\n`);
  const end = text.indexOf('COMMIT\n', start);
  return start < 0 ? '' : text.slice(start, end + 'COMMIT\n'.length);
}

export const iptablesSave = defineTool({
  names: ['iptables-save'],
  folder: '/usr/sbin',
  *run(process) {
    const table = optionValue(process.argv, 't', 'table');
    const text = rules(process, 'iptables');
    yield* process.print(table === undefined ? text : tableOf(text, table));
    return 0;
  },
});

export const iptables = defineTool({
  names: ['iptables'],
  folder: '/usr/sbin',
  *run(process) {
    const { argv } = process;
    const order = listOrder(argv.slice(1));
    if (order === undefined) {
      recordLimit(process, 'changes to rules', 'iptables: ');
      yield* process.complain('iptables: kubelab only lists rules, with -L or -S\n');
      return 2;
    }
    const { chain } = order;
    const lines = tableOf(rules(process, 'iptables'), order.table).split('\n');
    const shown = order.flags.has('L') ? chainListing(lines, order) : specifications(lines, chain);
    if (shown.length === 0 && chain !== undefined) {
      yield* process.complain('iptables: No chain/target/match by that name.\n');
      return 1;
    }
    yield* process.print(shown.map((line) => `${line}\n`).join(''));
    return 0;
  },
});

/** As `iptables -S` prints the lines of `iptables-save`. */
function specifications(lines: readonly Bytes[], chain: Bytes | undefined): readonly Bytes[] {
  return lines.flatMap((line) => {
    const [, name = '', policy = ''] = /^:(\S+) (\S+)/.exec(line) ?? [];
    if (name !== '')
      return chain === undefined || chain === name ? [policy === '-' ? `-N ${name}` : `-P ${name} ${policy}`] : [];
    return line.startsWith(chain === undefined ? '-A ' : `-A ${chain} `) ? [line] : [];
  });
}

export const ipvsadm = defineTool({
  names: ['ipvsadm'],
  folder: '/usr/sbin',
  *run(process) {
    const words = process.argv.slice(1);
    const at = words.findIndex((word) => /^-[Lln]*[tu]$/.test(word));
    const other = words.find(
      (word, index) => (at < 0 || index < at || index > at + 1) && !/^(?:-[Lln]+|--list|--numeric)$/.test(word),
    );
    if (other !== undefined) {
      recordLimit(process, other, 'ipvsadm: ');
      yield* process.complain(
        `ipvsadm: kubelab only lists virtual servers, with -Ln and -t or -u, and does not simulate ${other}\n`,
      );
      return 2;
    }
    const [version = '', head = '', ...servers] = rules(process, 'ipvs').split(/^(?=\S)/m);
    const wanted = `${words[at]?.endsWith('u') === true ? 'UDP' : 'TCP'}  ${words[at + 1]} `;
    const one = servers.find((server) => server.startsWith(wanted));
    if (at >= 0 && one === undefined) {
      yield* process.complain('No such service\n');
      return 1;
    }
    yield* process.print(at < 0 ? version + head + servers.join('') : head + one);
    return 0;
  },
});

export const nft = defineTool({
  names: ['nft'],
  folder: '/usr/sbin',
  *run(process) {
    const [verb, what = '', ...names] = process.argv
      .slice(1)
      .filter((word) => word !== '-n')
      .flatMap((word) => word.split(' '));
    if (verb !== 'list' || !/^(?:ruleset|tables?|chain|set|map)$/.test(what)) {
      recordLimit(process, { only: '`nft list`' });
      yield* process.complain('nft: kubelab knows only `nft list` with ruleset, tables, table, chain, set or map\n');
      return 1;
    }
    const text = nftPart(rules(process, 'nftables'), what, names[0] === 'ip' ? names.slice(1) : names);
    if (text === undefined) yield* process.complain('Error: No such file or directory\n');
    else yield* process.print(text);
    return text === undefined ? 1 : 0;
  },
});

/** Undefined if the rules have no such table, or the table no such part. */
function nftPart(ruleset: Bytes, what: Bytes, [table, name]: readonly Bytes[]): Bytes | undefined {
  if (what === 'ruleset') return ruleset;
  const [head = ''] = ruleset.split('\n', 1);
  if (what === 'tables') return head.replace(/ \{$/, '\n');
  if (head !== `table ip ${table} {`) return undefined;
  if (what === 'table') return ruleset;
  const start = ruleset.indexOf(`\t${what} ${name} {\n`);
  return start < 0 ? undefined : `${head}\n${ruleset.slice(start, ruleset.indexOf('\n\t}\n', start))}\n\t}\n}\n`;
}
