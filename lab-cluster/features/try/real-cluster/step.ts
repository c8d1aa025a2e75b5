// One step on the way to a real cluster.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { shellLine } from '../../../base/text/shell-word.ts';

/** A step without notes and commands is left out. */
export interface Step {
  readonly comment: string;
  /** What the user must do by hand. */
  readonly notes?: readonly string[];
  readonly commands: readonly string[];
}

/** Such as `kubectl rollout status -n shop deployment/web`. */
export function kubectlOn(
  { kind, metadata }: { readonly kind: string; readonly metadata: Pick<KubeObject['metadata'], 'namespace' | 'name'> },
  ...verb: readonly string[]
): string {
  const { namespace = 'default', name } = metadata;
  const where = namespace === 'default' ? [] : ['-n', namespace];
  return shellLine(['kubectl', ...verb, ...where, `${kind.toLowerCase()}/${name}`]);
}
