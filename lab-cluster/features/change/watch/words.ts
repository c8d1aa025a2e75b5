// Names objects, fields and tools in the sentences of effects.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { listed } from '../../../base/text/phrases.ts';
import { isMap } from '../../../clients/kubectl/values.ts';
import { isPrivateField, looksPrivate } from '../../../explain/judge/private-fields.ts';
import type { ObjectName } from '../../../manifests/application/model-types.ts';
import { objectNameOf, titleOf } from '../../../manifests/application/object-names.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { TOOL_NAMES } from '../../../manifests/project/delivery/detect.ts';
import type { Step } from '../../../manifests/project/delivery/step-types.ts';
import { textsAt } from '../../../manifests/project/needs/survey.ts';
import { fieldsInManifest } from '../../forecast/changed-fields.ts';
import { madeUpValuesOf } from '../../try/made-up-causes.ts';
import type { Observed } from './observed.ts';
import { namesakeIn, type Version } from './snapshot.ts';
import { repeatsValueOf } from '../../../explain/judge/hidden-secrets.ts';

const MAX_QUOTED_CHARACTERS = 320;
const MAX_VALUE_CHARACTERS = 100;
const POD_STEPS = /^spec\.(?:jobTemplate\.spec\.)?template\.(?:spec\.|metadata\.)/;

export function titlesOf(objects: readonly (KubeObject | ObjectName)[]): string {
  return listed([...new Set(objects.map(titleOf))], 3);
}

export function toolOf({ delivery: { tool } }: Step): string {
  return tool.startsWith('flux') ? 'Flux' : TOOL_NAMES[tool];
}

/** An item of a list is known by its name: `spec.containers[web].image`. */
export function fieldName(object: unknown, field: Path): string {
  const steps = field.map((step, depth) => {
    if (typeof step === 'string') return depth === 0 ? step : `.${step}`;
    const item = valueAt(object, field.slice(0, depth + 1));
    const name = valueAt(item, ['name']) ?? valueAt(item, ['metadata', 'name']);
    return `[${typeof name === 'string' ? name : step}]`;
  });
  return steps.join('');
}

/** Without the steps that all fields of a pod share. Labels and annotations come last. */
export function fieldsText(object: unknown, fields: readonly Path[]): string {
  const names = byWeight(fields).map((field) => fieldName(object, field).replace(POD_STEPS, ''));
  return listed([...new Set(names)]);
}

/** The fields with their values in the files: `image nginx:1.27 → 1.28`. */
export function changesText(
  object: KubeObject,
  fields: readonly Path[],
  { previous, next, secrets }: Observed,
): string {
  const sides = [previous, next].map((side) => namesakeIn(side, object));
  if (object.kind.includes('Secret') || sides.includes(undefined)) return fieldsText(object, fields);
  const hasOneContainer = workloadOf(object)?.containers.length === 1;
  const steps = byWeight(fields).map((field) => {
    const from = writtenValue(previous, object, field);
    const to = writtenValue(next, object, field);
    const full = fieldName(object, field).replace(POD_STEPS, '');
    const name = hasOneContainer ? full.replace(/^containers\[.*?\]\./, '') : full;
    if (sides.some((side) => isPrivateField(side, field))) return name;
    return [from, to].some((value) => repeatsValueOf(secrets, field, value))
      ? stepWithoutValues(name, from, to)
      : valueStep(name, from, to);
  });
  return listed([...new Set(steps)], 5);
}

/** With the user's placeholder where kubelab has made up a value for it. */
function writtenValue(version: Version, object: KubeObject, field: Path): unknown {
  const manifest = namesakeIn(version, object);
  const [path = []] = fieldsInManifest([field], object, manifest);
  const value = path.length === field.length ? valueAt(manifest, path) : undefined;
  if (typeof value !== 'string') return value;
  const gaps = version.release.parts.flatMap(({ source }) => source.leftOut ?? []);
  const candidates = gaps.filter(({ type, standIn }) => type === 'placeholder' && standIn && value.includes(standIn));
  if (candidates.length === 0) return value;
  const madeUp = madeUpValuesOf(version.written).inField(objectNameOf(object), path);
  const { standIn, name } = candidates.find((gap) => gap.name === madeUp?.name) ?? {};
  return standIn && name ? value.replace(standIn, () => name) : value;
}

/** Only the name, if a value is long or may be private. */
export function valueStep(name: string, old: unknown, next: unknown): string {
  const [had = [], has = []] = [old, next].map((list) => (Array.isArray(list) ? textsAt(list, '*.name') : []));
  const gone = had.filter((each) => !has.includes(each));
  if (gone.length > 0) return `${name} without ${listed(gone)}`;
  const [from, to] = [valueText(old), valueText(next)];
  const isImage = /(?:^|\.)(?:image|tag)$/.test(name);
  const isShort = [from, to].every((each) => each.length <= MAX_VALUE_CHARACTERS && !each.includes('\n'));
  if (!isShort || (!isImage && looksPrivate(`${name} ${from} ${to}`)) || from === to)
    return stepWithoutValues(name, old, next);
  const repository = isImage ? from.replace(/(?<=:)[^/]*$/, '') : '';
  return `${name} ${from} → ${repository.endsWith(':') && to.startsWith(repository) ? to.slice(repository.length) : to}`;
}

function stepWithoutValues(name: string, old: unknown, next: unknown): string {
  if ((old === undefined) === (next === undefined)) return name;
  return `${name} (${old === undefined ? 'added' : 'removed'})`;
}

function valueText(value: unknown): string {
  if (value === undefined) return 'not set';
  const plain = isMap(value) && 'name' in value ? (value['value'] ?? value) : value;
  return typeof plain === 'string' && plain !== ''
    ? plain.replace(/(?<=@sha256:\w{8})\w+/, '…')
    : JSON.stringify(plain);
}

export function byWeight(fields: readonly Path[]): readonly Path[] {
  const weightOf = (field: Path): number => (field.at(-1) === 'image' ? 0 : field.includes('metadata') ? 2 : 1);
  return fields.toSorted((a, b) => weightOf(a) - weightOf(b));
}

/** Hide the values of Secrets first, because the cut may divide one. */
export function shortened(message: string): string {
  const line = message.replaceAll(/\s+/g, ' ').trim();
  return line.length > MAX_QUOTED_CHARACTERS
    ? `${line.slice(0, MAX_QUOTED_CHARACTERS)}…`
    : line.replace(/[^.?]$/, '$&.');
}
