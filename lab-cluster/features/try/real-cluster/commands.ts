// Writes the commands that take a project to a real cluster. They are only printed: nothing here runs them.
import { listed } from '../../../base/text/phrases.ts';
import { printable } from '../../../base/text/printable.ts';
import { shellLine } from '../../../base/text/shell-word.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import { needText } from '../../../manifests/project/needs/need-text.ts';
import type { Need } from '../../../manifests/project/needs/need-types.ts';
import type { ReleasePart } from '../../../manifests/project/release.ts';
import { relativePath } from '../../../manifests/sources/places.ts';
import { folderOf } from '../../../manifests/validation/warnings/folders.ts';
import { REAL_CLUSTERS, type RealCluster, type RealCommands } from '../../../pictures/real-clusters.ts';
import { stageOf } from '../order.ts';
import { isDelivered } from '../trial.ts';
import type { Written } from '../try-types.ts';
import { imageSteps } from './image-steps.ts';
import { ingressSteps, openStep } from './ingress-steps.ts';
import { kubectlOn, type Step } from './step.ts';

const GATEWAY_KINDS = 'https://github.com/kubernetes-sigs/gateway-api/releases/latest/download/standard-install.yaml';

const STARTS: Readonly<Record<RealCluster, Step>> = {
  kind: { comment: 'Create a cluster. kubectl then talks to it.', commands: ['kind create cluster'] },
  minikube: { comment: 'Start a cluster. kubectl then talks to it.', commands: ['minikube start'] },
  registry: { comment: 'Make sure that this is the cluster you mean.', commands: ['kubectl config current-context'] },
};

/** The paths in the commands begin at the top of the repository. */
export function realCommands(given: Written): RealCommands {
  const { root } = given.request.project;
  const showPath = (path: string): string => (path === root ? '.' : relativePath(root, path));
  const written = { ...given, request: { ...given.request, showPath } };
  const entries = REAL_CLUSTERS.map((cluster) => [cluster, scriptOf(stepsFor(written, cluster))]);
  return Object.fromEntries(entries) as RealCommands;
}

function stepsFor(written: Written, cluster: RealCluster): readonly Step[] {
  const images = imageSteps(written, cluster);
  const ingress = ingressSteps(written, cluster);
  return [
    { ...STARTS[cluster], commands: STARTS[cluster].commands.map((line) => line + policyOption(written, cluster)) },
    ...images.beforeApply,
    ...ingress.steps,
    ...needSteps(
      written,
      written.needs.filter((need) => !ingress.met.includes(need)),
    ),
    placeholderStep(written),
    { comment: 'Apply your files.', commands: applyCommands(written) },
    ...images.afterApply,
    waitStep(written),
    openStep(written, ingress.service),
  ];
}

function scriptOf(steps: readonly Step[]): string {
  return steps
    .filter(({ commands, notes = [] }) => commands.length + notes.length > 0)
    .map(({ comment, notes = [], commands }) =>
      [`# ${comment}`, ...notes.map((note) => `#   ${note}`), ...commands].map(oneLine).join('\n'),
    )
    .join('\n\n');
}

/** A user's names and paths must not break out of a comment, or control the terminal. */
function oneLine(text: string): string {
  return printable(text).replaceAll('\n', ' ');
}

/** The default network plugin of minikube ignores NetworkPolicies. */
function policyOption({ model }: Written, cluster: RealCluster): string {
  return cluster === 'minikube' && model.around.ofKind('NetworkPolicy').length > 0 ? ' --cni=calico' : '';
}

function needSteps(written: Written, needs: readonly Need[]): readonly Step[] {
  const namespaces = needs.filter(({ kind }) => kind === 'Namespace');
  const gatewayKinds = needs.filter(({ standIn }) => standIn.addOn === 'gatewayKinds');
  // kind, minikube and nearly all other clusters have a default StorageClass. Images have steps of their own.
  const isMet = ({ kind, name, madeFrom }: Need): boolean =>
    kind === 'image' || (kind === 'StorageClass' && name === '') || madeFrom !== undefined;
  const others = needs.filter((need) => !isMet(need) && !namespaces.includes(need) && !gatewayKinds.includes(need));
  const folders = new Set(written.release.parts.map(({ path }) => folderOf(path)));
  const copies = [...folders]
    .flatMap((folder) => unfilledExamples(folder, written))
    .map(written.request.showPath)
    .map((path) => `Copy ${path}.example to ${path}, and fill in your values.`);
  return [
    {
      comment: 'Install the Gateway API CRDs.',
      commands:
        gatewayKinds.length === 0
          ? []
          : [`kubectl apply --server-side -f ${GATEWAY_KINDS}`, 'kubectl wait --for=condition=Established crd --all'],
    },
    {
      comment: `Create the ${namespaces.length === 1 ? 'namespace' : 'namespaces'} that your files use.`,
      commands: namespaces.map(({ name }) => shellLine(['kubectl', 'create', 'namespace', name])),
    },
    {
      comment: 'Your files also need the following, which you must provide:',
      notes: [...others.map(needText), ...(others.some(({ kind }) => kind === 'Secret') ? copies : [])],
      commands: [],
    },
  ];
}

