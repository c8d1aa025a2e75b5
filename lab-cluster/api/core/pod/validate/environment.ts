// Validates environment variables and the sources of their values. Models pkg/apis/core/validation ValidateEnv.
import { invalid, notSupported, required, notFound } from '../../../shared/errors/field-errors.ts';
import {
  configMapKey,
  dns1123Subdomain,
  environmentVariableName,
  qualifiedName,
  dns1123Label,
} from '../../../shared/names/names.ts';
import { milliValue } from '../../../shared/quantities/quantity.ts';
import { type Errors, follow } from '../../../shared/validation/common-rules.ts';
import type { EnvFromSource, EnvVar, EnvVarSource, KeySelector, FileKeySelector } from '../spec/container.ts';
import type { PodSpec } from '../spec/pod-spec.ts';
import { allows, usesFeature, type WriteRules } from '../spec/used-features.ts';
import { placedContainers } from '../warnings/pod-warnings.ts';
import { validateNoBacksteps } from './volume-source-fields.ts';

const ENV_FIELDS = [
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
];
/**
 * The fields that volumes can show. Variables cannot show labels and annotations as a whole, because these can change
 * later.
 */
export const VOLUME_FIELDS = [
  'metadata.annotations',
  'metadata.labels',
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
];
const KNOWN_FIELDS = new Set([
  ...ENV_FIELDS,
  ...VOLUME_FIELDS,
  'spec.restartPolicy',
  'spec.schedulerName',
  'status.phase',
]);
/** The maps from which a single value can be selected by its key. */
const MAPS = ['metadata.annotations', 'metadata.labels'];
const RESOURCE_FIELDS = [
  'limits.cpu',
  'limits.ephemeral-storage',
  'limits.memory',
  'requests.cpu',
  'requests.ephemeral-storage',
  'requests.memory',
];

export function validateEnv(errors: Errors, at: string, variables: readonly EnvVar[], rules: WriteRules): void {
  for (const [index, variable] of variables.entries()) {
    const here = `${at}[${index}]`;
    const { name = '' } = variable;
    if (name === '') errors.push(required(`${here}.name`));
    else follow(errors, `${here}.name`, name, environmentVariableName);
    if (variable.valueFrom !== undefined)
      validateValueFrom(errors, `${here}.valueFrom`, variable.valueFrom, variable.value ?? '', rules);
  }
}

function validateValueFrom(errors: Errors, at: string, source: EnvVarSource, value: string, rules: WriteRules): void {
  let sources = 0;
  if (source.fieldRef !== undefined) {
    sources++;
    validateFieldRef(errors, `${at}.fieldRef`, source.fieldRef, ENV_FIELDS);
  }
  if (source.resourceFieldRef !== undefined) {
    sources++;
    validateResourceFieldRef(errors, `${at}.resourceFieldRef`, source.resourceFieldRef, false);
  }
  if (source.configMapKeyRef !== undefined) {
    sources++;
    validateKeyRef(errors, `${at}.configMapKeyRef`, source.configMapKeyRef);
  }
  if (source.secretKeyRef !== undefined) {
    sources++;
    validateKeyRef(errors, `${at}.secretKeyRef`, source.secretKeyRef);
  }
  if (source.fileKeyRef !== undefined) {
    sources++;
    validateFileKeyRef(errors, `${at}.fileKeyRef`, source.fileKeyRef);
  }
  if (sources === 0) {
    const last = allows(rules, 'EnvFiles') ? ', `secretKeyRef` or `fileKeyRef`' : ' or `secretKeyRef`';
    errors.push(invalid(at, '', `must specify one of: \`fieldRef\`, \`resourceFieldRef\`, \`configMapKeyRef\`${last}`));
  } else if (value !== '') {
    errors.push(invalid(at, '', 'may not be specified when `value` is not empty'));
  } else if (sources > 1) {
    errors.push(invalid(at, '', 'may not have more than one field specified at a time'));
  }
}

export function validateFieldRef(
  errors: Errors,
  at: string,
  { apiVersion = '', fieldPath = '' }: { readonly apiVersion?: string; readonly fieldPath?: string },
  supported: readonly string[],
): void {
  if (apiVersion === '') {
    errors.push(required(`${at}.apiVersion`));
    return;
  }
  if (fieldPath === '') {
    errors.push(required(`${at}.fieldPath`));
    return;
  }
  const { name, key } = subscripted(fieldPath);
  // The old name of `spec.nodeName`.
  const path = name === 'spec.host' && key === undefined ? 'spec.nodeName' : name;
  const refuse = (why: string): void =>
    void errors.push(invalid(`${at}.fieldPath`, fieldPath, `error converting fieldPath: ${why}`));
  if (apiVersion !== 'v1') refuse(`unsupported pod version: ${apiVersion}`);
  else if (key !== undefined && !MAPS.includes(path)) refuse(`field label does not support subscript: ${fieldPath}`);
  else if (!KNOWN_FIELDS.has(path)) refuse(`field label not supported: ${fieldPath}`);
  else if (key !== undefined)
    follow(errors, at, path === 'metadata.annotations' ? key.toLowerCase() : key, qualifiedName);
  else if (!supported.includes(path)) errors.push(notSupported(`${at}.fieldPath`, path, supported));
}

