// Finds the fields in which a release has a value that kubelab has made up, and puts other values in its place.
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { applyEdit } from '../../application/apply-edit.ts';
import { fileText } from '../../sources/places.ts';
import { lineAt } from '../../validation/picture/excerpt.ts';
import { deliveryOf } from '../delivery/detect.ts';
import type { LeftOut } from '../project-types.ts';
import { isNamed, isNamespace, Release, type ReleasePart } from '../release.ts';

export interface MadeUpValue {
  /** `value`: one that a chart requires. `namespace`: that of a chart's release. */
  readonly type: 'placeholder' | 'value' | 'namespace';
  /** The placeholder as written, the key of the chart's value, or `namespace`. */
  readonly name: string;
}

export interface Use {
  readonly value: MadeUpValue;
  readonly standIn: string;
  readonly manifest: KubeObject;
  readonly path: Path;
  /** The text of the field before, between and after the places of the value. */
  readonly pieces: readonly string[];
}

type Scalar = string | number | boolean;

/** No file has it, so it shows where a chart writes the namespace of its release. */
const PROBE = 'kubelab-probe';
/** Like-named fields come first, but must leave room for those of the failing object. */
const MAX_ALIKE = 20;

export function usesIn(release: Release): readonly Use[] {
  return release.parts.flatMap((part) => [
    ...(part.source.leftOut ?? []).flatMap((gap) => usesOfGap(gap, part, release)),
    ...usesOfNamespace(part, release),
  ]);
}

/** The value with which the field has this text. */
export function valueFor({ pieces }: Use, wanted: unknown): string | undefined {
  if (typeof wanted !== 'string' && typeof wanted !== 'number') return undefined;
  const [text, start] = [String(wanted), pieces[0]?.length ?? 0];
  const value = text.slice(start, start + (text.length - pieces.join('').length) / (pieces.length - 1));
  return value !== '' && pieces.join(value) === text ? value : undefined;
}

export function filledWith(manifest: KubeObject, uses: readonly Use[], value: string): KubeObject {
  const own = uses.filter((use) => use.manifest === manifest);
  const copy = own.length === 0 ? manifest : cloneValue(manifest);
  for (const { path, pieces } of own) {
    const text = pieces.join(value);
    applyEdit(copy, {
      op: 'set',
      path,
      value: typeof valueAt(manifest, path) === 'number' && /^\d+$/.test(text) ? Number(text) : text,
    });
  }
  return copy;
}

/** The values with which a use equals a like-named field of any object, or any field of the failing one. */
export function candidatesFor(
  uses: readonly Use[],
  failing: KubeObject,
  { objects, namespace }: Release,
): readonly string[] {
  const all = [[['namespace'], namespace] as const, ...objects.flatMap((object) => scalarsIn(object))];
  const alike = uses.flatMap((use) =>
    all.flatMap(([path, text]) => (roleOf(path) === roleOf(use.path) ? (valueFor(use, text) ?? []) : [])),
  );
  const isNamespaceOnly = uses[0]?.value.type === 'namespace';
  const own = isNamespaceOnly
    ? []
    : scalarsIn(failing).flatMap(([, text]) => uses.flatMap((use) => valueFor(use, text) ?? []));
  return [...new Set([...alike.slice(0, MAX_ALIKE), ...own, ...alike])].filter((each) => each !== uses[0]?.standIn);
}

function roleOf(path: Path): string {
  const key = String(path.findLast((step) => typeof step === 'string'));
  return /port$/i.test(key) ? 'port' : key;
}

function usesOfGap(
  { type, name, standIn, place }: LeftOut,
  { source, manifests }: ReleasePart,
  release: Release,
): readonly Use[] {
  if ((type !== 'placeholder' && type !== 'value') || !standIn || place === undefined) return [];
  const line = lineAt('text' in source ? source.text : fileText(source.files, place), place.start);
  // The files may have the same word or number by chance. Only a chart can repeat a value, and those stand-ins are
  // marked.
  const isWrittenThere = ({ kind, metadata }: KubeObject, path: Path, text: string): boolean => {
    if ((type === 'value' && /[a-z]-/.test(standIn)) || text.includes('\n')) return true;
    const own = release.placeOf({ kind, name: metadata.name, namespace: metadata.namespace }, path);
    return own?.path === place.path && own.line === line;
  };
  return manifests.filter(isNamed).flatMap((manifest) =>
    scalarsIn(manifest).flatMap(([path, scalar]) => {
      const pieces = String(scalar).split(standIn);
      return pieces.length > 1 && isWrittenThere(manifest, path, String(scalar))
        ? [{ value: { type, name }, standIn, manifest, path, pieces }]
        : [];
    }),
  );
}

function usesOfNamespace({ source, manifests }: ReleasePart, release: Release): readonly Use[] {
  if (!('rendered' in source) || !source.isNamespaceAssumed || !deliveryOf(source).tool.startsWith('helm')) return [];
  // Unless the files name a namespace, any other one would work as well as ours, and a second rendering is not needed.
  const namesOne = (each: KubeObject): boolean =>
    isNamespace(each) || (each.metadata.namespace || release.namespace) !== release.namespace;
  const probed = release.objects.some(namesOne) ? source.renderedWith?.({ namespace: PROBE }) : undefined;
  const others = probed && new Release([{ ...probed, only: source.only }], release.namespace).objects;
  const written = manifests.filter(isNamed);
  if (others?.length !== written.length) return [];
  const value = { type: 'namespace', name: 'namespace' } as const;
  return written.flatMap((manifest, index) =>
    scalarsIn(others[index]).flatMap(([path, scalar]) => {
      const pieces = String(scalar).split(PROBE);
      return pieces.length > 1 ? [{ value, standIn: release.namespace, manifest, path, pieces }] : [];
    }),
  );
}

function scalarsIn(value: unknown, path: Path = []): readonly (readonly [Path, Scalar])[] {
  if (value === null || value === undefined) return [];
  if (typeof value !== 'object') return [[path, value as Scalar]];
  const entries = Array.isArray(value) ? [...value.entries()] : Object.entries(value);
  return entries.flatMap(([step, each]) => scalarsIn(each, [...path, step]));
}
