// The output formats of etcdctl and etcdutl: tables, Go's JSON, fields, sizes and log lines.
import { base64Of } from '../../../base/text/base64.ts';
import { toByteArray } from '../../../base/text/byte-text.ts';
import type { Process } from '../../../unix/program.ts';
import type { Bytes, Message, MessageName } from '../messages.ts';
import { fieldsOf, isDefault, isMessageName } from '../wire.ts';
import { type CommandLine, EXIT, Failure } from './command-line.ts';

const FORMATS = ['simple', 'json', 'table', 'fields'] as const;

export interface Table {
  readonly titles: readonly string[];
  readonly rows: readonly (readonly (string | number | boolean)[])[];
}

/** What a command prints in each format that it has. Without `simple`, it prints the rows of the table. */
export interface Output {
  readonly simple?: Bytes;
  readonly json?: () => Bytes;
  readonly fields?: () => Bytes;
  readonly table?: Table;
}

export function formatOf(line: CommandLine): (typeof FORMATS)[number] {
  const format = FORMATS.find((name) => name === (line.text('write-out') ?? 'simple'));
  if (format === undefined) throw new Failure('unsupported output format', EXIT.badFeature);
  return format;
}

export function outputText(line: CommandLine, { simple, json, fields, table }: Output): Bytes {
  const format = formatOf(line);
  if (format === 'simple') return simple ?? table?.rows.map((row) => `${row.join(', ')}\n`).join('') ?? '';
  if (format === 'json' && json !== undefined) return `${json()}\n`;
  if (format === 'fields' && fields !== undefined) return fields();
  if (format === 'table' && table !== undefined) return tableText(table);
  throw new Failure(`${format} not supported as output format`, EXIT.badFeature);
}

function tableText({ titles, rows }: Table): string {
  const widths = titles.map((title, at) => Math.max(title.length, ...rows.map((row) => String(row[at]).length)));
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`;
  const centred = titles.map((title, at) =>
    title
      .toUpperCase()
      .padStart((title.length + (widths[at] ?? 0)) >> 1)
      .padEnd(widths[at] ?? 0),
  );
  const lineOf = (cells: Table['rows'][number]): string =>
    `| ${cells.map((cell, at) => String(cell).padStart(widths[at] ?? 0)).join(' | ')} |\n`;
  return rule + lineOf(centred) + rule + rows.map(lineOf).join('') + rule;
}

/** As Go encodes the message: bytes in Base64, and ids as numbers of any length. */
export function jsonOf<Name extends MessageName>(name: Name, message: Message<Name> = {}): Bytes {
  const members = fieldsOf(name).flatMap(({ name: field, type, isList }) => {
    const value = (message as Readonly<Record<string, unknown>>)[field];
    if (isDefault(value)) return [];
    const text = isList
      ? `[${(value as readonly unknown[]).map((item) => jsonValue(type, item)).join(',')}]`
      : jsonValue(type, value);
    return [
      name === 'ResponseOp'
        ? `"Response":{"response_${field === 'delete' ? 'delete_range' : field}":${text}}`
        : `"${field}":${text}`,
    ];
  });
  return `{${members.join(',')}}`;
}

export function jsonValue(type: string, value: unknown): Bytes {
  if (isMessageName(type)) return jsonOf(type, value as Message<MessageName>);
  if (type === 'bytes') return `"${base64Of(toByteArray(value as Bytes))}"`;
  return type === 'string' ? JSON.stringify(value) : String(value);
}

export function fieldLines(values: Readonly<Record<string, string | number | boolean | undefined>>): Bytes {
  return Object.entries(values)
    .map(([name, value = 0]) => `"${name}" : ${value}\n`)
    .join('');
}

export function headerFields(header: Message<'Header'> = {}): Bytes {
  return fieldLines({
    ClusterID: header.cluster_id,
    MemberID: header.member_id,
    Revision: header.revision,
    RaftTerm: header.raft_term,
  });
}

/** Models go-humanize: `2.1 GB`, `348 kB`. */
export function sizeText(bytes = 0): string {
  if (bytes < 10) return `${bytes} B`;
  const power = Math.min(4, Math.floor((String(bytes).length - 1) / 3));
  const value = Math.round((bytes / 1000 ** power) * 10) / 10;
  // Go rounds a half to the even number.
  const whole = value % 2 === 0.5 ? Math.floor(value) : Math.round(value);
  return `${value < 10 ? value.toFixed(1) : whole} ${['B', 'kB', 'MB', 'GB', 'TB'][power]}`;
}

/** Both programs log to standard error. */
export function logLine({ system: { clock } }: Process, level: 'info' | 'warn', msg: string, fields: object): Bytes {
  const ts = new Date(Math.floor(clock.calendar.dateUs(clock.nowUs) / 1000)).toISOString();
  return `${JSON.stringify({ level, ts, msg, ...fields })}\n`;
}
