// Writes a random shell script from a small grammar: words with every kind of expansion, in commands of every kind.
// Each script ends, and uses only builtins, `cat`, and files `f1` to `f3` in the current folder.
import { createRng } from '../../base/sim/rng.ts';
import type { Rng } from '../../base/sim/sim.ts';

const VARIABLES = ['a', 'b', 'c', 'unset'];
const TEXTS = [
  'x',
  'ab',
  'a b',
  ' lead',
  'trail ',
  'a:b:c',
  ':x:',
  '',
  '*',
  'f?',
  '[ab]*',
  '\\',
  '0',
  '7',
  '-1',
  'a*b',
  'x  y',
  "it's",
  '$a',
  'a/b/c.txt',
  'aXbXc',
  '~',
];
const PLAIN = ['x', 'abc', '12', 'f*', 'a.b', '-n', 'b/c', 'A', '?', '[a-c]', 'x=y', 'f1'];
const PATTERNS = ['a*', '*b', '?', '[a-c]', '*', 'x', '*/', '.*', '[!a]*', '"*"', '\\*', '*:', '$b', '"$b"', "'a'*"];
const SEPARATORS = [':', "' :'", "''", '"$a"', 'X', "' '"];

export function generateScript(seed: number): string {
  return new Writer(createRng(seed, 'busybox')).script();
}

class Writer {
  readonly #rng: Rng;
  #names = 0;

  constructor(rng: Rng) {
    this.#rng = rng;
  }

