// Tells which problems of the running cluster a folder's result already names, so that no screen lists one twice.
import type { ResultFinding } from './result-types.ts';

interface LiveProblem {
  /** `plural/namespace/name` or `plural/name` */
  readonly object: string;
  readonly mistake: string;
}

/** A warning covers only the same mistake, because its object can also fail for another reason. */
export function isNamedBy(findings: readonly ResultFinding[], { object, mistake }: LiveProblem): boolean {
  return findings.some(
    (finding) => (finding.type !== 'warning' || finding.name === mistake) && isAbout(finding, object),
  );
}

export function isAbout({ objects }: ResultFinding, object: string): boolean {
  const [plural = ''] = object.split(/[./]/);
  return objects.some(({ kind, namespace, name }) => {
    const singular = kind.toLowerCase();
    const isOfKind = [`${singular}s`, `${singular}es`, singular.replace(/y$/, 'ies')].includes(plural);
    return isOfKind && object.endsWith(namespace === undefined ? `/${name}` : `/${namespace}/${name}`);
  });
}
