// minikube: its commands, and what to do in place of the real ones that it lacks.
import type { Task } from '../../../../base/sim/sim.ts';
import type { Gap } from '../../../../base/text/commands/gaps.ts';
import { runCommandProgram } from '../../../../unix/command-program.ts';
import { type Context, defineCommand, type ProgramHost, runProgram, say } from '../context.ts';
import { addons } from './addons.ts';
import { dockerEnv, image } from './images.ts';
import { ip, nodeCommands, ssh, status } from './nodes.ts';
import { activeProfile, profile, updateContext } from './profile.ts';
import { dashboard, service, tunnel } from './services.ts';
import { remove, start, stop } from './start.ts';

const VERSION = 'v1.37.0';

const kubectl = defineCommand({
  name: 'kubectl',
  summary: 'Run kubectl',
  usage: '-- ARGUMENT...',
  run: (ctx, { args }) => runProgram(ctx, ['kubectl', ...args]),
});

const version = defineCommand({
  name: 'version',
  summary: 'Print the version',
  flags: { short: { type: 'boolean', help: 'Print only the number.' } },
  run: (ctx, { flags }) => say(ctx, flags.short ? VERSION : `minikube version: ${VERSION} (simulated by kubelab)`),
});

const root = defineCommand({
  name: 'minikube',
  summary:
    'A simulated minikube. It gives the cluster of kubelab the nodes and names of minikube, and starts no real machine',
  sharedFlags: { profile: { type: 'string', short: 'p', help: 'The name of the cluster. Default: minikube.' } },
  subcommands: [
    start,
    status,
    stop,
    remove,
    dashboard,
    service,
    tunnel,
    addons,
    image,
    dockerEnv,
    ip,
    ssh,
    nodeCommands,
    kubectl,
    profile,
    updateContext,
    version,
  ],
});

const LEAVE_OUT = 'leave it out';

const gaps: readonly Gap[] = [
  { commands: ['pause', 'unpause'], advice: 'use "minikube stop" and "minikube start"' },
  { commands: ['mount', 'cp'], advice: 'copy the files with "scp -r PATH minikube:PATH"' },
  {
    commands: ['config'],
    advice: 'a driver needs no setting. Give other values as flags of "minikube start", such as --cpus and --memory',
  },
  { commands: ['logs'], advice: 'use "minikube ssh -- journalctl -u kubelet", or "kubectl logs -n kube-system POD"' },
  { commands: ['cache', 'podman-env'], advice: 'use "minikube image load", which also takes a tar archive' },
  { commands: ['ssh-key', 'ssh-host'], advice: '"ssh minikube" needs no key' },
  {
    commands: ['update-check', 'license', 'options'],
    advice: 'this minikube is a part of kubelab. See "minikube --help"',
  },
  { commands: ['image save', 'image tag', 'image push'], advice: 'use the same command of docker' },
  {
    commands: ['addons configure', 'addons open', 'addons images'],
    advice: 'look at the objects of the add-on with kubectl',
  },
  {
    commands: ['start', 'node add'],
    flags: '--ha --control-plane',
    advice: 'use kind with several control-plane nodes, or the preset stacked',
  },
  { commands: ['start'], flags: '--no-kubernetes', advice: 'the preset bare has machines without a cluster' },
  {
    commands: ['start'],
    flags: `--gpus -g --dry-run --download-only --auto-pause-interval --trace --uuid --nfs-share --nfs-shares-root --nat-nic-type
      --host-only-nic-type --ssh-ip-address --ssh-key --ssh-port --ssh-user --kvm-gpu --kvm-hidden --kvm-numa-count --kvm-qemu-uri
      --mount-ip --mount-port --mount-msize --mount-9p-version --hyperv-external-adapter --hyperv-use-external-switch --qemu-firmware-path
      --hyperkit-vpnkit-sock --hyperkit-vsock-ports --socket-vmnet-path --socket-vmnet-client-path --disable-coredns-log`,
    advice: LEAVE_OUT,
  },
  { commands: ['stop'], flags: '--schedule --cancel-scheduled --keep-context-active', advice: LEAVE_OUT },
  { commands: ['status', 'profile'], flags: '--layout -l --watch -w --light --detailed -d', advice: LEAVE_OUT },
  {
    commands: ['service', 'tunnel', 'dashboard'],
    flags: '--format --wait --interval --bind-address --port',
    advice: LEAVE_OUT,
  },
  { commands: ['addons'], flags: '--images --registries --force --refresh --docs -d', advice: LEAVE_OUT },
  {
    commands: ['image'],
    flags: '--daemon --remote --pull --overwrite --format --push --build-env --build-opt --node -n',
    advice: LEAVE_OUT,
  },
  {
    commands: ['docker-env', 'ssh', 'kubectl'],
    flags: '--no-proxy --ssh-host --ssh-add --native-ssh --ssh',
    advice: LEAVE_OUT,
  },
  {
    commands: [''],
    flags:
      '--alsologtostderr --logtostderr --v -v --vmodule --log_dir --log_file --user --skip-audit --bootstrapper -b --components',
    advice: LEAVE_OUT,
  },
  {
    commands: ['start', 'stop', 'delete', 'service', 'addons', 'profile', 'docker-env', 'version'],
    flags: '--output -o',
    advice: LEAVE_OUT,
  },
];

export function runMinikube(host: ProgramHost): Task<number> {
  return runCommandProgram<Context>(host.process, {
    root,
    gaps,
    createContext: ({ flags }) => ({
      ...host,
      tool: 'minikube',
      name: String(flags['profile']) || activeProfile(host),
    }),
  });
}
