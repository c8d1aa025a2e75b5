// Finds what the author of a manifest wrote, and the stored object lacks.
import type { Path } from '../shared/schema/field-path.ts';

type Parts = Readonly<Record<string, unknown>>;

/** The server owns the status and parts of the metadata. Empty values do not count. */
export function lostFields({ metadata: _, status: __, ...written }: Parts, stored: object): readonly Path[] {
  const lost: Path[] = [];
  const path: (string | number)[] = [];
  const visit = (step: string | number, before: unknown, after: unknown): void => {
    if (after === undefined ? isEmpty(before) : typeof before !== 'object') return;
    path.push(step);
    if (after === undefined) lost.push([...path, ...onlyPart(before)]);
    else if (after !== null) compare(before as Parts | null, after as Parts);
    path.pop();
  };
  const compare = (before: Parts | null, after: Parts): void => {
    if (!Array.isArray(before)) for (const key in before) visit(key, before[key], after[key]);
    else if (Array.isArray(after)) {
      // If items were removed, the others have moved. Only those with a name can be found again.
      const byName = after.length < before.length ? new Map(after.map((item) => [nameOf(item), item])) : undefined;
      before.forEach((item, at) => {
        if (byName === undefined) visit(at, item, after[at]);
        else if (nameOf(item) !== undefined) visit(at, item, byName.get(nameOf(item)));
      });
    }
  };
  compare(written, stored as Parts);
  return lost;
}

function nameOf(item: unknown): unknown {
  return (item as Parts | null)?.['name'];
}

/** The server also removes what has become empty. So `lifecycle` is lost because of its only field, and `volumes` because of its items. */
function onlyPart(value: unknown): Path {
  if (Array.isArray(value)) return nameOf(value[0]) === undefined ? [] : [0];
  const keys = typeof value === 'object' ? Object.keys(value ?? {}) : [];
  return keys.length === 1 && keys[0] !== 'name' ? keys : [];
}

function isEmpty(value: unknown): boolean {
  return !value || (typeof value === 'object' && Object.keys(value).length === 0);
}
