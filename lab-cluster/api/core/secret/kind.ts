// Secret: like a ConfigMap, for confidential data. Its values are in base64, which is not encryption.
// Models pkg/apis/core/validation ValidateSecret.
import { keyPairProblem } from '../../../base/x509/key-pair.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import { type FieldError, forbidden, invalid, required, tooLong } from '../../shared/errors/field-errors.ts';
import { jsonProblem } from '../../shared/go/json-problem.ts';
import { configMapKey } from '../../shared/names/names.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import { isPlainObject } from '../../shared/object/plain-object.ts';
import { writable } from '../../shared/object/writable.ts';
import { decodedLength, encodeBase64, latinOfBase64 } from '../../../base/text/base64.ts';
import { type Errors, follow, IMMUTABLE } from '../../shared/validation/common-rules.ts';

export interface Secret extends KubeObject {
  readonly apiVersion: 'v1';
  readonly kind: 'Secret';
  readonly type?: string;
  /** Base64. */
  readonly data?: Readonly<Record<string, string>>;
  /** Plain text in requests only. The server moves it into `data`. */
  readonly stringData?: Readonly<Record<string, string>>;
  readonly immutable?: boolean;
}

export const secrets: Kind<Secret> = defineKind<Secret>({
  group: '',
  version: 'v1',
  kind: 'Secret',
  plural: 'secrets',
  singular: 'secret',
  shortNames: [],
  categories: [],
  namespaced: true,
  subresources: [],
  setDefaults: setSecretDefaults,
  validate: validateSecret,
  validateUpdate: validateSecretUpdate,
  warnings: warningsOfSecret,
  columns: [
    nameColumn,
    column('Type', 'The type of the data, which tells programs which keys to expect.', (secret) => secret.type ?? ''),
    column('Data', 'The number of its keys.', (secret) => Object.keys(secret.data ?? {}).length),
    ageColumn,
  ],
  selectableFields: (secret) => ({ type: secret.type ?? '' }),
});

/**
 * Each value of `stringData` replaces the value with the same key in `data`. The server does not store `stringData`.
 */
function setSecretDefaults(secret: Secret): void {
  const draft = writable(secret);
  draft.type ||= 'Opaque';
  if (draft.stringData === undefined) return;
  const data: Record<string, string> = { ...draft.data };
  for (const key in draft.stringData) data[key] = encodeBase64(draft.stringData[key] ?? '');
  if (Object.keys(data).length > 0) draft.data = data;
  delete draft.stringData;
}

function warningsOfSecret({ type, data = {} }: Secret): readonly string[] {
  if (type !== 'kubernetes.io/tls') return [];
  const problem = keyPairProblem(latinOfBase64(data['tls.crt']), latinOfBase64(data['tls.key']));
  return problem === undefined ? [] : [problem];
}

const MAX_BYTES = 1024 * 1024;

/** The keys that a type of Secret requires. */
const NEEDED_KEYS: ReadonlyMap<string, readonly string[]> = new Map([['kubernetes.io/tls', ['tls.crt', 'tls.key']]]);

/** The key that holds the credentials, for each type of Secret with registry credentials. */
const REGISTRY_KEYS: ReadonlyMap<string, string> = new Map([
  ['kubernetes.io/dockercfg', '.dockercfg'],
  ['kubernetes.io/dockerconfigjson', '.dockerconfigjson'],
]);

function validateSecret(secret: Secret): readonly FieldError[] {
  const errors: Errors = [];
  let size = 0;
  for (const [key, value] of Object.entries(secret.data ?? {})) {
    follow(errors, `data[${key}]`, key, configMapKey);
    size += decodedLength(value) ?? 0;
  }
  if (size > MAX_BYTES) errors.push(tooLong('data', MAX_BYTES));
  validateRegistries(errors, secret);
  for (const key of NEEDED_KEYS.get(secret.type ?? '') ?? []) {
    if (secret.data?.[key] === undefined) errors.push(required(`data[${key}]`));
  }
  if (
    secret.type === 'kubernetes.io/basic-auth' &&
    secret.data?.['username'] === undefined &&
    secret.data?.['password'] === undefined
  ) {
    errors.push(required('data[username]'), required('data[password]'));
  }
  if (secret.type === 'kubernetes.io/ssh-auth' && !secret.data?.['ssh-privatekey'])
    errors.push(required('data[ssh-privatekey]'));
  if (
    secret.type === 'kubernetes.io/service-account-token' &&
    !secret.metadata.annotations?.['kubernetes.io/service-account.name']
  ) {
    errors.push(required('metadata.annotations[kubernetes.io/service-account.name]'));
  }
  return errors;
}

/** Registry credentials must be JSON. The error message does not contain them. */
function validateRegistries(errors: Errors, { type = '', data }: Secret): void {
  const key = REGISTRY_KEYS.get(type);
  if (key === undefined) return;
  const at = `data[${key}]`;
  const value = data?.[key];
  const problem = value === undefined ? undefined : noJsonObject(latinOfBase64(value));
  if (value === undefined) errors.push(required(at));
  else if (problem !== undefined) errors.push(invalid(at, '<secret contents redacted>', problem));
}

/** Go's error message if the text is not a JSON object. */
function noJsonObject(text: string): string | undefined {
  const problem = jsonProblem(text);
  if (problem !== undefined) return problem;
  const value: unknown = JSON.parse(text);
  if (value === null || isPlainObject(value)) return undefined;
  const type = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
  return `json: cannot unmarshal ${type} into Go value of type map[string]interface {}`;
}

function validateSecretUpdate(next: Secret, previous: Secret): readonly FieldError[] {
  const errors: Errors = [];
  if (next.type !== previous.type) errors.push(invalid('type', next.type ?? '', IMMUTABLE));
  if (previous.immutable === true) {
    if (next.immutable !== true) errors.push(forbidden('immutable', 'field is immutable when `immutable` is set'));
    if (!deepEqual(next.data, previous.data))
      errors.push(forbidden('data', 'field is immutable when `immutable` is set'));
  }
  return [...errors, ...validateSecret(next)];
}
