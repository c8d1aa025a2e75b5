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

/**
 * Sees each directive before its block is read, as nginx does. So the first mistake in the text is the one that is
 * reported.
 */
export interface Inspector {
  /** Returns the inspector of the directive's block, which is still empty. */
  inspect(directive: Directive): Inspector;
}

export function reject({ at }: Pick<Directive, 'at'>, message: Bytes): never {
  throw new ConfigurationError(`${message} in ${at}`);
}

/** Simplified: our image lacks these files of the real one. They only have directives that are not simulated. */
const ABSENT_FILES = /^\/etc\/nginx\/(?:(?:fastcgi|uwsgi|scgi)_params|fastcgi\.conf)$/;
const TOKENS =
  /[ \t\r\n]+|#[^\n]*|[{};]|"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|["'].*|(?:\\.|\$\{|[^ \t\r\n{;\\])+|\\/gs;
/** Here, `}` also ends a word, and a quote needs no end. */
const LENIENT_TOKENS = /\s+|#[^\n]*|[{};]|"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|(?:\\.|\$\{\w*\}|[^\s{};\\])+|\\/gs;
const FOLDER = '/etc/nginx';
const MAX_INCLUDE_DEPTH = 10;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

/** Without an inspector, it reads leniently, for a file that a start script may still repair. */
export function readConfiguration(files: Files, path: Bytes, inspector?: Inspector): readonly Directive[] {
  return new FileReader({ files, folder: inspector === undefined ? FOLDER : folderOf(path) }, path, 0).read(inspector);
}

/** The folder of the main file, where relative paths begin. */
export function folderOf(path: Bytes): Bytes {
  return path.startsWith('/') ? path.slice(0, path.lastIndexOf('/')) : FOLDER;
}

interface Place {
  readonly files: Files;
  readonly folder: Bytes;
}

interface Token {
  readonly text: Bytes;
  readonly isQuoted: boolean;
  readonly line: number;
  /** The character after it. */
  readonly next: Bytes;
}

class FileReader {
  readonly #place: Place;
  readonly #path: Bytes;
  readonly #depth: number;
  readonly #text: Bytes;
  #tokens: readonly Token[] = [];
  #at = 0;

  constructor(place: Place, path: Bytes, depth: number, suffix = '') {
    this.#place = place;
    this.#path = path;
    this.#depth = depth;
    const content = place.files.readFile(path);
    if (!content.ok)
      throw new ConfigurationError(
        `open() "${path}" failed (${content.error === 'EACCES' ? '13: Permission denied' : '2: No such file or directory'})${suffix}`,
      );
    this.#text = content.value;
  }

  read(inspector: Inspector | undefined): readonly Directive[] {
    this.#tokens =
      inspector === undefined ? tokensOf(this.#text, LENIENT_TOKENS) : tokensOf(withoutLua(this.#text), TOKENS);
    return this.#block(false, inspector);
  }

  #block(isNested: boolean, inspector: Inspector | undefined): readonly Directive[] {
    const directives: Directive[] = [];
    for (;;) {
      const token = this.#tokens[this.#at++];
      if (token === undefined) {
        if (isNested)
          this.#fail(
            'unexpected end of file, expecting "}"',
            inspector ? this.#lastLine : (this.#tokens.at(-1)?.line ?? 1),
          );
        return directives;
      }
      if (!token.isQuoted && token.text === '}') {
        if (!isNested) this.#fail('unexpected "}"', token.line);
        return directives;
      }
      if (!token.isQuoted && (token.text === ';' || token.text === '{'))
        this.#fail(`unexpected "${token.text}"`, token.line);
      const directive = this.#directive(token, inspector);
      if (directive.name === 'include') directives.push(...this.#include(directive, inspector));
      else directives.push(directive);
    }
  }

