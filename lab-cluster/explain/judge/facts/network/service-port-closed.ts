// Does a Service send to a port on which a ready pod does not listen? The pod's sockets show that without a request.
import { isPodReady } from '../../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import type { Service } from '../../../../api/core/service/types.ts';
import { assumptionsOf } from '../../assumptions.ts';
import { serviceDisagreement } from '../../causes/port-disagreement.ts';
import { podsBehind } from '../../owned-pods.ts';
import { defineQuestion, type ExplainedCause, type WhySource } from '../../question.ts';
import { citing } from '../../request/reason.ts';
import { portCauses } from '../../wording/services.ts';
import { inState } from '../../wording/shared.ts';

const MAX_PODS = 20;

export const servicePortClosed = defineQuestion<Service>({
  kinds: ['Service'],
  cause: 'port-closed',
  answer(service, source) {
    // The clients of a headless Service choose the port themselves.
    if (service.spec.clusterIP === 'None') return undefined;
    const pods = podsBehind(service, source).filter(isPodReady).slice(0, MAX_PODS);
    const found = pods.flatMap((pod) => closedPort(service, pod, source) ?? []);
    const [first] = found;
    const targets = (service.spec.ports ?? []).map((_, index) => ['spec', 'ports', index, 'targetPort']);
    return (
      first && {
        ...inState(found.length < pods.length ? 'someRequestsLost' : 'noServer', first),
        ...citing(service, ...targets),
      }
    );
  },
});

/** The simulated servers leave out ports for metrics and replication, so one open port is enough. */
function closedPort(service: Service, pod: Pod, source: WhySource): ExplainedCause | undefined {
  const targets = targetPortsOf(service, pod);
  const ports = source.listening(pod);
  const [port] = targets;
  if (ports === undefined || port === undefined || targets.some((each) => ports.open.includes(each))) return undefined;
  const { name } = pod.metadata;
  if (ports.loopback.includes(port)) return portCauses.loopbackOnly({ name, port });
  if (ports.isStarting) return undefined;
  const disagreeing = serviceDisagreement(service, pod, port, source);
  if (disagreeing !== undefined) return { ...disagreeing, isAssumed: true };
  const isAssumed = assumptionsOf(pod, source).length > 0;
  return { ...portCauses.closed({ open: ports.open, port, name, isAssumed }), ...(isAssumed && { isAssumed }) };
}

/** The port at which the Service has no server so far. A program that is still starting may also never listen. */
export function awaitedPort(service: Service, source: WhySource): number | undefined {
  const pods =
    service.spec.clusterIP === 'None' ? [] : podsBehind(service, source).filter(isPodReady).slice(0, MAX_PODS);
  const isAwaited = (pod: Pod): boolean => {
    const ports = source.listening(pod);
    return ports?.isStarting === true && !targetPortsOf(service, pod).some((port) => ports.open.includes(port));
  };
  const port = pods[0] && targetPortsOf(service, pods[0])[0];
  return pods.every(isAwaited) ? port : undefined;
}

export function targetPortsOf({ spec }: Service, pod: Pod): readonly number[] {
  const declared = pod.spec.containers.flatMap(({ ports = [] }) => ports);
  return (spec.ports ?? [])
    .filter(({ protocol = 'TCP' }) => protocol === 'TCP')
    .flatMap(({ port, targetPort = port }) =>
      typeof targetPort === 'number'
        ? [targetPort]
        : (declared.find(({ name }) => name === targetPort)?.containerPort ?? []),
    );
}
