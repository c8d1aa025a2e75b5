// Asks about the variables, ports and health paths that the Compose file has, but the manifests lack or contradict.
import type { Service } from '../../../api/core/service/types.ts';
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import { settingsOf } from '../../../manifests/application/container-settings.ts';
import { objectNameOf, titleOf } from '../../../manifests/application/object-names.ts';
import type { Surroundings } from '../../../manifests/application/surroundings.ts';
import { type PlacedContainer, type Workload, workloadOf } from '../../../manifests/application/workload.ts';
import { isAccepted } from '../../../manifests/project/accepted.ts';
import type { ComposedService, ComposeLine } from '../../../manifests/project/project-types.ts';
import { type FileQuestion, idOf, type QuestionedFiles } from './file-question.ts';

interface Difference extends Pick<FileQuestion, 'because' | 'field' | 'parts'> {
  readonly repair: string;
  readonly inCompose: ComposeLine;
}

interface Candidate {
  readonly workload: Workload;
  readonly placed: PlacedContainer;
  readonly image: ImageDefinition | undefined;
}

interface Composed extends Candidate {
  readonly service: ComposedService;
}

const NAME = 'differs-from-compose';
const PROBES = ['readinessProbe', 'livenessProbe', 'startupProbe'] as const;

export function composeQuestions({
  model: { around },
  release,
  ignored,
  composed,
}: QuestionedFiles): readonly FileQuestion[] {
  return composedContainers(composed, around).flatMap((each) => {
    const object = objectNameOf(each.workload.object);
    return [...variableDifferences(each, around), ...portDifferences(each, around), ...healthDifferences(each)]
      .filter(({ field }) => !isAccepted({ name: NAME, object, field }, { release, ignored }))
      .map(
        ({ repair, inCompose, ...difference }): FileQuestion => ({
          ...difference,
          type: 'disagreement',
          id: idOf(NAME, object, difference.field),
          name: NAME,
          what: `${titleOf(object)} may fail`,
          advice: safe(
            `${repair}. If the difference is intended, add "# kubelab-ignore: ${NAME}" to the manifest's line`,
          ).text,
          places: [release.placeOf(object, difference.field) ?? [], inCompose.place].flat(),
          objects: [object],
        }),
      );
  });
}

/**
 * A container and a service belong together if they have the same image and the same name. Without the name, each must
 * be the only user of that image, because a server and its worker need different settings.
 */
function composedContainers(services: readonly ComposedService[], around: Surroundings): readonly Composed[] {
  const workloads = services.length === 0 ? [] : around.objects.flatMap((object) => workloadOf(object) ?? []);
  const candidates = workloads.flatMap((workload) =>
    workload.containers.flatMap((placed) => {
      const found = around.images.find(placed.container.image ?? '');
      const image = found !== undefined && 'definition' in found ? found.definition : undefined;
      return placed.role === 'main' ? [{ workload, placed, image }] : [];
    }),
  );
  return candidates.flatMap((candidate) => {
    const { container } = candidate.placed;
    const same = services.filter((service) => runsImageOf(candidate, service));
    const named = [candidate.workload.object.metadata.name, container.name]
      .map((wanted) => same.filter(({ name }) => name.toLowerCase().replace(/[_.]/g, '-') === wanted))
      .find(({ length }) => length > 0);
    const [service, rival] = named ?? same;
    if (service === undefined || rival !== undefined) return [];
    const isOnlyUser =
      (container.command ?? container.args) === undefined &&
      candidates.filter((each) => runsImageOf(each, service)).length === 1;
    return named !== undefined || isOnlyUser ? [{ ...candidate, service }] : [];
  });
}

/** The owner of a pulled image counts, because bitnami/redis has other variables than redis. */
function runsImageOf({ placed, image }: Candidate, service: ComposedService): boolean {
  if (service.dockerfile !== undefined && service.dockerfile === image?.project?.dockerfile) return true;
  const prefix = service.dockerfile === undefined ? /^docker\.io\/(?:library\/)?/ : /^.*\//;
  const [own, theirs] = [placed.container.image ?? '', service.image].map((name) =>
    name.replace(prefix, '').replace(/@.*|:[^/]*$/, ''),
  );
  return own === theirs;
}

