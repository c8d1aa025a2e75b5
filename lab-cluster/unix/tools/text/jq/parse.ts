// Reads a jq program.
import { ToolFailure } from '../../../text/tool-failure.ts';
import { parsePattern } from './parse-pattern.ts';
import type { Definition, Filter, Operator } from './syntax.ts';
import { Scanner } from './scanner.ts';

/** How strongly an operator binds, and whether it groups to the right. */
const operators: readonly {
  readonly strength: number;
  readonly isRight: boolean;
  readonly words: readonly Operator[];
}[] = [
  { strength: 1, isRight: true, words: ['|'] },
  { strength: 2, isRight: false, words: [','] },
  { strength: 3, isRight: true, words: ['//'] },
  { strength: 4, isRight: false, words: ['=', '|=', '+=', '-=', '*=', '/=', '%=', '//='] },
  { strength: 5, isRight: false, words: ['or'] },
  { strength: 6, isRight: false, words: ['and'] },
  { strength: 7, isRight: false, words: ['==', '!=', '<=', '>=', '<', '>'] },
  { strength: 8, isRight: false, words: ['+', '-'] },
  { strength: 9, isRight: false, words: ['*', '/', '%'] },
];
const ABOVE_COMMA = 3;
const identity: Filter = { kind: 'identity' };
const keywords = /^(?:def|if|then|elif|else|end|as|reduce|foreach|try|catch|label|import|include|and|or|__loc__)$/;
const MAX_DEPTH = 500;

export function parseJq(source: string): Filter {
  const parser = new JqParser(source);
  return parser.readProgram();
}

class JqParser extends Scanner {
  #depth = 0;

  readProgram(): Filter {
    if (this.isAtEnd()) return identity;
    const program = this.readFilter();
    if (!this.isAtEnd()) throw this.unexpected();
    return program;
  }

  /** A filter of operators that bind at least this strongly. */
  readFilter(strength = 1): Filter {
    this.#depth += 1;
    if (this.#depth > MAX_DEPTH) throw new ToolFailure('error: the program is nested too deeply', 3);
    const filter = this.#readOperators(strength);
    this.#depth -= 1;
    return filter;
  }

  #readOperators(strength: number): Filter {
    if (this.takeWord('def')) {
      const definition = this.#readDefinition();
      // Definitions alone are a program, too.
      return { kind: 'define', definition, body: this.isAtEnd() ? identity : this.readFilter(1) };
    }
    let left = this.take('-') ? ({ kind: 'negate', of: this.readPostfix() } as const) : this.readPostfix();
    for (;;) {
      const found = this.#peekOperator();
      if (found === undefined || found.level.strength < strength) return left;
      this.take(found.word);
      const right = this.readFilter(found.level.strength + (found.level.isRight ? 0 : 1));
      left = { kind: 'binary', operator: found.word, left, right };
    }
  }

