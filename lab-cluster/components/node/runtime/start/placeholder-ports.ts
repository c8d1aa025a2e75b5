// Decides where a placeholder listens, and on what evidence. Probes and Services are under test, so they are no
// evidence.
import type { PortSource } from '../../../../unix/unsimulated.ts';
import { agreesWithPorts } from '../../images/built/project-ports.ts';
import { isConfigured } from '../../images/configured-by.ts';
import { evidentPorts } from '../../images/evident-ports.ts';
import type { ImageDefinition, ProjectImage } from '../../images/image-definition.ts';
import { USUAL_PORTS } from '../../images/unlisted-image.ts';
import type { ContainerConfig } from '../cri.ts';
import type { Program } from '../program.ts';

interface ChosenPorts {
  readonly ports: readonly number[];
  readonly source: PortSource;
}

type PlaceholderPorts = Pick<Program, 'ports' | 'loopbackPorts' | 'portSource' | 'followsServices'>;

const PORT_VARIABLE = /^(?:(?:SERVER|HTTP|APP|LISTEN)_)?PORT$/;
/** Kubernetes adds these variables for each Service. */
const OF_SERVICES = /_SERVICE_PORT|_PORT_\d/;
/** Any other variable may hold such a number by chance, for example as a timeout. */
const OF_ADDRESS = /PORT|ADDR|LISTEN|BIND|HOST|URL|ENDPOINT|OPT|ARGS|FLAGS/i;
const OWN_HOST = /^(?:0\.0\.0\.0|::|localhost|127\.0\.0\.1|)$/;
/** A port without the name of another host: `9440`, `--health=:9440` or `0.0.0.0:9440`. */
const OWN_PORT = /(?<=^|[\s=])(?:(?:https?:\/\/)?(?:0\.0\.0\.0|\[::\]|[*+])?:)?(\d{2,5})(?=$|[\s;,"'])/g;
const CONFIG_OPTION = /^--?conf(?:ig(?:-?file|-path)?)?(?:=|$)/i;
const MAX_PORT = 65_535;

/** `options` are the arguments that the pod passes to the program. */
export function placeholderPorts(
  image: ImageDefinition,
  config: ContainerConfig,
  options: readonly string[],
): PlaceholderPorts {
  const { command, args, env, hasOwnNetwork = false } = config;
  const line = [...command, ...args].join(' ');
  // A proxy in the same pod may open the number of a loopback port at the pod's address.
  const ownsPorts = hasOwnNetwork || (image.keepsRunning !== undefined && !/127\.0\.0\.1|localhost/.test(line));
  const chosen = choosePorts(image, config);
  const lacksProgram = command.length === 0;
  const evident = evidentPorts({ line, lacksProgram, options, env, assumed: chosen.ports, ownsPorts });
  const ports = [...new Set([...evident.ports, ...confirmedProbePorts(image, config)])];
  const hasOnlyNamedPorts = ports.length > 0 && !ports.some((port) => chosen.ports.includes(port));
  return {
    ports,
    portSource: hasOnlyNamedPorts ? 'settings' : chosen.source,
    ...(evident.loopbackPorts.length > 0 && { loopbackPorts: evident.loopbackPorts }),
    ...(chosen.source === 'guess' && !evident.namesAddress && { followsServices: true }),
  };
}

/** The probed ports that the image file, or the container's command line or variables, name too. */
export function confirmedProbePorts({ healthPorts = [] }: ImageDefinition, config: ContainerConfig): readonly number[] {
  const { probedPorts = [] } = config;
  if (probedPorts.length === 0) return probedPorts;
  const named = [...healthPorts, ...portsInSettings(config)];
  return probedPorts.filter((port) => named.includes(port));
}

/**
 * The probed ports of a controller that nothing confirms, and nothing rules out: its image file doesn't list its health
 * ports, or a setting that kubelab doesn't read may move them. Simplified: they are open, and recorded as a guess.
 * Unless the files mention such a port, a warning turns it into an open question.
 */
export function guessedProbePorts(image: ImageDefinition, config: ContainerConfig): readonly number[] {
  const { probedPorts = [], command, args } = config;
  if (probedPorts.length === 0 || (image.component ?? image.operator) === undefined) return [];
  const confirmed = [...(image.ports ?? []), ...config.ports, ...confirmedProbePorts(image, config)];
  const words = [...command, ...args];
  const hasConfigFile = isConfigured(image, config, []) || words.some((word) => CONFIG_OPTION.test(word));
  const isUnknown = image.healthPorts === undefined || hasConfigFile;
  const usual = usualPortsOf(image, config);
  const mayBeOpen = (port: number): boolean =>
    isUnknown || usual.includes(port) || words.some((word) => word.endsWith(`:${port}`));
  return [...new Set(probedPorts)].filter((port) => !confirmed.includes(port) && mayBeOpen(port));
}

/** The probed ports of a controller that are open only because its container declares them. */
export function declaredProbePorts(image: ImageDefinition, config: ContainerConfig): readonly number[] {
  if ((image.component ?? image.operator) === undefined) return [];
  const confirmed = [...(image.ports ?? []), ...confirmedProbePorts(image, config)];
  return [...new Set(config.probedPorts)].filter((port) => config.ports.includes(port) && !confirmed.includes(port));
}

/** A known image gets the usual web ports if neither its file nor its container names a port. */
export function usualPortsOf({ ports }: ImageDefinition, config: ContainerConfig): readonly number[] {
  const declared = config.exposedPorts ?? config.ports;
  return ports === undefined && declared.length === 0 && config.hasOwnNetwork === true ? USUAL_PORTS : [];
}

function choosePorts({ ports: described, project }: ImageDefinition, config: ContainerConfig): ChosenPorts {
  const { ports: declared, exposedPorts: exposed = [] } = config;
  if (described !== undefined) return { ports: [...described, ...declared], source: 'image-file' };
  if (declared.length > 0) {
    if (project !== undefined && isOverruledBy(project, config)) return { ports: exposed, source: 'dockerfile' };
    // If the two agree, the manifest has only left out a further port, such as that for metrics.
    const agrees = exposed.some((port) => declared.includes(port));
    return { ports: agrees ? [...declared, ...exposed] : declared, source: 'declared' };
  }
  if (exposed.length > 0) {
    const ofVariables = portsInSettings({
      ...config,
      command: [],
      args: [],
      env: config.env.filter(({ name }) => name.includes('PORT')),
    });
    return { ports: [...exposed, ...ofVariables], source: 'dockerfile' };
  }
  if (config.hasOwnNetwork !== true) return { ports: [], source: 'none' };
  const told = config.env.findLast(({ name, value }) => PORT_VARIABLE.test(name) && /^\d+$/.test(value));
  if (told !== undefined) return { ports: [Number(told.value)], source: 'settings' };
  return { ports: [...(project?.otherPorts ?? []), ...USUAL_PORTS], source: 'guess' };
}

/** Whether the source code confirms the ports of EXPOSE, and nothing speaks for those that the container declares. */
function isOverruledBy(project: ProjectImage, config: ContainerConfig): boolean {
  if (!project.hasFixedPorts || config.exposedPorts === undefined || config.hasOwnNetwork !== true) return false;
  const named = portsInSettings(config);
  return !agreesWithPorts(project, config.ports, (port) => named.includes(port));
}

function portsInSettings({ command, args, env }: ContainerConfig): readonly number[] {
  const isOwnAddress = (name: string): boolean =>
    OF_ADDRESS.test(name) && !OF_SERVICES.test(name) && !hasOtherHost(name, env);
  const values = env.filter(({ name }) => isOwnAddress(name)).map(({ value }) => value);
  const numbers = [...command, ...args, ...values].flatMap((text) =>
    [...text.matchAll(OWN_PORT)].map(([, digits]) => Number(digits)),
  );
  return numbers.filter((port) => port <= MAX_PORT);
}

/** Whether a variable such as DB_PORT comes with a DB_HOST that names another server. */
function hasOtherHost(name: string, env: ContainerConfig['env']): boolean {
  if (!name.endsWith('_PORT')) return false;
  const hostName = name.replace(/PORT$/, 'HOST');
  return env.some((each) => each.name === hostName && !OWN_HOST.test(each.value));
}
