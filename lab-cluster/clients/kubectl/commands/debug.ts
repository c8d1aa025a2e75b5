// `kubectl debug`: adds an ephemeral container to a pod, copies a pod with changes, or starts a pod that sees a node.
// Models kubectl/pkg/cmd/debug.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { fileFlags, findObjects } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { fail, failIfAny } from '../cli/errors.ts';
import type { Flags, FlagValues } from '../cli/flags.ts';
import { attachWhenStarted } from '../pods/attach-pod.ts';
import { type Profile, PROFILES } from '../pods/debug-profiles.ts';
import { containersOf, podPath, podsPath, withPodType } from '../pods/find-pods.ts';
import { streamFlags } from '../pods/pod-session.ts';

const debugFlags = {
  ...streamFlags,
  filename: fileFlags.filename,
  image: { type: 'string', help: 'The image of the debug container.' },
  'image-pull-policy': {
    type: 'string',
    values: ['Always', 'IfNotPresent', 'Never'],
    help: 'When the kubelet pulls the image.',
  },
  container: { type: 'string', short: 'c', help: 'The name of the debug container.' },
  target: { type: 'string', help: 'The container whose processes the ephemeral container sees.' },
  env: { type: 'strings', help: 'Variables of the debug container, as NAME=VALUE.' },
  attach: { type: 'boolean', help: 'Wait for the container and attach to it. The default with -i.' },
  'arguments-only': { type: 'boolean', help: 'The words after -- are arguments for the entry point of the image.' },
  profile: {
    type: 'string',
    default: 'legacy',
    since: ['DebugProfileGeneral', { default: 'general' }],
    values: [...PROFILES.keys()],
    help: `The rights: ${[...PROFILES.keys()].join(', ')}.`,
  },
  'copy-to': { type: 'string', help: 'Create a copy of the pod with this name.' },
  'set-image': { type: 'strings', help: 'Images of the copy, as CONTAINER=IMAGE. * stands for all containers.' },
  replace: { type: 'boolean', help: 'Delete the pod after it is copied.' },
  'same-node': { type: 'boolean', help: 'Run the copy on the node of the pod.' },
  'share-processes': {
    type: 'boolean',
    default: true,
    help: 'The containers of the copy see the processes of each other.',
  },
  'keep-labels': { type: 'boolean', help: 'The copy keeps the labels.' },
  'keep-annotations': { type: 'boolean', help: 'The copy keeps the annotations.' },
  'keep-liveness': { type: 'boolean', help: 'The copy keeps the liveness probes.' },
  'keep-readiness': { type: 'boolean', help: 'The copy keeps the readiness probes.' },
  'keep-startup': { type: 'boolean', help: 'The copy keeps the startup probes.' },
  'keep-init-containers': { type: 'boolean', default: true, help: 'The copy keeps the init containers.' },
} as const satisfies Flags;

interface Order {
  readonly ctx: Context;
  readonly flags: FlagValues<typeof debugFlags>;
  readonly given: ReadonlySet<string>;
  readonly command: readonly string[];
  readonly profile: Profile;
}

/** `container` is empty if there is none to attach to. */
interface Created {
  readonly pod: Pod;
  readonly container: string;
}

const LEGACY_NOTICE =
  '--profile=legacy is deprecated and will be removed in the future. It is recommended to explicitly specify a profile, for example "--profile=general".\n';

const REMOVAL_NOTICE =
  '--profile=legacy is deprecated and planned to be removed in v1.39. It is recommended to specify other profile, for example "--profile=general".\n';

export const debug = defineCommand({
  name: 'debug',
  summary: 'Create debugging sessions for troubleshooting workloads and nodes',
  usage: '(POD | TYPE[[.VERSION].GROUP]/NAME) [ -- COMMAND [args...] ]',
  example: `# Open a shell beside a container that has none
kubectl debug web -it --image=busybox --target=app

# Copy a pod, and run a shell instead of its program
kubectl debug web -it --copy-to=web-debug -c app -- sh

# Open a shell on a node. Its files are in /host
kubectl debug node/node-1 -it --image=busybox`,
  completes: { namesOf: 'pods' },
  flags: debugFlags,
  *run(ctx, { args, dashAt, flags, given }) {
    const names = args.slice(0, dashAt);
    const profile = PROFILES.get(flags.profile) ?? fail(`unknown profile: ${flags.profile}`);
    const order: Order = { ctx, flags, given, profile, command: args.slice(names.length) };
    yield* checkFlags(order, names);
    const { targets, errors } = yield* findObjects(ctx, { args: names.map(withPodType), filename: flags.filename });
    failIfAny(errors);
    for (const { object } of targets) {
      const { pod, container } = yield* create(order, object);
      if (container === '' || !(given.has('attach') ? flags.attach : flags.stdin)) continue;
      yield* attachWhenStarted(ctx, pod, { ...flags, container }, function* (message) {
        if (!flags.quiet) yield* ctx.warn(`container ${container}: ${message}`);
      });
    }
  },
});

