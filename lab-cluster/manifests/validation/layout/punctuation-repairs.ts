// Proposes repairs inside one line: a missing space, colon, comma, quote or bracket, and text that is not YAML.
import { COMMENT_ADVICE, FOREIGN_COMMENT } from '../explain/type-sentences.ts';
import { code, faultAndRepair } from '../explain/words.ts';
import type { TextChange } from '../manifest-types.ts';
import { blockOf, hasDash, headOf, type Line, type Repair, runFrom, shifted, TEXT_START } from './lines.ts';

/** These mistakes can leave the YAML valid, with another meaning. */
export function separatorRepairs(lines: readonly Line[], line: Line): readonly Repair[] {
  if (line.isText) return [];
  const { content } = line;
  const start = line.start + line.column;
  if (!hasDash(line) && /^(?:-[^\s-]|[\u2013\u2014\u2022*] )/.test(content)) return dashRepairs(lines, line);
  const [head, key, separator = ''] =
    /^([A-Za-z][\w./-]*)( *:(?=\S)(?!\/\/)| *[=;\uff1a] *| +(?![ :])|$)/.exec(content) ?? [];
  if (head === undefined || key === undefined) return [];
  const isLast = head === content;
  const changes = [{ start: start + key.length, end: start + head.length, text: isLast ? ':' : ': ' }];
  const range = { start, end: start + head.trimEnd().length };
  if (/^:[-:;,.]$/.test(content.slice(key.length))) {
    const sentence = `Remove the ${code(content.at(-1))} after ${code(`${key}:`)}.`;
    return [
      {
        sentence,
        title: 'Remove the last character',
        range,
        changes: [{ start: range.end, end: range.end + 1, text: '' }],
        doubt: 0,
      },
    ];
  }
  const message = `A space is missing after \`${key}:\`.`;
  if (separator.endsWith(':'))
    return [
      {
        message,
        sentence: `Add a space after ${code(`${key}:`)}.`,
        title: `Insert a space after \`${key}:\``,
        range,
        changes,
        doubt: 0,
        isCertain: true,
      },
    ];
  const sign = separator.trim();
  const sentence =
    sign === ''
      ? `Add a colon after ${code(key)}.`
      : `Replace the ${code(sign)} after ${code(key)} with a colon${isLast ? '' : ' and a space'}.`;
  return [{ sentence, title: `Insert a colon after \`${key}\``, range, changes, doubt: 0.02 }];
}

function dashRepairs(lines: readonly Line[], line: Line): readonly Repair[] {
  const start = line.start + line.indent;
  const isTight = line.content.startsWith('-');
  const own = { start, end: start + 1, text: isTight ? '- ' : '-' };
  const name = code(`- ${(line.key ?? line.content).slice(1).trim()}`, 24);
  const words = isTight
    ? `Add a space after the dash: ${name}`
    : `Replace ${code(line.content[0])} with a plain dash, \`-\``;
  const flush = runFrom(
    lines,
    line,
    (next) => next.indent > line.indent || (next.indent === line.indent && !next.content.startsWith('-')),
  );
  const repairs = [[line], blockOf(lines, line), flush].map(([, ...rest]) => {
    const others = shifted(rest, line.indent + 2 - (rest[0]?.indent ?? 0));
    const sentence = `${words}${others.length > 0 ? ", and line up the item's other fields" : ''}.`;
    return { sentence, changes: [own, ...others] };
  });
  const items = runFrom(lines, line, (next) => next.indent === line.indent && /^-[^\s-]/.test(next.content));
  const changes = items.map((item) => insertion(item.start + item.indent + 1, ' '));
  const all =
    isTight && items.length > 1
      ? [{ sentence: `Add a space after each dash of this list, as in ${name}.`, changes }]
      : [];
  const copied = runFrom(
    lines,
    line,
    (next) => next.indent === line.indent && next.content.startsWith(`${line.content[0]} `),
  );
  if (!isTight && copied.length > 1)
    all.push({
      sentence: `${words}, in each item of this list.`,
      changes: copied.map((item) => ({
        start: item.start + item.indent,
        end: item.start + item.indent + 1,
        text: '-',
      })),
    });
  return [...all, ...repairs].map((repair) => ({
    ...repair,
    title: 'Correct the dash',
    range: headOf(line),
    doubt: 0,
  }));
}

