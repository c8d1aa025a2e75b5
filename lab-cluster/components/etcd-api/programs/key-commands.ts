// The commands of etcdctl that read and write keys: get, put, del, txn and compaction.
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { readAll } from '../../../unix/read-all.ts';
import { type Bytes, COMPARE_RESULTS, type Message, SORT_ORDERS, SORT_TARGETS } from '../messages.ts';
import { type Command, hexIdOf, type Invocation, operandOf } from './command.ts';
import { badArguments, CommandLine, EXIT, Failure } from './command-line.ts';
import { fieldLines, formatOf, headerFields, jsonOf } from './formats.ts';

const GET_FLAGS = [
  ...[
    'consistency=',
    'order=',
    'sort-by=',
    'limit=',
    'prefix',
    'from-key',
    'rev=',
    'keys-only',
    'count-only',
    'print-value-only',
  ],
  ...['min-create-rev=', 'max-create-rev=', 'min-mod-rev=', 'max-mod-rev='],
];
const PUT_FLAGS = ['lease=', 'prev-kv', 'ignore-value', 'ignore-lease'];
const DEL_FLAGS = ['prefix', 'prev-kv', 'from-key', 'range'];
const PUT_USAGE = 'put command needs 1 argument and input from stdin or 2 arguments';

export const keyCommands: readonly Command[] = [
  {
    name: 'get',
    operands: '[options] <key> [range_end]',
    summary: 'Reads a key or a range of keys',
    flags: GET_FLAGS,
    *run({ line, etcd, show }) {
      if (line.has('count-only') && formatOf(line) !== 'fields')
        throw badArguments('--count-only is only for `--write-out=fields`');
      const range = yield* etcd.call('Range', rangeRequest(line));
      const fields = (): Bytes =>
        headerFields(range.header) +
        (range.kvs ?? []).map(keyFields).join('') +
        fieldLines({ More: range.more ?? false, Count: range.count });
      yield* show({ simple: responseText(line, { range }), json: () => jsonOf('RangeResponse', range), fields });
    },
  },
  {
    name: 'put',
    operands: '[options] <key> [value]',
    summary: 'Writes a key. Without a value, it reads standard input',
    flags: PUT_FLAGS,
    *run({ process, line, etcd, show }) {
      const input = process.descriptors.get(0);
      const isPiped = line.all.length === 1 && !line.has('ignore-value') && input !== undefined;
      const put = yield* etcd.call('Put', putRequest(line, isPiped ? yield* readAll(process, input) : ''));
      yield* show({
        simple: responseText(line, { put }),
        json: () => jsonOf('PutResponse', put),
        fields: () => headerFields(put.header),
      });
    },
  },
  {
    name: 'del',
    operands: '[options] <key> [range_end]',
    summary: 'Deletes a key or a range of keys',
    flags: DEL_FLAGS,
    *run({ line, etcd, show }) {
      const deleted = yield* etcd.call('DeleteRange', deleteRequest(line));
      const fields = (): Bytes => headerFields(deleted.header) + fieldLines({ Deleted: deleted.deleted });
      yield* show({
        simple: responseText(line, { delete: deleted }),
        json: () => jsonOf('DeleteResponse', deleted),
        fields,
      });
    },
  },
  {
    name: 'txn',
    summary: 'Reads conditions and two lists of requests, and runs one list at once',
    flags: ['interactive,i'],
    run: runTxn,
  },
  {
    name: 'compaction',
    operands: '<revision>',
    summary: 'Removes the history before a revision',
    flags: ['physical'],
    *run({ process, line, etcd }) {
      const text = operandOf(line, 'compaction command needs 1 argument');
      if (!/^\d{1,18}$/.test(text)) throw new Failure(`strconv.ParseInt: parsing ${goQuote(text)}: invalid syntax`);
      yield* etcd.call('Compact', { revision: Number(text) });
      yield* process.print(`compacted revision ${text}\n`);
    },
  },
];

