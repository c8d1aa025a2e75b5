// The sentences and repairs for the causes that container-failing.ts finds.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import { type Advice, safe } from '../../../base/text/repair-harm.ts';
import type { PullCause } from '../../../manifests/application/unpulled-image.ts';
import { wordsOf } from '../../../manifests/application/wording.ts';
import { defineCauses } from '../diagnosis.ts';
import { isImageAbsent, missingConfigIn } from '../kubernetes-messages.ts';
import { rootMessage } from '../words.ts';

export const containerCauses = defineCauses({
  endedForGood: ({ endedName }: { endedName: string }) => ({
    state: 'is not ready',
    because: `container ${endedName} has ended, and its own restartPolicy does not restart it`,
    steps: ['A pod is ready only while all its containers run'],
    next: safe(`For one-off work, move ${endedName} to initContainers`),
  }),
  neverPulled: ({ name, nodeName, message }: { name: string; nodeName: string | undefined; message: string | undefined }) => ({
    state: 'cannot start',
    because: `container ${name} has imagePullPolicy Never, and ${nodeName} does not have its image`,
    steps: [`The kubelet reports: ${message}`, 'An image built on your computer is not on the nodes'],
    next: safe('Push the image to a registry and set imagePullPolicy to IfNotPresent, or load the image onto every node'),
  }),
  startError: ({ name, error }: { name: string; error: string }) => ({
    state: 'cannot start',
    because: `container ${name}: ${error}`,
    next: safe('Correct the container in spec.containers, then create the pod again'),
  }),
  subPathIsFile({ message, image, volume, subPath }: { message: string; image: string; volume: string; subPath: string }) {
    const subject = `the image ${image} of volume ${volume}`;
    return {
      state: 'cannot start',
      steps: [`The kubelet reports: ${message}`],
      because: `${subPath} is a file in ${subject}, and subPath can mount only a folder`,
      next: safe('Mount the folder that contains it'),
    };
  },
  subPathMissing({ message, image, volume, subPath }: { message: string; image: string; volume: string; subPath: string }) {
    const subject = `the image ${image} of volume ${volume}`;
    return {
      state: 'cannot start',
      steps: [`The kubelet reports: ${message}`],
      because: `${subject} has no folder ${subPath}`,
      next: safe('Correct subPath. kubelab knows only the main files of public images, so the real image may have the folder'),
    };
  },
  builtVolumeImageUnpulled({ message, image, volume, own }: { message: string; image: string; volume: string; own: PullCause }) {
    const subject = `the image ${image} of volume ${volume}`;
    return {
      state: 'cannot start',
      steps: [`The kubelet reports: ${message}`],
      because: `${subject} ${wordsOf(own.because)}`,
      next: wordsOf(own.repair),
    };
  },
  volumeImageUnpulled({
    message,
    image,
    volume,
    waitingReason,
    meant,
  }: {
    message: string;
    image: string;
    volume: string;
    waitingReason: string;
    meant: string | undefined;
  }) {
    const subject = `the image ${image} of volume ${volume}`;
    return {
      state: 'cannot start',
      steps: [`The kubelet reports: ${message}`],
      because: `${subject} cannot be pulled: ${rootMessage(message.replace(/^Back-off.*?ErrImagePull: /, ''))}`,
      next: waitingReason === 'ErrImageNeverPull' ? safe('Set pullPolicy of the volume to IfNotPresent') : pullAdvice(meant),
    };
  },
  envFileInvalid({
    key,
    name,
    path,
    volumeName,
    fileKey,
  }: {
    key: string | undefined;
    name: string;
    path: string;
    volumeName: string;
    fileKey: string;
  }) {
    const problem = key === undefined ? 'is missing or has a malformed line' : `has no value for ${key}`;
    return {
      state: 'cannot start',
      because: `container ${name} reads a variable from ${path} in volume ${volumeName}, and that file ${problem}`,
      next: safe(`Have an init container write the line ${fileKey}='value' to it. The single quotes are required`),
    };
  },
  builtImageUnpulled: ({ message, image, name, cause }: { message: string; image: string; name: string; cause: PullCause }) => ({
    state: 'cannot start',
    because: `the image ${image} of container ${name} ${wordsOf(cause.because)}`,
    steps: [`The kubelet reports: ${rootMessage(message.replace(/^Back-off.*?ErrImagePull: /, ''))}`],
    next: wordsOf(cause.repair),
  }),
  imageUnpulled: ({
    image,
    name,
    failed,
    container,
    meant,
  }: {
    image: string;
    name: string;
    failed: string;
    container: Container | undefined;
    meant: string | undefined;
  }) => ({
    state: 'cannot start',
    because: `the image ${image} of container ${name} cannot be pulled: ${rootMessage(failed)}`,
    steps: ['The kubelet tries again, and waits longer each time, up to 5 minutes', ...localImageSteps(container)],
    headline: `image ${image} ${isImageAbsent(failed) ? 'does not exist or needs a login' : 'cannot be pulled'}`,
    next: pullAdvice(meant),
  }),
  rootUserSet: ({ name }: { name: string }) => ({
    state: 'cannot start',
    because: `container ${name} has runAsUser 0, and runAsNonRoot, which it may inherit from the pod, forbids that`,
    next: safe(`Set runAsNonRoot: false in the securityContext of ${name}, or use another user`),
  }),
  imageRunsAsRoot: ({ name, message }: { name: string; message: string }) => ({
    state: 'cannot start',
    because: `container ${name}: ${message.replace(/ \(pod: .*$/, '')}`,
    next: safe('Set securityContext.runAsUser to a number other than 0, or use an image with such a user'),
  }),
  configSupplied: ({ name, title, key }: { name: string | undefined; title: string; key: string | undefined }) => ({
    state: 'has not started yet',
    because: `${title} ${key === undefined ? 'exists' : `has the key ${key}`} now, and the kubelet has not tried ${name === undefined ? 'the volume' : `container ${name}`} again`,
    next: safe(`Wait ${name === undefined ? 'up to two minutes' : 'a few seconds'}. The kubelet tries again by itself`),
  }),
  configMissing: ({ name, message }: { name: string; message: string }) => ({
    state: 'cannot start',
    because: `container ${name}: ${rootMessage(message)}`,
    steps: [`The kubelet reports: ${message}`],
    next:
      missingConfigIn(message) === undefined
        ? safe('Correct what the kubelet reports')
        : safe('Create what is missing, or correct the name in the pod. The kubelet then starts the container by itself'),
  }),
});

function pullAdvice(meant: string | undefined): Advice {
  if (meant !== undefined) return safe(`Did you mean ${meant}? Correct the image name`);
  return safe('Check the image name and tag. For a private registry, set spec.imagePullSecrets');
}

/** An image without a registry and a user in its name is often one that the user has built. */
function localImageSteps(container: Container | undefined): readonly string[] {
  if (container?.imagePullPolicy !== 'Always' || container.image?.includes('/') === true) return [];
  return [
    'Its imagePullPolicy is Always, the default for the tag latest, so the kubelet asks Docker Hub even if the node has the image. ' +
      'For an image that you have built and loaded, set IfNotPresent',
  ];
}
