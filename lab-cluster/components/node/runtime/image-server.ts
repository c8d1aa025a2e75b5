// Runs the server of an image in a container: the simulated program that the image file names, or one that shows a
// page.
import { answerReview, type ReviewCheck } from '../../operators/answer-review.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { loadPrograms } from '../../../unix/load-programs.ts';
import type { Bytes, Process } from '../../../unix/program.ts';
import type { ImageDefinition } from '../images/image-definition.ts';
import { fillText } from './container-output.ts';
import { SCRIPT_TOOLS } from './image-files.ts';
import type { Program } from './program.ts';
import { openDataFolder } from './start/data-folder.ts';

/** Replaces the process by the server, with the arguments that the pod passes. */
export function* runImageServer(
  process: Process,
  image: ImageDefinition,
  program: Program,
  check?: ReviewCheck,
): Task<number> {
  const { server: [name = '', ...options] = [], executables } = image;
  const { servers, tools } = loadPrograms();
  const server = [...servers, ...tools].find(({ names }) => names.includes(name));
  if (server === undefined) return yield* serveDescribed(process, program, image, check);
  readSecretFiles(process);
  const dataOptions = openDataFolder(process, image);
  const isOwn = (word: Bytes): boolean =>
    server.names.includes(word.replace(/^.*\//, '')) || executables.includes(word);
  let own = process.argv.findIndex(isOwn);
  // A start script gets the name of the program as its first argument: `args: [redis-server, /conf/redis.conf]`.
  if (executables.some((each) => each.includes('entrypoint')) && isOwn(process.argv[own + 1] ?? '')) own++;
  const isSentinel = process.argv[Math.max(0, own)]?.endsWith('redis-sentinel') === true;
  const given = [...process.argv.slice(Math.max(0, own) + 1), ...(isSentinel ? ['--sentinel'] : [])];
  yield* process.exec([name, ...options.map(toBytes), ...given, ...dataOptions]);
  return yield* serveDescribed(process, program);
}

/** The entry points of databases read `MYSQL_PASSWORD` from the file that `MYSQL_PASSWORD_FILE` names. */
function readSecretFiles({ environment, files }: Process): void {
  for (const [name, path] of environment) {
    const variable = /^(\w+_(?:PASSWORD|USER|USERNAME|DATABASE|DB))_FILE$/.exec(name)?.[1];
    if (variable === undefined || environment.has(variable)) continue;
    const content = files.readFile(path);
    if (content.ok) environment.set(variable, content.value.replace(/\n+$/, ''));
  }
}

/** Opens the ports of a described program after the time that it needs to start. */
export function* serveLater(process: Process, image: ImageDefinition, program: Program): Task<number> {
  const [first] = program.stages;
  if (first?.doing === 'starting') yield* process.sleep(first.ms ?? 0);
  return yield* serveDescribed(process, program, image);
}

function serveDescribed(
  process: Process,
  { ports, loopbackPorts = [], plainPorts = [], tlsPorts = [], page, onTerm }: Program,
  {
    routes,
    requestMs,
    requestLog,
    webhookRules,
    scriptTools,
  }: Pick<ImageDefinition, 'routes' | 'requestMs' | 'requestLog' | 'webhookRules' | 'scriptTools'> = {
    routes: [],
    requestMs: 0,
  },
  check?: ReviewCheck,
): Task<number> {
  const exitCode = onTerm?.exitCode ?? 0;
  const { clock, hostname } = process.system;
  const logLine = (): Bytes =>
    toBytes(fillText(requestLog ?? '', { name: hostname, calendar: clock.calendar }, clock.nowUs));
  return loadPrograms().describedServer({
    ports,
    loopbackPorts,
    tlsPorts,
    plainPorts,
    acceptsTls: true,
    review: (path, body) => answerReview(toText(path), toText(body), webhookRules, check),
    exitCode,
    requestMs,
    ...(requestLog === undefined ? {} : { logLine }),
    routes: routes.map(({ script, text, ...route }) => ({
      ...route,
      ...(script !== undefined && { script: toBytes(script) }),
      ...(text !== undefined && { text: toBytes(text) }),
    })),
    ...(scriptTools && { toolFolder: SCRIPT_TOOLS }),
    ...(page === undefined ? {} : { page: toBytes(page) }),
  })(process);
}
