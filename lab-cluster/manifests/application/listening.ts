// Says on which ports and at which address a container listens, and how sure that is.
import type { Container } from '../../api/core/pod/spec/container.ts';
import { agreesWithPorts } from '../../components/node/images/built/project-ports.ts';
import { isConfigured, isWithin } from '../../components/node/images/configured-by.ts';
import type { ImageDefinition } from '../../components/node/images/image-definition.ts';
import { movedPorts } from '../../components/node/images/moved-ports.ts';
import { type ContainerSettings, type Setting, settingsOf } from './container-settings.ts';
import { settingsWithDockerfile } from './dockerfile-settings.ts';
import { imageOf } from './hazards/reading/image-facts.ts';
import { type NginxSettings, nginxSettingsOf } from './nginx-settings.ts';
import { type Loopback, loopbacksOf, portsOfCommand, type Program } from './server-commands.ts';
import type { Surroundings } from './surroundings.ts';
import { toldPortOf, writtenLoopbacksOf } from './told-address.ts';
import type { PlacedContainer, Workload } from './workload.ts';

export interface Listening {
  readonly program: Program;
  /** For an unknown program, the ports that the container declares or probes. */
  readonly ports: readonly number[];
  /**
   * The program listens on `ports` and on no other, unless its settings have the other number. `answerAt` considers
   * that.
   */
  readonly isSure: boolean;
  /** `ports` has the port that a variable or an option of an unknown program names, instead of the declared one. */
  readonly isTold?: boolean;
  readonly loopbacks: readonly Loopback[];
  /** `ports` come from this Dockerfile, whatever the container declares. */
  readonly dockerfile?: string;
  /** The source code or the base of the image speaks for these, too. */
  readonly otherPorts?: readonly number[];
}

/**
 * `open`: a known program listens there. `declared`: an unknown program declares or probes the port, or its settings
 * have the number. `closed`: all programs are known, and none listens there. `undeclared`: nothing speaks for the port,
 * but a program is unknown.
 */
export type PortAnswer =
  | { readonly is: 'open' | 'declared' | 'closed' | 'undeclared' }
  | { readonly is: 'loopback'; readonly loopback: Loopback; readonly placed: PlacedContainer };

/** Frameworks serve health checks on these ports without a setting, and manifests seldom declare them. */
export const HEALTH_PORTS = new Set([8081, 9440, 10254, 15020, 15021, 15000, 9901, 13133, 9990, 8558]);

const NGINX = /(?:^|\/)nginx(?:-unprivileged)?$/;
const WEB_SERVER_FOLDERS = /^\/(?:etc|opt|usr\/local\/etc|conf|config)(?:\/|$)/;

export function listeningOf(workload: Workload, placed: PlacedContainer, around: Surroundings): Listening {
  const known = around.index(knownListening);
  const listening =
    known.get(placed) ??
    projectListening(workload, placed, around) ??
    readListening(placed.container, settingsOf(workload, placed, around), around);
  known.set(placed, listening);
  return listening;
}

/** What a client from outside the pod finds at a port. The containers of a pod share their ports. */
export function answerAt(workload: Workload, port: number, around: Surroundings): PortAnswer {
  const answers = runningContainers(workload).map((placed): PortAnswer => {
    const { ports, isSure, loopbacks, otherPorts = [] } = listeningOf(workload, placed, around);
    const isOnly = ports.length === 1 && ports[0] === port;
    const loopback = loopbacks.find((each) => each.port === port || (each.port === undefined && isOnly));
    if (loopback !== undefined) return { is: 'loopback', loopback, placed };
    if (ports.includes(port)) return { is: isSure ? 'open' : 'declared' };
    if (otherPorts.includes(port) || mentions(settingsOf(workload, placed, around), port, { isSure }))
      return { is: 'declared' };
    return { is: isSure ? 'closed' : 'undeclared' };
  });
  const first = (is: PortAnswer['is']): PortAnswer | undefined => answers.find((answer) => answer.is === is);
  // Other programs of the node listen in its network, too.
  const otherwise = workload.spec.hostNetwork === true ? 'undeclared' : 'closed';
  return first('open') ?? first('declared') ?? first('loopback') ?? first('undeclared') ?? { is: otherwise };
}

