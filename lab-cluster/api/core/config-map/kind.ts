// ConfigMap: settings that pods read.
// Models pkg/apis/core/validation ValidateConfigMap.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import { type FieldError, forbidden, invalid, tooLong } from '../../shared/errors/field-errors.ts';
import { configMapKey } from '../../shared/names/names.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import { decodedLength } from '../../../base/text/base64.ts';
import { utf8Length } from '../../../base/text/utf8.ts';
import { type Errors, follow } from '../../shared/validation/common-rules.ts';

export interface ConfigMap extends KubeObject {
  readonly apiVersion: 'v1';
  readonly kind: 'ConfigMap';
  readonly data?: Readonly<Record<string, string>>;
  /** Base64. */
  readonly binaryData?: Readonly<Record<string, string>>;
  readonly immutable?: boolean;
}

export const configMaps: Kind<ConfigMap> = defineKind<ConfigMap>({
  group: '',
  version: 'v1',
  kind: 'ConfigMap',
  plural: 'configmaps',
  singular: 'configmap',
  shortNames: ['cm'],
  categories: [],
  namespaced: true,
  subresources: [],
  validate: validateConfigMap,
  validateUpdate: validateConfigMapUpdate,
  columns: [
    nameColumn,
    column(
      'Data',
      'The number of its keys.',
      (map) => Object.keys(map.data ?? {}).length + Object.keys(map.binaryData ?? {}).length,
    ),
    ageColumn,
  ],
});

const MAX_BYTES = 1024 * 1024;

function validateConfigMap(map: ConfigMap): readonly FieldError[] {
  const errors: Errors = [];
  let size = 0;
  for (const [key, value] of Object.entries(map.data ?? {})) {
    follow(errors, `data[${key}]`, key, configMapKey);
    if (map.binaryData?.[key] !== undefined)
      errors.push(invalid(`data[${key}]`, key, 'duplicate of key present in binaryData'));
    size += utf8Length(value);
  }
  for (const [key, value] of Object.entries(map.binaryData ?? {})) {
    follow(errors, `binaryData[${key}]`, key, configMapKey);
    size += decodedLength(value) ?? 0;
  }
  if (size > MAX_BYTES) errors.push(tooLong('[]', MAX_BYTES));
  return errors;
}

function validateConfigMapUpdate(next: ConfigMap, previous: ConfigMap): readonly FieldError[] {
  const errors: Errors = [];
  if (previous.immutable === true) {
    if (next.immutable !== true) errors.push(forbidden('immutable', 'field is immutable when `immutable` is set'));
    if (!deepEqual(next.data, previous.data))
      errors.push(forbidden('data', 'field is immutable when `immutable` is set'));
    if (!deepEqual(next.binaryData, previous.binaryData))
      errors.push(forbidden('binaryData', 'field is immutable when `immutable` is set'));
  }
  return [...errors, ...validateConfigMap(next)];
}
