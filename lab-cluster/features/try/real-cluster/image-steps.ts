// The steps that bring the project's own images to the nodes of a real cluster.
import { listed } from '../../../base/text/phrases.ts';
import { shellLine, shellWord } from '../../../base/text/shell-word.ts';
import { REGISTRY_HOST } from '../../../components/node/images/built/image-registry.ts';
import { type PlacedContainer, type Workload, workloadOf } from '../../../manifests/application/workload.ts';
import { isPassword } from '../../../manifests/project/compose/service-settings.ts';
import type { ImageMatch } from '../../../manifests/project/project-types.ts';
import type { RealCluster } from '../../../pictures/real-clusters.ts';
import { isLocalImage } from '../met-needs.ts';
import { linesOfField } from '../trial.ts';
import type { Written } from '../try-types.ts';
import { kubectlOn, type Step } from './step.ts';

interface Use extends PlacedContainer {
  readonly workload: Workload;
  readonly image: string;
}

interface ImageSteps {
  readonly beforeApply: readonly Step[];
  readonly afterApply: readonly Step[];
}

/** The pods of these kinds follow a changed template by themselves. A StatefulSet would wait for its broken pod. */
const CHANGEABLE = ['Deployment', 'DaemonSet', 'CronJob'];
const LOADS = { kind: ['kind', 'load', 'docker-image'], minikube: ['minikube', 'image', 'load'] } as const;
const SECRET_ARGUMENT = /pass|secret|token|key|auth|credential/i;

export function imageSteps(written: Written, cluster: RealCluster): ImageSteps {
  const { project, showPath } = written.request;
  const matches = project.images().matches;
  const needed = written.needs.filter(({ kind }) => kind === 'image').map(({ name }) => name);
  const own = new Set([...matches.map(({ image }) => image), ...needed]);
  const uses = written.model.around.objects
    .flatMap((object) => workloadOf(object) ?? [])
    .flatMap((workload) =>
      workload.containers.map((placed) => ({ ...placed, workload, image: placed.container.image ?? '' })),
    )
    .filter(({ image }) => own.has(image));
  const images = [...new Set(uses.map(({ image }) => image))];
  const built = matches.filter(({ image }) => images.includes(image));
  const exported = [...new Set(built.flatMap(unprintedArguments))];
  const build: Step = {
    comment: `Build your ${images.length === 1 ? 'image' : 'images'}.`,
    notes: [
      ...images
        .filter((image) => !built.some((match) => match.image === image))
        .map((image) => `kubelab found no Dockerfile for ${image}, so build it yourself.`),
      ...(exported.length === 0 ? [] : [`First export ${listed(exported)}. docker reads the values from your shell.`]),
    ],
    commands: built.map((match) => buildCommand(match, showPath)),
  };
  const { beforeApply, afterApply } =
    cluster === 'registry' ? pushSteps(written, images, uses) : loadSteps(written, images, uses, cluster);
  return { beforeApply: [build, ...beforeApply], afterApply };
}

/** The build arguments whose values are unknown, or may be passwords. */
function unprintedArguments({ args = {}, unknownArgs = [] }: ImageMatch): readonly string[] {
  const secret = Object.entries(args).filter(([name, value]) => SECRET_ARGUMENT.test(name) || isPassword(name, value));
  return [...secret.map(([name]) => name), ...unknownArgs];
}

function buildCommand(match: ImageMatch, pathOf: (path: string) => string): string {
  const { image, dockerfile, context, target, args = {} } = match;
  const unprinted = unprintedArguments(match);
  const printed = Object.entries(args).filter(([name]) => !unprinted.includes(name));
  const buildArguments = [...printed.map(([name, value]) => `${name}=${value}`), ...unprinted];
  return shellLine([
    ...['docker', 'build', '-t', image],
    ...(dockerfile === `${context}/Dockerfile` ? [] : ['-f', pathOf(dockerfile)]),
    ...(target === undefined ? [] : ['--target', target]),
    ...buildArguments.flatMap((argument) => ['--build-arg', argument]),
    pathOf(context),
  ]);
}

