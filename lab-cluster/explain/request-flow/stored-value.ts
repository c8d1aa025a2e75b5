// Picks the one field of a write that the card of etcd shows.
import { shortTaint } from '../../api/core/node/taint-text.ts';
import type { Taint } from '../../api/core/node/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { brief } from './wording.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';

/** The most telling fields, in this order. */
const PREFERRED = ['deletionTimestamp', 'replicas', 'schedule', 'image', 'maxReplicas', 'storage', 'type'];
const MAX_FIELDS = 200;
const MAX_LENGTH = 22;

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
    if (before === undefined && field === 'roleRef')
      return void changes.unshift([field, old, Reflect.get(Object(value), 'name') ?? value]);
    if (field === 'taints' && after.kind === 'Node' && !deepEqual(old, value)) {
      const [lost, gained] = [firstTaintBeyond(old, value), firstTaintBeyond(value, old)];
      if (lost !== gained) return void changes.push(['taint', lost, gained]);
    }
    if (field === 'ephemeralContainers' && Array.isArray(value) && !deepEqual(old, value))
      return void changes.push([field, undefined, (value.at(-1) as { readonly name: string }).name]);
    if (typeof (value ?? old) !== 'object') return void changes.push([field, old, value]);
    const [from, to] = [Object(withoutShared(old, value)), Object(withoutShared(value, old))] as [
      Record<string, unknown>,
      Record<string, unknown>,
    ];
    const label = (key: string): string => (key === 'value' && typeof to['name'] === 'string' ? to['name'] : key);
    for (const key of Object.keys({ ...to, ...from }))
      compare(Array.isArray(value ?? old) ? field : label(key), from[key], to[key]);
  };
  compare('', before && contentOf(before), contentOf(after));
  if (changes.length === 0 && before) compare('', Reflect.get(before, 'status'), Reflect.get(after, 'status'));
  const [change = changes[0]] = PREFERRED.flatMap((name) => changes.filter(([field]) => field === name));
  if (change === undefined) return `kind: ${after.kind}, …`;
  const [field, old, value] = change;
  if (field === 'deletionTimestamp') return 'deletionTimestamp: …';
  const name = brief(field.replace(/.*\//, ''), 24);
  if (old === undefined) return `${name}: ${shortened(field, textOf(value))}${before ? '' : ', …'}`;
  return `${name}: ${bothSides(field, old, value).join(' → ')}`;
}

function firstTaintBeyond(taints: unknown = [], others: unknown = []): string | undefined {
  const taint = (taints as readonly Taint[]).find(
    (each) => !(others as readonly Taint[]).some((other) => deepEqual(each, other)),
  );
  return taint && shortTaint(taint);
}

/** An item that only moves in its list has not changed. */
function withoutShared(list: unknown, other: unknown): unknown {
  if (!Array.isArray(list) || !Array.isArray(other) || list.length === other.length) return list;
  return list.filter((item) => !other.some((each) => deepEqual(each, item)));
}

function textOf(value: unknown): string {
  if (value === undefined) return '(removed)';
  return typeof value === 'string' && value.trim() !== '' ? value.replace(/\s+/g, ' ').trim() : JSON.stringify(value);
}

/** The end of an image's name has its tag. */
function shortened(field: string, text: string): string {
  if (text.length <= MAX_LENGTH) return text;
  if (field !== 'image') return `${text.slice(0, MAX_LENGTH - 1)}…`;
  return text.replace(/.*\//, '…/').replace(/(@sha256:\w{6})\w+/, '$1…');
}

/** Two short texts that differ. If the usual forms are equal, they begin shortly before the first difference. */
function bothSides(field: string, old: unknown, value: unknown): readonly string[] {
  const [from = '', to = ''] = [old, value].map(
    textOf(old) === textOf(value) ? (each) => JSON.stringify(each ?? null) : textOf,
  );
  const usual = [from, to].map((text) => shortened(field, text));
  if (usual[0] !== usual[1]) return usual;
  let same = 0;
  while (same < from.length && from[same] === to[same]) same++;
  const start = Math.max(0, same - MAX_LENGTH / 2);
  return [from, to].map((text) => shortened('', `${start > 0 ? '…' : ''}${text.slice(start)}`));
}

function contentOf({ apiVersion: _version, kind: _kind, metadata, ...rest }: KubeObject): object {
  const { labels, annotations, deletionTimestamp, finalizers } = metadata;
  return { ...rest, status: undefined, deletionTimestamp, labels, annotations, finalizers };
}
