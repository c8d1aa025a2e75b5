// An image without an image file runs a placeholder. This rule says what the placeholder does in each container.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import { restartPolicyOf } from '../../../api/core/pod/spec/restart-rules.ts';
import { STAND_IN_IMAGES } from '../../../api/shared/object/stand-in.ts';
import { baseCommands } from '../../../components/node/images/base-commands.ts';
import { evidentPorts } from '../../../components/node/images/evident-ports.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import { keepsRunning } from '../../../components/node/images/keeps-running.ts';
import { USUAL_PORTS } from '../../../components/node/images/unlisted-image.ts';
import type { Assumption } from '../model-types.ts';
import { defineRule } from '../rule.ts';
import { kindsWithPods, type PlacedContainer, type Workload, workloadOf } from '../workload.ts';
import { endsAtStart } from './ignored-settings.ts';
import { definitionOf } from './known-image.ts';
import { type Demand, programAssumptions } from './wording/programs.ts';
import type { Surroundings } from '../surroundings.ts';

/** Many programs need more time to start. */
const SHORT_START_S = 60;

export const unknownImage = defineRule<Assumption>({
  kinds: kindsWithPods,
  *find(object, around) {
    const workload = workloadOf(object);
    for (const placed of workload?.containers ?? []) {
      const image = definitionOf(placed.container, around);
      if (image === undefined && around.scope === 'files' && placed.container.image) {
        const words = programAssumptions.unknownImage({ image: placed.container.image, demands: [{ type: 'starts' }] });
        if (isOnlyLocal(placed.container.image, around))
          yield { name: 'unknown-image', about: 'image', object, path: [...placed.path, 'image'], ...words };
      }
      if (workload === undefined || image?.isUnlisted !== true || (image.built ?? image.project) !== undefined) continue;
      const isStopped = Boolean(image.conditions?.length) && endsAtStart(image, workload, placed, around);
      const running = isStopped ? [] : [...behaviourOf(placed, workload, image), ...limitsOf(placed.container, workload)];
      const words = programAssumptions.unknownImage({ image: placed.container.image, demands: running });
      const name = image.repository.split('/').includes(STAND_IN_IMAGES) ? 'stand-in-image' : 'unknown-image';
      yield { name, about: 'image', object, path: [...placed.path, 'image'], ...words };
    }
  },
});

/** No registry has a name like `shop-web:v1`, but the user may load such an image on the nodes. */
function isOnlyLocal(image: string, { images }: Surroundings): boolean {
  const found = images.find(image);
  return found !== undefined && 'missing' in found && found.missing === 'repository';
}

/** Follows `imageProgram` of the container runtime. */
function behaviourOf({ container, role }: PlacedContainer, { spec }: Workload, image: ImageDefinition): readonly Demand[] {
  const { command = [], args = [], env = [] } = container;
  const program = command[0]?.replace(/^.*\//, '') ?? '';
  if (baseCommands.debian.has(program) || baseCommands.busybox.has(program)) return [{ type: 'has-command', command: command[0] }];
  const starts: Demand = { type: command.length + args.length === 0 ? 'starts' : 'takes-arguments' };
  const probes = [container.startupProbe, container.readinessProbe, container.livenessProbe].filter((probe) => probe !== undefined);
  const declared = (container.ports ?? []).flatMap(({ protocol, containerPort }) => (protocol === 'UDP' ? [] : [containerPort]));
  const probed = probes.map(({ httpGet, tcpSocket, grpc }) => (httpGet ?? tcpSocket ?? grpc)?.port);
  const named = [...new Set([...declared, ...probed.filter((port) => typeof port === 'number')])];
  const options = [...command.slice(1), ...args];
  const isJob = role === 'main' && restartPolicyOf(spec, container) !== 'Always' && named.length === 0;
  if ((role === 'init' || isJob) && !keepsRunning(image, options, role === 'init' ? 'init' : 'other'))
    return [starts, { type: 'succeeds' }];
  const isAlone = spec.containers.length === 1 && spec.hostNetwork !== true;
  const { ports, servicePort } = evidentPorts({
    line: [...command, ...args].join(' '),
    options,
    env: env.map(({ name, value = '' }) => ({ name, value })),
    assumed: named.length === 0 && isAlone ? USUAL_PORTS : named,
    ownsPorts: isAlone || image.keepsRunning !== undefined,
  });
  // The program may be a worker without any port.
  const isGuess = named.length === 0 && isAlone && ports.length === USUAL_PORTS.length;
  const listens: Demand = isGuess ? { type: 'may-listen', ports, servicePort } : { type: 'listens', ports };
  const serves: Demand = ports.length === 0 ? { type: 'runs' } : listens;
  const paths = [...new Set(probes.flatMap(({ httpGet }) => httpGet?.path ?? []))];
  const tls: readonly Demand[] = probes.some(({ httpGet }) => httpGet?.scheme === 'HTTPS') ? [{ type: 'https' }] : [];
  return [starts, serves, ...tls, ...(probes.length === 0 ? [] : [{ type: 'passes-probes', paths } as const])];
}

/** The limits of the manifest that often stop a real program. */
function limitsOf({ securityContext, startupProbe, livenessProbe, resources }: Container, { spec }: Workload): readonly Demand[] {
  const { runAsNonRoot, runAsUser } = { ...spec.securityContext, ...securityContext };
  const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = startupProbe ?? livenessProbe ?? {};
  const [probe, seconds] = [startupProbe === undefined ? 'liveness' : 'startup', initialDelaySeconds + periodSeconds * failureThreshold];
  const memory = resources?.limits?.['memory'];
  const demands: readonly (Demand | false)[] = [
    (startupProbe ?? livenessProbe) !== undefined && seconds <= SHORT_START_S && { type: 'starts-in-time', probe, seconds },
    memory !== undefined && { type: 'fits-memory', memory },
    securityContext?.readOnlyRootFilesystem === true && { type: 'spares-root' },
    runAsNonRoot === true && runAsUser === undefined && { type: 'non-root' },
  ];
  return demands.filter((demand) => demand !== false);
}
