// Fields that authors bring from older versions of the API, from similar kinds, or from Docker Compose. No schema knows
// what replaces them.
import { valueAt } from '../../../clients/kubectl/values.ts';
import { dotted } from '../assist/known-objects.ts';
import type { Intent, Site } from './mistake-types.ts';

/** The patterns match `Kind:path.without.indexes`. A successor is a path from the field's parent. */
type Row = readonly [
  field: RegExp,
  successor: string,
  sentence: (value: string, sibling: (name: string) => string | undefined) => string,
];

const older = (written: string): string => `Write \`${written}\` instead. This form is from an older API version.`;

const ROWS: readonly Row[] = [
  [
    /^Ingress:.*[bB]ackend\.service(?:Name|Port)$/,
    'service',
    (_, sibling) => {
      const port = sibling('servicePort') ?? '80';
      const service = `{name: ${sibling('serviceName') ?? '…'}, port: {${/^\d+$/.test(port) ? 'number' : 'name'}: ${port}}}`;
      return `Write \`service: ${service}\` instead of \`serviceName\` and \`servicePort\`.`;
    },
  ],
  [
    /^Horizontal.*\.targetAverageUtilization$/,
    'target',
    (value) => older(`target: {type: Utilization, averageUtilization: ${value}}`),
  ],
  [
    /^Horizontal.*\.targetAverageValue$/,
    'target',
    (value) => older(`target: {type: AverageValue, averageValue: ${value}}`),
  ],
  [/^Horizontal.*\.targetValue$/, 'target', (value) => older(`target: {type: Value, value: ${value}}`)],
  [/^Horizontal.*\.metricName$/, 'metric', (value) => older(`metric: {name: ${value}}`)],
  [/^Horizontal\w+:spec\.(?:metrics|behavior)$/, '', () => 'This field needs `apiVersion: autoscaling/v2`.'],
  [
    /^Horizontal\w+:spec\.targetCPUUtilizationPercentage$/,
    '',
    () => 'This field needs `apiVersion: autoscaling/v1`. In `autoscaling/v2`, use `metrics`.',
  ],
  [
    /^CustomResourceDefinition:spec\.version$/,
    'versions',
    (value) => older(`versions: [{name: ${value}, served: true, storage: true}]`),
  ],
  [
    /^CustomResourceDefinition:spec\.validation$/,
    'versions',
    () => 'Rename `validation` to `schema`, and move it into each item of `versions`.',
  ],
  [
    /^CustomResourceDefinition:spec\.(?:additionalPrinterColumns|subresources)$/,
    '',
    () => 'Move this field into each item of `versions`.',
  ],
  [/[:.]\$patch$/, '', () => '`$patch` works only in a patch. List this file under `patches` in a kustomization.'],
  [
    /^Pod:spec\.(?:replicas|selector|template)$/,
    'containers',
    () => 'A Pod has no `replicas`, `selector` or `template`. Use a Deployment (`apps/v1`).',
  ],
  [
    /^PersistentVolumeClaim:spec\.capacity$/,
    'resources',
    () => 'A claim has no `capacity`. Put `storage` under `resources.requests`.',
  ],
  [
    /^PersistentVolume:spec\.resources$/,
    'capacity',
    () => 'A PersistentVolume has no `resources`. Put `storage` under `capacity`.',
  ],
  [/^DaemonSet:spec\.replicas$/, '', () => 'Remove `replicas`. A DaemonSet runs one pod on each node.'],
  [
    /^Deployment:spec\.volumeClaimTemplates$/,
    'template.spec.volumes',
    () => 'Only a StatefulSet has `volumeClaimTemplates`. Write `kind: StatefulSet`.',
  ],
  [
    /^Deployment:spec\.(?:serviceName|podManagementPolicy)$/,
    '',
    () => 'Only a StatefulSet has this field. Remove it, or write `kind: StatefulSet`.',
  ],
  [
    /^Job:spec\.(?:schedule|jobTemplate)$/,
    'template',
    () => 'A Job has no `schedule` or `jobTemplate`. Use `kind: CronJob`.',
  ],
];

const SURPLUS = /^(?:DaemonSet:spec\.replicas|Deployment:spec\.(?:serviceName|podManagementPolicy))$/;

const RENAMED: readonly (readonly [field: RegExp, name: string])[] = [
  [/^Ingress:spec\.backend$/, 'defaultBackend'],
  [/:spec\.updateStrategy$/, 'strategy'],
  [/:spec\.strategy$/, 'updateStrategy'],
  [/ontainers\.environment$/, 'env'],
  [/ontainers\.(?:entrypoint|cmd)$/, 'command'],
  [/ontainers\.arguments$/, 'args'],
  [/^Service:spec\.ports\.containerPort$/, 'targetPort'],
];

export function foreignIntent({ kind, object, path }: Site): Intent | undefined {
  const [parent, field] = [path.slice(0, -1), dotted(path)];
  const has = (name: string): boolean => valueAt(object, [...parent, name]) !== undefined;
  if (field === 'sops')
    return {
      type: 'foreign',
      sentence: 'This file is encrypted with SOPS. Decrypt it before you check or apply it.',
      successors: [[]],
    };
  if (/ontainers\.value(?:From)?$/.test(field) && !has('image'))
    return {
      type: 'foreign',
      sentence: "Move `name` and this field to a container's `env`. Here they start a new container.",
      successors: [parent],
    };
  if (kind.kind === 'CustomResourceDefinition' && field === 'spec.version' && has('versions'))
    return { type: 'foreign', sentence: 'Remove `version`. The list `versions` replaces it.', successors: [] };
  if (
    kind.custom === undefined &&
    path.at(-3) === 'env' &&
    Object.keys(valueAt(object, path.slice(0, -1)) ?? {}).every((key) => !/^(?:name|value|\w+Ref$)/i.test(key))
  ) {
    const sentence = `Write \`- name: ${path.at(-1)}\`, and \`value:\` below it. Each variable has these two fields.`;
    return { type: 'foreign', sentence, successors: [[...path.slice(0, -1), 'name']] };
  }
  const [, successor, sentence] = ROWS.find(([pattern]) => pattern.test(`${kind.kind}:${dotted(path)}`)) ?? [];
  if (sentence === undefined || kind.custom !== undefined) return undefined;
  const sibling = (name: string): string | undefined => {
    const value = valueAt(object, [...parent, name]);
    return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined;
  };
  const successors = successor ? [[...parent, ...successor.split('.')]] : [];
  return {
    type: 'foreign',
    sentence: sentence(sibling(String(path.at(-1))) ?? '…', sibling),
    successors,
    isSurplus: SURPLUS.test(`${kind.kind}:${field}`),
  };
}

/** The name that this kind has for the same thing. */
export function nativeName({ kind, path }: Site): string | undefined {
  return RENAMED.find(([pattern]) => pattern.test(`${kind.kind}:${dotted(path)}`))?.[1];
}
