// An object of Flux or Argo CD as it is applied, and the places of its fields in the file that has it.
import type { InlineValues } from '../../../clients/helm/release/release-requests.ts';
import type { Additions } from '../../../clients/kubectl/kustomize/reading/additions.ts';
import { isMap, type JsonMap, valueAt } from '../../../clients/kubectl/values.ts';
import { parseYaml, readDocument, type YamlDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../../clients/kubectl/yaml-text.ts';
import { type FieldPath, placeOf } from '../../validation/field-ranges.ts';
import type { Place } from '../../../clients/rendering/rendering.ts';
import type { UnmodelledOption } from '../delivery/delivery-types.ts';

export const DECLARING =
  /apiVersion"?: ["']?(?:(?:kustomize|helm)\.toolkit\.fluxcd\.io|fluxcd\.controlplane\.io|argoproj\.io)\//;

interface File {
  readonly path: string;
  readonly text: string;
}

export class Declared {
  readonly value: unknown;
  readonly file: File;
  /** The ApplicationSet whose template has given this object. */
  readonly generator: Declared | undefined;
  #written: { readonly start: number; readonly tree: YamlDocument } | undefined;

  constructor(value: unknown, file: File, generator?: Declared) {
    this.value = value;
    this.file = file;
    this.generator = generator;
  }

  get kind(): string | undefined {
    return this.text('kind');
  }

  get name(): string {
    return this.text('metadata', 'name') ?? '';
  }

  at(...path: FieldPath): unknown {
    return valueAt(this.value, path) ?? undefined;
  }

  /** Undefined for an empty text, too. */
  text(...path: FieldPath): string | undefined {
    const found = this.at(...path);
    return typeof found === 'string' && found !== '' ? found : undefined;
  }

  list(...path: FieldPath): readonly unknown[] {
    const found = this.at(...path);
    return Array.isArray(found) ? found : [];
  }

  /** The fields of this map that are neither false nor empty. */
  fieldsAt(...path: FieldPath): readonly string[] {
    const found = this.at(...path);
    return isMap(found)
      ? Object.keys(found).filter((field) => !/^(?:null|false|""|\[\]|\{\})$/.test(JSON.stringify(found[field])))
      : [];
  }

  option(...path: FieldPath): UnmodelledOption {
    return { name: path.join('.'), place: this.placeOf(...path) };
  }

  /** `known` has names with spaces between them. */
  unknownOptions(path: FieldPath, known: string): readonly UnmodelledOption[] {
    const names = known.split(/\s+/);
    return this.fieldsAt(...path).flatMap((field) => (names.includes(field) ? [] : [this.option(...path, field)]));
  }

  /** Of the field's value, or of its nearest parent in the file. */
  placeOf(...path: FieldPath): Place {
    if (this.generator !== undefined) return this.generator.placeOf('spec', 'template', ...path);
    const { start, tree } = (this.#written ??= this.#find());
    const { value = { start: 0, end: 0 } } = placeOf(tree, path);
    return { path: this.file.path, start: start + value.start, end: start + value.end };
  }

  /** The values of a chart in this field, which is a map or a text of YAML. */
  valuesAt(...path: FieldPath): readonly InlineValues[] {
    const found = this.at(...path);
    const values = typeof found === 'string' ? valueAt(readDocument(found), ['value']) : found;
    if (!isMap(values)) return [];
    const { start, end } = this.placeOf(...path);
    const blank = (text: string): string => text.replace(/[^\n]/g, ' ');
    const text = blank(this.file.text.slice(0, start)) + this.file.text.slice(start, end).replace(/^\|.*/, blank);
    return [{ values, file: { path: this.file.path, text } }];
  }

  /** `fields` are for a kustomization. Most are written below `parent` with the same names. */
  additions(parent: FieldPath, fields: JsonMap): Additions {
    return { fields, text: this.file.text, placeOf: (path) => this.placeOf(...parent, ...path) };
  }

  #find(): { readonly start: number; readonly tree: YamlDocument } {
    const ofKind = splitDocuments(this.file.text).filter(
      ({ text }) => /^kind: ["']?(\w+)/m.exec(text)?.[1] === this.kind,
    );
    const isNamed = (text: string): boolean =>
      text.includes(this.name) && valueAt(readDocument(text), ['value', 'metadata', 'name']) === this.name;
    const { start = 0, text = '' } = ofKind.find((segment) => isNamed(segment.text)) ?? ofKind[0] ?? {};
    return { start, tree: parseYaml(text) };
  }
}
