// Draws a working application with a NetworkPolicy, and changes one or two of its fields at random.
import { parseAllDocuments } from 'yaml';
import { cloneValue } from '../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { type Path, printPath } from '../../api/shared/schema/field-path.ts';
import { createRng } from '../../base/sim/rng.ts';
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

/** The API server rejects a change of these alone, or it only renames something. */
const FIXED =
  /^spec\.(?:selector\.matchLabels|template\.metadata|type)|(?:containers|volumes|volumeMounts)\[\d+\]\.name$|pathType|resources/;

export function randomEdit(seed: number): RandomEdit {
  const rng = createRng(0, createRng(seed, 'edit').uuid());
  const application = randomApplication(rng);
  const objects = parseAllDocuments(application.before).map((document) => document.toJS() as KubeObject);
  const caller = objects.some(({ metadata }) => metadata.name === 'middle') ? 'middle' : 'front';
  const before = [...objects.filter(({ kind }) => kind !== 'Job'), policyFor(caller)];
  const after = cloneValue(before);
  const fields = after.flatMap((object) => fieldsOf(object, ['spec'])).filter(({ path }) => !FIXED.test(printPath(path)));
  const changed = Array.from({ length: 1 + rng.below(2) }, () => fields.splice(rng.below(fields.length), 1)).flatMap(([field]) =>
    field === undefined ? [] : [{ ...field, value: otherValue(field.value) }],
  );
  for (const { object, path, value } of changed) applyEdit(object, { op: 'set', path, value });
  const title = changed.map(({ object, path }) => `${object.kind} ${object.metadata.name} ${printPath(path)}`).join(' and ');
  return { title, hasIngress: application.hasIngress, before, after, changed };
}

function policyFor(caller: string): KubeObject {
  const rule = `{ from: [{ podSelector: { matchLabels: { app: ${caller} } } }], ports: [{ port: 80 }] }`;
  const text = flowManifest('NetworkPolicy', 'guard', `spec: { podSelector: { matchLabels: { app: app } }, ingress: [${rule}] }`);
  return parseAllDocuments(text)[0]?.toJS() as KubeObject;
}

function fieldsOf(object: KubeObject, path: Path): readonly ChangedField[] {
  const value = path.reduce<unknown>((parent, step) => (parent as Record<string, unknown> | undefined)?.[step], object);
  if (typeof value === 'string' || typeof value === 'number') return [{ object, path, value }];
  const steps = Array.isArray(value) ? [...value.keys()] : Object.keys(value ?? {});
  return steps.flatMap((step) => fieldsOf(object, [...path, step]));
}

function otherValue(value: string | number): string | number {
  return typeof value === 'number' ? value + 1 : `${value}7`;
}
