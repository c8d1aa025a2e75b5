// kind: creates, lists and deletes a cluster, and loads images on its nodes.
import type { Machine } from '../../../base/sim/machine.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { listed } from '../../../base/text/phrases.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { runCommandProgram } from '../../../unix/command-program.ts';
import { machinesOf } from '../computer-link.ts';
import { YES } from './consent.ts';
import {
  type Context,
  defineCommand,
  defineGroup,
  fail,
  meantCluster,
  nodeNamed,
  note,
  noteIgnored,
  type ProgramHost,
  readInput,
  say,
} from './context.ts';
import { contextName } from '../../../cluster/presets/local-cluster.ts';
import { kubeconfigText, switchContext } from './contexts.ts';
import { type KindConfiguration, readKindConfiguration } from './kind-configuration.ts';
import { createLocal, deleteLocal, versionChoice, localOptions, simulatedVersion } from './life-cycle.ts';
import { loadArchive, savedImage } from './node-images.ts';
import type { ClusterOptions } from '../../../cluster/cluster-types.ts';

const VERSION = 'kind v0.30.0 (simulated by kubelab)';
const ONE_NODE: KindConfiguration = { controlPlanes: [{}], workers: [], ignored: [] };
const name = {
  type: 'string',
  short: 'n',
  help: 'The name of the cluster. Default: KIND_CLUSTER_NAME, or kind.',
} as const;
const kubeconfig = { type: 'string', help: 'The kubeconfig to change, instead of the usual one.' } as const;
const nodes = { type: 'strings', help: 'The nodes that get the image. Default: all.' } as const;
const internal = {
  type: 'boolean',
  help: 'Use the address inside the cluster.',
  notSimulated: 'leave it out, because the server has one address',
} as const;

const create = defineCommand({
  name: 'cluster',
  summary: 'Replace the running cluster with one of kind',
  argumentCount: [0, 0],
  flags: {
    name,
    kubeconfig,
    config: { type: 'string', help: 'The configuration file, or - for the standard input.' },
    image: { type: 'string', help: 'The image of the nodes. Its tag chooses the version of Kubernetes.' },
    wait: { type: 'duration', help: 'This kind always waits until the nodes are ready.' },
    retain: { type: 'boolean', help: 'Has no effect.' },
    yes: YES,
  },
  *run(outer, { flags }) {
    const file = flags.config === '' ? ONE_NODE : readKindConfiguration(toText(yield* readInput(outer, flags.config)));
    const ctx = { ...outer, name: chosenName(outer, flags.name) || file.name || outer.name };
    if (meantCluster(ctx) !== undefined)
      fail(`failed to create cluster: node(s) already exist for a cluster with the name "${ctx.name}"`);
    const { controlPlanes, workers, featureGates } = file;
    const image = flags.image || (file.image ?? '');
    const tag = tagOf(image);
    const choice = { ...(yield* versionChoice(ctx, 'image', tag)), ...(featureGates && { featureGates }) };
    yield* noteIgnored(ctx, [
      ...file.ignored,
      ...(image && !tag ? [`the image ${image}`] : []),
      ...(flags.retain ? ['--retain'] : []),
    ]);
    yield* tell(ctx, flags, `Creating cluster "${ctx.name}" (simulated by kubelab) ...`);
    yield* createLocal(
      ctx,
      { tool: 'kind', name: ctx.name, runtime: 'containerd', controlPlanes, workers },
      choice,
      flags,
    );
    if ([...controlPlanes, ...workers].some(({ ports = [] }) => ports.length > 0))
      yield* note(ctx, 'the mapped ports are open on localhost in this terminal, but not for your browser.');
    yield* tell(
      ctx,
      flags,
      ` ✓ Kubernetes ${ctx.link.release.version} runs on ${listed(namesOf(nodesOf(ctx)))}\nSet kubectl context to "${contextName(ctx)}"`,
    );
  },
});

