// The options of jq that take two arguments or set variables, which getopt cannot read.
import type { Task } from '../../../../base/sim/sim.ts';
import { toText } from '../../../bytes.ts';
import type { Bytes } from '../../../program.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import type { ToolIo } from '../../../text/tool-io.ts';
import type { Json } from './json.ts';
import { JsonReader, parseJson } from './read-json.ts';

interface JqArguments {
  /** The other arguments. */
  readonly rest: readonly Bytes[];
  readonly indent: string;
  /** After `--args` and `--jsonargs`, the operands are values and not files. */
  readonly areArguments: boolean;
  variables(io: ToolIo, positional: readonly Bytes[]): Task<readonly (readonly [string, Json])[]>;
}

const named = new Set(['--arg', '--argjson', '--slurpfile', '--rawfile', '--argfile']);

export function readArguments(words: readonly Bytes[]): JqArguments {
  const rest: Bytes[] = [];
  const variables: { readonly kind: Bytes; readonly name: Bytes; readonly value: Bytes }[] = [];
  let indent = '  ';
  let positional: Bytes | undefined;
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? '';
    if (named.has(word)) {
      const [name, value] = [words[at + 1], words[at + 2]];
      if (name === undefined || value === undefined)
        throw new ToolFailure(`${word} takes two parameters (e.g. ${word} varname value)`, 2);
      variables.push({ kind: word, name, value });
      at += 2;
    } else if (word === '--tab') indent = '\t';
    else if (word === '--indent') {
      const width = Number(words[at + 1]);
      if (!(width >= 0 && width <= 7)) throw new ToolFailure('Cannot indent more than 7 characters', 2);
      indent = ' '.repeat(width);
      at += 1;
    } else if (word === '--args' || word === '--jsonargs') positional = word;
    else rest.push(word);
  }
  return {
    rest,
    indent,
    areArguments: positional !== undefined,
    *variables(io, operands) {
      const values: [string, Json][] = [];
      for (const { kind, name, value } of variables)
        values.push([toText(name), yield* readValue(io, kind, name, value)]);
      const positions = operands.map((operand) =>
        positional === '--jsonargs' ? parseArgument(operand, operand) : toText(operand),
      );
      return [
        ...values,
        [
          'ARGS',
          new Map<string, Json>([
            ['positional', positions],
            ['named', new Map(values)],
          ]),
        ],
      ];
    },
  };
}

function* readValue(io: ToolIo, kind: Bytes, name: Bytes, value: Bytes): Task<Json> {
  if (kind === '--arg') return toText(value);
  if (kind === '--argjson') return parseArgument(name, value);
  const content = yield* io.readAll(
    io.openOrFail(
      value,
      (path, error) => `Bad JSON in --${kind.slice(2)} ${name} ${path}: Could not open ${path}: ${error}`,
    ),
  );
  if (kind === '--rawfile') return toText(content);
  const reader = new JsonReader();
  reader.add(content);
  reader.add('');
  const values: Json[] = [];
  for (let next = reader.next(); next !== undefined; next = reader.next()) values.push(next);
  return values;
}

function parseArgument(name: Bytes, text: Bytes): Json {
  try {
    return parseJson(toText(text));
  } catch (error) {
    if (error instanceof ToolFailure) throw new ToolFailure(`Invalid JSON text passed to --argjson ${name}`, 2);
    throw error;
  }
}
