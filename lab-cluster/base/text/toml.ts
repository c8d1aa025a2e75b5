// Reads TOML. Only lazy bundles import it.
// Simplified: the messages are those of smol-toml, which also accepts what TOML 1.1 has added.
import { parse, TomlError } from 'smol-toml';

/** An integer is a bigint, and a float is a number. */
export type TomlValue = string | boolean | bigint | number | Date | TomlValue[] | TomlTable;

export interface TomlTable {
  readonly [key: string]: TomlValue;
}

const MAX_DEPTH = 200;

/** A string is the first mistake. */
export function parseToml(text: string): TomlTable | string {
  try {
    const table = parse(text, { integersAsBigInt: true, maxDepth: MAX_DEPTH }) as TomlTable;
    return exceededLimit(table, 0) ?? table;
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    return `line ${error.line}: toml: ${error.message.replace(/^Invalid TOML document: |\n.*/gs, '')}`;
  }
}

export function isTomlTable(value: TomlValue): value is TomlTable {
  return typeof value === 'object' && !Array.isArray(value) && !(value instanceof Date);
}

/** The library limits neither integers nor the depth of keys with dots. */
function exceededLimit(value: TomlValue, depth: number): string | undefined {
  if (depth > MAX_DEPTH) return `toml: values are nested more than ${MAX_DEPTH} levels deep`;
  if (typeof value === 'bigint' && BigInt.asIntN(64, value) !== value)
    return `toml: ${value} is out of range for int64`;
  const inner = Array.isArray(value) ? value : isTomlTable(value) ? Object.values(value) : [];
  return inner.map((each) => exceededLimit(each, depth + 1)).find((problem) => problem !== undefined);
}
