// The sentences and repairs for the causes that container-failing.ts finds.
import type { Pod } from '../../../api/core/pod/types.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import type { PullCause } from '../../../manifests/application/unpulled-image.ts';
import { wordsOf } from '../../../manifests/application/wording.ts';
import { defineCauses } from '../diagnosis.ts';
import { missingConfigIn, reports } from '../kubernetes-messages.ts';
import { rootMessage } from '../words.ts';

/** The image of a container or of a volume that the kubelet could not get. */
export interface FailedPull {
  readonly image: string;
  readonly of: 'container' | 'volume';
  /** The name of that container or volume. */
  readonly name: string;
  readonly message: string;
  /** Its pull policy is Never. */
  readonly isNever: boolean;
  readonly imagePullPolicy?: string | undefined;
}

export const containerCauses = defineCauses({
  endedForGood: ({ endedName }: { endedName: string }) => ({
    state: 'is not ready',
    because: `container ${endedName} has ended, and its own restartPolicy does not restart it`,
    steps: ['A pod is ready only while all its containers run'],
    next: safe(`For one-off work, move ${endedName} to initContainers`),
  }),
  subPathUnusable({ message, image, volume, subPath }: Record<'message' | 'image' | 'volume' | 'subPath', string>) {
    const subject = `the image ${image} of volume ${volume}`;
    const steps = [`The kubelet reports: ${message}`];
    if (reports(message, 'sub-path-is-file')) {
      const next = safe('Mount the folder that contains it');
      return { because: `${subPath} is a file in ${subject}, and subPath can mount only a folder`, steps, next };
    }
    const next = safe(
      'Correct subPath. kubelab knows only the main files of public images, so the real image may have the folder',
    );
    return { because: `${subject} has no folder ${subPath}`, steps, next };
  },
  envFileInvalid({
    name,
    file,
    lacksKey,
  }: {
    name: string;
    file: Record<'path' | 'volumeName' | 'key', string>;
    lacksKey: boolean;
  }) {
    const problem = lacksKey ? `has no value for ${file.key}` : 'is missing or has a malformed line';
    return {
      because: `container ${name} reads a variable from ${file.path} in volume ${file.volumeName}, and that file ${problem}`,
      next: safe(`Have an init container write the line ${file.key}='value' to it. The single quotes are required`),
    };
  },
  neverPulled({ pull: { of, name, message }, pod }: { pull: FailedPull; pod: Pod }) {
    const policy = of === 'container' ? 'imagePullPolicy' : 'pullPolicy';
    return {
      because: `${of} ${name} has ${policy} Never, and ${pod.spec.nodeName} does not have its image`,
      steps: [
        `The kubelet reports: ${message}`,
        'The nodes cannot see images that you have built on your own computer',
      ],
      next: safe(`Push the image to a registry and set ${policy} to IfNotPresent, or load the image onto every node`),
    };
  },
  builtImageUnpulled: ({ pull, ofBuild }: { pull: FailedPull; ofBuild: PullCause }) => ({
    because: `the image ${pull.image} of ${pull.of} ${pull.name} ${wordsOf(ofBuild.because)}`,
    steps: [`The kubelet reports: ${pullError(pull)}`],
    next: wordsOf(ofBuild.repair),
  }),
  imageUnpulled: ({ pull, meant }: { pull: FailedPull; meant: string | undefined }) => ({
    because: `the image ${pull.image} of ${pull.of} ${pull.name} cannot be pulled: ${pullError(pull)}`,
    steps: ['The kubelet keeps trying, but waits longer each time, up to 5 minutes', ...localImageSteps(pull)],
    headline: `image ${pull.image} ${reports(pull.message, 'image-absent') ? 'does not exist or needs a login' : 'cannot be pulled'}`,
    next:
      meant === undefined
        ? safe('Look for a typo in the image name and tag. If the registry is private, set spec.imagePullSecrets')
        : safe(`Did you mean ${meant}? Correct the image name`),
  }),
  rootUserSet: ({ name }: { name: string }) => ({
    because: `container ${name} has runAsUser 0, and runAsNonRoot, which it may inherit from the pod, forbids that`,
    next: safe(`Set runAsNonRoot: false in the securityContext of ${name}, or use another user`),
  }),
  imageRunsAsRoot: ({ name, message }: { name: string; message: string }) => ({
    because: `container ${name}: ${message.replace(/ \(pod: .*$/, '')}`,
    next: safe('Set securityContext.runAsUser to a number other than 0, or use an image with such a user'),
  }),
  configSupplied: ({ name, title, key }: { name: string | undefined; title: string; key: string | undefined }) => ({
    state: 'has not started yet',
    because: `${title} ${key === undefined ? 'exists' : `has the key ${key}`} now, and the kubelet has not tried ${name === undefined ? 'the volume' : `container ${name}`} again`,
    next: safe(`Wait ${name === undefined ? 'up to two minutes' : 'a few seconds'}. The kubelet tries again by itself`),
  }),
  configMissing: ({ name, message }: { name: string; message: string }) => ({
    because: `container ${name}: ${rootMessage(message)}`,
    steps: [`The kubelet reports: ${message}`],
    next:
      missingConfigIn(message) === undefined
        ? safe('Correct the problem that the kubelet reports')
        : safe(
            'Create the missing object, or correct its name in the pod. The kubelet will then start the container by itself',
          ),
  }),
});

function pullError({ message }: FailedPull): string {
  return rootMessage(message.replace(/^Back-off.*?ErrImagePull: /, ''));
}

/** An image without a registry and a user in its name is often one that the user has built. */
function localImageSteps({ image, imagePullPolicy }: FailedPull): readonly string[] {
  if (imagePullPolicy !== 'Always' || image.includes('/')) return [];
  const isLatest = !image.includes(':') || image.endsWith(':latest');
  return [
    `Its imagePullPolicy is Always${isLatest ? ', the default for the tag latest' : ''}, so the kubelet asks Docker Hub even if the node has the image. ` +
      'For an image that you have built and loaded, set IfNotPresent',
  ];
}