  #directive({ text: name, line }: Token, inspector: Inspector | undefined): Directive {
    const values: Bytes[] = [];
    for (;;) {
      const token = this.#tokens[this.#at++];
      if (token === undefined)
        return this.#fail('unexpected end of file, expecting ";" or "}"', inspector ? this.#lastLine : line);
      if (!token.isQuoted && (token.text === ';' || token.text === '{')) {
        const head = {
          name,
          values,
          block: token.text === '{' ? [] : undefined,
          at: `${this.#path}:${inspector ? token.line : line}`,
        };
        const inner = inspector?.inspect(head);
        return { ...head, block: head.block && this.#block(true, inner) };
      }
      if (inspector && token.isQuoted && /[^\s;{)]/.test(token.next))
        this.#fail(`unexpected "${token.next}"`, token.line);
      if (!token.isQuoted && token.text === '}') return this.#fail('unexpected "}"', token.line);
      values.push(token.text);
    }
  }

  #include({ values, at }: Directive, inspector: Inspector | undefined): readonly Directive[] {
    const { files } = this.#place;
    const read = (file: Bytes): readonly Directive[] =>
      new FileReader(this.#place, file, this.#depth + 1, inspector && ` in ${at}`).read(inspector);
    const [value = ''] = values;
    const path = value.startsWith('/') ? value : `${this.#place.folder}/${value}`;
    if (inspector && isOnlyInRealImage(files, path)) return [];
    if (this.#depth >= MAX_INCLUDE_DEPTH) throw new ConfigurationError(`too many nested includes in ${at}`);
    const folder = path.slice(0, path.lastIndexOf('/'));
    const pattern = path.slice(folder.length + 1);
    if (!pattern.includes('*')) return read(path);
    const [before = '', after = ''] = pattern.split('*');
    const names = files.list(folder);
    const matching = (names.ok ? names.value : []).filter(
      (name) =>
        name.startsWith(before) &&
        name.endsWith(after) &&
        !name.startsWith('.') &&
        name.length >= before.length + after.length,
    );
    return matching.flatMap((name) => read(`${folder}/${name}`));
  }

  get #lastLine(): number {
    return this.#text.split('\n').length;
  }

  #fail(what: Bytes, line: number): never {
    throw new ConfigurationError(`${what} in ${this.#path}:${line}`);
  }
}

/** A volume would hide the file in the real image, too. */
function isOnlyInRealImage(files: Files, path: Bytes): boolean {
  const [root, folder] = [files.facts('/'), files.facts(FOLDER)];
  return (
    ABSENT_FILES.test(path) &&
    !files.facts(path).ok &&
    root.ok &&
    folder.ok &&
    root.value.device === folder.value.device
  );
}

/** Empties the blocks that hold Lua, and keeps their lines. Simplified: without Lua's long brackets. */
function withoutLua(text: Bytes): Bytes {
  const parts = text.split(/(?<=^[^#\n]*_by_lua_block[^{;]{0,80}\{)/m);
  return parts.reduce((before, part) => {
    let depth = 1;
    for (const { 0: sign, index } of part.matchAll(/--.*|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|[{}]/g)) {
      if (sign === '{') depth++;
      if (sign === '}' && --depth === 0) return before + part.slice(0, index).replace(/.+/g, '') + part.slice(index);
    }
    return before + part;
  });
}

function tokensOf(text: Bytes, pattern: RegExp): readonly Token[] {
  const tokens: Token[] = [];
  let line = 1;
  for (const { 0: all, 1: double, 2: single, index } of text.matchAll(pattern)) {
    const next = text[index + all.length] ?? '';
    const quoted = double ?? single;
    if (quoted !== undefined)
      tokens.push({
        text: quoted.replace(/\\(["'\\nrt])/g, (_, letter: string) => ESCAPES[letter] ?? letter),
        isQuoted: true,
        line,
        next,
      });
    else if (!/^[\s#]/.test(all)) tokens.push({ text: all, isQuoted: false, line, next });
    line += all.split('\n').length - 1;
  }
  return tokens;
}
