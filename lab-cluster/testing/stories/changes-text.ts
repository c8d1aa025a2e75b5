// Prints values, and the differences between two versions of an object, on one short line.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';

/** The server keeps these fields, or they repeat what the line says already. */
const UNPRINTED = new Set(['managedFields', 'resourceVersion', 'creationTimestamp', 'generation', 'apiVersion']);

/** Defaults of the API server that stand in every pod and template. */
const USUAL = new Set([
  'namespace: default',
  'imagePullPolicy: Always',
  'terminationMessagePath: /dev/termination-log',
  'terminationMessagePolicy: File',
  'resources: {}',
  'restartPolicy: Always',
  'terminationGracePeriodSeconds: 30',
  'dnsPolicy: ClusterFirst',
  'securityContext: {}',
  'schedulerName: default-scheduler',
  'enableServiceLinks: true',
  'lastProbeTime: null',
  'status: {}',
]);

export function valueText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(valueText).join(', ')}]`;
  if (!isPlainObject(value)) return value === '' ? '""' : String(value).replace(/\n */g, ' ⏎ ');
  const fields = Object.entries(value).filter(([key, field]) => field !== undefined && !UNPRINTED.has(key));
  const texts = fields.map(([key, field]) => `${key}: ${valueText(field)}`);
  return `{${texts.filter((text) => !USUAL.has(text)).join(', ')}}`;
}

/**
 * `{spec: {replicas: 3, paused: -}}`: the fields with a new value, and `-` for removed ones. Undefined if nothing
 * differs.
 */
export function changesText(before: unknown, after: unknown): string | undefined {
  if (after === undefined) return before === undefined ? undefined : '-';
  if (typeof before === 'string' && typeof after === 'string' && after.includes('\n') && before !== after) {
    const known = new Set(before.split('\n'));
    return `… ${valueText(
      after
        .split('\n')
        .filter((line) => !known.has(line))
        .join('\n')
        .trim(),
    )}`;
  }
  const [old, next] = [byName(before), byName(after)];
  if (!isPlainObject(old) || !isPlainObject(next))
    return valueText(before) === valueText(after) ? undefined : valueText(next);
  const keys = [...new Set([...Object.keys(next), ...Object.keys(old)])].filter((key) => !UNPRINTED.has(key));
  const changes = keys.flatMap((key) => {
    const text = changesText(old[key], next[key]);
    return text === undefined || (old[key] === undefined && USUAL.has(`${key}: ${text}`)) ? [] : `${key}: ${text}`;
  });
  return changes.length === 0 ? undefined : `{${changes.join(', ')}}`;
}

/** Lists of conditions and containers are compared entry by entry. */
function byName(value: unknown): unknown {
  if (!Array.isArray(value) || value.length === 0 || !value.every(isPlainObject)) return value;
  const field = ['name', 'type'].find((key) => value.every((item) => typeof item[key] === 'string'));
  if (field === undefined) return value;
  const named = Object.fromEntries(value.map(({ [field]: name, ...rest }) => [name, rest]));
  return Object.keys(named).length === value.length ? named : value;
}
