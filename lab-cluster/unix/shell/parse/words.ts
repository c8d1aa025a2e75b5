// Turns the parser's words into parts that are ready to expand.
import type {
  HereDocBody,
  ParameterExpansionPart,
  ParameterOperation as ParsedOperation,
  Word as ParsedWord,
  WordPart as ParsedPart,
} from 'unbash';
import { loadShellParser } from '../../load-shell-parser.ts';
import type { Bytes } from '../../program.ts';
import type { Parameter, ParameterOperation, Word, WordPart } from '../syntax.ts';
import { decodeBackslashes } from './backslash.ts';
import { expandBraces } from './brace-expansion.ts';
import { isPattern } from '../expand/pattern.ts';
import { type Quoting, unescapeQuoted, unescapeUnquoted } from './escapes.ts';
import type { Source } from './source.ts';

export const EMPTY_WORD: Word = createWord([{ kind: 'text', text: '', isQuoted: true }]);

export function readWord(source: Source, word: ParsedWord, quoting: Quoting = 'none'): Word {
  const parts = readParts(source, word, quoting);
  return createWord(quoting === 'none' ? readHomes(parts, false) : parts);
}

/** The words that a word in a command stands for: more than one if it has braces and the shell is bash. */
export function readFields(source: Source, word: ParsedWord): readonly Word[] {
  if (source.dialect === 'sh' || !word.text.includes('{') || word.parts === undefined) return [readWord(source, word)];
  let hasTooManyWords = false;
  const texts = expandBraces(word.text, () => (hasTooManyWords = true));
  const words =
    texts[0] === word.text ? [readWord(source, word)] : texts.flatMap((text) => readWordText(source, text, word.pos));
  return words.map((each, index) => (hasTooManyWords && index === 0 ? { ...each, hasTooManyWords } : each));
}

/** Reads a part of a word that the parser does not see as a word. */
export function readWordText(source: Source, text: Bytes, position: number): readonly Word[] {
  const command = loadShellParser().parse(`: ${text}`).commands[0]?.command;
  const part = source.part(`: ${text}`, position);
  return command?.type === 'Command'
    ? command.args.flatMap((word) => (word.type === 'Word' ? [readWord(part, word)] : []))
    : [];
}

/** The value of an assignment: `~` also counts after a colon. */
export function readValue(source: Source, word: ParsedWord): Word {
  const parts = readParts(source, word, 'none');
  return parts.length === 0 ? EMPTY_WORD : createWord(readHomes(parts, true));
}

export function createWord(parts: readonly WordPart[], isAssignment = false): Word {
  return { kind: 'word', parts, literal: findLiteral(parts), isAssignment };
}

function findLiteral(parts: readonly WordPart[]): Bytes | undefined {
  let literal = '';
  let unquoted = '';
  for (const part of parts) {
    if (part.kind !== 'text') return undefined;
    literal += part.text;
    if (!part.isQuoted) unquoted += part.text;
  }
  return parts.length === 0 || isPattern(unquoted) ? undefined : literal;
}

export function readHereDocument(source: Source, body: HereDocBody, isLiteral: boolean, isIndented: boolean): Word {
  const unindent = (text: Bytes, isFirst: boolean): Bytes => {
    if (!isIndented) return text;
    return (isFirst ? text.replace(/^\t+/, '') : text).replace(/\n\t+/g, '\n');
  };
  if (isLiteral) return createWord([{ kind: 'text', text: unindent(body.text, true), isQuoted: true }]);
  if (body.parts === undefined) return createWord(readText(unindent(body.text, true), 'here-document'));
  const parts = body.parts.flatMap((part, index) =>
    part.type === 'Literal'
      ? readText(unindent(part.text, index === 0), 'here-document')
      : readPart(source, part, 'here-document'),
  );
  return createWord(parts);
}

