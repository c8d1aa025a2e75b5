// Decides whether the simulation can run the program of a project's image so well that a failure is the user's mistake.
import { mayBeCreated } from '../../../components/node/images/built/built-image.ts';
import type { StartCondition } from '../../../components/node/images/conditions/condition-types.ts';
import { cleanPath } from '../../../components/node/images/conditions/start-paths.ts';
import type { ImageDefinition, ProjectImage } from '../../../components/node/images/image-definition.ts';
import { commonPrograms, imageFiles } from '../../../components/node/runtime/image-files.ts';
import { scriptOf } from '../../../components/node/images/script-of.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { Volume } from '../../../unix/files/volume.ts';
import { filesOfStage, folderOfStage, type Stage } from '../build/stage.ts';
import { planStart } from '../containers/start-plan.ts';
import { variablesOf } from '../image-configuration.ts';
import type { ProjectOrder } from './project-order.ts';
import { runBriefly, type ShortRunEnd } from './short-run.ts';
import { startFailureOf } from './unstartable-script.ts';

const CONFIGURATION =
  /^\/(?:etc\/(?:nginx|mysql|postgresql|redis|rabbitmq)|usr\/local\/(?:etc|apache2\/conf)|docker-entrypoint)/;
/** The simulation lacks modules, other protocols, the hosts of the internet, and certificates that a build makes. */
const NGINX_LIMITS =
  /\b(?:load_module|(?:fastcgi|uwsgi|grpc)_pass|ssl_certificate|(?:proxy_pass|server)\s+\S{1,200}\.(?:com|net|org|io|cloud|internal|[a-z]{2})[:/; ])/;

