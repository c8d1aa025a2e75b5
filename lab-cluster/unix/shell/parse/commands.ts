// Turns the parser's commands into those that the shell runs.
import type {
  ArithmeticExpression,
  Case as ParsedCase,
  CommandNode,
  CompoundCommand,
  CompoundList,
  If as ParsedIf,
  ParsedScript,
  Pipeline as ParsedPipeline,
  PipelineNode,
  Statement,
} from 'unbash';
import { loadShellParser } from '../../load-shell-parser.ts';
import type { Bytes } from '../../program.ts';
import type { Command, CommandLine, List, Script, Word } from '../syntax.ts';
import { readRedirect, readSimpleCommand } from './simple-commands.ts';
import type { Source } from './source.ts';
import { type FoundError, findParseError, isInLine, reportParseError } from './syntax-error.ts';
import { readTest, readTestAsCommand } from './tests.ts';
import { readArithmetic, readFields, readWord } from './words.ts';

/** Reads a whole script, or the one of a command substitution, which `end` closes. */
export function readScript(script: ParsedScript, source: Source, end: ')' | '' = ''): Script {
  const errorsBefore = source.errors.length;
  const parseError = findParseError(source, script);
  const lines = readLines(script.commands, source, parseError);
  if (source.errors.length === errorsBefore && parseError !== undefined) reportParseError(source, parseError, end);
  return { lines, error: source.errors[errorsBefore], hasOpenText: source.hasOpenText };
}

/** The complete lines before the first error. */
function readLines(
  statements: readonly Statement[],
  source: Source,
  error: FoundError | undefined,
): readonly CommandLine[] {
  const lines: CommandLine[] = [];
  let from = 0;
  let read = 0;
  for (let to = 1; to <= statements.length; to++) {
    const next = statements[to];
    const [first, last] = [statements[from], statements[to - 1]];
    if (first === undefined || last === undefined) break;
    if (next !== undefined && !source.text.slice(last.end, next.pos).includes('\n')) continue;
    if (error !== undefined && isInLine(source, error, first.pos, last.end, next?.pos)) break;
    const errorsBefore = source.errors.length;
    const body = readStatements(source, statements.slice(from, to));
    if (source.errors.length > errorsBefore) break;
    const end = source.text.indexOf('\n', last.end) + 1 || source.text.length;
    lines.push({ body, source: source.text.slice(read, end) });
    read = end;
    from = to;
  }
  return lines;
}

function readStatements(source: Source, statements: readonly Statement[]): List {
  return { kind: 'list', commands: statements.map((statement) => readStatement(source, statement)) };
}

function readList(source: Source, list: CompoundList): List {
  return readStatements(source, list.commands);
}

function readStatement(source: Source, { command: parsed, background }: Statement): Command {
  const command = readAndOr(source, parsed);
  return background === true
    ? { kind: 'background', command, source: source.text.slice(parsed.pos, parsed.end) }
    : command;
}

function readAndOr(source: Source, node: Statement['command']): Command {
  if (node.type !== 'AndOr') return readPipeline(source, node);
  const [first, ...rest] = node.commands.map((command) => readPipeline(source, command));
  if (first === undefined) return { kind: 'list', commands: [] };
  return {
    kind: 'and-or',
    first,
    rest: rest.map((command, index) => ({ operator: node.operators[index] ?? '&&', command })),
  };
}

function readPipeline(source: Source, node: PipelineNode): Command {
  if (node.type !== 'Pipeline') return readCommand(source, node);
  const commands = node.commands.map((command) => readCommand(source, command));
  const [only] = commands;
  let command: Command =
    commands.length === 1 && only !== undefined
      ? only
      : { kind: 'pipeline', commands, withErrors: node.operators.map((operator) => operator === '|&') };
  if (commands.length === 0) reportEmptyPipeline(source, node);
  const second = node.prefixes.filter(({ type }) => type === 'Negation')[1];
  if (source.dialect === 'sh' && second !== undefined) source.report('unexpected "!"', second.pos);
  for (const prefix of node.prefixes.toReversed()) command = { kind: prefix.type === 'Time' ? 'time' : 'not', command };
  return command;
}

