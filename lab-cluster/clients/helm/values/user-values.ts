// Merges the values that a user gives: files, then the `--set` flags in Helm's order of their kinds. Models
// pkg/cli/values.
import { fromJson, type GoMap, isMap } from '../../go-template/values.ts';
import type { InlineValues } from '../release/release-requests.ts';
import { applySetFlag, jsonValueOf, type SetFlag, type ValuePath } from './set-flags.ts';
import { copyOf, mergeMaps, readValuesFile, ValuesError, type ValuesFile } from './values-file.ts';

export interface ValueInputs {
  /** Values below all others, such as those of an earlier release. They have no place. */
  readonly base?: GoMap;
  readonly files?: readonly ValuesFile[];
  readonly inline?: readonly InlineValues[] | undefined;
  /** The texts of each flag, in their order. */
  readonly flags?: Readonly<Partial<Record<SetFlag, readonly string[]>>>;
  /** Reads a file of `--set-file`. Undefined if there is none. */
  readonly readFile?: (name: string) => string | undefined;
}

/** One file or flag. */
export type ValueLayer =
  { readonly values: GoMap; readonly file?: ValuesFile | undefined } | { readonly paths: readonly ValuePath[] };

export interface UserValues {
  readonly values: GoMap;
  /** Later ones win. */
  readonly layers: readonly ValueLayer[];
}

const FLAG_ORDER: readonly SetFlag[] = ['set-json', 'set', 'set-string', 'set-file', 'set-literal'];

/** Throws a `ValuesError`. */
export function readUserValues({ base, files = [], inline = [], flags = {}, readFile }: ValueInputs): UserValues {
  let values: GoMap = new Map();
  const layers: ValueLayer[] = [];
  const add = (layer: GoMap, file?: ValuesFile): void => {
    layers.push({ values: layer, file });
    values = mergeMaps(values, copyOf(layer));
  };
  const read = (name: string): string => {
    const text = readFile?.(name);
    if (text === undefined) throw new ValuesError(`open ${name}: no such file or directory`);
    return text;
  };
  if (base !== undefined) add(base);
  for (const file of files) add(readValuesFile(file, `failed to parse ${file.name ?? file.path}`), file);
  for (const each of inline) add(fromJson(each.values) as GoMap, each.file);
  for (const flag of FLAG_ORDER) {
    for (const text of flags[flag] ?? []) {
      if (flag === 'set-json' && text.trimStart().startsWith('{')) add(jsonObjectOf(text));
      else layers.push({ paths: applyFlag(values, flag, text, read) });
    }
  }
  return { values, layers };
}

function jsonObjectOf(text: string): GoMap {
  const value = jsonValueOf(text);
  if (!isMap(value)) throw new ValuesError(`failed parsing --set-json data JSON: ${text}`);
  return value;
}

function applyFlag(values: GoMap, flag: SetFlag, text: string, read: (name: string) => string): readonly ValuePath[] {
  try {
    return applySetFlag(values, flag, text, read);
  } catch (error) {
    if (!(error instanceof ValuesError)) throw error;
    throw new ValuesError(`failed parsing --${flag} data${flag === 'set-json' ? ` ${text}` : `: ${error.message}`}`);
  }
}
