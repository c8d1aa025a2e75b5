// Decides which Dockerfile builds each image: by the configuration, by a build that names the image, or else by a
// guess.
import { ImageCatalogue } from '../../../components/node/images/image-catalogue.ts';
import { parseImageReference } from '../../../components/node/images/image-reference.ts';
import { isBelow } from '../../../clients/rendering/is-below.ts';
import { guessedContext } from './build-context.ts';
import { type Build, type BuildSettings, findBuilds } from './builds/find-builds.ts';
import { candidatesOf, isForDevelopment } from './candidates.ts';
import { type Choice, guessedChoices } from './guessed-choices.ts';
import { lastName } from './name-likeness.ts';
import type { Repository } from './repository.ts';
import type { UsedImage } from './used-images.ts';

/** By the name of an image, with or without its tag. `false`: the project does not build it. */
export type ImageCorrections = Readonly<Record<string, false | BuildSettings>>;

export interface Match extends Choice {
  readonly context: string;
}

/** A folder such as `grafana/` does not build the images of these publishers. */
const PUBLISHERS =
  /^(?!docker\.io).*\/(?:docker\.io|dockerhub|library)\/(?:postgres|mysql|mariadb|mongo|redis|nginx|busybox|alpine)$|^(?:registry\.k8s\.io|k8s\.gcr\.io|mcr\.microsoft\.com|docker\.elastic\.co|lscr\.io)\/|\/(?:bitnami\w*|grafana|prom|prometheus[\w-]*|confluentinc|apache|hashicorp|jaegertracing|openzipkin|otel|fluent|istio|linuxserver|minio|keycloak|jetstack|argoproj|fluxcd|dpage|wurstmeister|timescale|postgis|ollama)\//;

export function matchImages(
  images: readonly UsedImage[],
  repository: Repository,
  corrections: ImageCorrections,
): readonly Match[] {
  const catalogue = new ImageCatalogue();
  const chosen: Choice[] = [];
  const open: UsedImage[] = [];
  for (const used of images) {
    const correction = correctionOf(used, corrections);
    if (correction === undefined) open.push(used);
    else if (correction !== false && repository.text(correction.dockerfile) !== '')
      chosen.push({
        ...correction,
        used,
        through: `${repository.root}/.kubelab/config.yaml`,
        isDoubtful: false,
        isExact: true,
      });
  }
  const isPublic = ({ reference: { repository: name } }: UsedImage): boolean =>
    catalogue.isWellKnown(name) || PUBLISHERS.test(name);
  // Projects also give names such as hello-world:v1 to their own images.
  const mayBeOwn = open.filter(
    (used) => !isPublic(used) || used.isNeverPulled || 'missing' in (catalogue.find(used.image) ?? {}),
  );
  if (mayBeOwn.length > 0) {
    const builds = findBuilds(repository);
    const candidates = candidatesOf(repository, builds);
    const named = mayBeOwn.flatMap((used) => {
      // A build on top of a public image can take its name, but a node surely runs that build only if it never pulls.
      const others = builds.filter(
        ({ dockerfile }) =>
          !isPublic(used) ||
          used.isNeverPulled ||
          !repository.text(dockerfile).includes(`FROM ${lastName(used.reference.repository)}`),
      );
      return namedChoice(used, others) ?? [];
    });
    const rest = mayBeOwn.filter(
      (used) => (!isPublic(used) || used.isNeverPulled) && !named.some((choice) => choice.used === used),
    );
    chosen.push(...named, ...guessedChoices(rest, candidates, [...chosen, ...named]));
  }
  return images
    .flatMap((used) => chosen.filter((choice) => choice.used === used))
    .map(({ context, ...choice }) => ({
      ...choice,
      context:
        context !== undefined && isBelow(context, repository.root)
          ? context
          : guessedContext(choice.dockerfile, repository),
    }));
}

function correctionOf({ reference }: UsedImage, corrections: ImageCorrections): ImageCorrections[string] | undefined {
  const entries = Object.entries(corrections).map(([name, correction]) => ({
    ...parseImageReference(name),
    hasTag: lastName(name).includes(':'),
    correction,
  }));
  const exact = entries.find(({ hasTag, full }) => hasTag && full === reference.full);
  return (exact ?? entries.find(({ hasTag, repository }) => !hasTag && repository === reference.repository))
    ?.correction;
}

/** Undefined if no build names the image, or if one file gives its name to several Dockerfiles. */
function namedChoice(used: UsedImage, builds: readonly Build[]): Choice | undefined {
  const { repository, tag } = used.reference;
  const fitOf = (name: string, build: Build): number => {
    const [last = '', ownTag = 'latest'] = lastName(name.toLowerCase()).split(':');
    // Visual Studio writes `${DOCKER_REGISTRY-}web`.
    if (last.replace(/^\*/, '') !== lastName(repository)) return 0;
    const isSameRepository = parseImageReference(name.replace(/:[^/]*$/, ''))?.repository === repository;
    const [start = ''] = ownTag.split('*');
    const isSameTag = ownTag === tag || (start !== '' && start !== ownTag && tag.startsWith(start));
    // Compose often builds a variant for development under the same name.
    if (build.service !== undefined && isForDevelopment(build) && !(isSameRepository && isSameTag)) return 0;
    return 1 + (isSameTag && tag !== 'latest' ? 4 : 0) + (isSameRepository ? 2 : 0) + (isForDevelopment(build) ? 0 : 3);
  };
  const rated = builds.map((build) => ({ build, fit: Math.max(0, ...build.names.map((name) => fitOf(name, build))) }));
  const best = Math.max(1, ...rated.map(({ fit }) => fit));
  const [first, ...rivals] = rated.filter(({ fit }) => fit === best).map(({ build }) => build);
  if (first === undefined) return undefined;
  const isAmbiguous = rivals.some(
    ({ through, dockerfile }) => lastName(through) === lastName(first.through) && dockerfile !== first.dockerfile,
  );
  const isExact = first.names.some((name) => parseImageReference(name)?.full === used.reference.full);
  return isAmbiguous ? undefined : { ...first, used, isDoubtful: false, isExact };
}
