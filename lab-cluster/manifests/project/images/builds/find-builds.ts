// Collects the builds that the files of a repository describe, each with a Dockerfile that exists.
import { splitVariable } from '../../../../components/node/images/built/built-image.ts';
import { folderOf } from '../../../validation/warnings/folders.ts';
import { COMPOSE_NAME } from '../../compose/compose-files.ts';
import { isPassword } from '../../compose/service-settings.ts';
import type { Repository } from '../repository.ts';
import { composeBuilds } from './compose-builds.ts';
import { scriptBuilds } from './script-builds.ts';
import { assignmentIn } from './variables.ts';
import type { WrittenBuild } from './written-build.ts';
import { yamlBuilds } from './yaml-builds.ts';

export interface BuildSettings {
  readonly dockerfile: string;
  readonly context?: string | undefined;
  readonly target?: string | undefined;
  readonly args?: Readonly<Record<string, string>> | undefined;
  /** The names of further arguments, whose values are private or unknown. */
  readonly unknownArgs?: readonly string[] | undefined;
}

export interface Build extends BuildSettings, Pick<WrittenBuild, 'names' | 'service'> {
  readonly through: string;
}

/**
 * Those that most likely build what is deployed come first. `isAtRoot`: its paths begin at the top of the repository.
 */
const FORMATS = [
  { name: /\/(?:skaffold|devspace)[^/]*\.ya?ml$/, read: yamlBuilds, isAtRoot: false },
  {
    name: /\/\.(?:github|gitea|gitlab|circleci|woodpecker)\/.*\.ya?ml$|(?:gitlab-ci|cloudbuild|pipeline|buildspec|\.drone|\.travis|\.woodpecker)[^/]*\.ya?ml$/,
    read: yamlBuilds,
    isAtRoot: true,
  },
  { name: /jenkinsfile[^/]*$/i, read: scriptBuilds, isAtRoot: true },
  {
    name: /\/(?:(?:tilt|make|just)file|package\.json)$|\.(?:sh|bash|mk|ps1|bat|cmd)$/i,
    read: scriptBuilds,
    isAtRoot: false,
  },
  { name: COMPOSE_NAME, read: 'compose' as const, isAtRoot: false },
  { name: /taskfile[^/]*\.ya?ml$/i, read: yamlBuilds, isAtRoot: false },
  { name: /\/(?:readme|deploy|install|setup|commands)[^/]*\.(?:md|txt)$/i, read: scriptBuilds, isAtRoot: false },
];
const MAX_FILES_OF_FORMAT = 100;
const MAX_BUILDS = 2_000;
const CURRENT_FOLDER =
  'PWD pwd CURDIR WORKSPACE CI_PROJECT_DIR GITHUB_WORKSPACE github.workspace Build.SourcesDirectory'.split(' ');

export function findBuilds(repository: Repository): readonly Build[] {
  const builds = FORMATS.flatMap(({ name, read, isAtRoot }) =>
    repository.paths
      .filter((path) => name.test(path.slice(repository.root.length)))
      .sort((left, right) => left.length - right.length)
      .slice(0, MAX_FILES_OF_FORMAT)
      .flatMap((through) => {
        const text = repository.text(through);
        if (!/docker|podman|nerdctl|buildah|kaniko|build:|builds submit|(?:acr|image|[)}]) build/i.test(text))
          return [];
        const folders = repository.foldersOf(through);
        const starts = isAtRoot ? [repository.root, ...folders] : folders;
        const settings = repository
          .text(`${folderOf(through)}/.env`)
          .split('\n')
          .map(assignmentIn);
        // The other variables of that file may be passwords.
        const ofImages = settings.flatMap((pair) =>
          pair &&
          /IMAGE|REGISTRY|REPO|PROJECT|APP_NAME|(?<!S)TAG|VERSION/.test(pair[0]) &&
          !/PASS|TOKEN|SECRET|KEY|AUTH$/.test(pair[0]) &&
          !isPassword(...pair)
            ? [pair]
            : [],
        );
        const variables = new Map([...CURRENT_FOLDER.map((variable) => [variable, '.'] as const), ...ofImages]);
        const builds = read === 'compose' ? composeBuilds(through, variables, repository) : read(text, variables);
        return builds.slice(0, MAX_BUILDS).flatMap((written) => located(written, through, starts, repository));
      }),
  );
  return [...new Map(builds.map((build) => [JSON.stringify(build), build])).values()].slice(0, MAX_BUILDS);
}

/** `starts`: the folders in which the file may run, the most likely first. */
function located(
  written: WrittenBuild,
  through: string,
  starts: readonly string[],
  repository: Repository,
): readonly Build[] {
  const { service, target, isInContext } = written;
  // An unknown variable before a path usually holds one of `starts`.
  const [folder = '', context = '', file = ''] = [written.folder, written.context, written.dockerfile].map((path) =>
    path.replace(/^\*+\//, ''),
  );
  const named = isInContext ? [`${context}/${file}`] : [file, `${context}/${file}`];
  const paths = file === '' ? ['Dockerfile', 'dockerfile', 'Containerfile'].map((name) => `${context}/${name}`) : named;
  for (const start of starts) {
    // Instructions often begin with `git clone` and `cd`.
    const inside =
      through.endsWith('.md') &&
      repository.filesAt(repository.resolve(start, folder) ?? '').length === 0 &&
      repository.dockerfiles.length === 1
        ? '.'
        : folder;
    const resolve = (path: string): string | undefined => repository.resolve(start, `${inside}/${path}`);
    const dockerfile = paths.map(resolve).find((path) => path !== undefined && repository.dockerfiles.includes(path));
    if (dockerfile === undefined) continue;
    return [
      {
        through,
        dockerfile,
        context: context.includes('*') || context === '' ? undefined : resolve(context),
        names: written.names,
        target: /^[\w.-]+$/.exec(target)?.[0],
        args: Object.fromEntries(written.args.filter((each) => /^\w+=[^*]*$/.test(each)).map(splitVariable)),
        unknownArgs: written.args.flatMap((each) => /^(\w+)=.*\*/s.exec(each)?.[1] ?? []),
        ...(service !== undefined && { service }),
      },
    ];
  }
  return [];
}
