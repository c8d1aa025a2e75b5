// Lists the ports of a pod that can be forwarded: those of a Service, or those that the containers declare. Pure.
import type { Container, Pod, Service } from '../kube/shapes.ts';

export interface ForwardablePort {
  /** The port of the pod. */
  readonly port: number;
  /** The port that users know: for a Service, its own. */
  readonly shown: number;
  readonly name: string;
}

export function portsOfPod(pod: Pod): readonly ForwardablePort[] {
  return declared(pod).map(({ containerPort, name = '' }) => ({ port: containerPort, shown: containerPort, name }));
}

/** A target port may be the name of a port that a container declares. */
export function portsOfService(service: Service, pod: Pod): readonly ForwardablePort[] {
  return (service.spec?.ports ?? []).filter(isTcp).flatMap(({ port, targetPort = port, name = '' }) => {
    const target =
      typeof targetPort === 'number'
        ? targetPort
        : declared(pod).find((candidate) => candidate.name === targetPort)?.containerPort;
    return target === undefined ? [] : [{ port: target, shown: port, name }];
  });
}

function declared({ spec }: Pod): NonNullable<Container['ports']> {
  return (spec?.containers ?? []).flatMap(({ ports = [] }) => ports).filter(isTcp);
}

function isTcp({ protocol = 'TCP' }: { readonly protocol?: string }): boolean {
  return protocol === 'TCP';
}