function loadSteps(
  written: Written,
  images: readonly string[],
  uses: readonly Use[],
  cluster: keyof typeof LOADS,
): ImageSteps {
  const load: Step = {
    comment: 'The nodes can’t see the images on your computer, so copy them there.',
    commands: images.map((image) => shellLine([...LOADS[cluster], image])),
  };
  const { notes, commands } = corrections(
    written,
    uses.filter(isAlwaysPulled),
    () => 'imagePullPolicy: IfNotPresent',
    policyPatch,
  );
  return {
    beforeApply: [
      load,
      { comment: 'A node would ignore its copy and ask a registry. So first edit your files:', notes, commands: [] },
    ],
    afterApply: [
      {
        comment: 'Let the nodes use their copy. For next time, put imagePullPolicy: IfNotPresent into your files.',
        commands,
      },
    ],
  };
}

function pushSteps(written: Written, images: readonly string[], uses: readonly Use[]): ImageSteps {
  const lacksRegistry = (image: string): boolean => isLocalImage(image) || image.startsWith(`${REGISTRY_HOST}/`);
  const pushedName = (image: string): string => `"$REGISTRY"/${shellLine([image.replace(/^.*\//, '')])}`;
  const pushes = images.flatMap((image) =>
    lacksRegistry(image)
      ? [`docker tag ${shellLine([image])} ${pushedName(image)}`, `docker push ${pushedName(image)}`]
      : [shellLine(['docker', 'push', image])],
  );
  const { notes, commands } = corrections(
    written,
    uses.filter(({ image }) => lacksRegistry(image)),
    ({ image }) => `the image REGISTRY/${image.replace(/^.*\//, '')}`,
    (use) =>
      `${kubectlOn(use.workload.object, 'set', 'image')} ${shellLine([use.container.name])}=${pushedName(use.image)}`,
  );
  const neverPulled = uses.filter(({ container }) => container.imagePullPolicy === 'Never');
  return {
    beforeApply: [
      {
        comment: 'Push to a registry that your cluster can pull from. A private one also needs imagePullSecrets.',
        commands: images.some(lacksRegistry)
          ? ['# Replace this with your registry.', 'REGISTRY=registry.example.com/you', ...pushes]
          : pushes,
      },
      {
        comment: 'First edit your files:',
        notes: [...notes, ...neverPulled.map((use) => `${placeOf(written, use)}: remove imagePullPolicy: Never`)],
        commands: [],
      },
    ],
    afterApply: [{ comment: 'Use the pushed images. For next time, put their new names into your files.', commands }],
  };
}

/** A command corrects what can still change after the Apply, and a note asks for the rest. */
function corrections(
  written: Written,
  uses: readonly Use[],
  wanted: (use: Use) => string,
  commandFor: (use: Use) => string,
): Required<Omit<Step, 'comment'>> {
  const isChangeable = ({ workload }: Use): boolean => CHANGEABLE.includes(workload.object.kind);
  return {
    notes: uses.filter((use) => !isChangeable(use)).map((use) => `${placeOf(written, use)}: use ${wanted(use)}`),
    commands: uses.filter(isChangeable).map(commandFor),
  };
}

function placeOf(written: Written, { workload: { object }, path, container }: Use): string {
  const [place] = linesOfField(written, object, [...path, 'image']);
  return place === undefined
    ? `${object.kind} ${object.metadata.name}, container ${container.name}`
    : `${place.file}:${place.line}`;
}

/** The model has the API server's defaults, so an image with the tag latest or without one has this policy. */
function isAlwaysPulled({ container }: Use): boolean {
  return container.imagePullPolicy === 'Always';
}

function policyPatch({ workload, path }: Use): string {
  const patch = [{ op: 'replace', path: `/${[...path, 'imagePullPolicy'].join('/')}`, value: 'IfNotPresent' }];
  return `${kubectlOn(workload.object, 'patch')} --type=json -p ${shellWord(JSON.stringify(patch))}`;
}
