// minikube's profiles. A profile is the name of a cluster, and kubelab has at most one.
import type { Machine } from '../../../../base/sim/machine.ts';
import type { Task } from '../../../../base/sim/sim.ts';
import { tableText } from '../../../../clients/kubectl/print/tab-writer.ts';
import type { LocalCluster } from '../../../../cluster/presets/local-cluster.ts';
import { makeFolders } from '../../../../components/node/make-folders.ts';
import { toText } from '../../../../unix/bytes.ts';
import { machinesOf } from '../../computer-link.ts';
import { type Caller, type Context, defineCommand, fail, meantCluster, nodeNamed, note, say } from '../context.ts';
import { switchContext } from '../contexts.ts';

const FOLDER = '/root/.minikube';
export const ACTIVE_PROFILE = `${FOLDER}/active-profile`;
/** The exit codes of the real minikube. */
const NOT_FOUND = 85;
const NOT_RUNNING = 83;

export function activeProfile({ process: { environment, files } }: Caller): string {
  const chosen = files.readFile(ACTIVE_PROFILE);
  return toText(environment.get('MINIKUBE_PROFILE') || (chosen.ok && chosen.value) || 'minikube');
}

export function existingProfile({ link }: Caller): LocalCluster | undefined {
  const local = machinesOf(link)?.local;
  return local?.tool === 'minikube' ? local : undefined;
}

export function needProfile(ctx: Context): LocalCluster {
  const other = existingProfile(ctx);
  return (
    meantCluster(ctx) ??
    fail(`Profile "${ctx.name}" not found. ${other ? `Add -p ${other.name}` : startAdvice(ctx)}`, NOT_FOUND)
  );
}

export function runningNode(ctx: Context, name = ''): Machine {
  needProfile(ctx);
  const node = nodeNamed(ctx, name);
  return ctx.link.cluster.parts.kernel.isOn(node)
    ? node
    : fail(`The node ${node.name} is stopped. ${startAdvice(ctx)}`, NOT_RUNNING);
}

/**
 * Many tutorials assume minikube without starting it. Commands that only need a node therefore also work in other
 * clusters.
 */
export function* anyNode(ctx: Context, name = ''): Task<Machine> {
  if (existingProfile(ctx) !== undefined || machinesOf(ctx.link) === undefined) return runningNode(ctx, name);
  const node = nodeNamed(ctx, name);
  yield* note(ctx, `minikube did not start this cluster, so ${node.name} stands in for its node.`);
  return node;
}

function startAdvice({ name }: Context): string {
  return `Run "minikube start${name === 'minikube' ? '' : ` -p ${name}`}" first`;
}

const list = defineCommand({
  name: 'list',
  summary: 'List the profiles',
  run(ctx) {
    const { name, runtime } = existingProfile(ctx) ?? fail(`There is no profile. ${startAdvice(ctx)}`, NOT_FOUND);
    const {
      kernel,
      machines: { controlPlane, nodes },
    } = ctx.link.cluster.parts;
    const row = [
      name,
      'simulated',
      runtime,
      controlPlane.address,
      ctx.link.release.version,
      kernel.isOn(controlPlane) ? 'Running' : 'Stopped',
      String(nodes.length),
    ];
    return say(ctx, tableText([['PROFILE', 'DRIVER', 'RUNTIME', 'IP', 'VERSION', 'STATUS', 'NODES'], row]).trimEnd());
  },
});

export const profile = defineCommand({
  name: 'profile',
  summary: 'Print or choose the profile for commands without -p',
  usage: '[NAME]',
  argumentCount: [0, 1],
  subcommands: [list],
  run(ctx, { args: [word] }) {
    if (word === undefined) return say(ctx, ctx.name);
    const name = word === 'default' ? 'minikube' : word;
    if (name !== 'minikube') switchContext(ctx, needProfile({ ...ctx, name }));
    makeFolders(ctx.process.files, FOLDER);
    ctx.process.files.writeFile(ACTIVE_PROFILE, name);
    return say(ctx, `* The profile is now ${name}`);
  },
});

export const updateContext = defineCommand({
  name: 'update-context',
  summary: 'Write the context of the cluster, and use it',
  run(ctx) {
    switchContext(ctx, needProfile(ctx));
    return say(ctx, `* The current context is "${ctx.name}"`);
  },
});
