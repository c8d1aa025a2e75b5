// A probe that asks a port or an address on which the container does not answer, or speaks the wrong protocol.
import type { Container, ContainerPort } from '../../../../api/core/pod/spec/container.ts';
import { nearestName } from '../../../../api/shared/names/nearest-name.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { healthPathsAt, isNearKnownPage, type ProbedPage } from '../../../../components/node/images/health-paths.ts';
import { settingsOf } from '../../container-settings.ts';
import { defineWording } from '../../finding.ts';
import { portsOf } from '../../links/service-port-fault.ts';
import { answerAt, HEALTH_PORTS, listeningOf } from '../../listening.ts';
import type { Finding, Outcome } from '../../model-types.ts';
import { rows } from '../../note-rows.ts';
import { failingProbe, NEVER_READY } from '../../pod-failures.ts';
import { defineRule } from '../../rule.ts';
import { servedWorkloads } from '../../selection.ts';
import { type Program, programName } from '../../server-commands.ts';
import type { Surroundings } from '../../surroundings.ts';
import type { PlacedContainer, Workload } from '../../workload.ts';
import { servicesOf } from '../network/policy-reach.ts';
import { PROBES } from '../reading/command-lines.ts';
import { fixedPortsOf, imageOf } from '../reading/image-facts.ts';
import { forContainers, type Hazard } from '../reading/pod-rule.ts';

/** Servers that close the connection at a request in HTTP. */
const NOT_HTTP = new Set([3306, 5432, 5672, 6379, 9042, 11211]);

/** Such as `--healthz-port=7080` or `--health-probe-bind-address=:9440`. */
const HEALTH_OPTION = /(?<=^| )(--?[\w-]*(?:health|probe)[\w-]*)[= ](?:[\d.]*:)?(\d+)(?= |$)/;

const causes = defineWording({
  hostIsNode: ({ action, path }: { action: Action; path: Path }) => ({
    because: `the kubelet sends the probe, so ${action.host} is the node instead of the pod`,
    repair: { ...safe('Remove host'), edits: [{ op: 'remove', path: [...path, 'host'] }] },
  }),
  otherPort: ({ port, outcome, value, path }: { port: number; outcome: Outcome; value: number; path: Path }) => {
    const edits = [{ op: 'set', path: [...path, 'port'], value } as const];
    return {
      note: rows(['Probe port', port], [outcome === 'fails' ? 'Listens on' : 'containerPort', [value]]),
      repair: { ...safe(`Set the port to ${value}`), edits },
    };
  },
  unknownPortName: (evidence: {
    container: Container;
    port: string;
    names: readonly string[];
    ports: readonly ContainerPort[];
    value: string | number | undefined;
    path: Path;
  }) => {
    const { container, port, names, ports, value, path } = evidence;
    return {
      because: `container ${container.name} has no port named ${port}${names.length === 0 ? '' : `; it has ${listed(names)}`}`,
      note: rows(['Probe port', port], ['Pods have', ports.map(({ name, containerPort }) => name ?? containerPort)]),
      repair:
        value === undefined
          ? safe('Use the port number')
          : { ...safe(`Set the port to ${value}`), edits: [{ op: 'set', path, value }] },
    };
  },
  hasLivenessProbeNeverRuns: () => ({ state: 'has a liveness probe that never runs' }),
  portOfProgram: ({ port, program, value }: { port: number; program: Program; value: number }) => ({
    because: `the probe checks port ${port}, but ${programName(program)} listens on port ${value}`,
  }),
  portOfDockerfile: ({ port, dockerfile, value }: { port: number; dockerfile: string; value: number }) => ({
    because: `the probe checks port ${port}, but ${dockerfile} names port ${value}`,
  }),
  portOfImage: ({ port, container, fixed }: { port: number; container: Container; fixed: number }) => ({
    because: `the probe checks port ${port}, but the image ${container.image} listens on port ${fixed}`,
  }),
  declaredPort: ({ port, value }: { port: number; value: number }) => ({
    because: `the probe checks port ${port}, but the container declares only port ${value}`,
  }),
  movedPort: ({ port, option, value }: { port: number; option: string; value: number }) => ({
    because: `the probe checks port ${port}, but the option ${option} moves the health check to port ${value}`,
  }),
  unknownControllerPort: ({ port, container }: { port: number; container: Container }) => ({
    because: `the probe checks port ${port}, but nothing in the files says that ${container.image} listens there`,
    repair: safe(`Correct the port. If the program does listen on ${port}, declare that port in the container`),
  }),
  unknownPath: (evidence: { port: number; asked: string; known: readonly string[]; container: Container }) => {
    const { port, asked, known, container } = evidence;
    return {
      because: `the probe asks for ${asked}, but on port ${port} of ${container.image} kubelab knows only ${listed(known)}`,
      repair: safe('Correct the path or the port of the probe'),
    };
  },
  notHttp: ({ name, port, path }: { name: string; port: number; path: Path }) => {
    const edits = [
      { op: 'remove', path } as const,
      { op: 'set', path: [...path.slice(0, -1), 'tcpSocket'], value: { port } } as const,
    ];
    return {
      because: `the image ${name} does not speak HTTP on port ${port}`,
      repair: { ...safe('Use a tcpSocket probe'), edits },
    };
  },
  grpcPort: ({ port }: { port: number }) => ({
    because: `port ${port} has the name grpc, and httpGet speaks HTTP/1.1`,
    repair: safe('Use a grpc probe'),
  }),
  wrongScheme: (evidence: {
    scheme: string;
    port: number;
    isFixed: boolean;
    name: string;
    value: string;
    path: Path;
  }) => {
    const { scheme, port, isFixed, name, value, path } = evidence;
    return {
      because: `the probe speaks ${scheme}, but port ${port} ${isFixed ? `of the image ${name} expects` : 'looks like a port for'} ${value}`,
      repair: { ...safe(`Set scheme to ${value}`), edits: [{ op: 'set', path: [...path, 'scheme'], value }] },
    };
  },
});

