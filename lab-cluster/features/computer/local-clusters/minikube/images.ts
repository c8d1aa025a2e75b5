// `minikube image` and `docker-env`: the ways in which images reach the nodes without a registry.
import type { Machine } from '../../../../base/sim/machine.ts';
import type { Task } from '../../../../base/sim/sim.ts';
import { parseImageReference } from '../../../../components/node/images/image-reference.ts';
import { imageStore } from '../../../../components/node/runtime/container-table.ts';
import { toBytes } from '../../../../unix/bytes.ts';
import {
  type Context,
  defineCommand,
  defineGroup,
  fail,
  nodeNamed,
  note,
  onNode,
  readInput,
  runProgram,
  say,
} from '../context.ts';
import { dockerHost } from '../docker-nodes.ts';
import { loadArchive, savedImage } from '../node-images.ts';
import { needProfile, runningNode } from './profile.ts';
import { shellWord } from '../../../../base/text/shell-word.ts';

const IMAGES = { usage: 'IMAGE...', argumentCount: [1, Infinity] } as const;

const load = defineCommand({
  name: 'load',
  summary: 'Copy images from docker, a tar archive or a registry to the nodes',
  ...IMAGES,
  *run(ctx, { args }) {
    const nodes = nodesOf(ctx);
    for (const word of args) {
      const facts = ctx.process.files.facts(toBytes(word));
      const isFile = word === '-' || word.endsWith('.tar') || (facts.ok && facts.value.type === 'file');
      const archive = yield* isFile ? readInput(ctx, word) : savedImage(ctx, word);
      if (archive === undefined)
        yield* note(
          ctx,
          `docker has no image "${word}", so the nodes pull it. The simulated registry also has names that no real one has.`,
        );
      yield* archive === undefined ? onAllNodes(ctx, 'pull', [word]) : loadArchive(ctx, archive, nodes);
    }
  },
});

const build = defineCommand({
  name: 'build',
  summary: 'Build an image with docker, and copy it to the first node',
  usage: 'PATH -t NAME [flags]',
  argumentCount: [1, 1],
  flags: {
    tag: { type: 'string', short: 't', help: 'The name of the image.' },
    file: { type: 'string', short: 'f', help: 'The Dockerfile, relative to PATH.' },
    all: { type: 'boolean', help: 'Copy it to all nodes.' },
  },
  *run(ctx, { args: [path = ''], flags: { tag, file, all } }) {
    const nodes = all ? nodesOf(ctx) : [runningNode(ctx)];
    if (tag === '') fail('A build without a name is not simulated: add -t NAME');
    const code = yield* runProgram(ctx, [
      'docker',
      'build',
      '-t',
      tag,
      ...(file ? ['-f', file.startsWith('/') ? file : `${path}/${file}`] : []),
      path,
    ]);
    if (code === 0) yield* loadArchive(ctx, (yield* savedImage(ctx, tag)) ?? '', nodes);
    return code;
  },
});

export const image = defineGroup({
  name: 'image',
  summary: 'Manage the images on the nodes',
  subcommands: [
    load,
    build,
    defineCommand({
      name: 'ls',
      aliases: ['list'],
      summary: 'List the images on the nodes',
      run: (ctx) =>
        say(
          ctx,
          ...new Set(
            nodesOf(ctx).flatMap((node) =>
              [...imageStore(node).keys()].map((name) => parseImageReference(name)?.full ?? name),
            ),
          ),
        ),
    }),
    defineCommand({
      name: 'pull',
      summary: 'Pull images on the nodes',
      ...IMAGES,
      run: (ctx, { args }) => onAllNodes(ctx, 'pull', args),
    }),
    defineCommand({
      name: 'rm',
      aliases: ['remove', 'unload'],
      summary: 'Remove images from the nodes',
      ...IMAGES,
      run: (ctx, { args }) => onAllNodes(ctx, 'rmi', args),
    }),
  ],
});

export const dockerEnv = defineCommand({
  name: 'docker-env',
  summary: 'Print the variables with which docker builds images for the node',
  flags: {
    unset: { type: 'boolean', short: 'u', help: 'Print the command that removes the variables.' },
    shell: { type: 'string', default: 'bash', help: 'bash, sh or zsh.' },
  },
  run(ctx, { flags }) {
    if (!/^(?:ba|z)?sh$/.test(flags.shell))
      fail(`--shell ${flags.shell} is not simulated: this terminal has bash. Run: eval $(minikube docker-env)`);
    if (flags.unset) return say(ctx, 'unset DOCKER_HOST MINIKUBE_ACTIVE_DOCKERD;');
    if (nodesOf(ctx).length > 1 || needProfile(ctx).runtime === 'cri-o')
      fail('docker-env needs a single node with docker or containerd. Use "minikube image load"');
    return say(
      ctx,
      `export DOCKER_HOST="${dockerHost(nodeNamed(ctx))}"`,
      `export MINIKUBE_ACTIVE_DOCKERD="${ctx.name}"`,
      '',
      '# With these variables, the simulated docker copies each new image to the node. To set them, run:',
      `# eval $(minikube -p ${ctx.name} docker-env)`,
    );
  },
});

function nodesOf(ctx: Context): readonly Machine[] {
  runningNode(ctx);
  const { kernel, machines } = ctx.link.cluster.parts;
  return machines.nodes.filter((node) => kernel.isOn(node));
}

function* onAllNodes(ctx: Context, command: 'pull' | 'rmi', images: readonly string[]): Task<void> {
  for (const node of nodesOf(ctx))
    for (const name of images)
      if ((yield* onNode(ctx, node, `crictl ${command} ${shellWord(name)} > /dev/null`)) !== 0)
        fail(`The node ${node.name} could not ${command === 'pull' ? 'get' : 'remove'} the image "${name}"`);
}