function* checkFlags({ ctx, flags, command }: Order, names: readonly string[]): Task<void> {
  const { image, container, target, 'image-pull-policy': policy } = flags;
  const isCopy = flags['copy-to'] !== '';
  const setsImages = flags['set-image'].length > 0;
  if (flags.attach && image === '' && container === '')
    fail('you must specify --container or create a new container using --image in order to attach.');
  if (isCopy && image === '' && !setsImages && command.length === 0)
    fail('you must specify --image, --set-image or command arguments.');
  if (isCopy && image === '' && container === '' && command.length > 0)
    fail('you must specify an existing container or a new image when specifying args.');
  const forCopies = flags.replace ? 'replace' : flags['same-node'] ? 'same-node' : setsImages ? 'set-image' : undefined;
  if (!isCopy && forCopies !== undefined) fail(`--${forCopies} may only be used with --copy-to.`);
  if (!isCopy && image === '') fail('you must specify --image when not using --copy-to.');
  if (image !== '' && !/^(?:[\w.:-]+\/)?[a-z\d][a-z\d._/-]*(?::\w[\w.-]*)?(?:@\w+:[\da-f]+)?$/.test(image))
    fail(`invalid image name "${image}": invalid reference format`);
  if (names.length === 0 && flags.filename.length === 0) fail('NAME or filename is required for debug');
  if (!['', 'Always', 'IfNotPresent', 'Never'].includes(policy)) fail(`invalid image pull policy: ${policy}`);
  if (target !== '' && isCopy) fail('--target is incompatible with --copy-to. Use --share-processes instead.');
  if (target !== '' && !flags.quiet)
    yield* ctx.print(
      `Targeting container "${target}". If you don't see processes from this container it may be because the container runtime doesn't support this feature.\n`,
    );
  if (flags.tty && !flags.stdin) fail('-i/--stdin is required for containers with -t/--tty=true');
  if (flags.profile === 'legacy')
    yield* ctx.complain(ctx.release.has('DebugProfileGeneral') ? REMOVAL_NOTICE : LEGACY_NOTICE);
}

function create(order: Order, object: KubeObject): Task<Created> {
  if (object.kind === 'Node') return debugNode(order, object.metadata.name);
  if (object.kind === 'Pod')
    return order.flags['copy-to'] === '' ? addEphemeral(order, object as Pod) : copyPod(order, object as Pod);
  return fail(
    `"${object.apiVersion.includes('/') ? '' : '/'}${object.apiVersion}, Kind=${object.kind}" not supported by debug`,
  );
}

function* addEphemeral(order: Order, { metadata, spec }: Pod): Task<Created> {
  const { ctx, flags, profile } = order;
  const name = yield* containerName(order);
  const container = {
    ...debugContainer(order, { name, image: flags.image }),
    ...(profile.inPod && { securityContext: profile.inPod }),
    ...(flags.target !== '' && { targetContainerName: flags.target }),
  };
  const names = [...(spec.ephemeralContainers ?? []), container].map((each) => ({ name: each.name }));
  const pod = yield* ctx.request<Pod>({
    method: 'PATCH',
    path: podPath(metadata.namespace, metadata.name, 'ephemeralcontainers'),
    headers: { 'content-type': 'application/strategic-merge-patch+json' },
    body: { spec: { '$setElementOrder/ephemeralContainers': names, ephemeralContainers: [container] } },
  });
  return { pod, container: name };
}