/** The text of an arithmetic expression, in which parameters and commands are expanded before it is calculated. */
export function readArithmetic(source: Source, text: Bytes, position: number): Word {
  if (!/[$`\\]/.test(text)) return createWord([{ kind: 'text', text: text.replaceAll('"', ''), isQuoted: true }]);
  // The rules are those of a here-document, but quotes are removed.
  const document = `:<<\x01\n${text}\n\x01\n`;
  const parsed = loadShellParser().parse(document).commands[0]?.command;
  const body = parsed?.type === 'Command' ? parsed.redirects[0] : undefined;
  if (body?.type !== 'HereDoc') return EMPTY_WORD;
  const { parts } = readHereDocument(source.part(document, position, 1), body.body, false, false);
  const last = parts.length - 1;
  return createWord(
    parts.map((part, index) => {
      if (part.kind !== 'text') return part;
      const plain = part.text.replaceAll('"', '');
      return { ...part, text: index === last ? plain.replace(/\n$/, '') : plain };
    }),
  );
}

function readParts(source: Source, word: ParsedWord, quoting: Quoting): readonly WordPart[] {
  return word.parts === undefined
    ? readText(word.text, quoting)
    : word.parts.flatMap((part) => readPart(source, part, quoting));
}

function readText(text: Bytes, quoting: Quoting): readonly WordPart[] {
  if (text === '') return [];
  return quoting === 'none'
    ? unescapeUnquoted(text)
    : [{ kind: 'text', text: unescapeQuoted(text, quoting), isQuoted: true }];
}

function readPart(source: Source, part: ParsedPart, quoting: Quoting): readonly WordPart[] {
  const isQuoted = quoting !== 'none';
  switch (part.type) {
    case 'Literal':
      return readText(part.text, quoting);
    case 'Glob':
      if (part.parts === undefined) return readText(part.text, quoting);
      return [
        { kind: 'text', text: '[', isQuoted },
        ...part.parts.flatMap((inner) => readPart(source, inner, quoting)),
        { kind: 'text', text: ']', isQuoted },
      ];
    case 'SingleQuoted':
      return [{ kind: 'text', text: part.text.slice(1, -1), isQuoted: true }];
    case 'AnsiCQuoted':
      return [{ kind: 'text', text: decodeDollarQuotes(source, part.text.slice(2, -1)), isQuoted: true }];
    case 'DoubleQuoted':
    case 'LocaleString': {
      const inner = part.parts.flatMap((child) => readPart(source, child, 'double'));
      return inner.length > 0 ? inner : [{ kind: 'text', text: '', isQuoted: true }];
    }
    case 'SimpleExpansion':
      return [
        {
          kind: 'parameter',
          name: part.text.slice(1),
          isQuoted,
          index: undefined,
          isIndirect: false,
          operation: undefined,
        },
      ];
    case 'ParameterExpansion':
      return [readLastBackground(source, part, quoting) ?? readParameter(source, part, quoting)];
    case 'CommandExpansion':
      if (part.script === undefined) return [];
      return [
        {
          kind: 'command',
          script: source.readScript(part.script, sourceOf(source, part.script, part.pos), ')'),
          isQuoted,
        },
      ];
    case 'ArithmeticExpansion': {
      const isOldForm = part.text.startsWith('$[');
      const text = isOldForm ? part.text.slice(2, -1) : part.text.slice(3, -2);
      return [{ kind: 'arithmetic', expression: readArithmetic(source, text, part.pos), isQuoted }];
    }
    case 'ProcessSubstitution':
      if (part.script === undefined) return [];
      return [{ kind: 'process', direction: part.operator, script: source.readScript(part.script, source, ')') }];
    case 'ExtendedGlob':
      if (source.dialect === 'sh') source.report('unexpected "("', part.pos);
      return readText(part.text, quoting);
    case 'BraceExpansion':
      return part.parts === undefined
        ? readText(part.text, quoting)
        : part.parts.flatMap((inner) => readPart(source, inner, quoting));
  }
}

/** The parser decodes what is in backquotes before it parses it, so positions are in a text of its own. */
function sourceOf(source: Source, script: { readonly source?: string }, position: number): Source {
  return script.source === undefined ? source : source.part(script.source, position);
}

function decodeDollarQuotes(source: Source, text: Bytes): Bytes {
  if (source.dialect === 'bash') return decodeBackslashes(text, { alsoQuoted: `'"?`, hasUnicode: true });
  return decodeBackslashes(text, { alsoQuoted: `'"`, hasNoEscape: true });
}

/** `~` and `~user` at the start; in an assignment also after `:`. */
function readHomes(parts: readonly WordPart[], isValue: boolean): readonly WordPart[] {
  const pattern = isValue ? /(^|:)~([\w.-]*)(?=[/:]|$)/g : /(^)~([\w.-]*)(?=\/|$)/g;
  return parts.flatMap((part, index): readonly WordPart[] => {
    if (part.kind !== 'text' || part.isQuoted || !part.text.includes('~') || (index > 0 && !isValue)) return [part];
    const found: WordPart[] = [];
    let end = 0;
    for (const match of part.text.matchAll(pattern)) {
      const isWhole = match.index + match[0].length < part.text.length || index === parts.length - 1;
      if (!isWhole || (index > 0 && match.index === 0 && match[1] === '')) continue;
      const start = match.index + (match[1] ?? '').length;
      if (start > end) found.push({ kind: 'text', text: part.text.slice(end, start), isQuoted: false });
      found.push({ kind: 'home', user: match[2] ?? '' });
      end = match.index + match[0].length;
    }
    if (end < part.text.length) found.push({ kind: 'text', text: part.text.slice(end), isQuoted: false });
    return found;
  });
}

function readParameter(source: Source, part: ParameterExpansionPart, quoting: Quoting): Parameter {
  const index = part.index?.text;
  const isIndirect = part.prefix === '!';
  const parameter: Parameter = {
    kind: 'parameter',
    name: part.parameter,
    isQuoted: quoting !== 'none',
    index:
      index === '@' || index === '*' ? index : part.index && readArithmetic(source, part.index.text, part.index.pos),
    isIndirect,
    operation: part.operation && readOperation(source, part.operation, quoting),
  };
  if (source.dialect === 'sh' && !isKnownToAsh(part)) source.report('bad substitution', part.pos);
  if (part.prefix === '#') return { ...parameter, operation: { kind: 'length' } };
  if (isIndirect && (index === '@' || index === '*'))
    return { ...parameter, isIndirect: false, operation: { kind: 'indices' } };
  return parameter;
}

/** `${!}`, `${!-word}`: the last background process. The parser sees `${!name}` of bash in them. */
function readLastBackground(source: Source, part: ParameterExpansionPart, quoting: Quoting): Parameter | undefined {
  const [, operator, text] = /^\$\{!(:?[-+=?])([^]*)\}$/.exec(part.text) ?? [];
  if (operator === undefined || text === undefined) return undefined;
  const command = loadShellParser().parse(`: "\${x${operator}${text}}"`).commands[0]?.command;
  const word = command?.type === 'Command' ? command.args[0] : undefined;
  const quoted = word?.type === 'Word' ? word.parts?.[0] : undefined;
  const inner = quoted?.type === 'DoubleQuoted' ? quoted.parts[0] : undefined;
  if (inner?.type !== 'ParameterExpansion') return undefined;
  return { ...readParameter(source, inner, quoting), name: '!' };
}

function isKnownToAsh(part: ParameterExpansionPart): boolean {
  const operation = part.operation?.type;
  const isKnown = operation === undefined || ['Default', 'Remove', 'Replace', 'Slice'].includes(operation);
  return (
    isKnown &&
    part.index === undefined &&
    part.prefix !== '!' &&
    part.parameter !== '' &&
    !(part.prefix === '#' && part.operation)
  );
}

function readOperation(source: Source, operation: ParsedOperation, quoting: Quoting): ParameterOperation | undefined {
  switch (operation.type) {
    case 'Default': {
      const operator = operation.operator.replace(':', '') as '-' | '=' | '+' | '?';
      const alsoIfEmpty = operation.operator.startsWith(':');
      return {
        kind: 'default',
        operator,
        alsoIfEmpty,
        word: readWord(source, operation.operand, quoting === 'none' ? 'none' : 'operand'),
      };
    }
    case 'Remove':
      return {
        kind: 'remove',
        from: operation.operator.startsWith('#') ? 'start' : 'end',
        isLongest: operation.operator.length === 2,
        pattern: readWord(source, operation.operand),
      };
    case 'Replace': {
      const where = ({ '/': 'first', '//': 'all', '/#': 'start', '/%': 'end' } as const)[operation.operator];
      const pattern = readWord(source, operation.pattern);
      const replacement = readWord(source, operation.replacement);
      if (source.dialect === 'bash' || where === 'first' || where === 'all')
        return { kind: 'replace', where, pattern, replacement };
      // ash knows no anchors: the character belongs to the pattern.
      const anchor: WordPart = { kind: 'text', text: operation.operator.slice(1), isQuoted: true };
      return { kind: 'replace', where: 'first', pattern: createWord([anchor, ...pattern.parts]), replacement };
    }
    case 'Slice': {
      const { offset, length } = operation;
      return {
        kind: 'slice',
        offset: readArithmetic(source, offset.text, offset.pos),
        length: length && readArithmetic(source, length.text, length.pos),
      };
    }
    case 'CaseModification':
      return {
        kind: 'case',
        isUpper: operation.operator.startsWith('^'),
        isAll: operation.operator.length === 2,
        pattern: operation.operand && readWord(source, operation.operand),
      };
    case 'Transform':
      return { kind: 'transform', operator: operation.operand.text };
    case 'Names':
      return { kind: 'names' };
    case 'Unknown':
      source.report('bad substitution', operation.pos);
      return undefined;
  }
}
