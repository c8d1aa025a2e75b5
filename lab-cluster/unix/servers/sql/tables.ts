// The databases and tables of a SQL server. They are saved as a file in its data folder, so a volume keeps them.
import type { Bytes, Process } from '../../program.ts';
import { writeDataFile } from '../data-file.ts';
import { diskFull, noDatabase } from './errors.ts';
import type { Dialect, Value, ValueType } from './values.ts';

export interface Column {
  readonly name: Bytes;
  readonly type: ValueType;
  readonly isRequired: boolean;
  /** The expression that gives its value in rows without one. */
  readonly default?: Bytes;
  /** It gets the next number in rows without a value for it. */
  readonly isNumbered?: boolean;
}

/** A primary key, or columns that are unique together. */
export interface Key {
  readonly name: Bytes;
  readonly columns: readonly Bytes[];
  readonly isPrimary: boolean;
}

/** A key of another table, which must have the values of these columns. */
export interface Reference {
  readonly name: Bytes;
  readonly columns: readonly Bytes[];
  readonly table: Bytes;
  readonly to: readonly Bytes[];
}

export interface Check {
  readonly name: Bytes;
  readonly condition: Bytes;
}

export interface Table {
  columns: readonly Column[];
  keys: readonly Key[];
  references: readonly Reference[];
  checks: readonly Check[];
  rows: readonly (readonly Value[])[];
  lastNumber: number;
}

type Databases = Map<Bytes, Map<Bytes, Table>>;
type Saved = readonly [databases: readonly [Bytes, [Bytes, Table][]][], users: [Bytes, Bytes][]];

export class TableStore {
  readonly #path: Bytes;
  readonly #process: Process;
  readonly #dialect: Dialect;
  #databases: Databases;
  /** The data after the last change that succeeded. */
  #committed: Bytes;
  /** Those that CREATE USER has made, with their passwords. */
  readonly users = new Map<Bytes, Bytes>();
  /** Whether the server found no data of an earlier one. */
  readonly isNew: boolean;

  constructor(process: Process, folder: Bytes, first: readonly Bytes[], dialect: Dialect) {
    this.#process = process;
    this.#dialect = dialect;
    this.#path = `${folder}/kubelab-tables.json`;
    const saved = process.files.readFile(this.#path);
    this.isNew = !saved.ok;
    this.#databases = new Map(first.map((name) => [name, new Map<Bytes, Table>()]));
    if (saved.ok) this.#read(saved.value);
    this.#committed = saved.ok ? saved.value : this.snapshot();
  }

  get names(): readonly Bytes[] {
    return [...this.#databases.keys()].sort();
  }

  database(name: Bytes): Map<Bytes, Table> {
    const found = this.#databases.get(name);
    if (found === undefined) throw noDatabase(this.#dialect, name);
    return found;
  }

  /** False: it exists already. */
  create(name: Bytes): boolean {
    if (this.#databases.has(name)) return false;
    this.#databases.set(name, new Map());
    return true;
  }

  drop(name: Bytes): boolean {
    return this.#databases.delete(name);
  }

  /** On a full disk, it takes the change back and throws the server's error. */
  save(): void {
    const text = this.snapshot();
    const problem = writeDataFile(this.#process, this.#path, text);
    if (problem === undefined) return void (this.#committed = text);
    this.#read(this.#committed);
    throw diskFull(this.#dialect, problem);
  }

  snapshot(): Bytes {
    const databases = [...this.#databases].map(([name, tables]): Saved[0][number] => [name, [...tables]]);
    return JSON.stringify([databases, [...this.users]] satisfies Saved);
  }

  /** Simplified: this also takes back what other sessions have changed since then. */
  restore(snapshot: Bytes): void {
    this.#read(snapshot);
    this.save();
  }

  #read(text: Bytes): void {
    const [databases, users] = JSON.parse(text) as Saved;
    this.#databases = new Map(databases.map(([name, tables]) => [name, new Map(tables)]));
    this.users.clear();
    for (const [name, password] of users) this.users.set(name, password);
  }
}

export function columnIndex({ columns }: Pick<Table, 'columns'>, name: Bytes): number {
  return columns.findIndex((column) => column.name.toLowerCase() === name.toLowerCase());
}