function* copyPod(order: Order, original: Pod): Task<Created> {
  const { ctx, flags, given, profile } = order;
  const { namespace, labels, annotations } = original.metadata;
  const { ephemeralContainers: _, nodeName, initContainers, ...spec } = original.spec;
  const images = new Map(pairsOf(flags['set-image'], 'set-image'));
  const isKnown = containersOf(original).some(({ name }) => name === flags.container);
  if (!isKnown && flags.image === '' && images.size === 0) fail('you must specify image when creating new container');
  const name = isKnown || flags.image !== '' ? yield* containerName(order) : '';
  // A profile applies only if there is a debug container. The legacy profile removes only the labels, also with
  // --keep-labels.
  const isUnchanged = name === '' || flags.profile === 'legacy';
  const withImage = (container: Container): Container => {
    const image = images.get(container.name) ?? images.get('*');
    return image === undefined ? container : { ...container, image };
  };
  const change = (container: Container): Container => {
    const copy = isUnchanged ? container : withoutProbes(container, flags);
    if (container.name !== name) return copy;
    return {
      ...debugContainer(order, copy),
      ...(profile.inPod && { securityContext: { ...copy.securityContext, ...profile.inPod } }),
    };
  };
  const sharesProcesses = given.has('share-processes') ? flags['share-processes'] : isUnchanged ? undefined : true;
  const pod = yield* createPod(ctx, {
    metadata: {
      namespace,
      name: flags['copy-to'],
      ...((name === '' || (flags['keep-labels'] && !isUnchanged)) && { labels }),
      ...((flags['keep-annotations'] || isUnchanged) && { annotations }),
    },
    spec: {
      ...spec,
      containers: [
        ...spec.containers.map(withImage),
        ...(isKnown || name === '' ? [] : [{ name, image: flags.image }]),
      ].map(change),
      ...((flags['keep-init-containers'] || isUnchanged) && { initContainers: initContainers?.map(change) }),
      ...(flags['same-node'] && { nodeName }),
      ...(sharesProcesses !== undefined && { shareProcessNamespace: sharesProcesses }),
    },
  });
  if (flags.replace)
    yield* ctx.request({
      method: 'DELETE',
      path: podPath(namespace, original.metadata.name),
      query: { gracePeriodSeconds: '0' },
    });
  return { pod, container: name };
}

function* debugNode(order: Order, nodeName: string): Task<Created> {
  const { ctx, flags, profile } = order;
  const container = flags.container || 'debugger';
  const name = `node-debugger-${nodeName}-${ctx.process.system.rng.suffix(5)}`;
  if (!flags.quiet)
    yield* ctx.print(`Creating debugging pod ${name} with container ${container} on node ${nodeName}.\n`);
  const hasFiles = profile.shares === 'files';
  const extras = {
    ...(profile.onNode && { securityContext: profile.onNode }),
    ...(hasFiles && { volumeMounts: [{ name: 'host-root', mountPath: '/host' }] }),
  };
  const pod = yield* createPod(ctx, {
    metadata: { namespace: ctx.namespace, name, labels: { 'app.kubernetes.io/managed-by': 'kubectl-debug' } },
    spec: {
      nodeName,
      restartPolicy: 'Never',
      tolerations: [{ operator: 'Exists' }],
      containers: [{ ...debugContainer(order, { name: container, image: flags.image }), ...extras }],
      ...(profile.shares !== undefined && { hostNetwork: true, hostPID: true, hostIPC: true }),
      ...(hasFiles && { volumes: [{ name: 'host-root', hostPath: { path: '/' } }] }),
    },
  });
  return { pod, container };
}

function createPod(
  ctx: Context,
  pod: { readonly metadata: Record<string, unknown> & { namespace: string | undefined }; spec: object },
): Task<Pod> {
  const body = JSON.stringify({ apiVersion: 'v1', kind: 'Pod', ...pod });
  return ctx.request<Pod>({ method: 'POST', path: podsPath(pod.metadata.namespace), body: JSON.parse(body) });
}

function* containerName({ ctx, flags }: Order): Task<string> {
  if (flags.container !== '') return flags.container;
  const name = `debugger-${ctx.process.system.rng.suffix(5)}`;
  if (!flags.quiet) yield* ctx.print(`Defaulting debug container name to ${name}.\n`);
  return name;
}

/** The container with what the flags say. */
function debugContainer({ flags, command }: Order, base: Container): Container {
  const { args, ...container } = base;
  const env = pairsOf(flags.env, 'env').map(([name, value]) => ({ name, value }));
  const words = command.length === 0 ? args && { args } : flags['arguments-only'] ? { args: command } : { command };
  return {
    terminationMessagePolicy: 'File',
    ...container,
    ...words,
    ...(env.length > 0 && { env }),
    ...(flags.image !== '' && { image: flags.image }),
    ...(flags['image-pull-policy'] !== '' && { imagePullPolicy: flags['image-pull-policy'] }),
    stdin: flags.stdin,
    tty: flags.tty,
  } as Container;
}

function withoutProbes(
  { livenessProbe, readinessProbe, startupProbe, ...container }: Container,
  flags: Order['flags'],
): Container {
  return {
    ...container,
    ...(flags['keep-liveness'] && livenessProbe && { livenessProbe }),
    ...(flags['keep-readiness'] && readinessProbe && { readinessProbe }),
    ...(flags['keep-startup'] && startupProbe && { startupProbe }),
  };
}

function pairsOf(texts: readonly string[], flag: string): readonly (readonly [string, string])[] {
  return texts.map((text) => {
    const at = text.indexOf('=');
    return at < 0
      ? fail(`invalid argument "${text}" for "--${flag}" flag: ${text} must be formatted as key=value`)
      : [text.slice(0, at), text.slice(at + 1)];
  });
}
