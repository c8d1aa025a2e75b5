// Allocates the node ports of a Service when it is written, including the one for health checks.
// Models pkg/registry/core/service/storage/alloc.go initNodePorts, updateNodePorts and updateHealthCheckNodePort.
import { services } from '../../../api/core/service/kind.ts';
import { needsHealthCheck, needsNodePorts, nodePortsOf } from '../../../api/core/service/derived-properties.ts';
import type { Service, ServicePort } from '../../../api/core/service/types.ts';
import { invalid } from '../../../api/shared/errors/field-errors.ts';
import { internalError, invalidStatus, plainFailure } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { type Writable, writable } from '../../../api/shared/object/writable.ts';
import type { Allocation } from './allocator.ts';

type Port = Writable<ServicePort>;

/** Writes the ports into `next`, which must be a private copy. Returns an error if it cannot allocate them. */
export function takeNodePorts(next: Service, previous: Service | undefined, taken: Allocation): Status | undefined {
  const { type } = next.spec;
  const mayHave = type === 'NodePort' || type === 'LoadBalancer';
  const problem = !mayHave
    ? undefined
    : previous === undefined
      ? firstPorts(next, taken)
      : changedPorts(next, previous, taken);
  return problem ?? takeHealthCheckPort(next, previous, taken);
}

/** Ports with the same number but different protocols share a node port, unless they request different ones. */
function firstPorts(next: Service, taken: Allocation): Status | undefined {
  const draft = writable(next.spec);
  const ports = draft.ports ?? [];
  const byNumber = new Map<number, number>();
  for (const [index, port] of ports.entries()) {
    if (!port.nodePort && !needsNodePorts(draft)) continue;
    const shared = byNumber.get(port.port);
    if (shared === undefined) {
      const requested = ports.find((other) => other.port === port.port && other.nodePort)?.nodePort;
      const problem = requested === undefined ? draw(port, taken) : take(next, index, requested, taken);
      if (problem !== undefined) return problem;
      port.nodePort = requested ?? port.nodePort ?? 0;
      byNumber.set(port.port, port.nodePort);
    } else if (!port.nodePort) {
      port.nodePort = shared;
    } else if (port.nodePort !== shared) {
      const problem = take(next, index, port.nodePort, taken);
      if (problem !== undefined) return problem;
    }
  }
  return undefined;
}

function changedPorts(next: Service, previous: Service, taken: Allocation): Status | undefined {
  const draft = writable(next.spec);
  const before = nodePortsOf(previous.spec);
  const added = new Set<number>();
  const seen = new Set<string>();
  for (const [index, port] of (draft.ports ?? []).entries()) {
    if (!port.nodePort && !needsNodePorts(draft)) continue;
    let problem: Status | undefined;
    if (!port.nodePort) problem = draw(port, taken);
    else if (!before.has(port.nodePort) && !added.has(port.nodePort)) {
      problem = take(next, index, port.nodePort, taken);
      added.add(port.nodePort);
    }
    if (problem !== undefined) return problem;
    const protocolAndPort = `${port.protocol} ${port.nodePort}`;
    if (seen.has(protocolAndPort)) return plainFailure(`duplicate nodePort: {${protocolAndPort}}`);
    seen.add(protocolAndPort);
  }
  return undefined;
}

function take({ metadata }: Service, index: number, port: number, taken: Allocation): Status | undefined {
  const why = taken.takePort(port);
  return why === undefined
    ? undefined
    : invalidStatus(services, metadata.name, [invalid(`spec.ports[${index}].nodePort`, port, why)]);
}

function draw(port: Port, taken: Allocation): Status | undefined {
  const drawn = taken.allocatePort();
  if (drawn === undefined) return internalError('failed to allocate a nodePort: range is full');
  port.nodePort = drawn;
  return undefined;
}

function takeHealthCheckPort(next: Service, previous: Service | undefined, taken: Allocation): Status | undefined {
  if (!needsHealthCheck(next.spec) || (previous !== undefined && needsHealthCheck(previous.spec))) return undefined;
  const draft = writable(next.spec);
  const requested = draft.healthCheckNodePort ?? 0;
  if (requested !== 0) {
    const why = taken.takePort(requested);
    return why === undefined
      ? undefined
      : internalError(`failed to allocate requested HealthCheck NodePort ${requested}: ${why}`);
  }
  const drawn = taken.allocatePort();
  if (drawn === undefined) return internalError('failed to allocate a HealthCheck NodePort 0: range is full');
  draft.healthCheckNodePort = drawn;
  return undefined;
}
