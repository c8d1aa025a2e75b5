// Finds what the author of a manifest wrote, and the stored object lacks.
import type { Path } from '../shared/schema/field-path.ts';

type Parts = Readonly<Record<string, unknown>>;

/**
 * The server replaces a request's user, and keeps only the names of an account's secrets. Manifests lose nothing by
 * that.
 */
const REWRITTEN: readonly unknown[] = ['CertificateSigningRequest', 'ServiceAccount'];

/** The server owns the status and parts of the metadata. Null, false and empty texts do not count. */
export function lostFields({ metadata: _, status: __, ...written }: Parts, stored: object): readonly Path[] {
  if (REWRITTEN.includes(written['kind'])) return [];
  const lost: Path[] = [];
  const path: (string | number)[] = [];
  const visit = (step: string | number, before: unknown, after: unknown): void => {
    if (after === undefined ? !before && before !== 0 : typeof before !== 'object') return;
    path.push(step);
    if (after === undefined) lost.push([...path, ...causeIn(step, before)]);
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

/** The server removes these when they have become empty. So the cause is what they held. */
function causeIn(step: string | number, value: unknown): Path {
  if (step === 'volumes' || step === 'volumeMounts') return [0];
  return step === 'lifecycle' ? Object.keys(value ?? {}).slice(0, 1) : [];
}
