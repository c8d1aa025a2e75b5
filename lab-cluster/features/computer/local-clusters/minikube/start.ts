// `minikube start`, `stop` and `delete`.
import type { Task } from '../../../../base/sim/sim.ts';
import type { Flags, FlagValues } from '../../../../base/text/commands/typed-flags.ts';
import { counted, listed } from '../../../../base/text/phrases.ts';
import { MAX_LOCAL_NODES } from '../../../../cluster/presets/local-cluster.ts';
import {
  isNodeCpus,
  isNodeMemoryGi,
  MAX_NODE_CPUS,
  MAX_NODE_MEMORY_GI,
  memoryGiIn,
  type NodeSize,
  nodeSizeIn,
} from '../../../../components/node/node-size.ts';
import { isRuntimeName, runtimeNames } from '../../../../components/node/runtime/products/registry.ts';
import { YES } from '../consent.ts';
import { type Context, defineCommand, fail, meantCluster, note, noteIgnored, say, waitUntil } from '../context.ts';
import { switchContext } from '../contexts.ts';
import { createLocal, deleteLocal, versionChoice } from '../life-cycle.ts';
import { enableAddon, whyNoAddon } from './addons.ts';
import { ACTIVE_PROFILE, existingProfile, needProfile } from './profile.ts';

const MIN_CPUS = 2;
const MIN_MEMORY_MB = 1800;

/** They shape a new cluster. */
const SHAPE = {
  nodes: { type: 'int', short: 'n', default: 1, help: `The number of nodes, at most ${MAX_LOCAL_NODES}.` },
  cpus: { type: 'string', help: `The CPUs of each node, at least ${MIN_CPUS}. Default: as in your settings.` },
  memory: { type: 'string', help: 'The memory of each node, such as 4g or 4096mb. Default: as in your settings.' },
  force: { type: 'boolean', help: 'Accept fewer CPUs and less memory than minikube asks for.' },
  'kubernetes-version': { type: 'string', help: 'The version of Kubernetes. Default: that of your settings.' },
  'container-runtime': {
    type: 'string',
    short: 'c',
    default: 'docker',
    values: runtimeNames,
    help: 'docker, containerd or cri-o.',
  },
  'feature-gates': { type: 'strings', help: 'Pairs such as NAME=true.' },
  cni: { type: 'string', help: 'With calico or cilium, the nodes enforce NetworkPolicies.' },
} as const;

const withoutEffect = (type: 'array' | 'boolean', names: string): Flags =>
  Object.fromEntries(names.split(/\s+/).map((name) => [name, { type, isHidden: true, help: 'Has no effect.' }]));

/**
 * Simplified: real flags for the virtual machine, its network and its components. The command names those that it
 * ignores.
 */
const IGNORED: Flags = {
  driver: { type: 'string', short: 'd', isHidden: true, help: 'Has no effect.' },
  ...withoutEffect(
    'array',
    `vm-driver disk-size extra-disks extra-config network network-plugin subnet static-ip ports listen-address namespace
    apiserver-ips apiserver-name apiserver-names apiserver-port dns-domain service-cluster-ip-range insecure-registry registry-mirror
    image-repository image-mirror-country base-image iso-url binary-mirror docker-env docker-opt cri-socket cert-expiration bootstrapper
    mount-string mount-type mount-uid mount-gid mount-options host-only-cidr hyperv-virtual-switch kvm-network wait wait-timeout`,
  ),
  ...withoutEffect(
    'boolean',
    `force-systemd vm mount embed-certs keep-context preload cache-images delete-on-failure interactive install-addons
    no-vtx-check enable-default-cni disable-metrics disable-optimizations disable-driver-mounts auto-update-drivers host-dns-resolver dns-proxy native-ssh rootless`,
  ),
};

export const start = defineCommand({
  name: 'start',
  summary: 'Replace the running cluster with one of minikube, or start the stopped one',
  flags: {
    ...(IGNORED as Record<never, never>),
    ...SHAPE,
    addons: { type: 'strings', help: 'The add-ons to enable.' },
    yes: YES,
  },
  *run(ctx, { flags, given, args }) {
    const givenOf = (known: object): readonly string[] =>
      [...given].flatMap((name) => (name in known ? `--${name}` : []));
    yield* say(ctx, '* minikube, simulated by kubelab: no virtual machine or container starts');
    yield* noteIgnored(ctx, givenOf(IGNORED));
    if (args.length > 0) yield* note(ctx, `minikube ignores the argument "${args[0]}". To name the cluster, use -p.`);
    if (meantCluster(ctx) === undefined) yield* create(ctx, flags);
    else {
      if (givenOf(SHAPE).length > 0)
        yield* note(
          ctx,
          `the existing cluster ignores ${listed(givenOf(SHAPE))}. For a new one, run "minikube delete" first.`,
        );
      yield* restart(ctx);
    }
    const { nodes } = ctx.link.cluster.parts.machines;
    yield* say(ctx, `* Kubernetes ${ctx.link.release.version} runs on ${listed(nodes.map(({ name }) => name))}`);
    for (const addon of flags.addons) {
      const problem = whyNoAddon(addon);
      yield* problem === undefined ? enableAddon(ctx, addon) : note(ctx, `${problem}.`);
    }
    yield* say(ctx, `* Done! kubectl now uses the context "${ctx.name}" and the namespace "default"`);
  },
});

