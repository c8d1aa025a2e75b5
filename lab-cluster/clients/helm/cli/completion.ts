// Finds the namespaces, contexts and releases that `helm __complete` offers.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { Offers, UnfinishedWord } from '../../../base/text/commands/completion.ts';
import type { Process } from '../../../unix/program.ts';
import { Context } from '../../kubectl/cli/context.ts';
import type { ClusterLink } from '../../kubectl/cluster-link.ts';
import { loadKubeconfig } from '../../kubectl/config/kubeconfig.ts';
import type { HelmCommand } from './command.ts';
import { HelmContext } from './context.ts';
import type { GlobalFlags } from './flags.ts';

export function* offersFor(
  process: Process,
  link: ClusterLink,
  { found, line, flag }: UnfinishedWord<HelmCommand>,
): Task<Offers> {
  const { args, flags } = line;
  const { globals } = new HelmContext(process, link, flags as GlobalFlags).kube;
  // The terminal must not hang if the server does not answer.
  const kube = new Context(process, link, { ...globals, 'request-timeout': '5s' }, 'helm');
  if (flag === 'namespace') return (yield* listed(kube, '/api/v1/namespaces')).map(({ metadata }) => metadata.name);
  if (flag === 'kube-context') return [...loadKubeconfig(process, globals.kubeconfig).contexts.keys()].sort();
  if (flag !== undefined) return 'files';
  const wanted = found.command.completes?.[args.length] ?? 'files';
  if (wanted !== 'releases') return wanted === 'files' ? wanted : [];
  const secrets = yield* listed(kube, `/api/v1/namespaces/${kube.namespace}/secrets`, { labelSelector: 'owner=helm' });
  return secrets.flatMap(({ metadata }) => metadata.labels?.['name'] ?? []).filter((name) => !args.includes(name));
}

function* listed(kube: Context, path: string, query = {}): Task<readonly KubeObject[]> {
  return (yield* kube.request<{ readonly items: readonly KubeObject[] }>({ method: 'GET', path, query })).items;
}