export function runningContainers({ containers }: Workload): readonly PlacedContainer[] {
  return containers.filter(({ role }) => role !== 'init');
}

/** The configuration of a container that runs the official nginx with its own start. Undefined for other containers. */
export function nginxOf(
  container: Container,
  settings: ContainerSettings,
  around: Surroundings,
): NginxSettings | undefined {
  const image = knownProgramOf(container, around);
  const options = image && optionsOf(image, container, settings.words);
  if (image === undefined || options === undefined || options.some((option) => /^-[cp]/.test(option))) return undefined;
  if (!NGINX.test(image.repository) || image.repository.includes('bitnami')) return undefined;
  const mountPaths = (container.volumeMounts ?? []).map(({ mountPath }) => mountPath);
  return nginxSettingsOf(settings, mountPaths);
}

function knownListening(): Map<PlacedContainer, Listening> {
  return new Map();
}

/** An image of the project can also run the server of its base. */
function knownProgramOf(container: Container, around: Surroundings): ImageDefinition | undefined {
  const { definition, traits } = imageOf(container, around);
  return traits?.project?.runs === 'server' ? traits : definition;
}

/** Undefined unless the container runs the usual program of an image that the project builds. */
function projectListening(workload: Workload, placed: PlacedContainer, around: Surroundings): Listening | undefined {
  const { container } = placed;
  const project = imageOf(container, around).traits?.project;
  if (project === undefined) return undefined;
  const { dockerfile, runs, ports, otherPorts, defaultPort } = project;
  const [own, all] = [settingsOf(workload, placed, around), settingsWithDockerfile(workload, placed, around)];
  if (runs === 'server') {
    const server = readListening(container, all, around);
    return server.isSure ? { ...server, program: { ...server.program, dockerfile }, dockerfile } : server;
  }
  if (own.words.length > 0) return undefined;
  const plain = {
    ...readListening(container, own, around),
    loopbacks: [...loopbacksOf(all), ...scriptLoopbacks(project.script, all), ...writtenLoopbacksOf(own)],
  };
  const isHidden =
    !own.hasAllVariables || own.unknownMounts.some((path) => /conf|\.env|secret|settings|^\/etc/.test(path));
  if (isHidden || toldPortOf(own) !== undefined) return plain;
  if (ports.length === 0) {
    const isExplained = plain.ports.some((port) => otherPorts.includes(port) || mentions(own, port, plain));
    if (defaultPort === undefined || isExplained) return { ...plain, otherPorts };
    return { ...plain, ports: [defaultPort], otherPorts, dockerfile: `the code that ${dockerfile} copies` };
  }
  const agrees = agreesWithPorts(project, plain.ports, (port) => mentions(own, port, plain));
  return agrees ? { ...plain, otherPorts: ports } : { ...plain, ports, otherPorts, dockerfile };
}

/** They are not sure, because a plug-in or an imported file may choose another address. */
function scriptLoopbacks(script: string | undefined, settings: ContainerSettings): readonly Loopback[] {
  const [runner] = settings.words;
  if (script === undefined || runner === undefined) return [];
  const dockerfile = `the script of package.json that ${runner.dockerfile} starts`;
  const words = ['sh', '-c', script].map((text) => ({ ...runner, text, dockerfile }));
  return loopbacksOf({ ...settings, words }).map((loopback) => ({ ...loopback, isSure: false }));
}

