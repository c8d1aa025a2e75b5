// Builtins that change variables: `export`, `readonly`, `local`, `declare`, `unset`, `set`, `shift`, `let`.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes } from '../../program.ts';
import { ShellError } from '../errors.ts';
import { calculate } from '../expand/arithmetic.ts';
import { quote } from '../expand/edit.ts';
import { arithmeticVariables } from '../expand/expand.ts';
import { assignArray, assignValue } from '../run/assign.ts';
import type { Builtin, Shell } from '../shell.ts';
import type { Variable } from '../variables.ts';
import { parseCount } from './numbers.ts';

type Attributes = Partial<Omit<Variable, 'value'>>;

export const variableBuiltins: Readonly<Record<string, Builtin>> = {
  export: { run: changeAttribute('export', { isExported: true }), isSpecial: true },
  readonly: { run: changeAttribute('readonly', { isReadOnly: true }), isSpecial: true },
  local: {
    isSpecial: true,
    *run(shell, argv) {
      if (!shell.variables.isInFunction) throw new ShellError('not in a function');
      return yield* declare(shell, argv, true);
    },
  },
  declare: { run: (shell, argv) => declare(shell, argv, shell.functionNames.length > 0), isBash: true },
  typeset: { run: (shell, argv) => declare(shell, argv, shell.functionNames.length > 0), isBash: true },
  unset: { run: unset, isSpecial: true },
  shift: {
    isSpecial: true,
    *run(shell, [, count]) {
      const number = count === undefined ? 1 : parseCount(count);
      if (number > shell.arguments.length && shell.isDash) throw new ShellError("can't shift that many");
      if (number > shell.arguments.length) return 1;
      shell.arguments = shell.arguments.slice(number);
      return 0;
    },
  },
  let: {
    *run(shell, [, ...expressions]) {
      if (expressions.length === 0) throw new ShellError('expression expected');
      let value = 0n;
      for (const expression of expressions) value = calculate(expression, arithmeticVariables(shell));
      return value === 0n ? 1 : 0;
    },
  },
};

interface GivenName {
  readonly name: Bytes;
  readonly value: Bytes | undefined;
  readonly isAppending: boolean;
}

function parseName(word: Bytes): GivenName {
  const [, name = '', plus, value] = /^([^=+]*)(?:(\+)?=([^]*))?$/.exec(word) ?? [];
  if (!/^[A-Za-z_]\w*$/.test(name)) {
    throw new ShellError(`${name}: bad variable name`);
  }
  return { name, value, isAppending: plus !== undefined };
}

function changeAttribute(command: 'export' | 'readonly', attribute: Attributes): Builtin['run'] {
  return function* (shell, argv) {
    const options = argv[1]?.startsWith('-') === true ? argv[1] : '';
    const names = argv.slice(options === '' ? 1 : 2);
    if (names.length === 0) {
      yield* listVariables(shell, command);
      return 0;
    }
    for (const word of names) {
      const { name, value, isAppending } = parseName(word);
      if (value !== undefined) assignValue(shell, name, value, isAppending);
      const array = shell.arrayArguments.get(name);
      if (array !== undefined) yield* assignArray(shell, array);
      shell.variables.change(name, options.includes('n') ? { isExported: false } : attribute);
    }
    return 0;
  };
}

function* listVariables(shell: Shell, command: 'export' | 'readonly'): Task<void> {
  const prefix = shell.dialect === 'sh' ? command : `declare -${command === 'export' ? 'x' : 'r'}`;
  for (const [name, { value, isExported, isReadOnly }] of shell.variables.list()) {
    if (!(command === 'export' ? isExported : isReadOnly)) continue;
    yield* shell.process.print(`${prefix} ${name}${typeof value === 'string' ? `=${quoteValue(shell, value)}` : ''}\n`);
  }
}