/** The end of the range of all keys that begin with these bytes. */
export function prefixRange(prefix: Bytes): { readonly key: Bytes; readonly range_end: Bytes } {
  const start = prefix.replace(/\xff+$/, '');
  const end = start === '' ? '\0' : start.slice(0, -1) + String.fromCharCode(start.charCodeAt(start.length - 1) + 1);
  return { key: prefix === '' ? '\0' : prefix, range_end: end };
}

function keysOf(line: CommandLine, command: string): Pick<Message<'RangeRequest'>, 'key' | 'range_end'> {
  const [key, end] = line.all;
  const [isPrefix, isFromKey] = [line.has('prefix'), line.has('from-key')];
  if (key === undefined)
    throw badArguments(`${command} command needs one argument as key and an optional argument as range_end`);
  if (isPrefix && isFromKey)
    throw badArguments('`--prefix` and `--from-key` cannot be set at the same time, choose one');
  if (end !== undefined && (isPrefix || isFromKey))
    throw badArguments('too many arguments, only accept one argument when `--prefix` or `--from-key` is set');
  return isPrefix
    ? prefixRange(key)
    : isFromKey
      ? { key: key === '' ? '\0' : key, range_end: '\0' }
      : { key, range_end: end };
}

function rangeRequest(line: CommandLine): Message<'RangeRequest'> {
  const choice = (flag: string, what: string, names: readonly string[]): number => {
    const text = line.text(flag) ?? '';
    if (text !== '' && !names.includes(text.toUpperCase()))
      throw new Failure(`bad sort ${what} ${text}`, EXIT.badFeature);
    return Math.max(0, names.indexOf(text.toUpperCase()));
  };
  return {
    ...keysOf(line, 'get'),
    limit: line.number('limit'),
    revision: line.number('rev'),
    sort_order: choice('order', 'order', SORT_ORDERS),
    sort_target: choice('sort-by', 'target', SORT_TARGETS),
    serializable: isSerializable(line),
    keys_only: line.has('keys-only'),
    count_only: line.has('count-only'),
    min_mod_revision: line.number('min-mod-rev'),
    max_mod_revision: line.number('max-mod-rev'),
    min_create_revision: line.number('min-create-rev'),
    max_create_revision: line.number('max-create-rev'),
  };
}

export function isSerializable(line: CommandLine): boolean {
  const consistency = line.text('consistency') ?? 'l';
  if (consistency !== 'l' && consistency !== 's')
    throw new Failure(`unknown consistency flag ${goQuote(consistency)}`, EXIT.badFeature);
  return consistency === 's';
}

function putRequest(line: CommandLine, piped: Bytes): Message<'PutRequest'> {
  const [key, value] = line.all;
  const keepsValue = line.has('ignore-value');
  if (keepsValue && value !== undefined)
    throw badArguments("put command needs only 1 argument when 'ignore-value' is set");
  if (key === undefined || (value === undefined && piped === '' && !keepsValue)) throw badArguments(PUT_USAGE);
  const lease = hexIdOf(line.text('lease') ?? '0', 'lease');
  return {
    key,
    value: value ?? piped,
    lease,
    prev_kv: line.has('prev-kv'),
    ignore_value: keepsValue,
    ignore_lease: line.has('ignore-lease'),
  };
}

function deleteRequest(line: CommandLine): Message<'DeleteRequest'> {
  return { ...keysOf(line, 'del'), prev_kv: line.has('prev-kv') };
}

function* runTxn({ process, line, etcd, show }: Invocation): Task<void> {
  let input = '';
  /** The lines up to an empty one. */
  function* section(prompt: string): Task<readonly Bytes[]> {
    if (line.has('interactive')) yield* process.print(`${prompt}:\n`);
    const lines: Bytes[] = [];
    for (;;) {
      while (!input.includes('\n')) {
        const more = yield* process.read();
        if (more === '') throw new Failure('EOF', EXIT.invalidInput);
        input += more;
      }
      const text = input.slice(0, input.indexOf('\n')).trim();
      input = input.slice(input.indexOf('\n') + 1);
      if (text === '') return lines;
      lines.push(text);
    }
  }
  const compare = (yield* section('compares')).map(compareOf);
  const success = (yield* section('success requests (get, put, del)')).map(requestOf);
  const failure = (yield* section('failure requests (get, put, del)')).map(requestOf);
  const response = yield* etcd.call('Txn', { compare, success, failure });
  const parts = (response.responses ?? []).map((each) => `\n${responseText(line, each)}`);
  yield* show({
    simple: `${response.succeeded === true ? 'SUCCESS' : 'FAILURE'}\n${parts.join('')}`,
    json: () => jsonOf('TxnResponse', response),
  });
}

