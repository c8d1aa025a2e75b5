// Picks the one field of a write that the card of etcd shows.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { brief } from './wording.ts';

/** The most telling fields, in this order. */
const PREFERRED = ['deletionTimestamp', 'replicas', 'schedule', 'image', 'maxReplicas', 'storage', 'type'];
const MAX_FIELDS = 200;

/** `replicas: 3, …` for a new object, `replicas: 3 → 5` for a change. It never shows the content of a Secret. */
export function storedValue(before: KubeObject | undefined, after: KubeObject): string {
  if (after.kind === 'Secret') return 'kind: Secret, …';
  // The fields of its schema would pass for its own.
  if (after.kind === 'CustomResourceDefinition' && before === undefined)
    return `group: ${brief(after.metadata.name.replace(/^[^.]*\./, ''), 22)}, …`;
  const changes: (readonly [field: string, old: unknown, value: unknown])[] = [];
  const compare = (field: string, old: unknown, value: unknown): void => {
    if (old === value || changes.length >= MAX_FIELDS || field.endsWith('last-applied-configuration')) return;
    if (before === undefined && value === '') return;
    if (typeof (value ?? old) !== 'object') return void changes.push([field, old, value]);
    const [from, to] = [Object(old), Object(value)] as [Record<string, unknown>, Record<string, unknown>];
    const label = (key: string): string => (key === 'value' && typeof to['name'] === 'string' ? to['name'] : key);
    for (const key of Object.keys({ ...to, ...from })) compare(Array.isArray(value ?? old) ? field : label(key), from[key], to[key]);
  };
  compare('', before && contentOf(before), contentOf(after));
  if (changes.length === 0 && before) compare('', Reflect.get(before, 'status'), Reflect.get(after, 'status'));
  const [change = changes[0]] = PREFERRED.flatMap((name) => changes.filter(([field]) => field === name));
  if (change === undefined) return `kind: ${after.kind}, …`;
  const [field, old, value] = change;
  if (field === 'deletionTimestamp') return 'deletionTimestamp: …';
  const text = (each: unknown): string => brief(typeof each === 'string' ? each.replace(/\s+/g, ' ') : JSON.stringify(each ?? null), 22);
  return `${brief(field.replace(/.*\//, ''), 24)}: ${old === undefined ? '' : `${text(old)} → `}${text(value)}${before ? '' : ', …'}`;
}

function contentOf({ apiVersion: _version, kind: _kind, metadata, ...rest }: KubeObject): object {
  const { labels, annotations, deletionTimestamp } = metadata;
  return { ...rest, status: undefined, deletionTimestamp, labels, annotations };
}
