// Reads the fields of an object of any kind by path. An absent field has Go's zero value, as kubectl prints it.
import { plainText, sortedEntries } from '../../../api/shared/go/go-values.ts';
import { isMap, valueAt } from '../values.ts';

export class Fields {
  readonly value: unknown;

  constructor(value: unknown) {
    this.value = value ?? undefined;
  }

  get name(): string {
    return this.text('metadata.name');
  }

  get namespace(): string {
    return this.text('metadata.namespace');
  }

  /** `path` is a list of field names with dots between them. An empty path is the value itself. */
  at(path: string): Fields {
    return path === '' ? this : new Fields(valueAt(this.value, path.split('.')));
  }

  has(path: string): boolean {
    return this.at(path).value !== undefined;
  }

  text(path: string, absent = ''): string {
    return plainText(this.at(path).value ?? absent) || absent;
  }

  number(path: string): number {
    return Number(this.at(path).value ?? 0);
  }

  flag(path: string): boolean {
    return this.at(path).value === true;
  }

  list(path: string): readonly Fields[] {
    const { value } = this.at(path);
    return Array.isArray(value) ? value.map((item) => new Fields(item)) : [];
  }

  texts(path: string): readonly string[] {
    return this.list(path).map((item) => item.text(''));
  }

  /** The entries of a map of texts, sorted by key. */
  entries(path: string): readonly (readonly [string, string])[] {
    const { value } = this.at(path);
    return isMap(value) ? sortedEntries(value).map(([key, part]) => [key, plainText(part)]) : [];
  }

  entry(path: string, key: string): string | undefined {
    return this.entries(path).find(([name]) => name === key)?.[1];
  }
}
