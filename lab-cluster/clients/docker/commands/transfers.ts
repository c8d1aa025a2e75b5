// `pull` and `push`: images between the computer and a registry. The simulated registry takes every push.
import type { Task } from '../../../base/sim/sim.ts';
import type { BuiltImage } from '../../../components/node/images/built/built-image.ts';
import { allLayers, manifestOf } from '../../../components/node/images/built/image-documents.ts';
import {
  type AccessProblem,
  isOnRegistry,
  projectOf,
  PUBLIC_PROJECT,
  REGISTRY_HOST,
} from '../../../components/node/images/built/image-registry.ts';
import type { ImageReference } from '../../../components/node/images/image-reference.ts';
import { type Call, type DockerCommand, hasFlag, say, warn } from '../command.ts';
import { digits, EngineError } from '../engine.ts';
import { configurationOf } from '../image-configuration.ts';
import { fetchImage, loginsFor, referenceOf } from '../remote-images.ts';

export const pull: DockerCommand = {
  names: ['pull', 'image pull'],
  summary: 'Get an image from a registry',
  operands: 'NAME[:TAG|@DIGEST]',
  flags: ['q|quiet'],
  *run(call) {
    const [word = ''] = call.operands;
    const reference = referenceOf(word);
    const print = function* (...lines: readonly string[]): Task<void> {
      if (!hasFlag(call, 'quiet')) yield* (call.tool === 'docker' ? say : warn)(call, ...lines);
    };
    if (call.tool === 'docker' && !/[:@][^/]*$/.test(word)) yield* print('Using default tag: latest');
    const { id } = yield* pullImage(call, reference, print);
    return yield* say(call, call.tool === 'docker' ? reference.full : digits(id));
  },
};

export function* pullImage(
  call: Call,
  reference: ImageReference,
  print: (...lines: readonly string[]) => Task<void>,
): Task<BuiltImage> {
  const { tool, store, catalogue } = call;
  const { full, repository, tag, digest } = reference;
  if (tool === 'podman') yield* print(`Trying to pull ${full}...`);
  const image = fetchImage(call, reference);
  const isNew = store.find(full)?.image.id !== image.id;
  store.put(image, [full]);
  const layers = isNew ? allLayers(image).map((layer) => `${digits(layer.digest, 12)}: Pull complete`) : [];
  const status = `Status: ${isNew ? 'Downloaded newer image for' : 'Image is up to date for'} ${store.shown(full)}`;
  const from = `${digest || tag}: Pulling from ${repository.slice(repository.indexOf('/') + 1)}`;
  yield* print(...(tool === 'docker' ? [from, ...layers, `Digest: ${image.digest}`, status] : copyLines(image)));
  if (image.history.length === 0 && catalogue.baseNamed(image.base).definition.isUnlisted === true)
    yield* warn(
      call,
      `kubelab: the image ${full} is unknown. It is assumed to exist, and a placeholder runs instead of its program.`,
    );
  return image;
}

function copyLines(image: BuiltImage): readonly string[] {
  const blobs = allLayers(image).map(({ digest }) => `Copying blob ${digest}`);
  return [
    'Getting image source signatures',
    ...blobs,
    `Copying config ${image.id}`,
    'Writing manifest to image destination',
  ];
}

export const push: DockerCommand = {
  names: ['push', 'image push'],
  summary: 'Send an image to the simulated registry',
  operands: 'NAME[:TAG] [DESTINATION]',
  flags: ['q|quiet'],
  *run(call) {
    const { tool, store, catalogue, host } = call;
    const [word = '', destination] = call.operands;
    if (tool === 'docker' && destination !== undefined)
      throw new EngineError("docker: 'docker push' requires 1 argument");
    const found = store.find(word);
    const reference = referenceOf(destination?.replace(/^docker:\/\//, '') ?? found?.name ?? word);
    const { repository, full, tag } = reference;
    const isTalking = !hasFlag(call, 'quiet');
    if (tool === 'docker' && isTalking)
      yield* say(
        call,
        ...(/:[^/]*$/.test(word) ? [] : ['Using default tag: latest']),
        `The push refers to repository [${repository}]`,
      );
    if (found === undefined)
      throw new EngineError(
        `An image does not exist locally with the tag: ${store.shown(repository)}`,
        `${word}: image not known`,
      );
    if (reference.digest !== '') throw new EngineError('cannot push a digest reference');
    needCluster(call);
    const problem = catalogue.registry.accessProblem(reference, loginsFor(call, reference));
    if (problem !== undefined) throw denied(call, reference, problem);
    const { image } = found;
    const earlier = catalogue.registry.find(reference);
    if (!host.change({ type: 'registry', change: 'push', name: full, image }))
      throw new EngineError('denied: the simulated registry is full');
    if (!isOnRegistry(reference)) yield* warn(call, simulatedPush(reference));
    if (tool === 'podman') yield* warn(call, ...(isTalking ? copyLines(image) : []));
    if (tool === 'podman') return 0;
    const had = new Set((earlier === undefined ? [] : allLayers(earlier)).map(({ digest }) => digest));
    const layers = allLayers(image)
      .toReversed()
      .map(({ digest }) => `${digits(digest, 12)}: ${had.has(digest) ? 'Layer already exists' : 'Pushed'}`);
    const size = manifestOf(configurationOf(image, catalogue), allLayers(image)).length;
    return yield* say(call, ...(isTalking ? [...layers, `${tag}: digest: ${image.digest} size: ${size}`] : [full]));
  },
};

export function needCluster({ host }: Call): void {
  if (host.catalogue() === undefined)
    throw new EngineError(`${REGISTRY_HOST} belongs to the simulated cluster, and none runs. Start one first`);
}

/** Simplified: the registry stands in for all others, and asks for no login under their names. */
function simulatedPush({ repository }: ImageReference): string {
  const host = repository.replace(/\/.*/, '');
  const isOfficial = repository.startsWith('docker.io/library/');
  const difference = isOfficial
    ? 'A real client cannot push to docker.io without your account in the name, as in USER/IMAGE.'
    : 'A real registry may need a login.';
  return `kubelab: the simulated registry took this push in place of ${host}, so nothing left your computer. ${difference}`;
}

function denied({ tool }: Call, reference: ImageReference, problem: AccessProblem): EngineError {
  const docker = {
    'no-login': 'no basic auth credentials',
    'wrong-login': 'unauthorized: authentication required',
    forbidden: 'denied: requested access to the resource is denied',
  }[problem];
  const podman = problem === 'forbidden' ? 'requested access to the resource is denied' : 'authentication required';
  const hint = `\nkubelab: only the user ${projectOf(reference)} may push there, after "${tool} login ${REGISTRY_HOST}". Names below ${REGISTRY_HOST}/${PUBLIC_PROJECT}/ need no login.`;
  return new EngineError(
    docker + hint,
    `writing blob: initiating layer upload in ${reference.repository}: ${podman}${hint}`,
  );
}