/** For example `metadata.labels['app']`. Models pkg/fieldpath SplitMaybeSubscriptedPath. */
function subscripted(fieldPath: string): { readonly name: string; readonly key?: string } {
  const begin = fieldPath.indexOf("['");
  if (begin <= 0 || !fieldPath.endsWith("']")) return { name: fieldPath };
  return { name: fieldPath.slice(0, begin), key: fieldPath.slice(begin + 2, -2) };
}

/**
 * In a volume (`ofVolume`), the reference must name a container. In a variable, the default is the variable's own
 * container.
 */
export function validateResourceFieldRef(
  errors: Errors,
  at: string,
  { containerName = '', resource = '', divisor = '' }: ResourceFieldRef,
  ofVolume: boolean,
): void {
  if (ofVolume && containerName === '') errors.push(required(`${at}.containerName`));
  else if (resource === '') errors.push(required(`${at}.resource`));
  else if (!RESOURCE_FIELDS.includes(resource) && !HUGE_PAGES.test(resource)) {
    errors.push(notSupported(`${at}.resource`, resource, RESOURCE_FIELDS));
  }
  if (divisor !== '' && milliValue(divisor) !== 0) validateDivisor(errors, `${at}.divisor`, resource, divisor);
}

interface ResourceFieldRef {
  readonly containerName?: string;
  readonly resource?: string;
  readonly divisor?: string;
}

const HUGE_PAGES = /^(limits|requests)\.hugepages-/;
const CPU_DIVISORS = ['1m', '1'];
const BYTE_DIVISORS = ['1', '1k', '1M', '1G', '1T', '1P', '1E', '1Ki', '1Mi', '1Gi', '1Ti', '1Pi', '1Ei'];
const BYTE_RESOURCES: Readonly<Record<string, string>> = {
  memory: 'memory',
  'ephemeral-storage': 'local ephemeral storage',
};

function validateDivisor(errors: Errors, at: string, resource: string, divisor: string): void {
  const name = resource.replace(/^(limits|requests)\./, '');
  if (name === resource) return;
  if (name === 'cpu') {
    if (!CPU_DIVISORS.includes(divisor))
      errors.push(invalid(at, resource, "only divisor's values 1m and 1 are supported with the cpu resource"));
    return;
  }
  const words = HUGE_PAGES.test(resource) ? 'hugepages' : BYTE_RESOURCES[name];
  if (words !== undefined && !BYTE_DIVISORS.includes(divisor))
    errors.push(
      invalid(
        at,
        resource,
        `only divisor's values ${BYTE_DIVISORS.join(', ')} are supported with the ${words} resource`,
      ),
    );
}

function validateKeyRef(errors: Errors, at: string, { name = '', key = '' }: KeySelector): void {
  follow(errors, `${at}.name`, name, dns1123Subdomain);
  if (key === '') errors.push(required(`${at}.key`));
  else follow(errors, `${at}.key`, key, configMapKey);
}

function validateFileKeyRef(
  errors: Errors,
  at: string,
  { key = '', volumeName = '', path = '' }: FileKeySelector,
): void {
  if (key === '') errors.push(required(`${at}.key`));
  else follow(errors, `${at}.key`, key, environmentVariableName);
  if (volumeName === '') errors.push(required(`${at}.volumeName`));
  else follow(errors, `${at}.volumeName`, volumeName, dns1123Label);
  if (path === '') errors.push(required(`${at}.path`));
  else validateNoBacksteps(errors, `${at}.path`, path);
}

/** The files with variables must be in emptyDir volumes. `at` is the path of the pod's spec. */
export function validateEnvFileVolumes(errors: Errors, at: string, spec: PodSpec): void {
  if (!usesFeature(spec, 'EnvFiles')) return;
  const volumes = new Map(spec.volumes?.map((volume) => [volume.name ?? '', volume]));
  for (const [{ env = [] }, path] of placedContainers(at, spec))
    for (const [index, { valueFrom }] of env.entries()) {
      if (valueFrom?.fileKeyRef === undefined) continue;
      const { volumeName = '' } = valueFrom.fileKeyRef;
      const here = `${path}.env[${index}].valueFrom.fileKeyRef.volumeName`;
      const volume = volumes.get(volumeName);
      if (volume === undefined) errors.push(notFound(here, volumeName));
      else if (volume.emptyDir === undefined)
        errors.push(invalid(here, volumeName, 'referenced volume must be of type emptyDir'));
    }
}

export function validateEnvFrom(errors: Errors, at: string, sources: readonly EnvFromSource[]): void {
  for (const [index, { prefix = '', configMapRef, secretRef }] of sources.entries()) {
    const here = `${at}[${index}]`;
    if (prefix !== '') follow(errors, `${here}.prefix`, prefix, environmentVariableName);
    if (configMapRef !== undefined) validateReference(errors, `${here}.configMapRef.name`, configMapRef.name ?? '');
    if (secretRef !== undefined) validateReference(errors, `${here}.secretRef.name`, secretRef.name ?? '');
    if (configMapRef === undefined && secretRef === undefined) {
      errors.push(invalid(at, '', 'must specify one of: `configMapRef` or `secretRef`'));
    } else if (configMapRef !== undefined && secretRef !== undefined) {
      errors.push(invalid(at, '', 'may not have more than one field specified at a time'));
    }
  }
}

function validateReference(errors: Errors, at: string, name: string): void {
  if (name === '') errors.push(required(at));
  else follow(errors, at, name, dns1123Subdomain);
}
