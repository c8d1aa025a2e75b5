// yq, version 4 by Mike Farah: runs an expression on each document of its files, and prints the results or writes them
// back.
import type { Task } from '../../base/sim/sim.ts';
import { type Document, isScalar } from 'yaml';
import { pflagProblem, scanFlags } from '../../base/text/flags.ts';
import { toBytes, toText } from '../bytes.ts';
import { errorText } from '../files/error-text.ts';
import { contentFile } from '../files/open-regular-file.ts';
import type { Process } from '../program.ts';
import { readAll } from '../read-all.ts';
import { ToolFailure } from '../text/tool-failure.ts';
import { Budget, Environment } from '../tools/text/jq/environment.ts';
import { evaluate } from '../tools/text/jq/evaluate.ts';
import type { Item, Items } from '../tools/text/jq/items.ts';
import { isTruthy, JqError, type Json } from '../tools/text/jq/json.ts';
import { printJson } from '../tools/text/jq/print-json.ts';
import { nodeAt, printYaml, readDocuments, valueOf } from './documents.ts';
import { checkNumber, compileExpression, notSimulated, type Stage } from './expression.ts';
import { recordError } from '../unsimulated.ts';

const ABOUT = `Usage: yq [eval] [flags] [expression] [file ...]

kubelab simulates paths, select, assignments, del and common functions, and these flags:
  -i  write the results to the file      -o  yaml or json      -I  the indent
  -P  print block style                  -n  read no input     -r  print texts of JSON without quotes
  -e  fail without a true result         -N  print no ---
`;
const LONG_FLAGS: Readonly<Record<string, string>> = {
  inplace: 'i',
  'output-format': 'o',
  'input-format': 'p',
  indent: 'I',
  prettyPrint: 'P',
  'null-input': 'n',
  unwrapScalar: 'r',
  'exit-status': 'e',
  'no-doc': 'N',
  'no-colors': 'M',
  version: 'V',
  help: 'h',
};
const FORMAT = /^(?:y|ya?ml|j|json)$/;
const FLAG_VALUES: Readonly<Record<string, RegExp>> = { o: FORMAT, p: FORMAT, I: /^\d$/ };

type Flags = ReadonlyMap<string, string>;

export function* runYq(process: Process): Task<number> {
  try {
    yield* run(process);
    return 0;
  } catch (error) {
    if (!(error instanceof ToolFailure || error instanceof JqError || error instanceof RangeError)) throw error;
    recordError(process, error);
    yield* process.complain(toBytes(`Error: ${error.message}\n`));
    return 1;
  }
}

function* run(process: Process): Task<void> {
  const { flags, operands } = readArguments(process.argv.slice(1).map(toText));
  if (flags.has('V')) return void (yield* process.print('yq (https://github.com/mikefarah/yq/) version v4.53.2\n'));
  if (operands[0] === 'ea' || operands[0] === 'eval-all') notSimulated('eval-all');
  if (operands[0] === 'e' || operands[0] === 'eval') operands.shift();
  const [first = '-'] = operands;
  const facts = process.files.facts(toBytes(first));
  const expression = first === '-' || (facts.ok && facts.value.type === 'file') ? '.' : (operands.shift() ?? '.');
  const stdin = process.descriptors.get(0) ?? contentFile('');
  const hasNoInput = flags.has('n') || (operands.length === 0 && stdin.isTerminal);
  if (flags.has('h') || (hasNoInput && first === '-')) return void (yield* process.print(ABOUT));
  const [target = '-'] = operands;
  if (flags.has('i') && target === '-')
    throw new ToolFailure('write in place flag only applicable when giving an expression and at least one file');
  if (!flags.has('o') && !flags.has('p') && target.endsWith('.json')) flags.set('o', 'json');
  const documents: { readonly document: Document | undefined; readonly index: number }[] = [];
  let hasStartMark = false;
  for (const name of hasNoInput ? [] : operands.length === 0 ? ['-'] : operands) {
    const read =
      name === '-'
        ? ({ ok: true, value: yield* readAll(process, stdin) } as const)
        : process.files.readFile(toBytes(name));
    if (!read.ok) throw new ToolFailure(`open ${name}: ${errorText(read.error).toLowerCase()}`);
    hasStartMark ||= documents.length === 0 && read.value.startsWith('---');
    yield* process.work(1 + (read.value.length >> 4));
    for (const [index, document] of readDocuments(toText(read.value), name).entries())
      documents.push({ document, index });
  }
  const { output, hasMatch } = yield* evaluateAll(
    process,
    expression,
    documents.length === 0 ? [{ document: undefined, index: 0 }] : documents,
    flags,
    hasStartMark ? '---\n' : '',
  );
  if (!flags.has('i')) yield* process.print(toBytes(output));
  if (flags.has('e') && !hasMatch) throw new ToolFailure('no matches found');
  const written = flags.has('i') ? process.files.writeFile(toBytes(target), toBytes(output)) : undefined;
  if (written?.ok === false) throw new ToolFailure(`open ${target}: ${errorText(written.error).toLowerCase()}`);
}

