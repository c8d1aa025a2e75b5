// One field of a manifest as a row sees it: its value, the values around it, and its partner lines.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { listed } from '../../base/text/phrases.ts';
import { isMap, valueAt } from '../../clients/kubectl/values.ts';
import { workloadOf } from '../application/workload.ts';
import type { FieldPath } from '../validation/field-ranges.ts';
import type { WrittenObject } from '../validation/warnings/written-document.ts';
import type { Partner, PartnerRole } from './partner-types.ts';

const MAX_VALUE_LENGTH = 80;

export class Field {
  readonly path: FieldPath;
  readonly #written: WrittenObject;
  readonly #file: string;
  readonly #partnersAt: (path: FieldPath) => readonly Partner[];

  constructor(
    written: WrittenObject,
    path: FieldPath,
    file: string,
    partnersAt: (path: FieldPath) => readonly Partner[],
  ) {
    this.#written = written;
    this.path = path;
    this.#file = file;
    this.#partnersAt = partnersAt;
  }

  get object(): KubeObject {
    return this.#written.object;
  }

  get kind(): string {
    return this.object.kind;
  }

  get name(): string {
    return this.object.metadata.name;
  }

  /** `Deployment web` */
  get owner(): string {
    return `${this.kind} ${this.name}`;
  }

  /** `each pod of Deployment web`, or `Pod web`. */
  get pod(): string {
    return this.kind === 'Pod' ? this.owner : `each pod of ${this.owner}`;
  }

  /** `container nginx`, for a field inside a container. */
  get container(): string {
    return `container ${textOf(this.inContainer('name'))}`;
  }

  /** The field's name, or its index in a list. */
  get key(): string {
    return textOf(this.path.at(-1));
  }

  get value(): unknown {
    return this.#valueAt(this.path);
  }

  get text(): string {
    return textOf(this.value);
  }

  get number(): number {
    return Number(this.value);
  }

  /**
   * A value near this field, with the API server's default if the file leaves it out. `port` is a sibling, `../name`
   * a sibling of the parent, and `/spec/type` begins at the object.
   */
  at(relative: string): unknown {
    const path = relative.startsWith('/') ? [] : this.path.slice(0, -1);
    for (const step of relative.split('/')) {
      if (step === '..') path.pop();
      else if (step !== '') path.push(/^\d+$/.test(step) ? Number(step) : step);
    }
    return this.#valueAt(path);
  }

  textAt(relative: string): string {
    return textOf(this.at(relative));
  }

  /** Whether the file has this sibling, and doesn't leave it to the default. */
  isWritten(sibling: string): boolean {
    return valueAt(this.#written.manifest, [...this.path.slice(0, -1), sibling]) !== undefined;
  }

  /** A field of the container that this field is in. */
  inContainer(...path: FieldPath): unknown {
    const list = this.path.findIndex((step) => step === 'containers' || step === 'initContainers');
    return this.#valueAt([...this.path.slice(0, list + 2), ...path]);
  }

  /** A field of the spec of the object's pods. */
  inPod(...path: FieldPath): unknown {
    return valueAt(workloadOf(this.object)?.spec, path);
  }

  /** Whether the field is somewhere below this one. */
  isIn(name: string): boolean {
    return this.path.slice(0, -1).includes(name);
  }

  /** Whether the map or list that has this field has other entries, too. */
  get hasSiblings(): boolean {
    return sizeOf(this.at('')) > 1;
  }

  partners(role: PartnerRole, path = this.path): readonly Partner[] {
    return this.#partnersAt(path).filter((partner) => partner.role === role);
  }

  /** `line 13`, `lines 13 and 40`, or `line 9 of web.yaml`. Empty without such partners, and for too many to name. */
  lines(role: PartnerRole): string {
    const partners = this.partners(role);
    const [{ file } = { file: '' }] = partners;
    const numbers = [...new Set(partners.map(({ line }) => String(line)))];
    if (numbers.length === 0 || numbers.length > 3 || partners.some((each) => each.file !== file)) return '';
    const elsewhere = file === this.#file ? '' : ` of ${textOf(file.slice(file.lastIndexOf('/') + 1))}`;
    return `${numbers.length === 1 ? 'line' : 'lines'} ${listed(numbers)}${elsewhere}`;
  }

  /** ` (line 13)`, or empty. */
  see(role: PartnerRole): string {
    const lines = this.lines(role);
    return lines && ` (${lines})`;
  }

  /** `Service web` for each other object that has such a partner line. */
  others(role: PartnerRole, path = this.path): readonly string[] {
    const names = this.partners(role, path).map(({ object }) => `${object.kind} ${object.name}`);
    return [...new Set(names)].filter((name) => name !== this.owner);
  }

  #valueAt(path: FieldPath): unknown {
    return valueAt(this.#written.object, path) ?? valueAt(this.#written.manifest, path);
  }
}

/** A scalar as it can stand in a sentence. Empty for anything else. */
export function textOf(value: unknown): string {
  const text =
    typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : '';
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : text;
}

export function itemsOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

export function textsOf(value: unknown): readonly string[] {
  return itemsOf(value).map(textOf);
}

/** The number of entries in a map or list. */
export function sizeOf(value: unknown): number {
  return isMap(value) ? Object.keys(value).length : itemsOf(value).length;
}
