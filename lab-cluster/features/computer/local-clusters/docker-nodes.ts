// docker beside a cluster of minikube or kind: the nodes are its containers, and `minikube docker-env` points it at a
// node.
import type { Machine } from '../../../base/sim/machine.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { hexOf } from '../../../base/text/byte-text.ts';
import { CommandError } from '../../../base/text/commands/command-error.ts';
import { sha256 } from '../../../base/text/digest.ts';
import { localNode } from '../../../cluster/presets/local-cluster.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Program } from '../../../unix/program.ts';
import type { ComputerLink } from '../computer-link.ts';
import { type Caller, fail, onNode, runProgram, say } from './context.ts';
import { loadArchive, savedImage } from './node-images.ts';
import { shellWord } from '../../../base/text/shell-word.ts';

const POWER = new Map(
  Object.entries({
    stop: ['switchOff'],
    kill: ['switchOff'],
    start: ['switchOn'],
    restart: ['switchOff', 'switchOn'],
  } as const),
);
const OTHER_COMMANDS = ['rm', 'logs', 'inspect', 'pause', 'unpause', 'port', 'top', 'stats', 'update'];
const TAKES_VALUE = /^(?:-[uwe]|--user|--workdir|--env)$/;

/** `named` gets the names that images receive while `engine` runs. */
export function* runDocker(ctx: Caller, engine: Program, named: readonly string[]): Task<number> {
  const { process, link } = ctx;
  const [command = '', ...words] = process.argv.slice(process.argv[1] === 'container' ? 2 : 1).map(toText);
  const { local, controlPlane } = link.cluster.parts.machines;
  try {
    if (local?.tool !== 'minikube' || process.environment.get('DOCKER_HOST') !== dockerHost(controlPlane))
      return (yield* actOnNodes(ctx, command, words)) ?? (yield* engine(process));
    // Simplified: docker still builds and runs on the computer, and the node gets each image that receives a name.
    if (command === 'ps') return yield* onNode(ctx, controlPlane, `docker ps ${words.map(shellWord).join(' ')}`);
    if (/^(?:images|image ls)$/.test([command, ...words].join(' ')))
      return yield* onNode(ctx, controlPlane, 'crictl images');
    const code = yield* engine(process);
    const pulled = command === 'pull' && code === 0 ? words.slice(-1) : [];
    for (const name of new Set([...named, ...pulled]))
      yield* loadArchive(ctx, (yield* savedImage(ctx, name)) ?? '', [controlPlane]);
    return code;
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    yield* process.complain(toBytes(`docker: ${error.message}\n`));
    return 1;
  }
}

export function dockerHost({ address }: Machine): string {
  return `tcp://${address}:2376`;
}

/** For `docker ps`. */
export function nodeRows({ cluster, release }: ComputerLink): readonly Readonly<Record<string, string>>[] {
  const { kernel, machines } = cluster.parts;
  return machines.nodes.map((node) => ({
    ID: idOf(node),
    Image: machines.local?.tool === 'kind' ? `kindest/node:${release.version}` : 'gcr.io/k8s-minikube/kicbase',
    Command: '"/sbin/init"',
    RunningFor: '',
    Status: kernel.isOn(node) ? 'Up' : 'Exited (137)',
    Ports: (localNode(machines.local, node.name)?.ports ?? [])
      .map((port) => `0.0.0.0:${port.hostPort}->${port.containerPort}/tcp`)
      .join(', '),
    Names: node.name,
  }));
}

function idOf({ name }: Machine): string {
  return hexOf(sha256(name)).slice(0, 12);
}

/** Undefined if the command names no node. */
function* actOnNodes(ctx: Caller, command: string, words: readonly string[]): Task<number | undefined> {
  const { nodes } = ctx.link.cluster.parts.machines;
  const find = (word = ''): Machine | undefined =>
    nodes.find((node) => node.name === word || (word.length > 2 && idOf(node).startsWith(word)));
  if (command === 'exec') {
    const at = words.findIndex((word, index) => !word.startsWith('-') && !TAKES_VALUE.test(words[index - 1] ?? ''));
    const node = find(words[at]);
    return node && (yield* exec(ctx, node, words.slice(0, at), words.slice(at + 1)));
  }
  if (command === 'cp' && words.some((word) => find(/^(.*?):/.exec(word)?.[1])))
    return yield* runProgram(ctx, [
      'scp',
      '-qr',
      ...words.map((word) => word.replace(/^.*?(?=:)/, (name) => find(name)?.name ?? name)),
    ]);
  const chosen = words.flatMap((word) => find(word) ?? []);
  const changes = POWER.get(command);
  if (chosen.length === 0 || (changes === undefined && !OTHER_COMMANDS.includes(command))) return undefined;
  if (changes === undefined)
    fail(
      `"${command}" is not simulated for a node. Use exec, cp, stop or start, or "kubectl get nodes -o wide" for its address`,
    );
  if (chosen.length < words.length)
    fail(`"${command}" of a node is not simulated together with flags or other containers. Name only nodes`);
  for (const { name } of chosen)
    for (const change of changes) ctx.link.applyFault({ type: 'machine', machine: name, change });
  yield* say(ctx, ...words);
  return 0;
}

function exec(ctx: Caller, node: Machine, flags: readonly string[], command: readonly string[]): Task<number> {
  const other = flags.find((flag) => !/^(?:-[it]+|--interactive|--tty|--privileged)$/.test(flag));
  if (other !== undefined) fail(`${other} is not simulated for a node. Use only -i and -t: the command runs as root`);
  if (command.length === 0) fail("'docker exec' requires at least 2 arguments");
  if (!ctx.link.cluster.parts.kernel.isOn(node)) fail(`container ${node.name} is not running`);
  const stdin = flags.some((flag) => /^-[-t]?i/.test(flag));
  const tty =
    stdin && flags.some((flag) => /^-[-i]?t/.test(flag)) && ctx.process.descriptors.get(0)?.isTerminal === true;
  return onNode(ctx, node, `cd / && exec ${command.map(shellWord).join(' ')}`, { stdin, tty });
}