const deletions = [
  defineCommand({
    name: 'cluster',
    summary: 'Delete the cluster',
    argumentCount: [0, 0],
    flags: { name, kubeconfig, yes: YES },
    run: (ctx, { flags }) => remove(ctx, flags),
  }),
  defineCommand({
    name: 'clusters',
    summary: 'Delete clusters by their names',
    usage: '[NAME...] [flags]',
    flags: { kubeconfig, yes: YES, all: { type: 'boolean', short: 'A', help: 'Delete every cluster of kind.' } },
    *run(ctx, { flags, args }) {
      if (!flags.all && args.length === 0) fail('name a cluster, or use --all');
      for (const each of flags.all ? clusterNames(ctx) : args) yield* remove({ ...ctx, name: each }, flags);
    },
  }),
];

const lists = [
  defineCommand({
    name: 'clusters',
    summary: 'List the clusters of kind',
    argumentCount: [0, 0],
    run: (ctx, { flags }) =>
      clusterNames(ctx).length === 0 ? tell(ctx, flags, 'No kind clusters found.') : say(ctx, ...clusterNames(ctx)),
  }),
  defineCommand({
    name: 'nodes',
    summary: 'List the nodes of the cluster',
    argumentCount: [0, 0],
    flags: { name, 'all-clusters': { type: 'boolean', short: 'A', help: 'List the nodes of every cluster of kind.' } },
    run(ctx, { flags }) {
      const exists = clusterNames(ctx).some((each) => flags['all-clusters'] || each === ctx.name);
      return exists
        ? say(ctx, ...namesOf(ctx.link.cluster.parts.machines.nodes))
        : tell(ctx, flags, `No kind nodes found for cluster "${ctx.name}".`);
    },
  }),
  defineCommand({
    name: 'kubeconfig',
    summary: 'Print the kubeconfig of the cluster',
    argumentCount: [0, 0],
    flags: { name, internal },
    run: (ctx) => say(ctx, kubeconfigText(meantCluster(ctx) ?? noCluster(ctx)).trimEnd()),
  }),
];

const exportKubeconfig = defineCommand({
  name: 'kubeconfig',
  summary: 'Write the context of the cluster, and use it',
  argumentCount: [0, 0],
  flags: { name, kubeconfig, internal },
  run(ctx, { flags }) {
    switchContext(ctx, meantCluster(ctx) ?? noCluster(ctx), { path: flags.kubeconfig });
    return tell(ctx, flags, `Set kubectl context to "${contextName(ctx)}"`);
  },
});

const loads = [
  defineCommand({
    name: 'docker-image',
    summary: "Copy docker's images to the nodes",
    usage: 'IMAGE... [flags]',
    argumentCount: [1, Infinity],
    flags: { name, nodes },
    *run(ctx, { args, flags }) {
      const chosen = nodesOf(ctx, flags.nodes);
      for (const image of args) {
        yield* loadArchive(
          ctx,
          (yield* savedImage(ctx, image)) ?? fail(`image: "${image}" not present locally`),
          chosen,
        );
        yield* tell(ctx, flags, `Image "${image}" is now on ${listed(namesOf(chosen))}`);
      }
    },
  }),
  defineCommand({
    name: 'image-archive',
    summary: 'Copy the images of tar archives to the nodes',
    usage: 'FILE... [flags]',
    argumentCount: [1, Infinity],
    flags: { name, nodes },
    *run(ctx, { args, flags }) {
      for (const path of args) yield* loadArchive(ctx, yield* readInput(ctx, path), nodesOf(ctx, flags.nodes));
    },
  }),
];

