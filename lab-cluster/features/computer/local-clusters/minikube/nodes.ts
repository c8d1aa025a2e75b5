// The commands of minikube that show, enter, add and stop nodes.
import type { Machine } from '../../../../base/sim/machine.ts';
import { MAX_LOCAL_NODES } from '../../../../cluster/presets/local-cluster.ts';
import { changeWorkers } from '../../../../cluster/wiring/worker-changes.ts';
import { type Context, defineCommand, defineGroup, fail, nodeNamed, runProgram, say, waitUntil } from '../context.ts';
import { kubeconfigFile } from '../contexts.ts';
import { anyNode, needProfile, runningNode } from './profile.ts';

const node = { type: 'string', short: 'n', help: 'The node, such as minikube-m02 or m02.' } as const;
const ONE_NODE = { usage: 'NODE', argumentCount: [1, 1] } as const;

type Status = Readonly<Record<'Name' | 'Host' | 'Kubelet' | 'APIServer' | 'Kubeconfig', string>> & {
  readonly Worker: boolean;
};

export const status = defineCommand({
  name: 'status',
  summary: 'Show whether the nodes and the API server run',
  flags: {
    node,
    output: { type: 'string', short: 'o', default: 'text', help: 'text or json.' },
    format: { type: 'string', short: 'f', help: 'A text with fields, such as {{.Host}}.' },
  },
  *run(ctx, { flags }) {
    needProfile(ctx);
    if (flags.output !== 'text' && flags.output !== 'json') fail(`--output takes text or json, not "${flags.output}"`);
    const rows = (flags.node === '' ? ctx.link.cluster.parts.machines.nodes : [nodeNamed(ctx, flags.node)]).map(
      (each) => statusOf(ctx, each),
    );
    if (flags.output === 'json') yield* say(ctx, JSON.stringify(rows.length === 1 ? rows[0] : rows));
    else yield* say(ctx, ...rows.map((row) => (flags.format === '' ? statusText(row) : filled(flags.format, row))));
    // The real exit code has a bit each for the host, the cluster and the kubeconfig.
    const isDown = (...fields: (keyof Status)[]): number =>
      Number(rows.some((row) => fields.some((field) => /Stopped|Misconfigured/.test(String(row[field])))));
    return isDown('Host') + 2 * isDown('Kubelet', 'APIServer') + 4 * isDown('Kubeconfig');
  },
});

function statusOf(ctx: Context, machine: Machine): Status {
  const {
    apiServer,
    parts: { kernel, machines },
  } = ctx.link.cluster;
  const [isOn, Worker] = [kernel.isOn(machine), machines.workers.includes(machine)];
  const state = (runs: boolean): string => (runs ? 'Running' : 'Stopped');
  const kubeconfig = kubeconfigFile(ctx).config.contexts.has(ctx.name) ? 'Configured' : 'Misconfigured';
  return {
    Name: machine.name,
    Host: state(isOn),
    Kubelet: state(kernel.isRunning(`kubelet/${machine.name}`)),
    APIServer: Worker ? 'Irrelevant' : state(apiServer === 'up'),
    Kubeconfig: Worker ? 'Irrelevant' : isOn ? kubeconfig : 'Stopped',
    Worker,
  };
}

function statusText({ Name, Host, Kubelet, APIServer, Kubeconfig, Worker }: Status): string {
  const common = `${Name}\ntype: ${Worker ? 'Worker' : 'Control Plane'}\nhost: ${Host}\nkubelet: ${Kubelet}\n`;
  const advice = Kubeconfig === 'Misconfigured' ? '\nTo repair the kubeconfig, run "minikube update-context".\n' : '';
  return Worker ? common : `${common}apiserver: ${APIServer}\nkubeconfig: ${Kubeconfig}\n${advice}`;
}

function filled(format: string, row: Status): string {
  const fields = new Map(Object.entries(row).map(([name, value]) => [`.${name}`, String(value)]));
  return format.replace(
    /\{\{(.*?)\}\}/g,
    (action, name: string) =>
      fields.get(name.trim()) ??
      fail(`${action} is not simulated: --format takes only ${[...fields.keys()].join(', ')}`),
  );
}

export const ip = defineCommand({
  name: 'ip',
  summary: 'Print the address of a node',
  flags: { node },
  *run(ctx, { flags }) {
    yield* say(ctx, (yield* anyNode(ctx, flags.node)).address);
  },
});

/** Simplified: the user is root, not docker. */
export const ssh = defineCommand({
  name: 'ssh',
  summary: 'Open a shell on a node as root, or run a command there',
  usage: '[flags] [-- COMMAND]',
  flags: { node },
  *run(ctx, { flags, args }) {
    return yield* runProgram(ctx, ['ssh', '-q', (yield* anyNode(ctx, flags.node)).name, '--', ...args]);
  },
});

const power = (name: string, change: 'switchOn' | 'switchOff', state: string) =>
  defineCommand({
    name,
    summary: `Switch a node ${state}`,
    ...ONE_NODE,
    run(ctx, { args }) {
      needProfile(ctx);
      const machine = nodeNamed(ctx, args[0]).name;
      ctx.link.applyFault({ type: 'machine', machine, change });
      return say(ctx, `* The node ${machine} is ${state}`);
    },
  });

export const nodeCommands = defineGroup({
  name: 'node',
  summary: 'List, add, delete, stop or start nodes',
  subcommands: [
    defineCommand({
      name: 'list',
      summary: 'List the nodes with their addresses',
      run(ctx) {
        needProfile(ctx);
        return say(ctx, ...ctx.link.cluster.parts.machines.nodes.map(({ name, address }) => `${name}\t${address}`));
      },
    }),
    defineCommand({
      name: 'add',
      summary: 'Add a worker',
      flags: { worker: { type: 'boolean', help: 'A new node is always a worker.' } },
      *run(ctx) {
        const { link } = ctx;
        runningNode(ctx);
        if (link.cluster.parts.machines.nodes.length >= MAX_LOCAL_NODES)
          fail(`This minikube has at most ${MAX_LOCAL_NODES} nodes`);
        const added = changeWorkers(link.cluster.parts, undefined, (input) => link.applyFault(input)).node;
        yield* waitUntil(ctx, `The node ${added}`, () =>
          link.cluster.boot().some(({ part, done }) => part === added && done),
        );
        yield* say(ctx, `* Added the node ${added}`);
      },
    }),
    defineCommand({
      name: 'delete',
      summary: 'Delete a worker with its disk',
      ...ONE_NODE,
      run(ctx, { args }) {
        const [first, { name }] = [runningNode(ctx), nodeNamed(ctx, args[0])];
        if (name === first.name) fail(`${name} runs the control plane. To delete the cluster, run "minikube delete"`);
        ctx.link.applyFault({ type: 'worker', change: 'remove', node: name });
        return say(ctx, `* Deleted the node ${name}`);
      },
    }),
    power('start', 'switchOn', 'on'),
    power('stop', 'switchOff', 'off'),
  ],
});