  #peekOperator(): { readonly word: Operator; readonly level: (typeof operators)[number] } | undefined {
    const word = this.peek(/\/\/=|\?\/\/|\/\/|[-+*/%|=!<>]=|(?:and|or)\b|[-+*/%|,=<>]/y);
    for (const level of operators) {
      const known = level.words.find((candidate) => candidate === word);
      if (known !== undefined) return { word: known, level };
    }
    return undefined;
  }

  #readDefinition(): Definition {
    const name = this.expect(/[A-Za-z_]\w*(?:::\w+)*/y);
    const parameters: string[] = [];
    if (this.take('(')) {
      do parameters.push(this.expect(/\$?[A-Za-z_]\w*/y));
      while (this.take(';'));
      this.expectSymbol(')');
    }
    this.expectSymbol(':');
    const body = this.readFilter();
    this.expectSymbol(';');
    return { name, parameters, body };
  }

  /** A term with what follows it: fields, indexes, `?`, and `as`. */
  readPostfix(): Filter {
    const term = this.readSuffixes(this.#readTerm());
    if (!this.takeWord('as')) return term;
    const pattern = parsePattern(this);
    this.expectSymbol('|');
    return { kind: 'bind', source: term, pattern, body: this.readFilter() };
  }

  readSuffixes(term: Filter): Filter {
    let filter = term;
    for (;;) {
      if (this.peek(/\?\/\//y) === '' && this.take('?'))
        filter = filter === term ? tried(term) : withOptionalStep(filter);
      else if (this.take('[')) filter = this.#readIndex(filter);
      else if (this.peek(/\.(?=["[A-Za-z_])/y) !== '') {
        this.take('.');
        filter = this.take('[') ? this.#readIndex(filter) : { kind: 'index', of: filter, index: this.#readFieldName() };
      } else return filter;
    }
  }

  #readFieldName(): Filter {
    const name = this.read(/[A-Za-z_]\w*/y);
    return name === '' ? this.#readText('text') : { kind: 'literal', value: name };
  }

  #readIndex(of: Filter): Filter {
    if (this.take(']')) return { kind: 'iterate', of };
    if (this.take(':')) {
      const to = this.readFilter();
      this.expectSymbol(']');
      return { kind: 'slice', of, from: undefined, to };
    }
    const index = this.readFilter();
    if (!this.take(':')) {
      this.expectSymbol(']');
      return { kind: 'index', of, index };
    }
    const to = this.peek(/\]/y) === '' ? this.readFilter() : undefined;
    this.expectSymbol(']');
    return { kind: 'slice', of, from: index, to };
  }

  #readTerm(): Filter {
    const number = this.read(/(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/y);
    if (number !== '') return { kind: 'literal', value: Number(number) };
    if (this.peek(/"/y) !== '') return this.#readText('text');
    if (this.take('..')) return { kind: 'recurse' };
    // A field follows its dot directly. `. and` is not a field.
    if (this.read(/\.(?=["A-Za-z_])/y) !== '') return { kind: 'index', of: identity, index: this.#readFieldName() };
    if (this.take('.')) return identity;
    if (this.take('(')) {
      const filter = this.readFilter();
      this.expectSymbol(')');
      return filter;
    }
    if (this.take('[')) return this.#readArray();
    if (this.take('{')) return this.#readObject();
    const format = this.read(/@\w+/y);
    if (format !== '')
      return this.peek(/"/y) === '' ? { kind: 'format', name: format.slice(1) } : this.#readText(format.slice(1));
    const variable = this.read(/\$[A-Za-z_]\w*/y);
    if (variable !== '') return { kind: 'variable', name: variable.slice(1) };
    return this.#readWord();
  }

  #readArray(): Filter {
    if (this.take(']')) return { kind: 'array', items: undefined };
    const items = this.readFilter();
    this.expectSymbol(']');
    return { kind: 'array', items };
  }

  #readObject(): Filter {
    const entries: { key: Filter; value: Filter }[] = [];
    while (!this.take('}')) {
      entries.push(this.#readEntry());
      if (!this.take(',') && this.peek(/\}/y) === '') throw this.unexpected();
    }
    return { kind: 'object', entries };
  }

  #readEntry(): { readonly key: Filter; readonly value: Filter } {
    const variable = this.read(/\$[A-Za-z_]\w*/y).slice(1);
    if (variable !== '')
      return { key: { kind: 'literal', value: variable }, value: { kind: 'variable', name: variable } };
    const key = this.readKey();
    if (!this.take(':')) return { key, value: { kind: 'index', of: identity, index: key } };
    let value = this.readFilter(ABOVE_COMMA);
    while (this.take('|')) value = { kind: 'binary', operator: '|', left: value, right: this.readFilter(ABOVE_COMMA) };
    return { key, value };
  }

  readKey(): Filter {
    if (this.take('(')) {
      const key = this.readFilter();
      this.expectSymbol(')');
      return key;
    }
    const format = this.read(/@\w+(?=\s*")/y);
    const word = this.read(/[A-Za-z_]\w*|\d+(?:\.\d+)?/y);
    return word === '' ? this.#readText(format === '' ? 'text' : format.slice(1)) : { kind: 'literal', value: word };
  }

  #readWord(): Filter {
    const word = this.peek(/[A-Za-z_]\w*(?:::\w+)*/y);
    if (word === '') throw this.unexpected();
    if (!keywords.test(word)) return this.#readCall();
    this.takeWord(word);
    switch (word) {
      case 'if':
        return this.#readIf();
      case 'try': {
        const body = this.readSuffixes(this.#readTerm());
        return { kind: 'try', body, handler: this.takeWord('catch') ? this.readSuffixes(this.#readTerm()) : undefined };
      }
      case 'reduce':
      case 'foreach':
        return this.#readFold(word);
      case 'label': {
        const name = this.expect(/\$[A-Za-z_]\w*/y);
        this.expectSymbol('|');
        return { kind: 'label', name, body: this.readFilter() };
      }
      default:
        throw this.unexpected();
    }
  }

  #readIf(): Filter {
    const test = this.readFilter();
    if (!this.takeWord('then')) throw this.unexpected();
    const yes = this.readFilter();
    if (this.takeWord('elif')) return { kind: 'if', test, yes, no: this.#readIf() };
    const no = this.takeWord('else') ? this.readFilter() : identity;
    if (!this.takeWord('end')) throw this.unexpected();
    return { kind: 'if', test, yes, no };
  }

  #readFold(word: 'reduce' | 'foreach'): Filter {
    const source = this.readSuffixes(this.#readTerm());
    if (!this.takeWord('as')) throw this.unexpected();
    const pattern = parsePattern(this);
    this.expectSymbol('(');
    const start = this.readFilter();
    this.expectSymbol(';');
    const update = this.readFilter();
    const extract = word === 'foreach' && this.take(';') ? this.readFilter() : identity;
    this.expectSymbol(')');
    return word === 'reduce'
      ? { kind: 'reduce', source, pattern, start, update }
      : { kind: 'foreach', source, pattern, start, update, extract };
  }

  #readCall(): Filter {
    const name = this.expect(/[A-Za-z_]\w*(?:::\w+)*/y);
    if (name === 'break') return { kind: 'break', name: this.expect(/\$[A-Za-z_]\w*/y) };
    const values: Filter[] = [];
    if (this.take('(')) {
      do values.push(this.readFilter());
      while (this.take(';'));
      this.expectSymbol(')');
    }
    return { kind: 'call', name, values };
  }

  /** A string, whose `\(…)` are filters. `format` applies to their results. */
  #readText(format: string): Filter {
    const parts: (string | Filter)[] = [];
    if (this.read(/"/y) === '') throw this.unexpected();
    for (;;) {
      const text = this.readRaw(/(?:[^"\\]|\\[^(])+/y);
      if (text !== '') parts.push(this.unescape(text));
      if (this.readRaw(/"/y) !== '') break;
      if (this.readRaw(/\\\(/y) === '') throw this.unexpected();
      parts.push(this.readFilter());
      this.expectSymbol(')');
    }
    return parts.every((part) => typeof part === 'string')
      ? { kind: 'literal', value: parts.join('') }
      : { kind: 'text', format, parts };
  }
}

function tried(body: Filter): Filter {
  return { kind: 'try', body, handler: undefined };
}

/** In `.a[].b[]?`, an error of the last step skips one value, and the others still follow. */
function withOptionalStep(filter: Filter): Filter {
  // Simplified: a computed index needs the input of the whole path, so its first error ends the path.
  const isStep = filter.kind === 'iterate' || (filter.kind === 'index' && filter.index.kind === 'literal');
  return isStep
    ? { kind: 'binary', operator: '|', left: filter.of, right: tried({ ...filter, of: identity }) }
    : tried(filter);
}