/** `startMark`: stands before the first document, if that is printed whole. */
function* evaluateAll(
  process: Process,
  expression: string,
  documents: readonly { readonly document: Document | undefined; readonly index: number }[],
  flags: Flags,
  startMark: string,
): Task<{ readonly output: string; readonly hasMatch: boolean }> {
  const stages = compileExpression(expression, (call) => readVariable(process, call));
  const hasMarks = !flags.has('N') && !isJson(flags);
  let [output, hasMatch] = ['', false];
  for (const [number, { document, index }] of documents.entries()) {
    const env = new Environment(expression, new Budget(), { now: 0, input: { take: () => undefined } }).withVariable(
      'index',
      index,
    );
    let mark = output === '' ? '' : '---\n';
    for (const { value, path } of runStages(stages, { value: valueOf(document?.contents), path: [] }, env)) {
      const isWhole = path?.length === 0;
      if (isWhole && number === 0 && output === '') mark = startMark;
      const old = path && nodeAt(document?.contents, path);
      const isEmptyInput = document === undefined && value === null && expression === '.';
      output +=
        (hasMarks ? mark : '') + (isEmptyInput ? '\n' : printResult(value, old, isWhole ? document : undefined, flags));
      mark = '';
      hasMatch ||= isTruthy(value);
      yield* process.work(10);
    }
  }
  return { output, hasMatch };
}

function* runStages([stage, ...rest]: readonly Stage[], input: Item, env: Environment): Items {
  if (stage === undefined) return yield input;
  for (const item of evaluate(stage.filter, input, env))
    yield* runStages(rest, stage.keepsPlace ? { ...item, path: input.path } : item, env);
}

function isJson(flags: Flags): boolean {
  return flags.get('o')?.startsWith('j') === true;
}

function printResult(value: Json, old: unknown, document: Document | undefined, flags: Flags): string {
  const indent = Number(flags.get('I') ?? 2);
  const isSimple = typeof value !== 'object' || value === null;
  if (isSimple && (flags.has('r') || !isJson(flags)))
    return `${String(isScalar(old) && valueOf(old) === value ? old.value : value)}\n`;
  if (isJson(flags)) return `${printJson(value, { indent: indent === 0 ? undefined : ' '.repeat(indent) })}\n`;
  return printYaml(value, old, document, {
    indent: Math.max(2, indent),
    isPretty: flags.has('P') || flags.get('p')?.startsWith('j') === true,
  });
}

function readVariable({ environment }: Process, call: string): string {
  const name = call.slice(call.indexOf('(') + 1, -1);
  const text = toText(environment.get(name) ?? '');
  if (call.startsWith('str')) return JSON.stringify(text);
  if (text === '') throw new ToolFailure(`value for env variable '${name}' not provided in env()`);
  const value = valueOf(readDocuments(text, name)[0]?.contents);
  if (typeof value === 'number') checkNumber(text.trim());
  return printJson(value);
}

function readArguments(words: readonly string[]): { readonly flags: Map<string, string>; readonly operands: string[] } {
  const [flags, operands] = [new Map<string, string>(), [] as string[]];
  const find = (written: string): string | undefined =>
    Object.entries(LONG_FLAGS).find(([long, letter]) => written === `--${long}` || written === `-${letter}`)?.[1];
  for (const token of scanFlags(words, {
    style: 'pflag',
    find,
    valueKind: (letter) => (letter in FLAG_VALUES ? 'required' : 'none'),
  })) {
    if (token.type === 'operand') operands.push(token.word);
    else if (token.type === 'flag') {
      const { flag, value = 'true' } = token;
      if (!(FLAG_VALUES[flag] ?? /^true$/).test(value)) notSimulated(`the value "${value}" of the flag -${flag} of yq`);
      flags.set(flag, value);
    } else if (token.type !== 'dashes') {
      // `-y` belongs to the other yq, which is written in Python.
      if (token.type === 'unknown' && token.written !== '-y') notSimulated(`the flag ${token.written} of yq`);
      throw new ToolFailure(pflagProblem(token));
    }
  }
  return { flags, operands };
}