export const probeTarget = defineRule<Finding>(
  forContainers(function* (placed, workload, around) {
    const { container } = placed;
    for (const probe of PROBES) {
      const field = (['httpGet', 'tcpSocket', 'grpc'] as const).find((one) => container[probe]?.[one] !== undefined);
      const action: Action | undefined = field && container[probe]?.[field];
      if (field === undefined || action === undefined) continue;
      const effect = failingProbe(probe);
      const path = [...placed.path, probe, field];
      if (/^(?:localhost|127\.0\.0\.1)$/.test(action.host ?? '') && workload.spec.hostNetwork !== true) {
        yield {
          name: 'probe-misses-container',
          outcome: 'fails',
          ...effect,
          path: [...path, 'host'],
          ...causes.hostIsNode({ action, path }),
        };
      }
      if (action.host) continue;
      const port =
        typeof action.port === 'number'
          ? action.port
          : container.ports?.find(({ name }) => name === action.port)?.containerPort;
      if (port === undefined) {
        yield unknownName(String(action.port), container, [...path, 'port'], probe);
        continue;
      }
      const isMentioned = (): boolean => {
        const { variables, words, files } = settingsOf(workload, placed, around);
        const number = new RegExp(`(?<!\\d)${port}(?!\\d)`);
        return [...variables.values(), ...words, ...files.values()].some(({ text }) => number.test(text));
      };
      const other =
        portOfDockerfile(port, placed, workload, around) ??
        movedPort(port, placed, workload, around) ??
        otherPort(port, container, workload, around);
      if (other !== undefined && !isMentioned()) {
        const { outcome, because, value } = other;
        yield {
          name: 'probe-misses-container',
          outcome,
          ...effect,
          path: [...path, 'port'],
          because,
          ...causes.otherPort({ port, outcome, value, path }),
        };
      } else if (isUnknownControllerPort(port, container, workload, around) && !isMentioned()) {
        yield {
          name: 'probe-misses-container',
          outcome: 'may-fail',
          ...effect,
          path: [...path, 'port'],
          ...causes.unknownControllerPort({ port, container }),
        };
      } else if (field === 'httpGet') {
        const wrong = wrongProtocol(port, action, container, path, around);
        if (wrong !== undefined) yield { name: 'probe-wrong-protocol', ...effect, path, ...wrong };
        const page = unknownPath({ port, path: action.path ?? '/' }, container, around);
        if (page !== undefined && !isMentioned())
          yield { name: 'probe-misses-container', outcome: 'may-fail', ...effect, path: [...path, 'path'], ...page };
      }
    }
  }),
);

interface Action {
  readonly port: number | string;
  readonly host?: string;
  readonly path?: string;
  readonly scheme?: string;
}

function unknownName(port: string, container: Container, path: Path, probe: (typeof PROBES)[number]): Hazard {
  const ports = container.ports ?? [];
  const names = ports.flatMap(({ name }) => name ?? []);
  const value = nearestName(port, names) ?? (ports.length === 1 ? (names[0] ?? ports[0]?.containerPort) : undefined);
  return {
    name: 'probe-misses-container',
    // The kubelet discards the result of a probe that it cannot send, so the container is not restarted.
    outcome: probe === 'livenessProbe' ? 'may-fail' : 'fails',
    ...(probe === 'livenessProbe' ? causes.hasLivenessProbeNeverRuns() : NEVER_READY),
    path,
    ...causes.unknownPortName({ container, port, names, ports, value, path }),
  };
}

function portOfDockerfile(
  port: number,
  placed: PlacedContainer,
  workload: Workload,
  around: Surroundings,
): ReturnType<typeof otherPort> {
  if (imageOf(placed.container, around).traits?.project === undefined) return undefined;
  const {
    dockerfile,
    program,
    ports: [value],
  } = listeningOf(workload, placed, around);
  if (dockerfile === undefined || value === undefined) return undefined;
  const { is } = answerAt(workload, port, around);
  if (is === 'closed') return { outcome: 'fails', ...causes.portOfProgram({ port, program, value }), value };
  if (is !== 'undeclared' || HEALTH_PORTS.has(port)) return undefined;
  return { outcome: 'may-fail', ...causes.portOfDockerfile({ port, dockerfile, value }), value };
}

