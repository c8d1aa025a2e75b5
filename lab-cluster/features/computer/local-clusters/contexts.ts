// Writes the context of a cluster of minikube or kind into the user's kubeconfig, and removes it again.
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import { KubectlError } from '../../../clients/kubectl/cli/errors.ts';
import { writeText } from '../../../clients/kubectl/cli/files.ts';
import {
  adminKubeconfig,
  kubeconfigObject,
  type KubeconfigFile,
  loadKubeconfigFiles,
  SECTIONS,
} from '../../../clients/kubectl/config/kubeconfig.ts';
import { contextName, type LocalCluster } from '../../../cluster/presets/local-cluster.ts';
import { type Caller, fail } from './context.ts';

type Named = Pick<LocalCluster, 'tool' | 'name'>;

export function kubeconfigText(cluster: Named): string {
  return yamlText(kubeconfigObject(adminKubeconfig(contextName(cluster))));
}

/** The file that gets new entries. `path`: the value of `--kubeconfig`. */
export function kubeconfigFile({ process }: Caller, path = ''): KubeconfigFile {
  const files = reportingErrors(() => loadKubeconfigFiles(process, path));
  return files.find(({ exists }) => exists) ?? files.at(-1) ?? fail('there is no kubeconfig');
}

/** Makes the context of `next` the current one. Without `next`, that is the usual context of kubelab. */
export function switchContext(
  ctx: Caller,
  next: Named | undefined,
  { removed, path }: { readonly removed?: Named | undefined; readonly path?: string } = {},
): void {
  const { config, path: file } = kubeconfigFile(ctx, path);
  const added = adminKubeconfig(next && contextName(next));
  for (const section of SECTIONS) {
    if (removed !== undefined) config[section].delete(contextName(removed));
    for (const [name, entry] of added[section]) config[section].set(name, entry);
  }
  config.currentContext = added.currentContext;
  reportingErrors(() => writeText(ctx.process, file, yamlText(kubeconfigObject(config))));
}

function reportingErrors<Result>(act: () => Result): Result {
  try {
    return act();
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    return fail(error.message);
  }
}