function readListening(container: Container, settings: ContainerSettings, around: Surroundings): Listening {
  const image = knownProgramOf(container, around);
  const loopbacks = [...loopbacksOf(settings), ...writtenLoopbacksOf(settings), ...ownLoopbacks(container, settings)];
  const told = toldPortOf(settings);
  const declared = declaredPorts(container);
  // A variable may exist only as a part of another one. The program then need not read it.
  const isPart = declared.length === 0 && container.env?.some(({ value }) => value?.includes('$(PORT)')) === true;
  // Several programs may share a ConfigMap, so its variable says less than a probe that agrees with the declaration.
  const isProbed = declaredPorts({ ...container, ports: [] }).length > 0;
  const isOwn = container.env?.some(({ value }) => value === String(told)) === true;
  const isMoved =
    told !== undefined && !isPart && declared.length <= 1 && !declared.includes(told) && (isOwn || !isProbed);
  const unknown = {
    program: { container: container.name },
    ports: isMoved ? [told] : declared,
    isSure: false,
    loopbacks,
    ...(isMoved && { isTold: true }),
  };
  const options = image && optionsOf(image, container, settings.words);
  if (image === undefined || options === undefined) {
    // An unknown entry point may do anything with `args`.
    const isCommand = container.command !== undefined || image !== undefined;
    const ofCommand = isCommand && settings.words.length > 0 ? portsOfCommand(settings.words) : undefined;
    return ofCommand === undefined || container.lifecycle?.postStart
      ? unknown
      : { ...ofCommand, isSure: true, loopbacks };
  }
  if (image.ports === undefined) return unknown;
  const program = { name: image.repository.slice(image.repository.lastIndexOf('/') + 1) };
  const nginx = nginxOf(container, settings, around);
  if (nginx !== undefined) return nginxListening(nginx, image.ports, declared);
  const chosen = movedPorts(image, (name) => settings.variables.get(name)?.text);
  if (chosen !== undefined) return { program, ports: chosen, isSure: options.length === 0, loopbacks };
  const moved = movedPort(image, settings, options);
  if (moved !== undefined) return { program, ports: [moved], isSure: true, loopbacks };
  if (hasOwnPorts(image, container, settings, options)) return { program, ports: image.ports, isSure: true, loopbacks };
  return { program, ports: [...new Set([...image.ports, ...declared])], isSure: false, loopbacks };
}

/** The arguments of the image's own program. Undefined if the container runs something else. */
function optionsOf(
  image: ImageDefinition,
  { command }: Container,
  words: readonly Setting[],
): readonly string[] | undefined {
  const [first, ...rest] = words.map(({ text }) => text);
  if (first === undefined) return [];
  if (image.executables.includes(first) || image.executables.includes(first.slice(first.lastIndexOf('/') + 1)))
    return rest;
  return command === undefined && image.args === 'options' && first.startsWith('-') ? [first, ...rest] : undefined;
}

/** The port of a server with one port, if its own variable or an option names another. */
function movedPort(
  { ports, configuredBy, server }: ImageDefinition,
  settings: ContainerSettings,
  options: readonly string[],
): number | undefined {
  const variables = new Map([...settings.variables].filter(([name]) => configuredBy.includes(name)));
  const words = server !== undefined && options.length > 0 ? settings.words : [];
  // A running pod also has the files of its ServiceAccount, which configure no server.
  const hasOwnFiles = [...settings.files.keys()].some((path) => !isWithin(path, '/var/run/secrets/kubernetes.io'));
  return ports?.length === 1 && !hasOwnFiles ? toldPortOf({ ...settings, variables, words }) : undefined;
}

/** The start script of the image of MongoDB adds --bind_ip_all, and `command` replaces that script. */
function ownLoopbacks({ command, image = '' }: Container, { words }: ContainerSettings): readonly Loopback[] {
  const [first] = words;
  const isOld = /:[23](?:\.[0-4])(?!\d)/.test(image);
  if (
    command === undefined ||
    first?.text !== 'mongod' ||
    isOld ||
    words.some(({ text }) => /^(?:--bind_ip|--config|-f$)/.test(text))
  )
    return [];
  return [{ address: '127.0.0.1', setting: first, isSure: true, lacks: '--bind_ip_all' }];
}

