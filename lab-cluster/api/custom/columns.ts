// The printer columns and selectable fields of a custom kind. Both read objects with JSONPath.
// Models apiextensions-apiserver/pkg/registry/customresource/tableconvertor, and selectableFields of its strategy.
import type {
  CustomResourceColumnDefinition,
  CustomResourceDefinitionVersion,
} from '../apiextensions/custom-resource-definition/types.ts';
import type { Column } from '../kind.ts';
import { nameColumn } from '../shared/columns.ts';
import { goFloat } from '../shared/go/go-float.ts';
import { plainText } from '../shared/go/go-values.ts';
import { unlessFailing } from '../shared/jsonpath/jsonpath-error.ts';
import { type JsonPath, parseJsonPath } from '../shared/jsonpath/jsonpath-parse.ts';
import { findResults, resultText } from '../shared/jsonpath/jsonpath.ts';
import type { KubeObject } from '../shared/object/object.ts';
import { ageOf } from '../shared/time/age.ts';
import { readGoTime } from '../shared/time/go-time.ts';

/** Columns without a description get that of the metadata field that they show. */
const NAME: Column<KubeObject> = { ...nameColumn, description: '' };
export const AGE: Column<KubeObject> = {
  name: 'Age',
  type: 'date',
  description: '',
  priority: 0,
  cell: ({ metadata }, dateUs) =>
    metadata.creationTimestamp === undefined ? null : ageOf(metadata.creationTimestamp, dateUs),
};

/** As upstream, the table ends before the first column whose path is invalid. */
export function columnsOf({
  additionalPrinterColumns = [],
}: CustomResourceDefinitionVersion): readonly Column<KubeObject>[] {
  if (additionalPrinterColumns.length === 0) return [NAME, AGE];
  const columns = [NAME];
  for (const { name, type, format = '', description = '', priority = 0, jsonPath } of additionalPrinterColumns) {
    const path = parsed(jsonPath);
    if (path === undefined) break;
    columns.push({
      ...{ name, type, format, priority },
      description: description || `Custom resource definition column (in JSONPath format): ${jsonPath}`,
      cell: (object, dateUs) => cellOf(type, firstResult(path, object), dateUs),
    });
  }
  return columns;
}

/** An absent field has the empty value. */
export function selectableFieldsOf({
  selectableFields = [],
}: CustomResourceDefinitionVersion): (object: KubeObject) => Record<string, string> {
  const fields = selectableFields.map(({ jsonPath }) => [jsonPath.replace(/^\./, ''), parsed(jsonPath) ?? []] as const);
  return (object) =>
    Object.fromEntries(fields.map(([name, path]) => [name, plainText(firstResult(path, object) ?? '')]));
}

function parsed(jsonPath: string): JsonPath | undefined {
  return unlessFailing(() => parseJsonPath(`{${jsonPath}}`));
}

function firstResult(path: JsonPath, object: KubeObject): unknown {
  return unlessFailing(() => findResults(path, object)[0]?.[0]);
}

/** A value of another type than the column's gives an empty cell, but every value can be printed as a string. */
function cellOf(
  type: CustomResourceColumnDefinition['type'],
  value: unknown,
  dateUs: number,
): string | number | boolean | null {
  if (value === undefined) return null;
  switch (type) {
    case 'string':
      if (typeof value === 'number' && !Number.isInteger(value)) return goFloat(value);
      return value === null ? '<no value>' : resultText(value);
    case 'integer':
      return typeof value === 'number' ? Math.trunc(value) : null;
    case 'number':
      return typeof value === 'number' ? value : null;
    case 'boolean':
      return typeof value === 'boolean' ? value : null;
    case 'date':
      return typeof value === 'string' ? ageCell(value, dateUs) : null;
  }
}

function ageCell(text: string, dateUs: number): string {
  if (text === '' || text === 'null') return '<unknown>';
  const time = readGoTime(text, 'Time');
  return 'text' in time ? ageOf(time.text, dateUs) : '<invalid>';
}
