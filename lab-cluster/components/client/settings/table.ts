// Defines the flags of a program, or the fields of its configuration file. A setting that is not in the table is
// unknown.
import type { Release } from '../../../api/shared/releases/release.ts';
import { slot } from '../../../base/sim/machine.ts';

/**
 * `strings` is a list with commas, `stringArray` a flag that repeats, and `map` is `a=1,b=2`. A field of type `any` may
 * have any content.
 */
export type SettingType =
  | 'string'
  | 'bool'
  | 'int'
  | 'int32'
  | 'uint'
  | 'float'
  | 'duration'
  | 'ip'
  | 'strings'
  | 'stringArray'
  | 'map'
  | 'any';

export interface Setting {
  /** A flag without its dashes, or the path of a field: `authentication.x509.clientCAFile`, `rules[].level`. */
  readonly name: string;
  readonly type: SettingType;
  readonly takesEffect: boolean;
  /** The value that the simulation behaves like. A setting with this value gets no note. */
  readonly usual: string | undefined;
}

export interface TableDefinition {
  readonly program: string;
  /** The kind of its configuration file, such as `KubeletConfiguration`. Without it, the table has flags. */
  readonly kind?: string;
  /** Words of the form `name`, `name:type` or `name:type=usual`. The default type is `string`. */
  readonly takesEffect: string;
  readonly notSimulated: string;
  /** `go`: the flags of Go's standard library, which also take one dash. The default is `pflag`. */
  readonly syntax?: 'pflag' | 'go';
  /** Letter → flag. */
  readonly shorthands?: Readonly<Record<string, string>>;
  /** Name → a sentence for `--help` and the manual. */
  readonly remarks?: () => Readonly<Record<string, string>>;
}

export interface SettingsTable extends TableDefinition {
  /** Reads the words at the first call. */
  readonly settings: () => ReadonlyMap<string, Setting>;
}

export function defineSettings(definition: TableDefinition): SettingsTable {
  let settings: ReadonlyMap<string, Setting> | undefined;
  const read = (group: 'takesEffect' | 'notSimulated'): (readonly [string, Setting])[] =>
    (definition[group].match(/\S+/g) ?? []).map((word) => {
      const [, name = '', type = 'string', usual] = /^([^:=]+)(?::(\w+))?(?:=(.*))?$/.exec(word) ?? [];
      return [name, { name, type: type as SettingType, takesEffect: group === 'takesEffect', usual }];
    });
  return { ...definition, settings: () => (settings ??= new Map([...read('takesEffect'), ...read('notSimulated')])) };
}

/** Sorted by name. */
export function settingsOf(table: SettingsTable): readonly Setting[] {
  return [...table.settings().values()].sort((one, other) => (one.name < other.name ? -1 : 1));
}

const ofMinors = new Map<string, SettingsTable>();

/** A table describes the oldest minor. This adds and removes what later ones have changed. */
export function settingsIn(table: SettingsTable, { minor, tables }: Release): SettingsTable {
  const key = table.kind ?? table.program;
  const words = tables.flatMap(({ settings }) => settings?.[key]?.split(/\s+/) ?? []);
  if (words.length === 0) return table;
  const present = (text: string): string =>
    text.replace(/([^\s:=]+)\S*/g, (word, name: string) =>
      word.startsWith('-') || words.includes(`-${name}`) ? '' : word,
    );
  return slot(ofMinors, `${key} ${minor}`, () =>
    defineSettings({
      ...table,
      takesEffect: present(table.takesEffect),
      notSimulated: present([table.notSimulated, ...words].join(' ')),
    }),
  );
}