/** kubectl sends a file as it is, without the values that kubelab has put in. */
function placeholderStep(written: Written): Step {
  const notes = written.release.parts.flatMap((part) => {
    const { source, path } = part;
    if (!('text' in source) || isDelivered(written, part)) return [];
    const texts = (source.fills ?? []).map(({ start, end }) => source.text.slice(start, end));
    return texts.length === 0 ? [] : `${written.request.showPath(path)}: ${listed([...new Set(texts)], 8)}`;
  });
  return { comment: 'kubectl doesn’t fill in placeholders, so first replace these with values:', notes, commands: [] };
}

/** The paths of missing files such as secrets.yaml, which the user makes from an example in the same folder. */
function unfilledExamples(folder: string, { request }: Written): readonly string[] {
  const names = request.project.files.names(folder) ?? [];
  return names
    .flatMap((name) => /^.*secret.*\.ya?ml(?=\.example$)/.exec(name) ?? [])
    .filter((name) => !names.includes(name))
    .map((name) => `${folder}/${name}`);
}

/** A Namespace or a definition must exist before the objects that use it, so its file gets a command of its own. */
function applyCommands(written: Written): readonly string[] {
  const { release, request } = written;
  const parts = release.parts.filter((part) => part.manifests.length > 0 && !isDelivered(written, part));
  const isFirst = ({ manifests }: ReleasePart): boolean => manifests.some((each) => stageOf(each) === 'definitions');
  const plain = parts.filter(({ source }) => 'text' in source);
  const pathOf = request.showPath;
  const inNamespace = (name = release.namespace): readonly string[] => (name === 'default' ? [] : ['-n', name]);
  const applyFiles = (files: readonly ReleasePart[]): readonly string[] => {
    const paths = withFolders(files, written).flatMap((path) => ['-f', pathOf(path)]);
    return files.length === 0 ? [] : [shellLine(['kubectl', 'apply', ...inNamespace(), ...paths])];
  };
  const ofRendered = parts.flatMap(({ source: part }) => {
    if ('text' in part) return [];
    const { source } = part.rendered;
    const path = pathOf(source.path);
    if (source.type === 'overlay') return [shellLine(['kubectl', 'apply', ...inNamespace(part.namespace), '-k', path])];
    const options = [
      ...inNamespace(part.namespace),
      ...source.valueFiles.flatMap((file) => ['-f', pathOf(file)]),
      ...(part.set ?? []).flatMap((value) => ['--set', value]),
    ];
    // Without the dot, helm would look for a repository of that name.
    return [
      shellLine(['helm', 'upgrade', '--install', part.release ?? 'app', path === '.' ? path : `./${path}`, ...options]),
    ];
  });
  const delivered = release.parts.filter((part) => isDelivered(written, part)).map(({ path }) => pathOf(path));
  return [
    ...applyFiles(plain.filter(isFirst)),
    ...ofRendered,
    ...applyFiles(plain.filter((part) => !isFirst(part))),
    ...(delivered.length === 0
      ? []
      : [`# Flux or Argo CD applies ${listed(delivered, 3)} once you have pushed to Git.`]),
  ];
}

/** A folder stands for its files, if kubectl would find no other file in it that isn't applied anyway. */
function withFolders(parts: readonly ReleasePart[], written: Written): readonly string[] {
  const { request, release } = written;
  const applied = new Set(release.parts.map(({ path }) => path));
  const hasOnlyApplied = (folder: string): boolean =>
    request.project.files
      .names(folder)
      ?.every((name) => !/\.(?:ya?ml|json)$/.test(name) || applied.has(`${folder}/${name}`)) === true;
  return [...grouped(parts, ({ path }) => [folderOf(path)])].flatMap(([folder, own]) =>
    own.length + unfilledExamples(folder, written).length > 1 && hasOnlyApplied(folder)
      ? [folder]
      : own.map(({ path }) => path),
  );
}

function waitStep({ model }: Written): Step {
  const workloads = ['StatefulSet', 'DaemonSet', 'Deployment'].flatMap((kind) => model.around.ofKind(kind));
  return {
    comment: 'Wait until the pods are ready.',
    commands: workloads.map((object) => `${kubectlOn(object, 'rollout', 'status')} --timeout=5m`),
  };
}