/** In the order of the targets' numbers. */
const TARGET_WORDS = [/^ver(sion)?$/, /^c(reate)?$/, /^m(od)?$/, /^val(ue)?$/, /^lease$/];

function compareOf(text: Bytes): Message<'Compare'> {
  const [, word = '', key = '', sign, quoted = ''] =
    /^(\w+)\(("(?:[^"\\]|\\.)*")\) +(\S+) +("(?:[^"\\]|\\.)*")$/.exec(text) ?? [];
  const target = TARGET_WORDS.findIndex((pattern) => pattern.test(word));
  const result = COMPARE_RESULTS.findIndex((each) => each === sign);
  if (target < 0 || result < 0) throw new Failure(`malformed comparison: ${text}`, EXIT.invalidInput);
  const value = unquoted(quoted);
  const condition = { key: unquoted(key), target, result };
  if (word.startsWith('val')) return { ...condition, value };
  if (word === 'lease') return { ...condition, lease: hexIdOf(value, 'lease') };
  if (!/^-?\d{1,18}$/.test(value)) throw new Failure(`invalid txn compare request: ${text}`, EXIT.invalidInput);
  return { ...condition, version: Number(value), create_revision: Number(value), mod_revision: Number(value) };
}

function requestOf(text: Bytes): Message<'RequestOp'> {
  const [command, ...words] = (text.match(/"(?:[^"\\]|\\.)*"|'[^']*'|\S+/g) ?? []).map(unquoted);
  if (command === 'get') return { range: rangeRequest(new CommandLine(words, GET_FLAGS)) };
  if (command === 'put') return { put: putRequest(new CommandLine(words, PUT_FLAGS), '') };
  if (command === 'del') return { delete: deleteRequest(new CommandLine(words, DEL_FLAGS)) };
  throw new Failure(`invalid txn request: ${text}`, EXIT.invalidInput);
}

function unquoted(word: Bytes): Bytes {
  if (/^'.*'$/.test(word)) return word.slice(1, -1);
  if (!/^".*"$/.test(word)) return word;
  return word
    .slice(1, -1)
    .replace(/\\(x[\da-f]{2}|.)/gi, (_, code: string) =>
      code.length > 1
        ? String.fromCharCode(Number.parseInt(code.slice(1), 16))
        : ({ n: '\n', t: '\t', r: '\r' }[code] ?? code),
    );
}

function responseText(line: CommandLine, { range, put, delete: deleted }: Message<'ResponseOp'>): Bytes {
  if (put !== undefined) return `OK\n${keysText(line, [put.prev_kv])}`;
  return deleted === undefined
    ? keysText(line, range?.kvs)
    : `${deleted.deleted ?? 0}\n${keysText(line, deleted.prev_kvs)}`;
}

/** A line with each key, and one with its value. */
export function keysText(line: CommandLine, versions: readonly (Message<'KeyValue'> | undefined)[] = []): Bytes {
  const shown = (bytes: Bytes = ''): Bytes =>
    `${line.has('hex') ? bytes.replace(/[^]/g, (byte) => `\\x${byte.charCodeAt(0).toString(16).padStart(2, '0')}`) : bytes}\n`;
  return versions
    .map((version) =>
      version === undefined ? '' : (line.has('print-value-only') ? '' : shown(version.key)) + shown(version.value),
    )
    .join('');
}

function keyFields({
  key,
  create_revision: CreateRevision,
  mod_revision: ModRevision,
  version,
  value,
  lease,
}: Message<'KeyValue'>): Bytes {
  const quoted = (bytes: Bytes = ''): Bytes => toBytes(goQuote(toText(bytes)));
  return fieldLines({
    Key: quoted(key),
    CreateRevision,
    ModRevision,
    Version: version,
    Value: quoted(value),
    Lease: lease,
  });
}