function quoteValue(shell: Shell, value: Bytes): Bytes {
  return shell.dialect === 'sh' ? quote(value, 'sh') : `"${value.replace(/[$`"\\]/g, '\\$&')}"`;
}

function* declare(shell: Shell, argv: readonly Bytes[], isLocal: boolean): Task<number> {
  const { variables } = shell;
  let first = 1;
  let letters = '';
  let removed = '';
  for (; /^[-+][a-zA-Z]+$/.test(argv[first] ?? ''); first++) {
    const option = argv[first] ?? '';
    if (option.startsWith('-')) letters += option.slice(1);
    else removed += option.slice(1);
  }
  const words = argv.slice(first);
  if (/[pfF]/.test(letters) || (words.length === 0 && !isLocal)) return yield* printDeclarations(shell, words, letters);
  for (const word of words) {
    const { name, value, isAppending } = parseName(word);
    if (isLocal && !letters.includes('g')) variables.makeLocal(name);
    if (letters.includes('n') && value !== undefined) {
      variables.makeReference(name, parseName(value).name);
      continue;
    }
    const isArray = /[aA]/.test(letters) && typeof variables.find(name)?.value !== 'object';
    if (isArray) variables.setArray(name, { isAssociative: letters.includes('A'), elements: new Map() });
    variables.change(name, attributesOf(letters, removed));
    const array = shell.arrayArguments.get(name);
    if (array !== undefined) yield* assignArray(shell, array);
    else if (value !== undefined) assignValue(shell, name, value, isAppending);
    if (letters.includes('r')) variables.change(name, { isReadOnly: true });
  }
  return 0;
}

function attributesOf(letters: string, removed: string): Attributes {
  return {
    ...(letters.includes('x') && { isExported: true }),
    ...(removed.includes('x') && { isExported: false }),
    ...(letters.includes('i') && { isInteger: true }),
    ...(removed.includes('i') && { isInteger: false }),
    ...(letters.includes('u') && { letterCase: 'upper' as const }),
    ...(letters.includes('l') && { letterCase: 'lower' as const }),
  };
}

function* printDeclarations(shell: Shell, names: readonly Bytes[], letters: string): Task<number> {
  const { variables } = shell;
  if (/[fF]/.test(letters)) {
    const functions = names.length > 0 ? names : [...shell.functions.keys()].sort();
    const known = functions.filter((name) => shell.functions.has(name));
    yield* shell.process.print(
      known
        .map((name) => (letters.includes('F') && names.length === 0 ? `declare -f ${name}\n` : `${name}\n`))
        .join(''),
    );
    return known.length === functions.length ? 0 : 1;
  }
  let status = 0;
  for (const name of names.length > 0 ? names : variables.list().map(([other]) => other)) {
    const variable = variables.find(name);
    if (variable === undefined) {
      yield* shell.complain(`${name}: not found`);
      status = 1;
    } else yield* shell.process.print(`${declaration(shell, name, variable)}\n`);
  }
  return status;
}

function declaration(shell: Shell, name: Bytes, { value, isExported, isReadOnly, isInteger }: Variable): Bytes {
  const array = typeof value === 'object' ? (value.isAssociative ? 'A' : 'a') : '';
  const letters = `${array}${isInteger ? 'i' : ''}${isReadOnly ? 'r' : ''}${isExported ? 'x' : ''}`;
  const start = `declare -${letters === '' ? '-' : letters} ${name}`;
  if (value === undefined) return start;
  if (typeof value === 'string') return `${start}=${quoteValue(shell, value)}`;
  const elements = shell.variables.entries(name).map(([index, element]) => `[${index}]=${quoteValue(shell, element)}`);
  return `${start}=(${elements.join(' ')}${value.isAssociative && elements.length > 0 ? ' ' : ''})`;
}

function* unset(shell: Shell, argv: readonly Bytes[]): Task<number> {
  const options = argv[1]?.startsWith('-') === true ? argv[1] : '';
  const wrong = /[^-fvn]/.exec(options)?.[0];
  if (wrong !== undefined) throw new ShellError(`illegal option -${wrong}`);
  for (const word of argv.slice(options === '' ? 1 : 2)) {
    const [, name = word, index] = /^([A-Za-z_]\w*)\[(.*)\]$/.exec(word) ?? [];
    if (options.includes('f')) shell.functions.delete(word);
    else if (index !== undefined) shell.variables.unsetElement(name, index);
    else if (shell.variables.find(name) !== undefined) shell.variables.unset(name);
    else if (!/^[A-Za-z_]\w*$/.test(name)) parseName(name);
    else if (shell.dialect === 'bash' && options === '') shell.functions.delete(name);
  }
  return 0;
}