/** A controller's default port is no evidence if an option moves its health checks to a declared port. */
function movedPort(
  port: number,
  placed: PlacedContainer,
  workload: Workload,
  around: Surroundings,
): ReturnType<typeof otherPort> {
  const declared = placed.container.ports?.map(({ containerPort }) => containerPort) ?? [];
  if (!isController(placed.container, around) || declared.includes(port)) return undefined;
  const line = settingsOf(workload, placed, around).words.map(({ text }) => text);
  const [, option, number] = HEALTH_OPTION.exec(line.join(' ')) ?? [];
  const value = Number(number);
  if (option === undefined || !declared.includes(value)) return undefined;
  return { outcome: 'may-fail', ...causes.movedPort({ port, option, value }), value };
}

/** The simulated controller answers on every path, so only its image file can show that a page is missing. */
function unknownPath(
  { port, path: asked }: ProbedPage,
  container: Container,
  around: Surroundings,
): ReturnType<typeof causes.unknownPath> | undefined {
  const { definition } = imageOf(container, around);
  const known = definition && healthPathsAt(definition, port);
  if (known === undefined || isNearKnownPage(known, asked)) return undefined;
  return causes.unknownPath({ port, asked, known, container });
}

function isController(container: Container, around: Surroundings): boolean {
  const { definition } = imageOf(container, around);
  return (definition?.component ?? definition?.operator) !== undefined;
}

/** Whether a container of the pod declares the port, or its image is known to open it. */
function isServedInPod(port: number, { containers }: Workload, around: Surroundings): boolean {
  return containers.some(({ container, role }) => {
    if (role === 'init') return false;
    const { definition, traits } = imageOf(container, around);
    const declared = container.ports?.map(({ containerPort }) => containerPort);
    return [declared, traits?.project?.ports, definition?.ports, definition?.healthPorts].some((ports) =>
      ports?.includes(port),
    );
  });
}

/** kubelab doesn't read all the settings of a controller, so a run can neither confirm nor rule out such a port. */
function isUnknownControllerPort(
  port: number,
  container: Container,
  workload: Workload,
  around: Surroundings,
): boolean {
  return isController(container, around) && !isServedInPod(port, workload, around);
}

/** The port that the probe should probably ask, unless something shows that `port` is open. */
function otherPort(
  port: number,
  container: Container,
  workload: Workload,
  around: Surroundings,
): (Pick<Hazard, 'outcome' | 'because'> & { readonly value: number }) | undefined {
  const { containers, object } = workload;
  const others = containers
    .filter((one) => one.container !== container && one.role !== 'init')
    .map((one) => one.container);
  if (isServedInPod(port, workload, around)) return undefined;
  const [fixed] = fixedPortsOf(container, around) ?? [];
  if (fixed !== undefined && others.length === 0)
    return { outcome: 'fails', ...causes.portOfImage({ port, container, fixed }), value: fixed };
  const [only, second] = container.ports ?? [];
  if (
    only === undefined ||
    second !== undefined ||
    HEALTH_PORTS.has(port) ||
    /metrics|prom|webhook/.test(only.name ?? '')
  )
    return undefined;
  // A declaration has no effect. Without a Service, it says less than two probes that agree.
  const asking = PROBES.filter(
    (probe) => (container[probe]?.httpGet ?? container[probe]?.tcpSocket ?? container[probe]?.grpc)?.port === port,
  );
  if (asking.length > 1 && around.scope === 'files' && !around.index(servedWorkloads).has(object)) return undefined;
  const value = only.containerPort;
  // Charts often declare the port of their Service, although that Service sends to another one.
  const forwards = portsOf(servicesOf(workload, around));
  if (forwards.some((each) => each.port === value && each.targetPort === port)) return undefined;
  return { outcome: 'may-fail', ...causes.declaredPort({ port, value }), value };
}

function wrongProtocol(
  port: number,
  { scheme = 'HTTP' }: Action,
  container: Container,
  path: Path,
  around: Surroundings,
): Pick<Hazard, 'outcome' | 'because' | 'repair'> | undefined {
  const { definition, name } = imageOf(container, around);
  const portName = container.ports?.find(({ containerPort }) => containerPort === port)?.name ?? '';
  if (NOT_HTTP.has(port) && definition?.protocol === 'tcp') {
    return { outcome: 'fails', ...causes.notHttp({ name, port, path }) };
  }
  if (portName === 'grpc') return { outcome: 'may-fail', ...causes.grpcPort({ port }) };
  const isFixed = fixedPortsOf(container, around)?.includes(port) === true;
  const looksSecure = portName === 'https' || (port === 443 && portName !== 'http');
  const value = isFixed
    ? definition?.tlsPorts.includes(port)
      ? 'HTTPS'
      : 'HTTP'
    : looksSecure
      ? 'HTTPS'
      : port === 80
        ? 'HTTP'
        : scheme;
  if (value === scheme) return undefined;
  return {
    outcome: isFixed ? 'fails' : 'may-fail',
    ...causes.wrongScheme({ scheme, port, isFixed, name, value, path }),
  };
}
