// Reads a simple command: assignments, a name with arguments, and redirections.
import type {
  Assignment as ParsedAssignment,
  Command as ParsedCommand,
  Redirect as ParsedRedirect,
  Redirection,
} from 'unbash';
import type { AliasUse, ArrayAssignment, Assignment, Redirect, SimpleCommand, Word } from '../syntax.ts';
import type { Source } from './source.ts';
import {
  createWord,
  EMPTY_WORD,
  readArithmetic,
  readFields,
  readHereDocument,
  readValue,
  readWord,
  readWordText,
} from './words.ts';

export function readSimpleCommand(source: Source, node: ParsedCommand): SimpleCommand {
  const assignments: (Assignment | ArrayAssignment)[] = [];
  for (const part of node.prefix) if (part.type === 'Assignment') assignments.push(readAssignment(source, part));
  const words: (Word | ArrayAssignment)[] = node.name === undefined ? [] : [...readFields(source, node.name)];
  for (const argument of node.args) {
    if (argument.type === 'Word') words.push(...readFields(source, argument));
    else words.push(readAssignmentArgument(source, argument));
  }
  return {
    kind: 'simple',
    line: source.lineAt(node.pos),
    assignments,
    words,
    redirects: node.redirects.map((redirect) => readRedirect(source, redirect)),
    alias: readAliasUse(source, node),
  };
}

function readAliasUse(source: Source, { name, redirects, pos, end }: ParsedCommand): AliasUse | undefined {
  if (name === undefined || name.text !== name.value || name.parts !== undefined) return undefined;
  if (redirects.some(({ type }) => type === 'HereDoc')) return undefined;
  return { name: name.text, before: source.text.slice(pos, name.pos), after: source.text.slice(name.end, end) };
}

function readAssignment(source: Source, node: ParsedAssignment): Assignment | ArrayAssignment {
  const isAppending = node.append === true;
  if (source.dialect === 'sh' && node.value.type === 'ArrayValue') source.report('unexpected "("', node.value.pos);
  if (node.value.type === 'ArrayValue') {
    const elements = node.value.elements.flatMap((element) => readElement(source, element));
    return { kind: 'array-assignment', name: node.name, elements, isAppending };
  }
  const index = node.index && readArithmetic(source, node.index.text, node.index.pos);
  return { kind: 'assignment', name: node.name, index, value: readValue(source, node.value), isAppending };
}

/** An element of an array: `value` or `[index]=value`. */
function readElement(source: Source, element: Parameters<typeof readWord>[1]): ArrayAssignment['elements'] {
  const indexed = /^\[([^\]]*)\]=/.exec(element.text);
  if (indexed === null) return readFields(source, element).map((value) => ({ index: undefined, value }));
  const [start, index = ''] = indexed;
  const [value = EMPTY_WORD] = readWordText(source, element.text.slice(start.length), element.pos);
  return [{ index: readArithmetic(source, index, element.pos), value }];
}

/** `export name=value`: a word that stays one field, or an array. */
function readAssignmentArgument(source: Source, node: ParsedAssignment): Word | ArrayAssignment {
  const assignment = readAssignment(source, node);
  if (assignment.kind === 'array-assignment') return assignment;
  const index = node.index === undefined ? '' : `[${node.index.text}]`;
  const start = `${node.name}${index}${assignment.isAppending ? '+' : ''}=`;
  return createWord([{ kind: 'text', text: start, isQuoted: true }, ...assignment.value.parts], true);
}

export function readRedirect(source: Source, node: Redirection): Redirect {
  const descriptor = node.descriptor?.type === 'FileDescriptor' ? node.descriptor.value : undefined;
  if (node.type === 'HereDoc') {
    const isLiteral = node.delimiter?.quoted === true;
    if (node.closing === undefined) source.hasOpenText = true;
    return {
      kind: 'text',
      descriptor: descriptor ?? 0,
      text: readHereDocument(source, node.body, isLiteral, node.operator === '<<-'),
    };
  }
  const target = node.target === undefined ? EMPTY_WORD : readWord(source, node.target);
  if (node.type === 'HereString') {
    if (source.dialect === 'sh') source.report('unexpected redirection', node.pos);
    return {
      kind: 'text',
      descriptor: descriptor ?? 0,
      text: createWord([...target.parts, { kind: 'text', text: '\n', isQuoted: true }]),
    };
  }
  return readFileRedirect(node, descriptor, target);
}

function readFileRedirect({ operator }: ParsedRedirect, descriptor: number | undefined, target: Word): Redirect {
  if (operator === '<&') return { kind: 'duplicate', descriptor: descriptor ?? 0, target };
  if (operator !== '>&') return { kind: 'file', operator, descriptor, target };
  // `>&2` and `2>&$n` duplicate a descriptor, `>&file` writes output and errors to a file.
  const isFile = descriptor === undefined && target.literal !== undefined && !/^(\d+|-)$/.test(target.literal);
  return isFile
    ? { kind: 'file', operator: '&>', descriptor, target }
    : { kind: 'duplicate', descriptor: descriptor ?? 1, target };
}