/** Whether only a setting with the number of another port could make the program listen there. */
function hasOwnPorts(
  image: ImageDefinition,
  container: Container,
  settings: ContainerSettings,
  options: readonly string[],
): boolean {
  // The files of these images name only the ports that the simulation needs.
  if (image.component !== undefined || image.operator !== undefined || hasUnknownSettings(image, container, settings))
    return false;
  if (settings.unknownMounts.some((path) => WEB_SERVER_FOLDERS.test(path) && !isWithin(path, '/etc/localtime')))
    return false;
  // This is redis-server --sentinel under another name.
  if (settings.words[0]?.text.endsWith('-sentinel')) return false;
  const mounts = (container.volumeMounts ?? []).map(({ mountPath }) => ({ path: mountPath }));
  const env = [...settings.variables].map(([name, { text }]) => ({ name, value: text }));
  // An option of a database or of a server with one port opens no port without naming it, unless it switches a web
  // interface on.
  const isPlain = image.server !== undefined && (image.protocol === 'tcp' || image.ports?.length === 1);
  const opening = isPlain ? options.filter((option) => /^--(?:http|rest$|sentinel|cluster)/.test(option)) : options;
  return !isConfigured(image, { mounts, env }, opening);
}

/** The variables that only set up new data, such as a first password, open no port whatever their values are. */
function hasUnknownSettings(
  { data }: ImageDefinition,
  { env = [], envFrom = [] }: Container,
  { hasAllVariables, variables }: ContainerSettings,
): boolean {
  if (hasAllVariables) return false;
  return envFrom.length > 0 || env.some(({ name }) => !variables.has(name) && data?.setOnce.includes(name) !== true);
}

function nginxListening(nginx: NginxSettings, ofImage: readonly number[], declared: readonly number[]): Listening {
  const ports = new Set(nginx.hasDefaultServer ? ofImage : []);
  const local: Loopback[] = [];
  let isSure = nginx.isComplete;
  const listens = nginx.directives.filter(({ name }) => name === 'listen');
  for (const { values, file } of listens) {
    const [, address, number] = /^(?:(.*):)?(\d+)$/.exec(values[0] ?? '') ?? [];
    if (number === undefined) isSure &&= values[0]?.startsWith('unix:') === true;
    else if (address === undefined || !/^(?:127\.|localhost$|\[::1\]$)/.test(address)) ports.add(Number(number));
    else local.push({ address, port: Number(number), setting: file, isSure: nginx.isComplete });
  }
  // A server without `listen` uses port 80.
  const servers = nginx.directives.flatMap(({ name, parent }, index) =>
    name === 'server' && parent !== 'upstream' ? [index] : [],
  );
  if (
    servers.some((start, at) => !nginx.directives.slice(start, servers[at + 1]).some(({ name }) => name === 'listen'))
  )
    ports.add(80);
  const loopbacks = local.filter(({ port = 0 }) => !ports.has(port));
  return {
    program: { name: 'nginx' },
    ports: [...(isSure ? ports : new Set([...ports, ...ofImage, ...declared]))],
    isSure,
    loopbacks,
  };
}

function declaredPorts({ ports = [], livenessProbe, readinessProbe, startupProbe }: Container): readonly number[] {
  const probed = [livenessProbe, readinessProbe, startupProbe].map(
    (probe) => (probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc)?.port,
  );
  return [
    ...new Set([
      ...ports.map(({ containerPort }) => containerPort),
      ...probed.filter((port) => typeof port === 'number'),
    ]),
  ];
}

/** The files of nginx were read for their ports, so a number elsewhere in them is that of another server. */
function mentions(
  { variables, words, files }: ContainerSettings,
  port: number,
  { isSure }: { readonly isSure: boolean },
): boolean {
  const number = new RegExp(`(?<![\\d.])${port}(?![\\d.])`);
  const otherFiles = [...files].flatMap(([path, file]) =>
    isSure && /^\/(?:etc|usr\/share)\/nginx\//.test(path) ? [] : [file],
  );
  return [...variables.values(), ...words, ...otherFiles].some(({ text }) => number.test(text));
}
