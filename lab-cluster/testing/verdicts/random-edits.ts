// Draws a working application with NetworkPolicies and a Secret, and changes one or two of its fields at random.
import { parseAllDocuments } from 'yaml';
import { cloneValue } from '../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { type Path, printPath, valueAt } from '../../api/shared/schema/field-path.ts';
import { createRng } from '../../base/sim/rng.ts';
import type { Rng } from '../../base/sim/sim.ts';
import { applyEdit } from '../../manifests/application/apply-edit.ts';
import { flowManifest } from '../../manifests/project/needs/testing.ts';
import { randomApplication } from '../random-applications.ts';

export interface ChangedField {
  readonly object: KubeObject;
  readonly path: Path;
  readonly value: string | number;
}

export interface RandomEdit {
  readonly title: string;
  readonly hasIngress: boolean;
  readonly before: readonly KubeObject[];
  readonly after: readonly KubeObject[];
  readonly changed: readonly ChangedField[];
}

/** The applications log in to their databases with it. */
export const PASSWORD = 'first123';

/** The API server rejects a change of these alone, or it only renames something. */
const FIXED =
  /^spec\.(?:selector\.matchLabels|template\.metadata|type)|(?:containers|volumes|volumeMounts)\[\d+\]\.name$|pathType|resources/;
/** A new text on the page is no fault. */
const PAGE_TEXT = '-text=';
const WORD = /[a-zA-Z][\w.]*|\d+/g;

export function randomEdit(seed: number): RandomEdit {
  const rng = createRng(0, createRng(seed, 'edit').uuid());
  const application = randomApplication(rng);
  const objects = objectsIn(application.before).filter(({ kind }) => kind !== 'Job');
  const before = [...(rng.below(2) === 0 ? secretsFor(objects) : []), ...objects, ...policiesFor(objects)];
  const after = cloneValue(before);
  const fields = after
    .flatMap((object) => ['spec', 'data', 'stringData'].flatMap((part) => fieldsOf(object, [part])))
    .filter((field) => !isAddress(field))
    .filter(({ path, value }) => !FIXED.test(printPath(path)) && !String(value).startsWith(PAGE_TEXT));
  const changed = Array.from({ length: 1 + rng.below(2) }, () => fields.splice(rng.below(fields.length), 1)).flatMap(
    ([field]) => (field === undefined ? [] : [{ ...field, value: otherValue(field.value, rng) }]),
  );
  for (const { object, path, value } of changed) applyEdit(object, { op: 'set', path, value });
  const title = changed
    .map(({ object, path }) => `${object.kind} ${object.metadata.name} ${printPath(path)}`)
    .join(' and ');
  return { title, hasIngress: application.hasIngress, before, after, changed };
}

/** With a new host, path or port of its entrance, the application still works, but at another address. */
function isAddress({ object, path }: ChangedField): boolean {
  const name = path.at(-1);
  if (object.kind === 'Ingress') return name === 'host' || name === 'path';
  return name === 'port' && valueAt(object, ['spec', 'type']) === 'LoadBalancer';
}

function objectsIn(yaml: string): readonly KubeObject[] {
  return parseAllDocuments(yaml).map((document) => document.toJS() as KubeObject);
}

/** Moves the variable with the client's password into a Secret. */
function secretsFor(objects: readonly KubeObject[]): readonly KubeObject[] {
  const client = objects.find(({ kind, metadata }) => kind === 'Deployment' && metadata.name === 'app') as KubeObject;
  const field = fieldsOf(client, ['spec']).find(({ value }) => String(value).includes(PASSWORD));
  if (field === undefined) return [];
  applyEdit(client, { op: 'remove', path: field.path });
  applyEdit(client, {
    op: 'set',
    path: [...field.path.slice(0, -1), 'valueFrom'],
    value: { secretKeyRef: { name: 'login', key: 'db' } },
  });
  return objectsIn(flowManifest('Secret', 'login', `stringData: { db: "${field.value}" }`));
}

/** The backend and its database admit only the tier in front of them. */
function policiesFor(objects: readonly KubeObject[]): readonly KubeObject[] {
  const service = (name: string): KubeObject | undefined =>
    objects.find((each) => each.kind === 'Service' && each.metadata.name === name);
  const callers = { app: service('middle') ? 'middle' : 'front', db: 'app' };
  return Object.entries(callers).flatMap(([tier, caller]) => {
    const port = valueAt(service(tier), ['spec', 'ports', 0, 'port']);
    const rule = `{ from: [{ podSelector: { matchLabels: { app: ${caller} } } }], ports: [{ port: ${port} }] }`;
    const spec = `spec: { podSelector: { matchLabels: { app: ${tier} } }, ingress: [${rule}] }`;
    return port === undefined ? [] : objectsIn(flowManifest('NetworkPolicy', `guard-${tier}`, spec));
  });
}

function fieldsOf(object: KubeObject, path: Path): readonly ChangedField[] {
  const value = valueAt(object, path);
  if (typeof value === 'string' || typeof value === 'number') return [{ object, path, value }];
  const steps = Array.isArray(value) ? [...value.keys()] : Object.keys(value ?? {});
  return steps.flatMap((step) => fieldsOf(object, [...path, step]));
}

/** Of a text with several words, such as a URL or a file, one word gets a typo. */
function otherValue(value: string | number, rng: Rng): string | number {
  if (typeof value === 'number') return value + 1;
  const ends = [...value.matchAll(WORD)].map((word) => word.index + word[0].length);
  const end = ends[rng.below(ends.length)] ?? value.length;
  return `${value.slice(0, end)}7${value.slice(end)}`;
}
