// Rewords the messages of rules that many kinds share. Those rules use the words of the oldest release, and need no
// release themselves.
import { inBytes } from '../names/names.ts';
import type { Release } from '../releases/release.ts';
import { IMMUTABLE } from '../validation/common-rules.ts';
import { type FieldError, fieldErrorBody, required } from './field-errors.ts';

const OF_ROLES = /\.verbs: Required/;
const OF_BINDINGS = /^(roleRef|subjects\[\d+\])\.name: Required/;

/** The errors that a `+k8s:beta` tag in k8s.io/api covers, by resource. */
const DECLARATIVE: Readonly<Record<string, RegExp>> = {
  'clusterrolebindings.rbac.authorization.k8s.io': OF_BINDINGS,
  'clusterroles.rbac.authorization.k8s.io': OF_ROLES,
  'cronjobs.batch': /^spec\.schedule: Required/,
  'endpointslices.discovery.k8s.io': /^(addressType|endpoints\[\d+\]\.addresses):/,
  'horizontalpodautoscalers.autoscaling': /^spec\.m(in|ax)Replicas: .*\d$/,
  'ingressclasses.networking.k8s.io': /^spec\.parameters\.(kind|name): Required/,
  'ipaddresses.networking.k8s.io': /^spec\.parentRef(:|\.(resource|name): Required)/,
  'networkpolicies.networking.k8s.io': /\.ipBlock\.cidr: Required/,
  'prioritylevelconfigurations.flowcontrol.apiserver.k8s.io': /\.(type|limited|queuing): Required/,
  replicationcontrollers: /^(metadata\.name|spec\.replicas|spec\.minReadySeconds): Invalid/,
  'rolebindings.rbac.authorization.k8s.io': OF_BINDINGS,
  'roles.rbac.authorization.k8s.io': OF_ROLES,
  'runtimeclasses.node.k8s.io': /^handler:/,
  'storageclasses.storage.k8s.io': /^provisioner: Required|^\w+: .*immutable$/,
  'validatingadmissionpolicybindings.admissionregistration.k8s.io': /^spec\.(policyName|validationActions): Required/,
  'volumeattachments.storage.k8s.io': /^spec(:|\.attacher: Required)/,
};

/** Takes all errors of one object, because their order can change too. */
export function errorsIn(release: Release, resource: string, errors: readonly FieldError[]): readonly FieldError[] {
  if (errors.length === 0) return errors;
  let all = errors;
  if (release.has('EmptyDriverNameIsOneError'))
    all = all.filter(({ origin, value }) => origin !== 'driver name' || value !== '');
  if (release.has('LabelKeyWording')) all = all.map(withLabelWording);
  const covered =
    release.has('DeclarativeErrors') && release.has('DeclarativeValidationBeta') ? DECLARATIVE[resource] : undefined;
  if (covered === undefined) return all;
  const isCovered = (error: FieldError): boolean => covered.test(`${error.field}: ${fieldErrorBody(error)}`);
  // Simplified: upstream sorts the declarative errors by the order of fields.
  return [...all.filter((error) => !isCovered(error)), ...all.filter(isCovered).map(asDeclarative)];
}

function withLabelWording(error: FieldError): FieldError {
  const isAboutLabel =
    error.origin === 'label value' || /(name|prefix) part must|a qualified name must/.test(error.detail);
  return isAboutLabel ? { ...error, detail: newLabelMessage(error.detail) } : error;
}

/** For a message that is only about keys and values of labels. */
export function labelMessageIn(release: Release, message: string): string {
  return release.has('LabelKeyWording') ? newLabelMessage(message) : message;
}

function newLabelMessage(message: string): string {
  return inBytes(message).replaceAll('a qualified name must', 'a valid label key must');
}

function asDeclarative(error: FieldError): FieldError {
  if (error.type === 'FieldValueRequired') return required(error.field);
  return error.detail === IMMUTABLE ? { ...error, value: null } : { ...error, detail: inBytes(error.detail) };
}

export function warningsIn(release: Release, warnings: readonly string[]): readonly string[] {
  if (warnings.length === 0 || !release.has('InvalidAddressWarning')) return warnings;
  return warnings.map((warning) =>
    warning.replace('will be considered invalid in a future Kubernetes release', 'is invalid'),
  );
}
