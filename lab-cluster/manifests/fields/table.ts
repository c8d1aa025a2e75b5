// The one table of fields. The notes, the hover, the card, the replay and `kubelab explain` all read its rows.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { kindKeyOf } from '../application/surroundings.ts';
import { POD_PATHS } from '../application/workload.ts';
import type { FieldPath } from '../validation/field-ranges.ts';
import type { Row } from './field-types.ts';
import { accessRows } from './rows/access.ts';
import { anyObjectRows } from './rows/any-object.ts';
import { capacityRows } from './rows/capacity.ts';
import { dataRows } from './rows/data.ts';
import { definitionAndClassRows } from './rows/definitions.ts';
import { jobRows } from './rows/jobs.ts';
import { podRows } from './rows/pods.ts';
import { policyRows } from './rows/policies.ts';
import { routeRows } from './rows/routes.ts';
import { serviceRows } from './rows/services.ts';
import { workloadRows } from './rows/workloads.ts';

export const rows: readonly Row[] = [
  ...anyObjectRows,
  ...workloadRows,
  ...jobRows,
  ...podRows,
  ...serviceRows,
  ...routeRows,
  ...policyRows,
  ...dataRows,
  ...accessRows,
  ...capacityRows,
  ...definitionAndClassRows,
];

/** The patterns without braces that a pattern stands for. */
function alternativesOf(pattern: string): readonly string[] {
  const [whole, choices] = /\{([^{}]*)\}/.exec(pattern) ?? [];
  return whole === undefined || choices === undefined
    ? [pattern]
    : choices.split(',').flatMap((choice) => alternativesOf(pattern.replace(whole, choice)));
}

let index: ReadonlyMap<string, Row> | undefined;

export function rowAt(object: KubeObject, path: FieldPath): Row | undefined {
  const kind = kindKeyOf(object);
  const template = templateAt(kind, path);
  return (template && find(...template)) ?? find(kind, path) ?? find('*', path);
}

function find(kind: string, path: FieldPath): Row | undefined {
  index ??= new Map(
    rows.flatMap((row) =>
      row.kinds.flatMap((each) => alternativesOf(row.pattern).map((pattern) => [`${each} .${pattern}`, row] as const)),
    ),
  );
  // A key with a dot, such as that of a label, must not pass for two steps.
  const steps = path.map((step) => (typeof step === 'number' ? '[]' : `.${step.replace(/[.[]/g, '_')}`));
  const isKey = typeof path.at(-1) === 'string';
  return (
    index.get(`${kind} ${steps.join('')}`) ??
    (isKey ? index.get(`${kind} ${steps.slice(0, -1).join('')}.*`) : undefined)
  );
}

/** The kind of the innermost template that has the field, and the field's path in that template. */
function templateAt(kind: string, path: FieldPath): readonly [kind: string, path: FieldPath] | undefined {
  const pod = POD_PATHS.get(kind);
  // Only a real pod has a name of its own.
  if (kind === 'Pod' && path.join('.') === 'metadata.name') return ['*', path];
  if (pod !== undefined && path.length > pod.length && pod.every((step, at) => path[at] === step))
    return ['Pod', path.slice(pod.length)];
  if (kind === 'CronJob' && path[1] === 'jobTemplate') return ['Job', path.slice(2)];
  if (kind === 'StatefulSet' && path[1] === 'volumeClaimTemplates') return ['PersistentVolumeClaim', path.slice(3)];
  return undefined;
}