function reportEmptyPipeline(source: Source, node: ParsedPipeline): void {
  if (node.prefixes.some(({ type }) => type === 'Negation')) source.report('unexpected end of file', node.end, true);
}

function readCommand(source: Source, node: CommandNode): Command {
  switch (node.type) {
    case 'Command':
      return readSimpleCommand(source, node);
    case 'Redirected': {
      const redirects = node.redirects.map((redirect) => readRedirect(source, redirect));
      return { kind: 'redirected', command: readCompound(source, node.command), redirects };
    }
    case 'Function': {
      if (source.dialect === 'sh' && !/^[A-Za-z_]\w*$/.test(node.name.text))
        source.report('bad function name', node.name.end);
      const body = node.body.type === 'CompoundList' ? readList(source, node.body) : readCommand(source, node.body);
      return { kind: 'function', name: node.name.value, body };
    }
    case 'Coproc':
      // Simplified: coprocesses do not exist.
      source.report('unexpected word', node.pos);
      return { kind: 'list', commands: [] };
    default:
      return readCompound(source, node);
  }
}

function readCompound(source: Source, node: CompoundCommand): Command {
  const { dialect } = source;
  switch (node.type) {
    case 'If':
      return readIf(source, node);
    case 'While':
      return {
        kind: 'while',
        isUntil: node.kind === 'until',
        test: readList(source, node.clause),
        body: readList(source, node.body),
      };
    case 'For':
    case 'Select':
      if (!/^[A-Za-z_]\w*$/.test(node.name.text)) source.report('bad for loop variable', node.name.end);
      return {
        kind: 'for',
        isSelect: node.type === 'Select',
        name: node.name.text,
        words: node.wordlist?.flatMap((word) => readFields(source, word)),
        body: readList(source, node.body),
      };
    case 'ArithmeticFor': {
      if (dialect === 'sh') source.report('bad for loop variable', node.pos);
      const [start, test, step] = [node.initialize, node.test, node.update].map(
        (part) => part && readExpression(source, part),
      );
      return { kind: 'arithmetic-for', start, test, step, body: readList(source, node.body) };
    }
    case 'Case':
      return readCase(source, node);
    case 'Subshell':
      return { kind: 'subshell', body: readList(source, node.body) };
    case 'BraceGroup':
      return readList(source, node.body);
    case 'TestCommand':
      if (dialect === 'sh') return readTestAsCommand(source, node);
      return { kind: 'test', test: readTest(source, node.expression), line: source.lineAt(node.pos) };
    case 'ArithmeticCommand':
      if (dialect === 'sh') return readNestedSubshell(source, node.body, node.pos);
      return {
        kind: 'arithmetic',
        expression: readArithmetic(source, node.body, node.pos),
        line: source.lineAt(node.pos),
      };
  }
}

/** ash has no `((…))`: it is a subshell in a subshell. */
function readNestedSubshell(source: Source, text: Bytes, position: number): Command {
  const { lines } = readScript(loadShellParser().parse(text), source.part(text, position), ')');
  const inner: Command = { kind: 'subshell', body: { kind: 'list', commands: lines.map(({ body }) => body) } };
  return { kind: 'subshell', body: { kind: 'list', commands: [inner] } };
}

function readExpression(source: Source, { pos, end }: ArithmeticExpression): Word {
  return readArithmetic(source, source.text.slice(pos, end), pos);
}

function readIf(source: Source, node: ParsedIf): Command {
  let otherwise: Command | undefined = node.else && readList(source, node.else);
  for (const { clause, then } of node.elif.toReversed())
    otherwise = { kind: 'if', test: readList(source, clause), body: readList(source, then), otherwise };
  return { kind: 'if', test: readList(source, node.clause), body: readList(source, node.then), otherwise };
}

function readCase(source: Source, node: ParsedCase): Command {
  const items = node.items.map(({ pattern, body, terminator }) => ({
    patterns: pattern.map((word) => readWord(source, word)),
    body: readList(source, body),
    end: terminator ?? ';;',
  }));
  return { kind: 'case', word: readWord(source, node.word), items };
}