const READ_VARIABLE = /(?<=process\.env\.|(?:process\.env|environ)\[["']|(?:getenv|environ\.get)\(["'])\w+/g;
/** It also passes as a number or a port. */
const ANY_VALUE = '8080';

export function whatRuns(image: ImageDefinition, stage: Stage, order: ProjectOrder): ProjectImage['runs'] {
  const { unknowns, settings } = stage.recipe;
  if (stage.hasFailedCommand || (settings.user !== '' && image.built?.account === undefined)) return 'placeholder';
  const { runs, argv } = planStart(image, {});
  const [first = ''] = [...(settings.entrypoint ?? []), ...(settings.cmd ?? [])];
  if (
    image.server !== undefined &&
    (first === '' || [first, first.replace(/^.*\//, '')].some((name) => image.executables.includes(name)))
  )
    return hasKnownConfiguration(image, stage) ? 'server' : 'placeholder';
  if (order.use.hasOwnCommand || runs !== 'command') return 'placeholder';
  if (surelyFails(image, stage, argv, order)) return 'command';
  if (unknowns.steps.length > 0 || image.contents === 'any') return 'placeholder';
  const runWith = (variables: Iterable<readonly [string, string]>): ShortRunEnd => {
    const environment = new Map([...variables].map(([name, value]) => [toBytes(name), toBytes(value)]));
    const launch = { argv: argv.map(toBytes), environment, folder: toBytes(folderOfStage(stage)), ...image.user };
    return runBriefly(() => ({ volume: new Volume({ base: imageFiles(image) }), programs: commonPrograms() }), launch);
  };
  const own = variablesOf(stage.recipe, stage.base);
  const end = runWith(own);
  // A server stays a placeholder, because nothing has tried the code that answers its requests.
  if (end !== 'failed') return end === 'well' ? 'command' : 'placeholder';
  // A program that only lacks its variables must run in the pod, where a placeholder would hide that the manifest lacks
  // one too.
  const read = startScript(image, stage, argv)?.text?.match(READ_VARIABLE) ?? [];
  const needsOnlyVariables =
    read.length > 0 && runWith([...read.map((name) => [name, ANY_VALUE] as const), ...own]) !== 'failed';
  return needsOnlyVariables ? 'command' : 'placeholder';
}

/** The simulated nginx runs no start scripts, and the simulated httpd reads no configuration. */
function hasKnownConfiguration({ files }: ImageDefinition, { recipe, base }: Stage): boolean {
  const isUnread = ([path, text]: readonly [string, string]): boolean =>
    path.startsWith('/docker-entrypoint')
      ? /\.envsh$|entrypoint\.sh$/.test(path) || text.includes('/etc/nginx')
      : path.startsWith('/usr/local/apache2/conf') ||
        (path.startsWith('/etc/nginx') && NGINX_LIMITS.test(text.replace(/#.*/g, '')));
  const own = Object.entries(files).filter(([path, text]) => base.files[path] !== text);
  return !recipe.unknowns.places.some((place) => CONFIGURATION.test(place)) && !own.some(isUnread);
}

/** The start script has Windows line ends, or the command names a Python file that the image does not have. */
function surelyFails(
  image: ImageDefinition,
  stage: Stage,
  argv: readonly string[],
  { context }: ProjectOrder,
): boolean {
  const script = startScript(image, stage, argv);
  if (script === undefined) return false;
  const { path, text, isExecuted } = script;
  if (text !== undefined) return isExecuted && /^#!\S+\r\n/.test(text);
  // With such a file anywhere in the context, the guess of the context may be wrong.
  const others = [...context.contents.keys(), ...context.unread].filter((each) => each.endsWith('.py'));
  return (
    path.endsWith('.py') &&
    others.length > 0 &&
    !others.some((each) => each.endsWith(path.slice(path.lastIndexOf('/'))))
  );
}

/** Why the placeholder of an image exits, as the real program would before it runs any code. */
export function placeholderFailure(
  image: ImageDefinition,
  stage: Stage,
  { use }: ProjectOrder,
): StartCondition | undefined {
  const { argv } = planStart(image, {});
  const [shell, flag, line = ''] = argv;
  const words =
    shell === '/bin/sh' && flag === '-c' && /^[\w ./=-]+$/.test(line) ? line.replace(/^exec /, '').split(' ') : argv;
  const script = use.hasOwnCommand ? undefined : startScript(image, stage, words);
  if (script === undefined) return undefined;
  const bytes = filesOfStage(stage).readFile(toBytes(script.path));
  return bytes.ok ? startFailureOf(script.path, bytes.value, script.isExecuted) : undefined;
}

/**
 * The start conditions of the base that also hold for a placeholder: the Dockerfile keeps the base's program and its
 * main configuration, and the program must write to /tmp. No step of a build can make a read-only /tmp writable.
 */
export function keptConditions(
  { files }: ImageDefinition,
  { recipe, base }: Stage,
  { use }: ProjectOrder,
): readonly StartCondition[] {
  if (use.hasOwnCommand || recipe.history.some(({ instruction }) => /^(?:CMD|ENTRYPOINT)\b/i.test(instruction)))
    return [];
  const isChanged = (path: string): boolean =>
    files[path] !== base.files[path] || recipe.unknowns.places.includes(path);
  return (base.conditions ?? [])
    .filter(({ when }) => when.cannotWrite?.startsWith('/tmp/') === true && !when.notMounted.some(isChanged))
    .map((condition) => ({ ...condition, when: { ...condition.when, entrypoint: 'used' } }));
}

/** Undefined if a step of the build may have written or changed the file. */
function startScript(
  { files }: ImageDefinition,
  stage: Stage,
  argv: readonly string[],
): { readonly path: string; readonly text: string | undefined; readonly isExecuted: boolean } | undefined {
  const name = scriptOf(argv) ?? argv[0] ?? '';
  const path = cleanPath(name.startsWith('/') ? name : `${folderOfStage(stage)}/${name}`);
  return mayBeCreated(stage.recipe.unknowns, path)
    ? undefined
    : { path, text: files[path], isExecuted: name === argv[0] };
}