function variableDifferences(
  { workload, placed, image, service }: Composed,
  around: Surroundings,
): readonly Difference[] {
  const { variables, hasAllVariables } = settingsOf(workload, placed, around);
  const { env = [], envFrom = [], name: container } = placed.container;
  const contradictions = service.variables.flatMap((variable): readonly Difference[] => {
    const { name, value, at } = variable;
    const own = variables.get(name);
    if (value === undefined || own === undefined || own.isSecret || own.text === value) return [];
    const because = `${at} sets ${name} to ${value}, but container ${container} has another value`;
    return [
      { because, repair: safe(`Set ${name} to ${value}`).text, field: own.path, parts: [name], inCompose: variable },
    ];
  });
  // Many images take a password either from NAME, or from the file that NAME_FILE names.
  const stem = (name: string): string => name.replace(/_FILE$/, '');
  const set = new Set(
    [...variables.keys(), ...env.map(({ name }) => name), ...Object.keys(image?.env ?? {})].map(stem),
  );
  const missing = service.variables.filter(({ name }) => !set.has(stem(name)));
  const [first] = missing;
  if (first === undefined || (!hasAllVariables && envFrom.length > 0)) return contradictions;
  const names = missing.map(({ name }) => name);
  const because = missing.every(({ isRequired }) => isRequired)
    ? `its code reads ${listed(names)}, which ${first.at} sets but container ${container} doesn't`
    : `${first.at} sets ${listed(names)}, but container ${container} doesn't`;
  const field = [...placed.path, 'env'];
  return [
    { because, repair: safe(`Set ${listed(names)} under env`).text, field, parts: names, inCompose: first },
    ...contradictions,
  ];
}

/** Compose often publishes further ports, such as a debugger's, so one port in common is enough. */
function portDifferences({ workload, placed, image, service }: Composed, around: Surroundings): readonly Difference[] {
  const [first] = service.ports;
  const { ports = [], name, command, args } = placed.container;
  if (first === undefined) return [];
  const { metadata } = workload.object;
  const targets = around
    .ofKind<Service>('Service')
    .filter(
      ({ metadata: { namespace }, spec: { selector } }) =>
        namespace === metadata.namespace &&
        selector &&
        Object.entries(selector).every(([key, value]) => workload.labels[key] === value),
    )
    .flatMap(({ spec }) => (spec.ports ?? []).map(({ port, targetPort }) => targetPort ?? port));
  const own = [...new Set([...ports.map(({ containerPort }) => containerPort), ...targets])];
  if (service.ports.some(({ port }) => own.includes(port))) return [];
  const difference = { field: [...placed.path, 'ports'], parts: [String(first.port)], inCompose: first };
  const used = `${first.at} uses port ${first.port}`;
  if (own.length === 0)
    return [
      {
        ...difference,
        because: `${used}, but container ${name} has no port and no Service`,
        repair: safe(`Add a Service for port ${first.port}`).text,
      },
    ];
  const isMoved = [...settingsOf(workload, placed, around).variables.values()].some(({ text }) =>
    own.some((port) => text === String(port)),
  );
  // The run itself shows where a simulated server listens.
  if (isMoved || image?.server !== undefined || service.hasOwnStart || (command ?? args) !== undefined) return [];
  return [
    {
      ...difference,
      because: `${used}, but the manifests use ${listed(own.map(String))} for container ${name}`,
      repair: safe('Use the port on which the program listens').text,
    },
  ];
}

function healthDifferences({ placed, image, service: { health } }: Composed): readonly Difference[] {
  const { container } = placed;
  // The source code has raised this question already.
  if (health === undefined || image?.project?.gaps?.health !== undefined) return [];
  const probes = PROBES.filter((probe) => container[probe] !== undefined);
  const pathOf = (probe: (typeof PROBES)[number]): string => container[probe]?.httpGet?.path ?? '/';
  const requests = probes.filter((probe) => container[probe]?.httpGet !== undefined);
  const [first] = requests;
  const checks = `${health.at} checks ${health.path}`;
  if (probes.length === 0)
    return [
      {
        because: `${checks}, but container ${container.name} has no probe`,
        repair: safe(`Add a readinessProbe for ${health.path}`).text,
        field: [...placed.path, 'readinessProbe'],
        inCompose: health,
      },
    ];
  // A program often has /health/live and /health/ready beside /health.
  const plain = (path: string): string => `${path.replace(/\/?(?:\?.*)?$/, '')}/`;
  const fits = (path: string): boolean =>
    path === plain(health.path) || (plain(health.path) !== '/' && path.startsWith(plain(health.path)));
  if (first === undefined || requests.some((probe) => fits(plain(pathOf(probe))))) return [];
  return [
    {
      because: `${checks}, but the ${first} asks for ${pathOf(first)}`,
      repair: safe('Use the path that the program serves').text,
      field: [...placed.path, first, 'httpGet', 'path'],
      inCompose: health,
    },
  ];
}
