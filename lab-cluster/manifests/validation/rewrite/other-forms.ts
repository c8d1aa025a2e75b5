// Rewrites what authors bring from similar kinds or from Docker Compose, and keeps each value.
import { isMap } from '../../../clients/kubectl/values.ts';
import { dotted, entriesAt, itemPaths, kindOf } from '../assist/known-objects.ts';
import type { FieldPath } from '../field-ranges.ts';
import type { EditedObject } from './edited-object.ts';
import { commandItems } from '../command-items.ts';

/** The pattern matches `Kind:path.without.indexes` of an unknown field, or of a value with a wrong type. */
type Form = readonly [field: RegExp, title: string, rewrite: (edited: EditedObject, path: FieldPath) => unknown];

const asKind = (field: RegExp, apiVersion: string, kind: string): Form => [
  field,
  `Change the kind to ${kind}`,
  (edited) => {
    edited.set(['apiVersion'], apiVersion);
    edited.set(['kind'], kind);
    edited.isGuess = true;
  },
];

const FORMS: readonly Form[] = [
  [/ontainers\.env(?:\.|$)/, 'Write each variable as `name` and `value`', nameVariables],
  [
    /ontainers\.ports$/,
    'Write each port as `containerPort`',
    (edited, path) => nameItems(edited, path, 'containerPort', 'number'),
  ],
  [/^Service:spec\.ports$/, 'Write each port as `port`', (edited, path) => nameItems(edited, path, 'port', 'number')],
  [/[:.]imagePullSecrets$/, 'Write each Secret as `name`', (edited, path) => nameItems(edited, path, 'name', 'string')],
  [
    /\.(?:configMapRef|secretRef|volumes\.configMap)$/,
    'Put the value under `name`',
    (edited, path) => nest(edited, path, 'name'),
  ],
  [/\.volumes\.secret$/, 'Put the value under `secretName`', (edited, path) => nest(edited, path, 'secretName')],
  [/\.persistentVolumeClaim$/, 'Put the value under `claimName`', (edited, path) => nest(edited, path, 'claimName')],
  [
    /Probe\.(?:httpGet|port)$/,
    'Put the value under `path`',
    (edited, path) => nestRequest(edited, [...path.slice(0, -1), 'httpGet']),
  ],
  [/\.hostPath$/, 'Put the value under `path`', (edited, path) => nest(edited, path, 'path')],
  [/(?:ontainers|\.exec)\.(?:command|args)$/, 'Make it a list of words', splitWords],
  [
    /^PersistentVolumeClaim:spec\.capacity$/,
    'Move `storage` to `resources.requests`',
    (edited, path) => edited.move(path, ['spec', 'resources', 'requests']),
  ],
  [
    /^PersistentVolume:spec\.resources$/,
    'Move `storage` to `capacity`',
    (edited, path) =>
      entriesAt(edited.object, path).length === 1 &&
      edited.move([...path, 'requests'], ['spec', 'capacity']) &&
      edited.set(path, undefined),
  ],
  asKind(/^Pod:spec\.(?:replicas|selector|template)$/, 'apps/v1', 'Deployment'),
  asKind(/^Deployment:spec\.(?:volumeClaimTemplates|serviceName|podManagementPolicy)$/, 'apps/v1', 'StatefulSet'),
  asKind(/^Job:spec\.(?:schedule|jobTemplate)$/, 'batch/v1', 'CronJob'),
];

/** Returns the title of the fix. */
export function rewriteForm(edited: EditedObject, path: FieldPath): string | undefined {
  const [, title, rewrite] = FORMS.find(([field]) => field.test(`${kindOf(edited.object)}:${dotted(path)}`)) ?? [];
  rewrite?.(edited, path);
  return title;
}

/** A variable may be `A: b`, `- A: b` or `- A=b`. */
function nameVariables(edited: EditedObject, path: FieldPath): void {
  const list = path.slice(0, path.lastIndexOf('env') + 1);
  const items = isMap(edited.get(list)) ? [list] : itemPaths(edited.object, list);
  const variables = items.flatMap(
    (item): readonly { readonly variable: unknown; readonly from: FieldPath; readonly to?: FieldPath }[] => {
      const written = edited.get(item);
      const [, key, text] = (typeof written === 'string' && /^([\w.-]+)=(.*)$/s.exec(written)) || [];
      if (key !== undefined) return [{ variable: { name: key, value: text }, from: item, to: [] }];
      const entries = entriesAt(written, []);
      if (
        entries.length === 0 ||
        entries.some(([name, value]) => /^(?:name|value)$/i.test(name) || typeof value === 'object')
      )
        return [{ variable: written ?? null, from: item }];
      // The keys of an item may also be other words for `name` and `value`.
      if (item !== list && entries.some(([name]) => /[a-z]/.test(name))) edited.isGuess = true;
      return entries.map(([name, value]) => ({ variable: { name, value }, from: [...item, name], to: ['value'] }));
    },
  );
  if (variables.every(({ to }) => to === undefined)) return;
  edited.set(
    list,
    variables.map(({ variable }) => variable),
  );
  // Items only move down the list, so the last one moves first.
  for (const [at, { from, to = [] }] of [...variables.entries()].reverse()) edited.noteMove(from, [...list, at, ...to]);
}

function nameItems(edited: EditedObject, path: FieldPath, key: string, type: 'number' | 'string'): void {
  const list = typeof path.at(-1) === 'number' ? path.slice(0, -1) : path;
  if (typeof edited.get(list) === type) edited.set(list, [edited.get(list)]);
  for (const item of itemPaths(edited.object, list))
    if (typeof edited.get(item) === type) edited.set(item, { [key]: edited.get(item) });
}

function nest(edited: EditedObject, path: FieldPath, key: string): void {
  if (typeof edited.get(path) === 'string') edited.set(path, { [key]: edited.get(path) });
}

function nestRequest(edited: EditedObject, path: FieldPath): void {
  const written = edited.get(path);
  if (typeof written !== 'string' || !written.startsWith('/')) return;
  nest(edited, path, 'path');
  edited.move([...path.slice(0, -1), 'port'], [...path, 'port']);
}

/** Kubernetes starts no shell, so `["sleep 10"]` would look for a program with a space in its name. */
function splitWords(edited: EditedObject, path: FieldPath): void {
  const line = edited.get(path);
  const items = typeof line === 'string' ? commandItems(edited.object, path, line) : [];
  // Only the script of a shell may have special characters.
  const words = /^-\w*c$/.test(items.at(-2) ?? '') ? items.slice(0, -1) : items;
  if (items.length < 2 || !words.every((word) => /^[\w./:=@,+-]+$/.test(word))) return;
  edited.set(path, items);
  edited.isGuess = true;
}
