// Decides what another release of a project may accept. A bundled schema shows one release, and the user's cluster can
// have any.
import { fieldAt } from '../field-lookup.ts';
import type { Kind } from '../kind.ts';
import { editDistance } from '../shared/names/nearest-name.ts';
import type { Path } from '../shared/schema/field-path.ts';
import type { ShapeProblem } from '../shared/schema/schema.ts';
import { projectOf } from './projects.ts';

/** The project of a kind whose schema comes with kubelab. */
export function bundledProject({ custom, kind }: Pick<Kind, 'custom' | 'kind'>): string | undefined {
  return custom?.spec.isBundled === true ? projectOf(custom.spec.group, kind) : undefined;
}

/** Short words such as `url` and `uri` differ in one letter on purpose. */
const MIN_TYPO_LENGTH = 6;

/** Whether no release would have both names. A plural and another number are usual for a new field. */
export function isSureTypo(written: string, known: string | undefined): boolean {
  if (known === undefined) return false;
  const [left = '', right = ''] = [written, known].map((word) => word.toLowerCase().replace(/[-_ ]/g, ''));
  const stem = (word: string): string => word.replace(/s$|\d/g, '');
  return (
    left === right ||
    (right.length >= MIN_TYPO_LENGTH && stem(left) !== stem(right) && editDistance(left, right, 1) === 1)
  );
}

/** For an unknown field. Releases differ only below `spec`, and none replaces a required field with a similar one. */
export function mayBeFieldElsewhere(kind: Kind, { path, suggestion }: ShapeProblem): boolean {
  if (path[0] !== 'spec' || isSureTypo(String(path.at(-1)), suggestion)) return false;
  return suggestion === undefined || fieldAt(kind, [...path.slice(0, -1), suggestion])?.required !== true;
}

/**
 * Flux replaces `${NAME}` and Argo CD's plug-ins replace `<path:…>` before a cluster gets the object. Workflows replace
 * `{{name}}` later.
 */
export function isSetLater(kind: Kind, path: Path, value: unknown): boolean {
  // istioctl reads this kind itself, and needs no name.
  if (kind.kind === 'IstioOperator' && value === undefined) return true;
  if (typeof value !== 'string') return false;
  return /\$\{|<path:/.test(value) || (value.includes('{{') && path[0] === 'spec' && kind.kind.includes('Workflow'));
}