  script(): string {
    // In patterns, busybox never matches a backslash at the end, so `b`, which is used in them, has none.
    const values = [this.#pick(TEXTS), this.#pick(TEXTS.filter((text) => text !== '\\')), this.#pick(TEXTS)];
    const setup = values.map((value, index) => `${VARIABLES[index]}=${quote(value)}`);
    const options = this.#rng.below(8) === 0 ? [`set -${this.#pick(['e', 'u', 'f', 'eu'])}`] : [];
    const commands = Array.from({ length: 3 + this.#rng.below(5) }, () => this.#command(3));
    return `${[...setup, ...options, ...commands, 'echo "end $? $a|$b|$c"'].join('\n')}\n`;
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[this.#rng.below(choices.length)] as T;
  }

  #many(count: number, make: () => string): string {
    return Array.from({ length: 1 + this.#rng.below(count) }, make).join(' ');
  }

  #command(depth: number): string {
    const simple = [
      () => `for i in ${this.#many(3, () => this.#word(2))}; do echo "<$i>"; done`,
      () => `echo ${this.#many(3, () => this.#word(2))}`,
      () => `${this.#pick(['a', 'b', 'c'])}=${this.#word(2)}`,
      () => `set -- ${this.#many(3, () => this.#word(1))}; echo $# "$@"`,
      () => `[ ${this.#condition()} ]; echo $?`,
      () => `printf '<%s>' ${this.#many(3, () => this.#word(2))}; echo`,
      () => `IFS=${this.#pick(SEPARATORS)}`,
      () => `unset ${this.#pick(['a', 'b', 'c', 'IFS'])}`,
      () => `echo ${this.#word(1)} > f${1 + this.#rng.below(3)}`,
      () => `cat <<E\n${this.#word(2)} $a \\$b \`echo q\`\nE`,
      () => `echo ${this.#word(1)} | { read a b; echo "$a,$b"; }`,
      () => this.#pick(['true', 'false', ':', 'cat f1', 'shift']),
    ];
    if (depth === 0) return this.#pick(simple)();
    const inner = (): string => this.#command(depth - 1);
    const compound = [
      () => `if ${this.#test()}; then\n${inner()}\nelse\n${inner()}\nfi`,
      () =>
        `case ${this.#word(1)} in\n${this.#pick(PATTERNS)}) ${inner()}\n;;\n${this.#pick(PATTERNS)}|x)\n${inner()}\n;;\n*) echo other;;\nesac`,
      () => this.#loop(inner()),
      () => `( ${inner()}\n)`,
      () => `{ ${inner()}\n} | cat`,
      () => `${this.#test()} && ${inner()}`,
      () => `${this.#test()} || ${inner()}`,
      () => this.#function(inner()),
      () => `! { ${inner()}\n}`,
      () => `eval ${quote(inner())}`,
    ];
    return this.#pick([...simple, ...compound])();
  }

  /** A function with a name of its own, so that it does not call itself. */
  #function(body: string): string {
    const name = `f${++this.#names}`;
    return `${name}() {\nlocal a=${this.#word(1)}\n${body}\nreturn ${this.#rng.below(3)}\n}\n${name} ${this.#word(1)}; echo $? $a`;
  }

  /** A loop with a variable of its own, so that it ends. */
  #loop(body: string): string {
    const name = `n${++this.#names}`;
    const leave = this.#pick(['', 'break\n', `[ $${name} = 2 ] && continue\n`]);
    return `${name}=0\nwhile [ $${name} -lt 3 ]; do\n${name}=$(($${name}+1))\n${leave}${body}\ndone`;
  }

  #test(): string {
    return this.#pick([
      () => `[ ${this.#condition()} ]`,
      () => 'true',
      () => 'false',
      () => `test -n ${this.#word(1)}`,
    ])();
  }

  #condition(): string {
    const word = (): string => `"${this.#expansion(1)}"`;
    return this.#pick([
      () => `${word()} = ${word()}`,
      () => `${word()} != x`,
      () => `-z ${word()}`,
      () => `-n ${word()} -a ${word()} = x`,
      () => `${this.#rng.below(5)} -lt ${this.#rng.below(5)}`,
      () => '-f f1',
    ])();
  }

  #word(depth: number): string {
    const part = (): string =>
      this.#pick([
        () => this.#pick(PLAIN),
        () => quote(this.#pick(TEXTS)),
        () => `"${this.#expansion(depth)}"`,
        () => this.#expansion(depth),
        () => `"${this.#pick(['x ', '', ' '])}${this.#expansion(depth)}${this.#pick([' y', '', '*'])}"`,
      ])();
    return part() + (this.#rng.below(3) === 0 ? part() : '');
  }

  #expansion(depth: number): string {
    const name = this.#pick(VARIABLES);
    const plain = [
      () => `$${name}`,
      () => `\${${name}}`,
      () => `\${#${name}}`,
      () => this.#pick(['$#', '$?', '$1', '$@', '$*', '$2']),
    ];
    if (depth === 0) return this.#pick(plain)();
    const inner = (): string =>
      this.#pick([
        () => this.#pick(PLAIN),
        () => this.#expansion(depth - 1),
        () => `"${this.#expansion(depth - 1)}"`,
      ])();
    return this.#pick([
      ...plain,
      () => `\${${name}${this.#pick([':-', '-', ':+', '+', ':=', '='])}${inner()}}`,
      () => `\${${name}${this.#pick(['#', '##', '%', '%%'])}${this.#pick(PATTERNS)}}`,
      () =>
        `\${${name}/${this.#pick(['', '/'])}${this.#pick(['a', 'b', '[ab]', '?', ' '])}/${this.#pick(['X', '', '*', '$b'])}}`,
      () => `\${${name}:${this.#rng.below(4)}${this.#pick(['', ':1', ':2'])}}`,
      () => `$(echo ${inner()})`,
      () => `\`echo ${this.#pick(PLAIN)}\``,
      () => `$((${this.#arithmetic(2)}))`,
    ])();
  }

  #arithmetic(depth: number): string {
    if (depth === 0) return this.#pick([String(this.#rng.below(20)), '$#', 'n', '0x1f', '010']);
    const inner = (): string => this.#arithmetic(depth - 1);
    const operator = this.#pick([
      '+',
      '-',
      '*',
      '/',
      '%',
      '<<',
      '>>',
      '&',
      '|',
      '^',
      '&&',
      '||',
      '<',
      '>=',
      '==',
      '!=',
      ',',
    ]);
    return this.#pick([
      inner,
      () => `${inner()} ${operator} ${inner()}`,
      () => `(${inner()})`,
      () => `${this.#pick(['-', '!', '~', '+'])}${inner()}`,
      // busybox 1.35 rejects a condition in a condition, and evaluates the side of `&&` that is not needed.
      () => `(${this.#rng.below(3)} ? ${this.#rng.below(9)} : ${this.#rng.below(9)})`,
    ])();
  }
}

function quote(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}
