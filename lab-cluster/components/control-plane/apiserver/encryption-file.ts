// Reads an EncryptionConfiguration. Models apiserver/pkg/apis/apiserver/validation/validation_encryption.go.
import { type FieldError, invalid, printFieldErrors, required } from '../../../api/shared/errors/field-errors.ts';
import { decodedLength, isBase64, latinOfBase64 } from '../../../base/text/base64.ts';
import { hexOf } from '../../../base/text/byte-text.ts';
import { digestOf } from '../../../base/text/digest.ts';
import { toBytes } from '../../../unix/bytes.ts';
import type { EncryptionRule } from '../../apiserver/storage/encryption.ts';
import { defineSettings } from '../../client/settings/table.ts';
import { decodeDocument } from '../documents.ts';
import { fail, fileOf, type Start } from '../start.ts';

const KEY_LENGTHS = { aesgcm: [16, 24, 32], aescbc: [16, 24, 32], secretbox: [32] } as const;
const OVERLAP =
  "using overlapping resources such as 'secrets' and '*.' in the same resource list is not allowed as they will be masked";
const CIPHERS = ['aesgcm', 'aescbc', 'secretbox'] as const;

type Provider = Partial<
  Record<(typeof CIPHERS)[number], { readonly keys?: readonly Key[] }> & Record<'identity' | 'kms', object>
>;

interface Key {
  readonly name?: string;
  readonly secret?: string;
}

interface Configuration {
  readonly resources?: readonly { readonly resources?: readonly string[]; readonly providers?: readonly Provider[] }[];
}

export const encryptionFields = defineSettings({
  program: 'kube-apiserver',
  kind: 'EncryptionConfiguration',
  takesEffect: `resources[].resources:strings resources[].providers[].identity:map
    ${CIPHERS.map((cipher) => `resources[].providers[].${cipher}.keys[].name resources[].providers[].${cipher}.keys[].secret`).join(' ')}`,
  notSimulated: 'resources[].providers[].kms:map',
});

const TYPE = {
  table: encryptionFields,
  apiVersions: ['apiserver.config.k8s.io/v1'],
  scheme: 'pkg/server/options/encryptionconfig/config.go:142',
  goTypes: { resources: 'ResourceConfiguration', 'resources.providers': 'ProviderConfiguration' },
};

export function readEncryption(start: Start): readonly EncryptionRule[] {
  const path = JSON.stringify(start.flags.text('encryption-provider-config'));
  const unread = `error while parsing file: error while loading file: error reading encryption provider configuration file ${path}: `;
  const text = fileOf(start, 'encryption-provider-config', (problem) => unread + problem)?.text();
  if (text === undefined) return [];
  if (text === '')
    fail(`error while parsing file: error while loading file: encryption provider configuration file ${path} is empty`);
  const decoded = decodeDocument<Configuration>(TYPE, text);
  if (typeof decoded === 'string' || decoded.strictProblem !== undefined) {
    const problem = typeof decoded === 'string' ? decoded : decoded.strictProblem;
    fail(`error while parsing file: error decoding encryption provider configuration file ${path}: ${problem}`);
  }
  const errors = validate(decoded.value);
  if (errors.length > 0) fail(`error while parsing file: ${printFieldErrors(errors)}`);
  if (decoded.notSimulated.length > 0) start.notes.push('the provider kms');
  return (decoded.value.resources ?? []).map(({ resources = [], providers = [] }) => ({
    resources,
    providers: providers.flatMap(sealsOf),
  }));
}

/** Simplified: a KMS provider counts as `identity`. */
function sealsOf(provider: Provider): EncryptionRule['providers'] {
  const cipher = CIPHERS.find((name) => provider[name] !== undefined);
  if (cipher === undefined) return ['identity'];
  return (provider[cipher]?.keys ?? []).map(({ name, secret }) => ({
    prefix: toBytes(`k8s:enc:${cipher}:v1:${name}:`),
    keyId: hexOf(digestOf('sha256', latinOfBase64(secret)).subarray(0, 8)),
  }));
}

function validate({ resources = [] }: Configuration): readonly FieldError[] {
  if (resources.length === 0) return [atLeastOne('resources')];
  return resources.flatMap(({ resources: names = [], providers = [] }, index) => {
    const path = `resources[${index}]`;
    return [
      ...(names.length === 0 ? [atLeastOne(`${path}.resources`)] : []),
      ...(names.some(
        (name) =>
          name !== '*.*' &&
          (names.includes('*.*') || (!name.startsWith('*') && names.includes(`*.${name.replace(/^[^.]*\.?/, '')}`))),
      )
        ? [invalid(`${path}.resources`, names, OVERLAP)]
        : []),
      ...names.flatMap((name, at) => nameErrors(`${path}.resources[${at}]`, name)),
      ...(providers.length === 0 ? [atLeastOne(`${path}.providers`)] : []),
      ...providers.flatMap((provider, at) => providerErrors(`${path}.providers[${at}]`, provider)),
    ];
  });
}

function nameErrors(path: string, name: string): readonly FieldError[] {
  if (name !== name.toLowerCase()) return [invalid(path, name, 'resource name should not contain capital letters')];
  return name === '*'
    ? [invalid(path, name, "use '*.' to encrypt all the resources from core API group or *.* to encrypt all resources")]
    : [];
}

/** Simplified: upstream prints the whole provider, with its keys. */
function providerErrors(path: string, provider: Provider): readonly FieldError[] {
  const count = Object.keys(provider).length;
  if (count === 0) {
    const empty = { AESGCM: null, AESCBC: null, Secretbox: null, Identity: null, KMS: null };
    return [
      invalid(
        path,
        empty,
        'provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, Secretbox, Identity',
      ),
    ];
  }
  if (count > 1)
    return [
      invalid(
        path,
        'REDACTED',
        'more than one provider specified in a single element, should split into different list elements',
      ),
    ];
  return CIPHERS.filter((cipher) => provider[cipher] !== undefined).flatMap((cipher) => {
    const keys = provider[cipher]?.keys ?? [];
    if (keys.length === 0) return [required(`${path}.${cipher}.keys`, 'at least one keys is required')];
    return keys.flatMap((key, index) => keyErrors(`${path}.${cipher}.keys[${index}]`, key, KEY_LENGTHS[cipher]));
  });
}

function keyErrors(path: string, { name = '', secret = '' }: Key, lengths: readonly number[]): readonly FieldError[] {
  const errors = name === '' ? [required(`${path}.name`, 'name is a mandatory field for a key')] : [];
  if (secret === '') return [...errors, required(`${path}.secret`, 'secret is a mandatory field for a key')];
  const length = isBase64(secret) ? decodedLength(secret) : undefined;
  if (length !== undefined && lengths.includes(length)) return errors;
  const problem =
    length === undefined
      ? 'secrets must be base64 encoded'
      : `secret is not of the expected length, got ${length}, expected one of [${lengths.join(' ')}]`;
  return [...errors, invalid(`${path}.secret`, 'REDACTED', problem)];
}

function atLeastOne(path: string): FieldError {
  return required(path, `at least one ${path} is required`);
}
