// Reads what stands after `as`: a variable, or a pattern that takes an array or object apart.
import type { Filter, Pattern } from './syntax.ts';

/** The methods of the parser that patterns need. */
interface PatternSource {
  read(expression: RegExp): string;
  take(symbol: string): boolean;
  expectSymbol(symbol: string): void;
  readKey(): Filter;
  unexpected(): Error;
}

export function parsePattern(source: PatternSource): Pattern {
  const variable = source.read(/\$[A-Za-z_]\w*/y);
  if (variable !== '') return { kind: 'variable', name: variable.slice(1) };
  if (source.take('[')) {
    const items: Pattern[] = [];
    do items.push(parsePattern(source));
    while (source.take(','));
    source.expectSymbol(']');
    return { kind: 'array', items };
  }
  if (!source.take('{')) throw source.unexpected();
  const entries: Extract<Pattern, { kind: 'object' }>['entries'][number][] = [];
  do {
    const name = source.read(/\$[A-Za-z_]\w*/y).slice(1);
    const key: Filter = name === '' ? source.readKey() : { kind: 'literal', value: name };
    const value = source.take(':') ? parsePattern(source) : undefined;
    if (name === '' && value === undefined) throw source.unexpected();
    entries.push({ key, variable: name === '' ? undefined : name, value });
  } while (source.take(','));
  source.expectSymbol('}');
  return { kind: 'object', entries };
}
