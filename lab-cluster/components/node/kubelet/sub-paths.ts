// Checks the sub-paths that a container's mounts get from its variables. The API server can check only their unexpanded
// text.
// Models makeMounts of pkg/kubelet/kubelet_pods.go, and ExpandContainerVolumeMounts.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import { referenceExpander } from '../../../api/core/pod/variables/expansion.ts';

/** Returns why the kubelet cannot create the container, or undefined. */
export function subPathProblem({ volumeMounts = [] }: Container, env: ReadonlyMap<string, string>): string | undefined {
  for (const { subPathExpr } of volumeMounts) {
    if (subPathExpr === undefined) continue;
    const missing = new Set<string>();
    const get = (name: string): string => {
      const value = env.get(name) ?? '';
      if (value === '') missing.add(name);
      return value;
    };
    const path = referenceExpander({ get })(subPathExpr);
    if (missing.size > 0) return `missing value for ${[...missing].sort().join(', ')}`;
    if (path.startsWith('/')) return `error SubPath \`${path}\` must not be an absolute path`;
    if (path.split('/').includes('..')) return `unable to provision SubPath \`${path}\`: must not contain '..'`;
  }
  return undefined;
}
