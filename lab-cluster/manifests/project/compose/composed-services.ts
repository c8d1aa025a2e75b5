// What the repository's Compose files say about each service, as evidence for the questions about the manifests.
// Plain data. It has no password, and no value from an env file.
import { isBelow } from '../../../clients/rendering/is-below.ts';
import { relativePath } from '../../sources/places.ts';
import { nameOf } from '../../sources/source-of.ts';
import { folderOf } from '../../validation/warnings/folders.ts';
import type { Repository } from '../images/repository.ts';
import { SOURCE_FILE } from '../images/source-gaps.ts';
import type { ComposedService, ComposeLine, FilePlace, ImageMatch } from '../project-types.ts';
import { COMPOSE_NAME, COMPOSE_NAMES } from './compose-files.ts';
import { entryAt, textAt } from './entries.ts';
import { type Compose, type ComposeService, readValidCompose } from './read-compose.ts';
import { buildOf, healthRequest, imageOf, isPassword, portsOf } from './service-settings.ts';

const MAX_FILES = 20;
const MAX_SOURCE_FILES = 300;
/** A Compose file in such a folder describes the application of the folder above it. */
const SIDE_FOLDER = /\/\.?(?:docker|compose|docker-compose)$/;
/** What shows that the program also works without a variable: a default, a comparison, or a condition. */
const OPTIONAL_USE = /\|\||\?|&&|[=!]=|\bor\b|\bif\b(?!\s*\(?\s*(?:!|not\b))|(?:getenv|get)\(["']\w+["'],/;
const FOR_DEVELOPMENT =
  /DEBUG|RELOAD|POLLING|WATCH|VERBOSE|BACKTRACE|^PYTHON|(?:^|_)(?:DEV|ENV|ENVIRONMENT|LOG|LOGGING|TZ|CI|P?[UG]ID)(?:_|$)/i;
const VARIES =
  /HOST|ADDR|SERVER|SERVICE|PORT|UR[LI]|ENDPOINT|BROKER|DOMAIN|ORIGIN|USER|MAIL|MODE|PROFILE|LEVEL|OPT|MEM|SIZE|MAX|MIN|WORKER|TIME|DATA$|DIR|PATH|FILE|VERSION|_ID$/i;

/** `manifests` are the paths of the files that describe the application. */
export function composedServices(
  repository: Repository,
  manifests: readonly string[],
  matches: readonly ImageMatch[],
): readonly ComposedService[] {
  const isAbove = (path: string): boolean =>
    manifests.some((each) => isBelow(each, folderOf(path).replace(SIDE_FOLDER, '')));
  const usual = repository.paths.filter((path) => COMPOSE_NAMES.includes(nameOf(path)) && isAbove(path));
  const building = matches.flatMap(({ through = '' }) =>
    COMPOSE_NAME.test(through) && !through.includes('override') ? through : [],
  );
  // An override file usually has what only development needs, so it isn't read.
  const paths = [...new Map([...usual, ...building].map((path) => [folderOf(path), path])).values()];
  return paths.slice(0, MAX_FILES).flatMap((path) => {
    const compose = readValidCompose(repository, [path]);
    return compose?.services.map((service) => composedService(service, compose, repository)) ?? [];
  });
}

function composedService(service: ComposeService, compose: Compose, repository: Repository): ComposedService {
  const { name, entry } = service;
  const { privateValues } = compose;
  const written = (place: FilePlace): ComposeLine => ({
    place,
    at: `${relativePath(repository.root, place.path)}:${place.line}`,
  });
  const build = buildOf(entry);
  // Simplified: only JavaScript and Python are read, where a default is on the line that reads the variable.
  const code = (build === undefined || service.variables.size === 0 ? [] : repository.filesAt(build.context))
    .filter((path) => SOURCE_FILE.test(path))
    .slice(0, MAX_SOURCE_FILES)
    .flatMap((path) => repository.text(path).match(/^.*env.*$/gm) ?? []);
  const variables = [...service.variables].flatMap(([variable, { text, place, envFile }]) => {
    if (!/^[\w.-]+$/.test(variable) || text === '') return [];
    const reading = new RegExp(`env(?:iron)?(?:\\.|(?:\\.get)?[[(]["'])${variable}\\b`);
    const lines = code.filter((line) => reading.test(line));
    const isOptional = lines.some((line) => OPTIONAL_USE.test(line));
    const isRequired = lines.length > 0 && !isOptional;
    // A default for an address is usually localhost. One env file often serves all services.
    const isAddress = /(?:HOST|URL|URI)$/.test(variable) && !/^(?:HOST|HOSTNAME)$/.test(variable);
    if (!isRequired && (envFile !== undefined || FOR_DEVELOPMENT.test(variable) || (isOptional && !isAddress)))
      return [];
    const isFixed =
      /^[a-z][\w-]*$/i.test(text) &&
      !isPassword(variable, text) &&
      !VARIES.test(variable) &&
      !FOR_DEVELOPMENT.test(variable);
    const isComparable =
      isFixed && !/^(?:true|false|yes|no|on|off)$/i.test(text) && !compose.services.some((each) => each.name === text);
    return { name: variable, isRequired, value: isComparable ? text : undefined, ...written(place) };
  });
  const [request, test] = [healthRequest(service), entryAt(entry, 'healthcheck', 'test')];
  return {
    name,
    image: privateValues.publicText(imageOf(compose, service)),
    dockerfile: build && relativePath(repository.root, build.dockerfile),
    hasOwnStart:
      (entryAt(entry, 'command') ?? entryAt(entry, 'entrypoint') ?? textAt(entry, 'build', 'target')) !== undefined,
    variables,
    ports: portsOf(entry).map(({ port, place }) => ({ port, ...written(place) })),
    health: request && test && { path: request.path, ...written(test.place) },
  };
}