function* create(ctx: Context, flags: FlagValues<typeof SHAPE> & { readonly yes: boolean }): Task<void> {
  const { nodes, cni } = flags;
  const runtime = flags['container-runtime'].replace('crio', 'cri-o');
  if (nodes < 1 || nodes > MAX_LOCAL_NODES) fail(`--nodes takes a number from 1 to ${MAX_LOCAL_NODES}, not ${nodes}`);
  if (!isRuntimeName(runtime)) fail(`--container-runtime takes one of ${runtimeNames.join(', ')}, not "${runtime}"`);
  const gates = flags['feature-gates'].map((pair) => {
    const [, name = '', value] =
      /^(\w+)=(true|false)$/.exec(pair) ?? fail(`--feature-gates takes NAME=true or NAME=false, not "${pair}"`);
    return [name, value === 'true'] as const;
  });
  const size = sizeOf(flags);
  const version = yield* versionChoice(ctx, '--kubernetes-version', flags['kubernetes-version']);
  const workers = Array.from({ length: nodes - 1 }, () => ({}));
  const ignoresPolicies = cni !== 'calico' && cni !== 'cilium';
  const local = { tool: 'minikube', name: ctx.name, runtime, controlPlanes: [{}], workers, ignoresPolicies } as const;
  yield* createLocal(
    ctx,
    { ...local, ...(Object.keys(size).length > 0 && { size }) },
    { ...version, ...(gates.length > 0 && { featureGates: Object.fromEntries(gates) }) },
    { yes: flags.yes },
  );
  if (cni !== '')
    yield* note(ctx, `the plugin of --cni=${cni} is not simulated, so the nodes have kubelab's own network.`);
  yield* say(
    ctx,
    ignoresPolicies
      ? '* NetworkPolicies have no effect, because they need --cni=calico'
      : '* The nodes enforce NetworkPolicies',
  );
}

/** `max` and `no-limit` ask for the whole computer, and get the usual size. */
function sizeOf({ cpus, memory, force }: FlagValues<typeof SHAPE>): NodeSize {
  const least = force ? { cpus: 1, memoryMb: 1024 } : { cpus: MIN_CPUS, memoryMb: MIN_MEMORY_MB };
  const isChosen = (text: string): boolean => !['', 'max', 'no-limit'].includes(text);
  const nodeCpus = /^\d+$/.test(cpus) ? Number(cpus) : undefined;
  const nodeMemoryGi = memoryGiIn(/^\d+$/.test(memory) ? `${memory}mb` : memory);
  if (isChosen(cpus) && !(isNodeCpus(nodeCpus) && nodeCpus >= least.cpus))
    fail(`--cpus takes a whole number from ${least.cpus} to ${MAX_NODE_CPUS}, not "${cpus}"`);
  if (isChosen(memory) && !(isNodeMemoryGi(nodeMemoryGi) && nodeMemoryGi * 1024 >= least.memoryMb))
    fail(`--memory takes ${least.memoryMb}mb to ${MAX_NODE_MEMORY_GI}g, not "${memory}"`);
  return nodeSizeIn({ nodeCpus, nodeMemoryGi });
}

function* restart(ctx: Context): Task<void> {
  const count = switchNodes(ctx, 'switchOn');
  switchContext(ctx, ctx);
  if (count > 0) yield* say(ctx, `* Starting ${counted(count, 'stopped node')} ...`);
  yield* waitUntil(
    ctx,
    'The cluster',
    () => ctx.link.cluster.apiServer === 'up' && ctx.link.cluster.boot().every(({ done }) => done),
  );
}

/** Returns how many have changed. */
function switchNodes({ link }: Context, change: 'switchOn' | 'switchOff'): number {
  const { kernel, machines } = link.cluster.parts;
  const due = machines.nodes.filter((node) => kernel.isOn(node) === (change === 'switchOff'));
  return due.filter(({ name }) => link.applyFault({ type: 'machine', machine: name, change })).length;
}

const all = { type: 'boolean', help: 'Act on the cluster of minikube, whatever its profile is.' } as const;

function chosen(ctx: Context, flags: { readonly all: boolean }): Context {
  return { ...ctx, name: (flags.all && existingProfile(ctx)?.name) || ctx.name };
}

export const stop = defineCommand({
  name: 'stop',
  summary: 'Switch the nodes off. They keep their objects and files',
  argumentCount: [0, 0],
  flags: { all },
  run(ctx, { flags }) {
    needProfile(chosen(ctx, flags));
    return say(ctx, `* ${counted(switchNodes(ctx, 'switchOff'), 'node')} stopped.`);
  },
});

export const remove = defineCommand({
  name: 'delete',
  summary: 'Delete the cluster',
  argumentCount: [0, 0],
  flags: { all, purge: { type: 'boolean', help: 'This minikube always removes all that it has stored.' }, yes: YES },
  *run(outer, { flags }) {
    const ctx = chosen(outer, flags);
    if (meantCluster(ctx) === undefined)
      return yield* say(ctx, `* The profile "${ctx.name}" does not exist, so nothing was deleted.`);
    yield* deleteLocal(ctx, flags);
    ctx.process.files.remove(ACTIVE_PROFILE);
    yield* say(ctx, `* Deleted the cluster "${ctx.name}".`);
  },
});
