// Finds what may follow on a command line: commands, flags, namespaces and releases. `helm __complete` prints it.
// Models the completions of spf13/cobra.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { takesNextWord } from '../../kubectl/cli/command.ts';
import { Context } from '../../kubectl/cli/context.ts';
import { caught } from '../../kubectl/cli/errors.ts';
import { flagNamed, parseFlags, shortFlag } from '../../kubectl/cli/flags.ts';
import type { ClusterLink } from '../../kubectl/cluster-link.ts';
import { loadKubeconfig } from '../../kubectl/config/kubeconfig.ts';
import { allFlags, findHelmCommand, type HelmCommand } from './command.ts';
import { HelmContext } from './context.ts';
import type { GlobalFlags } from './flags.ts';

/** `files` leaves the completion to the shell. */
type Offers = readonly string[] | 'files';

/** The last of `words` is being typed, and may be empty. Prints a line for each offer, and then cobra's directive. */
export function* complete(process: Process, link: ClusterLink, root: HelmCommand, words: readonly string[]): Task<number> {
  const typed = words.at(-1) ?? '';
  let offers: Offers = [];
  try {
    offers = yield* offersFor(process, link, root, words.slice(0, -1), typed);
  } catch (error) {
    // A wrong command line or an unreachable server offers nothing.
    caught(error);
  }
  const start = typed.replace(/^-[^=]*=/, '');
  const lines = offers === 'files' ? [':0'] : [...[...new Set(offers)].filter((offer) => offer.startsWith(start)).sort(), ':4'];
  yield* process.print(toBytes(`${lines.join('\n')}\n`));
  return 0;
}

function* offersFor(process: Process, link: ClusterLink, root: HelmCommand, before: readonly string[], typed: string): Task<Offers> {
  const { command, words } = findHelmCommand(root, before[0] === 'help' ? before.slice(1) : before);
  const known = allFlags(command);
  if (/^-[^=]*$/.test(typed)) {
    const usable = Object.entries(known).filter(([, flag]) => !flag.isHidden && !flag.deprecated && !flag.notSimulated);
    return usable.map(([name, { help }]) => `--${name}\t${help}`);
  }
  const attached = /^(-[^=]+)=/.exec(typed)?.[1];
  const pending = attached === undefined && takesNextWord(known, words.at(-1) ?? '') ? words.at(-1) : undefined;
  const { args, flags } = parseFlags(known, pending === undefined ? words : words.slice(0, -1));
  const { globals } = new HelmContext(process, link, flags as GlobalFlags).kube;
  // The terminal must not hang if the server does not answer.
  const kube = new Context(process, link, { ...globals, 'request-timeout': '5s' }, 'helm');
  const written = attached ?? pending;
  if (written !== undefined) {
    const name = written.length > 2 ? written.slice(2) : (shortFlag(known, written.slice(1))?.[0] ?? '');
    if (name === 'namespace') return (yield* listed(kube, '/api/v1/namespaces')).map(({ metadata }) => metadata.name);
    if (name === 'kube-context') return [...loadKubeconfig(process, globals.kubeconfig).contexts.keys()];
    return flagNamed(known, name)?.values ?? 'files';
  }
  if (command.subcommands !== undefined)
    return args.length > 0 ? [] : command.subcommands.map(({ name, summary }) => `${name}\t${summary}`);
  const wanted = args.length >= (command.argumentCount?.[1] ?? Infinity) ? 'nothing' : (command.completes?.[args.length] ?? 'files');
  if (wanted !== 'releases') return wanted === 'files' ? wanted : [];
  const secrets = yield* listed(kube, `/api/v1/namespaces/${kube.namespace}/secrets`, { labelSelector: 'owner=helm' });
  return secrets.flatMap(({ metadata }) => metadata.labels?.['name'] ?? []).filter((name) => !args.includes(name));
}

function* listed(kube: Context, path: string, query = {}): Task<readonly KubeObject[]> {
  return (yield* kube.request<{ readonly items: readonly KubeObject[] }>({ method: 'GET', path, query })).items;
}
