// Tells which problems of the running cluster a folder's result already names, so that no screen lists one twice.
import type { ResultFinding } from './result-types.ts';

interface LiveProblem {
  /** `plural/namespace/name` */
  readonly object: string;
  /** `Service web` */
  readonly title: string;
  readonly mistake: string;
}

/** A warning covers only the same mistake, because its object can also fail for another reason. */
export function isNamedBy(findings: readonly ResultFinding[], { object, title, mistake }: LiveProblem): boolean {
  const isAboutIt = ({ kind, namespace, name }: ResultFinding['objects'][number]): boolean =>
    title === `${kind} ${name}` && object.endsWith(namespace === undefined ? `/${name}` : `/${namespace}/${name}`);
  return findings.some(({ type, name, objects }) => (type !== 'warning' || name === mistake) && objects.some(isAboutIt));
}
