// Reads the fields of a parsed YAML map one by one, and reports fields that are missing, unknown or of the wrong type.
import { type DurationDialect, parseDurationIn } from '../../../base/text/duration.ts';
import { nearestName } from '../names/nearest-name.ts';
import { isPlainObject } from '../object/plain-object.ts';
import { milliValue, parseQuantity } from '../quantities/quantity.ts';

const DURATION: DurationDialect = { units: ['ms', 's', 'm', 'h'], resultUnit: 'ms', number: /^\d{1,6}(?:\.\d{1,6})?$/ };
const MAX_ITEMS = 1_000;

export class FieldReader {
  readonly #values: Readonly<Record<string, unknown>>;
  readonly #path: string;
  readonly #problems: string[];
  readonly #known = new Set<string>();

  private constructor(values: Readonly<Record<string, unknown>>, path: string, problems: string[]) {
    this.#values = values;
    this.#path = path;
    this.#problems = problems;
  }

  /** Adds a sentence to `problems` for each error in the map. */
  static of(value: unknown, problems: string[]): FieldReader {
    if (!isPlainObject(value)) problems.push('the file must be one map of fields, beginning with `image: NAME`');
    return new FieldReader(isPlainObject(value) ? value : {}, '', problems);
  }

  has(field: string): boolean {
    return this.#take(field) !== undefined;
  }

  is(field: string, value: string): boolean {
    return this.#take(field) === value;
  }

  /** The value as it is, for fields that the caller checks itself. */
  value(field: string): unknown {
    return this.#take(field);
  }

  text(field: string): string | undefined {
    const value = this.#take(field);
    if (value === undefined || typeof value === 'string') return value;
    if (typeof value === 'number') this.addProblem(field, `must be text: put ${value} in quotes`);
    else this.addProblem(field, `must be text, not ${shown(value)}`);
    return undefined;
  }

  requiredText(field: string): string | undefined {
    if (!this.has(field)) this.addProblem(field, 'is required');
    return this.text(field);
  }

  texts(field: string): readonly string[] {
    const value = this.#take(field);
    if (value === undefined) return [];
    if (Array.isArray(value) && value.length <= MAX_ITEMS && value.every((item) => typeof item === 'string'))
      return value;
    this.addProblem(field, 'must be a list of texts; put numbers in quotes');
    return [];
  }

  requiredTexts(field: string): readonly string[] {
    const texts = this.texts(field);
    if (texts.length === 0) this.addProblem(field, 'must have at least one item');
    return texts;
  }

  number(field: string, min: number, max: number): number | undefined {
    const value = this.#take(field);
    if (value === undefined || (typeof value === 'number' && value >= min && value <= max)) return value;
    this.addProblem(field, `must be a number from ${min} to ${max}, not ${shown(value)}`);
    return undefined;
  }

  ports(field: string): readonly number[] {
    const value = this.#take(field);
    if (value === undefined) return [];
    const isPort = (item: unknown): item is number =>
      Number.isInteger(item) && Number(item) >= 1 && Number(item) <= 65_535;
    if (Array.isArray(value) && value.length <= MAX_ITEMS && value.every(isPort)) return value;
    this.addProblem(field, `must be a list of port numbers from 1 to 65535, not ${shown(value)}`);
    return [];
  }

  duration(field: string): number | undefined {
    const value = this.#take(field);
    if (value === undefined) return undefined;
    const ms = typeof value === 'string' ? parseDurationIn(value, DURATION) : undefined;
    if (ms !== undefined) return ms;
    this.addProblem(field, `must be a duration such as 150ms, 2s or 5m, not ${shown(value)}`);
    return undefined;
  }

  /** Bytes. */
  quantity(field: string): number | undefined {
    const value = this.#take(field);
    if (value === undefined) return undefined;
    const isAmount = typeof value === 'string' || typeof value === 'number';
    if (isAmount && typeof parseQuantity(value) === 'object') return milliValue(value) / 1000;
    this.addProblem(field, `must be an amount of memory such as 64Mi, not ${shown(value)}`);
    return undefined;
  }

  flag(field: string): boolean | undefined {
    const value = this.#take(field);
    if (value === undefined || typeof value === 'boolean') return value;
    this.addProblem(field, `must be true or false, not ${shown(value)}`);
    return undefined;
  }

  choice<T extends string>(field: string, choices: readonly T[]): T | undefined {
    const value = this.#take(field);
    const chosen = choices.find((choice) => choice === value);
    if (value !== undefined && chosen === undefined)
      this.addProblem(field, `must be one of ${choices.join(', ')}, not ${shown(value)}`);
    return chosen;
  }

  /** A map from names to texts. */
  textMap(field: string): Readonly<Record<string, string>> {
    const value = this.#take(field);
    if (value === undefined) return {};
    const isText = (entry: unknown): entry is string => typeof entry === 'string';
    if (isPlainObject(value) && Object.keys(value).length <= MAX_ITEMS && Object.values(value).every(isText))
      return value as Readonly<Record<string, string>>;
    this.addProblem(field, 'must be a map from names to texts; put numbers in quotes');
    return {};
  }

  group<T>(field: string, read: (group: FieldReader) => T): T | undefined {
    const value = this.#take(field);
    return value === undefined ? undefined : this.#inner(field, value, read);
  }

  items<T>(field: string, read: (item: FieldReader) => T): readonly T[] {
    const value = this.#take(field);
    if (value === undefined) return [];
    if (Array.isArray(value) && value.length <= MAX_ITEMS)
      return value.flatMap((item, index) => this.#inner(`${field}[${index}]`, item, read) ?? []);
    this.addProblem(field, `must be a list, not ${shown(value)}`);
    return [];
  }

  addProblem(field: string, rule: string): void {
    const problem = `${this.#path}${field}: ${rule}`;
    if (!this.#problems.includes(problem)) this.#problems.push(problem);
  }

  /** Reports the fields that no call has read. Call it last. */
  rejectUnknownFields(): void {
    const known = [...this.#known];
    for (const field of Object.keys(this.#values)) {
      if (this.#known.has(field)) continue;
      const near = nearestName(field, known);
      this.addProblem(
        field,
        `unknown field${near === undefined ? `; valid fields are ${known.sort().join(', ')}` : `; did you mean "${near}"?`}`,
      );
    }
  }

  #inner<T>(field: string, value: unknown, read: (inner: FieldReader) => T): T | undefined {
    if (!isPlainObject(value)) {
      this.addProblem(field, `must be a map of fields, not ${shown(value)}`);
      return undefined;
    }
    const inner = new FieldReader(value, `${this.#path}${field}.`, this.#problems);
    const result = read(inner);
    inner.rejectUnknownFields();
    return result;
  }

  #take(field: string): unknown {
    this.#known.add(field);
    return this.#values[field] ?? undefined;
  }
}

function shown(value: unknown): string {
  return (JSON.stringify(value) ?? 'nothing').slice(0, 60);
}
