// Converts the fields of older API versions. Each converter goes by the fields, because authors often change only the
// `apiVersion`.
// Simplified: of the old defaults, only those are written down that change whether pods are updated or requests are
// admitted.
import { isMap, stringAt } from '../../../clients/kubectl/values.ts';
import { entriesAt, itemPaths, kindOf } from '../assist/known-objects.ts';
import type { FieldPath } from '../field-ranges.ts';
import { convertDefinition } from './definition-versions.ts';
import type { EditedObject } from './edited-object.ts';

/** `from`: the apiVersion that the author wrote. */
type Converter = (edited: EditedObject, from: string) => void;

const CONVERTERS = new Map<string, Converter>([
  ['Deployment', convertWorkload],
  ['DaemonSet', convertWorkload],
  ['ReplicaSet', convertWorkload],
  ['StatefulSet', convertWorkload],
  ['Ingress', convertIngress],
  ['HorizontalPodAutoscaler', convertAutoscaler],
  ['CustomResourceDefinition', convertDefinition],
  ['MutatingWebhookConfiguration', convertWebhooks],
  ['ValidatingWebhookConfiguration', convertWebhooks],
  ['PodDisruptionBudget', convertBudget],
]);

export function convertTo(edited: EditedObject, apiVersion: string): void {
  const from = stringAt(edited.object, 'apiVersion') ?? '';
  edited.set(['apiVersion'], apiVersion);
  CONVERTERS.get(kindOf(edited.object))?.(edited, from);
}

function convertWorkload(edited: EditedObject, from: string): void {
  if (edited.get(['spec', 'selector']) === undefined)
    edited.add(['spec', 'selector', 'matchLabels'], edited.get(['spec', 'template', 'metadata', 'labels']));
  if (['extensions/v1beta1 DaemonSet', 'apps/v1beta1 StatefulSet'].includes(`${from} ${kindOf(edited.object)}`))
    edited.add(['spec', 'updateStrategy'], { type: 'OnDelete' });
  if (from !== 'extensions/v1beta1' || kindOf(edited.object) !== 'Deployment') return;
  if (edited.get(['spec', 'strategy', 'type']) === 'Recreate') return;
  for (const name of ['maxSurge', 'maxUnavailable'])
    if (edited.get(['spec', 'strategy', 'rollingUpdate', name]) === undefined) edited.newDefaults.push(name);
}

function convertIngress(edited: EditedObject): void {
  edited.move(['spec', 'backend'], ['spec', 'defaultBackend']);
  const paths = itemPaths(edited.object, ['spec', 'rules']).flatMap((rule) =>
    itemPaths(edited.object, [...rule, 'http', 'paths']),
  );
  for (const backend of [['spec', 'defaultBackend'], ...paths.map((path) => [...path, 'backend'])]) {
    const service = [...backend, 'service'];
    for (const name of [service, [...backend, 'serviceName'], [...service, 'serviceName']])
      if (typeof edited.get(name) === 'string') edited.move(name, [...service, 'name']);
    for (const parent of [service, backend])
      for (const name of ['port', 'servicePort']) movePort(edited, [...parent, name], [...service, 'port']);
  }
  for (const path of paths)
    if (
      !edited.move([...path, 'backend', 'pathType'], [...path, 'pathType']) &&
      entriesAt(edited.object, path).every(isOldPathField)
    )
      edited.add([...path, 'pathType'], 'ImplementationSpecific');
}

/** Any other field may be a misspelt `pathType`. */
function isOldPathField([name]: readonly [string, unknown]): boolean {
  return name === 'path' || name === 'backend';
}

function movePort(edited: EditedObject, from: FieldPath, port: FieldPath): void {
  const value = edited.get(from);
  if (typeof value !== 'string' && typeof value !== 'number') return;
  if (!/^\d+$/.test(String(value))) edited.move(from, [...port, 'name']);
  else if (edited.move(from, [...port, 'number'])) edited.set([...port, 'number'], Number(value));
}

const TARGETS = [
  ['targetAverageUtilization', 'averageUtilization', 'Utilization'],
  ['targetAverageValue', 'averageValue', 'AverageValue'],
  ['averageValue', 'averageValue', 'AverageValue'],
  ['targetValue', 'value', 'Value'],
] as const;

function convertAutoscaler(edited: EditedObject): void {
  edited.set(['apiVersion'], 'autoscaling/v2');
  // The server accepts a target in the removed group, but the controller never finds it.
  const target = ['spec', 'scaleTargetRef', 'apiVersion'];
  if (edited.get(target) === 'extensions/v1beta1') edited.set(target, 'apps/v1');
  const metrics = ['spec', 'metrics'];
  for (const item of itemPaths(edited.object, metrics))
    for (const [source] of entriesAt(edited.object, item)) convertMetric(edited, [...item, source]);
  // No version has the field for memory, but the values of many charts do.
  for (const name of ['CPU', 'Memory']) {
    const item = [...metrics, itemPaths(edited.object, metrics).length];
    if (
      !edited.move(
        ['spec', `target${name}UtilizationPercentage`],
        [...item, 'resource', 'target', 'averageUtilization'],
      )
    )
      continue;
    edited.add([...item, 'type'], 'Resource');
    edited.add([...item, 'resource', 'name'], name.toLowerCase());
    edited.add([...item, 'resource', 'target', 'type'], 'Utilization');
  }
}

function convertMetric(edited: EditedObject, source: FieldPath): void {
  if (edited.get([...source, 'target', 'kind']) !== undefined)
    edited.move([...source, 'target'], [...source, 'describedObject']);
  edited.move([...source, 'metricName'], [...source, 'metric', 'name']);
  for (const name of ['selector', 'metricSelector']) edited.move([...source, name], [...source, 'metric', 'selector']);
  for (const [old, name, type] of TARGETS)
    if (edited.move([...source, old], [...source, 'target', name])) edited.add([...source, 'target', 'type'], type);
}

const OLD_WEBHOOK_DEFAULTS = {
  admissionReviewVersions: ['v1beta1'],
  failurePolicy: 'Ignore',
  matchPolicy: 'Exact',
  timeoutSeconds: 30,
};

function convertWebhooks(edited: EditedObject, from: string): void {
  if (!from.endsWith('/v1beta1')) return;
  for (const webhook of itemPaths(edited.object, ['webhooks'])) {
    for (const [name, value] of Object.entries(OLD_WEBHOOK_DEFAULTS)) edited.add([...webhook, name], value);
    // The old default, `Unknown`, is no longer allowed.
    if (edited.add([...webhook, 'sideEffects'], 'None')) edited.isGuess = true;
  }
}

/** An empty selector meant no pods, and now means all pods. A budget without a selector still has none. */
function convertBudget(edited: EditedObject, from: string): void {
  const selector = edited.get(['spec', 'selector']);
  const isEmpty = isMap(selector) && Object.values(selector).every((part) => Object.keys(part ?? {}).length === 0);
  if (from === 'policy/v1beta1' && isEmpty) edited.set(['spec', 'selector'], undefined);
}
