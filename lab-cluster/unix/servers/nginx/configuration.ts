// Reads nginx's configuration files: directives with arguments, blocks, and `include`.
import type { Files } from '../../files/files.ts';
import type { Bytes } from '../../program.ts';

export interface Directive {
  readonly name: Bytes;
  readonly values: readonly Bytes[];
  readonly block: readonly Directive[] | undefined;
  /** `/etc/nginx/conf.d/default.conf:3` */
  readonly at: Bytes;
}

/** An error in the configuration, in nginx's words. */
export class ConfigurationError extends Error {}

const FOLDER = '/etc/nginx';
const MAX_INCLUDE_DEPTH = 10;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

export function readConfiguration(files: Files, path: Bytes): readonly Directive[] {
  return new FileReader(files, path, 0).read();
}

interface Token {
  readonly text: Bytes;
  readonly isQuoted: boolean;
  readonly line: number;
}

class FileReader {
  readonly #files: Files;
  readonly #path: Bytes;
  readonly #depth: number;
  readonly #tokens: readonly Token[];
  #at = 0;

  constructor(files: Files, path: Bytes, depth: number) {
    this.#files = files;
    this.#path = path;
    this.#depth = depth;
    const content = files.readFile(path);
    if (!content.ok)
      throw new ConfigurationError(
        `open() "${path}" failed (${content.error === 'EACCES' ? '13: Permission denied' : '2: No such file or directory'})`,
      );
    this.#tokens = tokensOf(content.value);
  }

  read(): readonly Directive[] {
    return this.#block(false);
  }

  #block(isNested: boolean): readonly Directive[] {
    const directives: Directive[] = [];
    for (;;) {
      const token = this.#tokens[this.#at++];
      if (token === undefined) {
        if (isNested) this.#fail('unexpected end of file, expecting "}"', this.#tokens.at(-1)?.line ?? 1);
        return directives;
      }
      if (!token.isQuoted && token.text === '}') {
        if (!isNested) this.#fail('unexpected "}"', token.line);
        return directives;
      }
      if (!token.isQuoted && (token.text === ';' || token.text === '{')) this.#fail(`unexpected "${token.text}"`, token.line);
      const directive = this.#directive(token);
      if (directive.name === 'include') directives.push(...this.#include(directive));
      else directives.push(directive);
    }
  }

  #directive({ text: name, line }: Token): Directive {
    const values: Bytes[] = [];
    const at = `${this.#path}:${line}`;
    for (;;) {
      const token = this.#tokens[this.#at++];
      if (token === undefined) return this.#fail('unexpected end of file, expecting ";" or "}"', line);
      if (!token.isQuoted && token.text === ';') return { name, values, block: undefined, at };
      if (!token.isQuoted && token.text === '{') return { name, values, block: this.#block(true), at };
      if (!token.isQuoted && token.text === '}') return this.#fail('unexpected "}"', token.line);
      values.push(token.text);
    }
  }

  #include({ values, at }: Directive): readonly Directive[] {
    const [value = ''] = values;
    const path = value.startsWith('/') ? value : `${FOLDER}/${value}`;
    if (this.#depth >= MAX_INCLUDE_DEPTH) throw new ConfigurationError(`too many nested includes in ${at}`);
    const folder = path.slice(0, path.lastIndexOf('/'));
    const pattern = path.slice(folder.length + 1);
    if (!pattern.includes('*')) return new FileReader(this.#files, path, this.#depth + 1).read();
    const [before = '', after = ''] = pattern.split('*');
    const names = this.#files.list(folder);
    const matching = (names.ok ? names.value : []).filter(
      (name) => name.startsWith(before) && name.endsWith(after) && !name.startsWith('.') && name.length >= before.length + after.length,
    );
    return matching.flatMap((name) => new FileReader(this.#files, `${folder}/${name}`, this.#depth + 1).read());
  }

  #fail(what: Bytes, line: number): never {
    throw new ConfigurationError(`${what} in ${this.#path}:${line}`);
  }
}

function tokensOf(text: Bytes): readonly Token[] {
  const tokens: Token[] = [];
  let line = 1;
  const pattern = /\s+|#[^\n]*|[{};]|"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|(?:\\.|\$\{\w*\}|[^\s{};\\])+|\\/gs;
  for (const [all, double, single] of text.matchAll(pattern)) {
    const quoted = double ?? single;
    if (quoted !== undefined)
      tokens.push({ text: quoted.replace(/\\(["'\\nrt])/g, (_, letter: string) => ESCAPES[letter] ?? letter), isQuoted: true, line });
    else if (!/^[\s#]/.test(all)) tokens.push({ text: all, isQuoted: false, line });
    line += all.split('\n').length - 1;
  }
  return tokens;
}
