// Explains a probe or a Service that meets a closed port of a placeholder. It names the two lines that disagree, and
// blames neither.
import { lastingContainers } from '../../../api/core/pod/lasting-containers.ts';
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { PROBES } from '../../../manifests/application/hazards/reading/command-lines.ts';
import { imageOf } from '../../../manifests/application/hazards/reading/image-facts.ts';
import type { FieldEdit } from '../../../manifests/application/model-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { type Disagreement, objectIdentityOf } from '../cause.ts';
import { shownPorts } from '../hidden-secrets.ts';
import type { ExplainedCause, WhySource } from '../question.ts';
import { disagreementCauses, type KnownPorts } from '../wording/port-disagreement.ts';

interface RefusedProbe {
  readonly pod: Pod;
  readonly container: Container;
  readonly port: number;
  /** Below the container: `readinessProbe.httpGet.port`. */
  readonly field: Path;
}

/** Undefined unless the container runs a placeholder, and no container of the pod is meant to listen on the port. */
export function probeDisagreement(
  { pod, container, port, field }: RefusedProbe,
  source: WhySource,
): ExplainedCause | undefined {
  const known = knownPortsOf(pod, container, source);
  const written = writtenContainer(pod, container, source);
  if (known === undefined || written === undefined || isServedInPod(pod, container, port, source)) return undefined;
  const { object, path } = written;
  const meant = onlyPortOf(known);
  const declaration: FieldEdit = {
    op: 'set',
    path: [...path, 'ports', written.container.ports?.length ?? 0],
    value: { containerPort: port },
  };
  const edits =
    meant === undefined
      ? [declaration]
      : probeFieldsWith(port, written.container).map((each) => setTo([...path, ...each], meant));
  const disagreement = { asking: { object, path: [...path, ...field] }, declared: declaredField(written), edits };
  return { ...disagreementCauses.ofProbe({ known, port, meant, probe: String(field[0]) }), disagreement };
}

/**
 * The containers whose liveness or startup probe names, by number, a port that their placeholder doesn't open. The pod
 * may still be ready.
 */
export function containersWithDisagreeingProbe(pod: Pod, source: WhySource): readonly string[] {
  const probed = lastingContainers(pod).filter((container) =>
    (['livenessProbe', 'startupProbe'] as const).some((probe) => {
      const { httpGet, tcpSocket, grpc } = container[probe] ?? {};
      const { port } = httpGet ?? tcpSocket ?? grpc ?? {};
      return (
        typeof port === 'number' && probeDisagreement({ pod, container, port, field: [probe] }, source) !== undefined
      );
    }),
  );
  return probed.map(({ name }) => name);
}

/** Undefined unless the pod has a placeholder that could be the server. */
export function serviceDisagreement(
  service: Service,
  pod: Pod,
  port: number,
  source: WhySource,
): ExplainedCause | undefined {
  const placeholders = lastingContainers(pod).flatMap((container) => {
    const known = knownPortsOf(pod, container, source);
    return known === undefined ? [] : [{ container, known }];
  });
  const server = placeholders.find(({ known }) => known.ports.length > 0) ?? placeholders[0];
  const index = (service.spec.ports ?? []).findIndex(({ targetPort }) => targetPort === port);
  if (server === undefined || index < 0) return undefined;
  const { container, known } = server;
  const written = writtenContainer(pod, container, source);
  const path = ['spec', 'ports', index, 'targetPort'];
  const meant = onlyPortOf(known);
  const disagreement = {
    asking: { object: objectIdentityOf(service), path },
    declared: written && declaredField(written),
    edits: meant === undefined ? [] : [setTo(path, meant)],
  };
  const warnings = source.application().mistakesOf(service);
  const mistake = warnings.find((each) => each.name === 'port-not-declared' && each.path.join() === path.join());
  return { ...disagreementCauses.ofService({ known, port, meant }), disagreement, mistake };
}

function knownPortsOf(pod: Pod, container: Container, source: WhySource): KnownPorts | undefined {
  const recorded = source.containers(pod).find(({ name }) => name === container.name)?.placeholderPorts;
  if (recorded === undefined) return undefined;
  const dockerfile = imageOf(container, source.application().around).traits?.project?.dockerfile;
  const isSecret = shownPorts(recorded, pod, source).length < recorded.ports.length;
  return { ...recorded, container: container.name, dockerfile, isSecret };
}

/** A probe may call another container of its pod, which can take longer to start. */
function isServedInPod(pod: Pod, probed: Container, port: number, source: WhySource): boolean {
  const { open = [], loopback = [] } = source.listening(pod) ?? {};
  if (open.includes(port) || loopback.includes(port)) return true;
  if (source.containers(pod).some(({ placeholderPorts }) => placeholderPorts?.ports.includes(port))) return true;
  const others = lastingContainers(pod).filter(({ name }) => name !== probed.name);
  return others.some((other) => {
    const ofImage = imageOf(other, source.application().around).definition?.ports ?? [];
    return ofImage.includes(port) || other.ports?.some(({ containerPort }) => containerPort === port);
  });
}

function onlyPortOf({ ports, source, isSecret }: KnownPorts): number | undefined {
  return ports.length === 1 && source !== 'guess' && !isSecret ? ports[0] : undefined;
}

interface WrittenContainer {
  readonly object: Disagreement['asking']['object'];
  readonly path: Path;
  readonly container: Container;
}

/** The container in the pod's workload, where the user has written it. Admission may have added it to the pod alone. */
function writtenContainer(pod: Pod, { name }: Container, source: WhySource): WrittenContainer | undefined {
  for (const object of [source.application().around.topOwner(pod), pod]) {
    const placed = workloadOf(object)?.containers.find(({ container }) => container.name === name);
    if (placed !== undefined)
      return { object: objectIdentityOf(object), path: placed.path, container: placed.container };
  }
  return undefined;
}

function declaredField({ object, path, container }: WrittenContainer): Disagreement['declared'] {
  const index = (container.ports ?? []).findIndex(({ protocol }) => protocol !== 'UDP');
  return index < 0 ? undefined : { object, path: [...path, 'ports', index, 'containerPort'] };
}

function probeFieldsWith(port: number, container: Container): readonly Path[] {
  const actions = ['httpGet', 'tcpSocket', 'grpc'] as const;
  const named = container.ports?.find(({ containerPort }) => containerPort === port)?.name;
  const isAsked = (asked: number | string | undefined): boolean =>
    asked !== undefined && (asked === port || asked === named);
  return PROBES.flatMap((probe) =>
    actions.filter((action) => isAsked(container[probe]?.[action]?.port)).map((action) => [probe, action, 'port']),
  );
}

function setTo(path: Path, value: number): FieldEdit {
  return { op: 'set', path, value };
}
