// Lists the Dockerfiles that may build a deployed image, each with the names that such an image may have.
import { parseImageReference } from '../../../components/node/images/image-reference.ts';
import { nameOf } from '../../sources/source-of.ts';
import type { Build, BuildSettings } from './builds/find-builds.ts';
import { outlineOf } from './dockerfile-outline.ts';
import { lastName, nameWords } from './name-likeness.ts';
import type { Repository } from './repository.ts';

export interface Candidate extends BuildSettings {
  /** The words of each name. */
  readonly labels: readonly (readonly string[])[];
  /** The names that a build gives it, without owner and tag. */
  readonly builtNames?: readonly string[];
  /** The words of its path. */
  readonly words: readonly string[];
  /** Equal for the variants of one Dockerfile, such as `Dockerfile` and `Dockerfile.prod`. */
  readonly family: string;
  /** Among variants, the highest is deployed. */
  readonly preference: number;
  /** It copies the code of the whole project, and not that of a part with a name of its own. */
  readonly isOfProject: boolean;
  readonly ports: readonly number[];
  /** The repositories of the images on which it builds. */
  readonly bases: readonly string[];
}

const FOR_TOOLS = /\/(?:\.devcontainer|\.github|\.gitpod|node_modules|vendor|testdata|fixtures|hack)\//;
const GENERAL_FOLDER =
  /^\.?(?:docker|dockerfiles?|build|deploy|deployments?|devops|ops|infra|src|main|images?|package|prod|production|dev)$/i;
const VARIANT =
  /^(?:dev|development|local|test|debug|prod|production|release|staging|optimized|multistage|alpine|slim|arm|arm64|amd64|jvm|native|ci|k8s)?$/i;
const PACKAGE_NAMES = [
  ['package.json', /"name": *"([^"]+)"/],
  ['go.mod', /^module (\S+)/m],
  ['Cargo.toml', /^name *= *"([^"]+)"/m],
  ['pyproject.toml', /^name *= *"([^"]+)"/m],
  ['pom.xml', /<\/parent>[^]{0,300}?<artifactId>([^<]+)/],
  ['settings.gradle', /rootProject\.name *= *["']([^"']+)/],
] as const;

export function isForDevelopment({ dockerfile, target = '' }: BuildSettings): boolean {
  return /(?:^|[ ._-])(?:dev|development|local|test|debug)(?:$|[ ._-])/i.test(`${nameOf(dockerfile)} ${target}`);
}

export function candidatesOf(repository: Repository, builds: readonly Build[]): readonly Candidate[] {
  const { root } = repository;
  return repository.dockerfiles.flatMap((dockerfile) => {
    const { bases, ports, targets, sources } = outlineOf(repository.text(dockerfile));
    if (bases.length === 0 || FOR_TOOLS.test(dockerfile.slice(root.length))) return [];
    const home = repository.foldersOf(dockerfile).find((folder) => !GENERAL_FOLDER.test(nameOf(folder))) ?? root;
    const parts = nameOf(dockerfile).split(/(?:docker|container)file|[._-]/i);
    const own = parts.filter((part) => !VARIANT.test(part)).join('-');
    const ofPackages = PACKAGE_NAMES.flatMap(
      ([file, name]) => name.exec(repository.text(`${home}/${file}`))?.[1] ?? [],
    );
    const ownBuilds = builds.filter((build) => build.dockerfile === dockerfile && !isForDevelopment(build));
    const isProduction = /prod|release|k8s/i.test(dockerfile.slice(home.length));
    const plain: Candidate = {
      dockerfile,
      target: targets.find((target) => /^(?:prod|production|release)$/.test(target)),
      labels: (own === '' ? [nameOf(home), ...ofPackages.map(lastName)] : [own]).map(nameWords),
      words: nameWords(dockerfile.slice(root.length)),
      family: `${home} ${own}`,
      preference: isForDevelopment({ dockerfile }) ? 0 : isProduction ? 3 : parts.join('') === '' ? 2 : 1,
      isOfProject: own === '' && sources.length > 0 && (home === root || /^(?:app|application)$/i.test(nameOf(home))),
      ports,
      bases: bases.flatMap((base) => parseImageReference(base.replace(/:[^/]*$/, ''))?.repository ?? []),
    };
    const ofBuilds = ownBuilds.map(({ names, service = '', context, target, args }) => {
      const builtNames = names.map((name) => lastName(name).replace(/:.*/, ''));
      const labels = [service, ...builtNames].map(nameWords);
      return {
        ...plain,
        context,
        target,
        args,
        builtNames,
        labels: ownBuilds.length === 1 ? [...labels, ...plain.labels] : labels,
      };
    });
    const stages = targets.length > 1 ? targets.filter((target) => !VARIANT.test(target)) : [];
    return [...ofBuilds, ...stages.map((target) => ({ ...plain, target, labels: [nameWords(target)] })), plain];
  });
}