/** `text` replaces the value. */
type AddRepair = (sentence: string, title: string, text: string, doubt?: number) => void;

function repairQuotesAndBrackets(value: string, next: Line | undefined, add: AddRepair): void {
  if (/[\u201c\u201d\u2018\u2019]/.test(value))
    add(
      'Replace the curly quotes with straight ones: `"`.',
      'Use straight quotes',
      value.replace(/[\u201c\u201d]/g, '"').replace(/[\u2018\u2019]/g, "'"),
      0,
    );
  if (FOREIGN_COMMENT.test(value))
    add(COMMENT_ADVICE, 'Start the comment with `#`', value.replace(FOREIGN_COMMENT, '#'), 0);
  const open = unclosed(value);
  if (open !== undefined && /["']/.test(open)) {
    const text = value.replace(/["']?( *[\]}]*,?)$/, (_, rest: string) =>
      /^["']/.test(value) && rest !== ',' ? rest + open : open + rest,
    );
    add(`A quote in this line is never closed. Add the closing ${code(open)}.`, 'Close the quote', text);
  } else if (open !== undefined)
    add(`Add the closing ${code(open)} at the end of this line.`, 'Close the bracket', value + open);
  if (/^["'[{].*[,;\]}"']$/.test(value))
    add(
      `Remove the ${code(value.at(-1))} at the end of this line.`,
      'Remove the last character',
      value.slice(0, -1),
      0.015,
    );
  if (/^\[.*["'] +["']/.test(value))
    add(
      'Put a comma between the items of this list.',
      'Insert the commas',
      value.replace(/("[^"]*"|'[^']*')( +(?=["']))?/g, (all, item: string, gap?: string) => (gap ? `${item}, ` : all)),
    );
  if (/^["'{]/.test(next?.content ?? '') && /["'\w\]}]$/.test(value))
    add('Add a comma at the end of this line.', 'Insert a comma', `${value},`, 0.02);
  if (/^".*",\s*".*"$/.test(value))
    add('Put these items in brackets, `[…]`, to make them a list.', 'Make it a list', `[${value}]`);
  if (/^[["].*\\/.test(value))
    add(
      'Write each backslash twice, `\\\\`. In double quotes, a single one starts an escape.',
      'Escape the backslashes',
      value.replace(/\\(["\\])?/g, (all, escaped?: string) => (escaped ? all : '\\\\')),
    );
  if (/^\[.*\*/.test(value))
    add('Put the star in quotes: `"*"`.', 'Put the star in quotes', value.replace(/(?<=[[,] *)\*[^,\] ]*/g, '"$&"'));
}

export function valueRepairs(lines: readonly Line[], line: Line): readonly Repair[] {
  const { value, key } = line;
  if (line.isText || TEXT_START.test(value)) return [];
  const end = line.start + line.column + line.content.length;
  const range = value === '' ? headOf(line) : { start: end - value.length, end };
  const repairs: Repair[] = [];
  const add: AddRepair = (sentence, title, text, doubt = 0.01) =>
    void repairs.push({
      sentence,
      title,
      range,
      changes: [{ start: end - value.length, end, text }],
      doubt,
      retypes: doubt > 0.02 ? key : undefined,
    });
  const next = lines[line.index + 1];
  const hasChildren = key !== undefined && next !== undefined && next.column > line.column;
  if (value === '') {
    if (hasChildren && !hasDash(next))
      add(`Add \`|\` after ${code(`${key}:`)}, so that the lines below are one text.`, 'Insert `|`', ' |', 0.3);
    return repairs;
  }
  repairQuotesAndBrackets(value, next, add);
  const reason = key !== undefined || hasDash(line) ? quoteReason(value) : undefined;
  if (reason !== undefined) {
    const inner = value.replace(/^(["'])(.*)\1$/, '$2');
    const quoted = inner.includes("'") ? JSON.stringify(inner) : `'${inner}'`;
    const style = !inner.includes('"') ? (inner.includes("'") ? 'double ' : '') : inner.includes("'") ? '' : 'single ';
    add(faultAndRepair(reason, `Put the whole value in ${style}quotes.`), 'Put the value in quotes', quoted, 0.025);
  }
  if (key === undefined) return repairs;
  if (/^[\w.-]+:$/.test(value))
    add('Remove the colon at the end of this line.', 'Remove the last character', value.slice(0, -1), 0.035);
  if (key === 'image' && /^\S+: +\S+$/.test(value))
    add('Remove the space between the image and its tag.', 'Remove the space', value.replace(/ +/, ''), 0);
  const below = `\n${' '.repeat(hasChildren ? next.column - (value.startsWith('- ') ? 2 : 0) : line.column + 2)}`;
  if (/^(?:- |[\w./-]+:(?: |$))/.test(value))
    add(`Move ${code(value, 24)} to its own line, indented under ${code(key)}.`, 'Break the line', below + value, 0.03);
  if (/^[|>]-? +\S/.test(value))
    add(
      `Start the text on a new, indented line after ${code(value[0])}.`,
      'Break the line',
      value.replace(/ +/, below),
    );
  const [, first, second] = /^(\S+) +([\w./-]+:(?: .*|$))/.exec(value) ?? [];
  if (second !== undefined && !/^-$|:$/.test(first ?? ''))
    add(
      `Move ${code(second, 24)} to its own line, lined up with ${code(key)}.`,
      'Break the line',
      `${first}\n${' '.repeat(line.column)}${second}`,
      0.97,
    );
  if (hasChildren && key !== 'kind' && key !== 'apiVersion')
    add(
      `Remove ${code(value, 24)}. ${code(key)} cannot have both a value and the lines below.`,
      'Remove the value',
      '',
      0.1,
    );
  return repairs;
}

/** For prose, a shell prompt, wrapped base64, dots that stand for omitted lines, and comments of other languages. */
export function strayRepairs(lines: readonly Line[], line: Line): readonly Repair[] {
  if (line.key !== undefined || hasDash(line) || line.isText) return [];
  const range = headOf(line);
  if (/^(?:--+|[-\u2013\u2014]*[\u2013\u2014]-*)$/.test(line.content)) {
    const changes = [{ start: line.start, end: line.end, text: '---' }];
    return [
      {
        sentence: 'Write exactly `---`, without indentation, to separate two manifests.',
        title: 'Change to `---`',
        range,
        changes,
        doubt: -Infinity,
      },
    ];
  }
  // `base64` and `openssl` wrap their output after 76 and 64 characters.
  const isBase64 = ({ content }: Line): boolean => /^[A-Za-z\d+/]+=*$/.test(content);
  if (isBase64(line) && /^[A-Za-z\d+/]{64,76}$/.test(lines[line.index - 1]?.value ?? '')) {
    const changes = runFrom(lines, line, isBase64).map(({ index, start, indent }) => ({
      start: lines[index - 1]?.end ?? start,
      end: start + indent,
      text: '',
    }));
    return [
      {
        sentence: 'Join this line to the one above. Write a base64 value on one line.',
        title: 'Join the lines',
        range,
        changes,
        doubt: -1,
      },
    ];
  }
  const sentence = 'Remove this line, or start it with `#` if it is a comment. It is not `key: value`.';
  return [
    {
      sentence,
      title: 'Turn the line into a comment',
      range,
      changes: [insertion(range.start, '# ')],
      doubt: 0.2,
      isLastResort: true,
    },
  ];
}

/** The quote or bracket that would close what the value leaves open. */
export function unclosed(value: string): string | undefined {
  if (!/^["'[{]/.test(value)) return undefined;
  const rest = value.replace(/"(?:[^"\\]|\\.)*"|'[^']*'/g, '');
  const lacks = (open: string, close: string): boolean => rest.split(open).length > rest.split(close).length;
  return /["']/.exec(rest)?.[0] ?? (lacks('[', ']') ? ']' : lacks('{', '}') ? '}' : undefined);
}

function quoteReason(value: string): string | undefined {
  if (/^["']/.test(value)) return /^(?:"[^"]*"|'[^']*')./.test(value) ? 'Text follows the closing quote.' : undefined;
  if (/^[*&!%@`|>[{,?]|^-(?: |$)/.test(value))
    return `YAML gives a leading ${value.startsWith('`') ? 'backtick' : code(value[0])} a special meaning.`;
  return /:(?: |$)/.test(value) ? 'YAML reads this colon as the end of a key.' : undefined;
}

function insertion(at: number, text: string): TextChange {
  return { start: at, end: at, text };
}