const root = defineCommand({
  name: 'kind',
  summary:
    'A simulated kind. It gives the cluster of kubelab the nodes and names of kind, and starts no real container',
  sharedFlags: {
    quiet: { type: 'boolean', short: 'q', help: 'Print no progress.' },
    verbosity: { type: 'int', short: 'v', help: 'Has no effect: this kind has no log.' },
  },
  subcommands: [
    defineGroup({ name: 'create', summary: 'Create a cluster', subcommands: [create] }),
    defineGroup({ name: 'delete', summary: 'Delete a cluster', subcommands: deletions }),
    defineGroup({ name: 'export', summary: 'Write the kubeconfig', subcommands: [exportKubeconfig] }),
    defineGroup({ name: 'get', summary: 'Print clusters, nodes or the kubeconfig', subcommands: lists }),
    defineGroup({ name: 'load', summary: 'Copy images to the nodes', subcommands: loads }),
    defineCommand({ name: 'version', summary: 'Print the version', run: (ctx) => say(ctx, VERSION) }),
  ],
});

const gaps = [
  { commands: ['build'], advice: 'choose a version with "kind create cluster --image kindest/node:VERSION"' },
  { commands: ['export logs'], advice: 'use "kubectl logs", or "docker exec NODE journalctl -u kubelet"' },
];

export function* runKind(host: ProgramHost): Task<number> {
  if (host.process.argv[1] === '--version') {
    yield* say(host, VERSION);
    return 0;
  }
  return yield* runCommandProgram<Context>(host.process, {
    root,
    gaps,
    errorPrefix: 'ERROR: ',
    createContext: ({ flags }) => ({
      ...host,
      tool: 'kind',
      name: chosenName(host, String(flags['name'] ?? '')) || 'kind',
    }),
  });
}

/** What `kind create cluster` makes of a configuration, for the editor. */
export function kindPlan(
  running: ClusterOptions,
  text: string | undefined,
): { options: ClusterOptions; notes: readonly string[] } {
  const file = text === undefined ? ONE_NODE : readKindConfiguration(text);
  const { controlPlanes, workers, featureGates, ignored } = file;
  const { choice, remark } = simulatedVersion('image', tagOf(file.image ?? ''));
  const local = { tool: 'kind', name: file.name ?? 'kind', runtime: 'containerd', controlPlanes, workers } as const;
  return {
    options: localOptions(running, local, { ...choice, ...(featureGates && { featureGates }) }),
    notes: [remark ?? [], ignored.length === 0 ? [] : `Without effect here: ${listed(ignored)}.`].flat(),
  };
}

function tagOf(image: string): string {
  return /kindest\/node:(v[^@]+)/.exec(image)?.[1] ?? '';
}

function chosenName({ process }: ProgramHost, flag: string): string {
  return flag || toText(process.environment.get('KIND_CLUSTER_NAME') ?? '');
}

/** Like the real kind, it succeeds if the cluster does not exist. */
function* remove(ctx: Context, flags: Parameters<typeof deleteLocal>[1]): Task<void> {
  if (meantCluster(ctx) === undefined)
    return yield* note(ctx, `kind has no cluster "${ctx.name}", so nothing was deleted.`);
  const names = namesOf(nodesOf(ctx)).map((node) => `"${node}"`);
  yield* tell(ctx, flags, `Deleting cluster "${ctx.name}" ...`);
  yield* deleteLocal(ctx, flags);
  yield* tell(ctx, flags, `Deleted nodes: [${names.join(' ')}]`);
}

function* tell({ process }: Context, flags: object, progress: string): Task<void> {
  if (!('quiet' in flags) || flags.quiet !== true) yield* process.complain(toBytes(`${progress}\n`));
}

function clusterNames({ link }: Context): readonly string[] {
  const local = machinesOf(link)?.local;
  return local?.tool === 'kind' ? [local.name] : [];
}

function nodesOf(ctx: Context, names: readonly string[] = []): readonly Machine[] {
  if (meantCluster(ctx) === undefined) noCluster(ctx);
  return names.length === 0 ? ctx.link.cluster.parts.machines.nodes : names.map((each) => nodeNamed(ctx, each));
}

function noCluster(ctx: Context): never {
  const [other] = clusterNames(ctx);
  return fail(
    `no nodes found for cluster "${ctx.name}". ${other ? `Add --name ${other}` : 'Run "kind create cluster" first'}`,
  );
}

function namesOf(machines: readonly Machine[]): readonly string[] {
  return machines.map((machine) => machine.name);
}
