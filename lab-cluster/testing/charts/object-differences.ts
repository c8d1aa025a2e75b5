// Compares the objects of two outputs of `helm template`. A field in which two runs of the real helm differ is random,
// and is skipped.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { readYaml } from '../../api/shared/yaml/yaml-reader.ts';

const SHOWN_CHARACTERS = 60;

/** The first difference, in words. Undefined if the objects, their order and their templates are the same. */
export function differenceOfOutputs(ours: string, real: string, realAgain: string): string | undefined {
  const [own, first, second] = [objectsOf(ours), objectsOf(real), objectsOf(realAgain)];
  for (const [at, { template, object }] of first.entries()) {
    if (own[at]?.template !== template)
      return `document ${at + 1} is from ${own[at]?.template ?? 'no template'}, and helm's from ${template}`;
    const difference = differenceAt('', own[at].object, object, second[at]?.object);
    if (difference !== undefined) return `${template}: ${difference}`;
  }
  return own.length === first.length ? undefined : `${own.length} documents, and helm has ${first.length}`;
}

function objectsOf(output: string): readonly { readonly template: string; readonly object: unknown }[] {
  return output
    .split(/^---\n# Source: /m)
    .slice(1)
    .map((part) => {
      const read = readYaml(`#${part}`);
      return { template: part.slice(0, part.indexOf('\n')), object: read.ok ? read.value : part };
    });
}

/** A field that differs between `real` and `again`, two runs of the real program, is random. */
export function differenceAt(path: string, ours: unknown, real: unknown, again: unknown): string | undefined {
  if ((isPlainObject(ours) && isPlainObject(real)) || (Array.isArray(ours) && Array.isArray(real))) {
    const partOf = (whole: unknown, key: string): unknown =>
      (whole as Readonly<Record<string, unknown>> | undefined)?.[key];
    for (const key of new Set([...Object.keys(real), ...Object.keys(ours)])) {
      const difference = differenceAt(`${path}.${key}`, partOf(ours, key), partOf(real, key), partOf(again, key));
      if (difference !== undefined) return difference;
    }
    return undefined;
  }
  const isRandom = real !== again && typeof real !== 'object' && typeof ours === typeof real;
  if (Object.is(ours, real) || isRandom) return undefined;
  const [left = 'missing', right = 'missing'] = [JSON.stringify(ours), JSON.stringify(real)] as (string | undefined)[];
  const from = Math.max(0, left.split('').findIndex((sign, at) => sign !== right[at]) - SHOWN_CHARACTERS / 2);
  return `${path} is ${left.slice(from, from + SHOWN_CHARACTERS)}, and really ${right.slice(from, from + SHOWN_CHARACTERS)}`;
}
