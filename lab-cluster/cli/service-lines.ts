// Prints the addresses of Services: in the simulated network, and on this computer while the cluster runs.
import type { ServicePort } from '../host/protocol.ts';
import type { Visit } from '../index.ts';

/** For the end of `kubelab run`, after which no cluster is left. */
export function outsideLines(visits: readonly Visit[]): readonly string[] {
  if (visits.length === 0) return [];
  const lines = visits.map(({ service, to }) => `${nameOf(service)}  ${to.address}:${to.port}`);
  return [
    ...lines,
    'these addresses exist only in the simulation; with `kubelab serve`, programs on this computer reach the Services',
  ];
}

/** Returns the lines of the ports that are new since its last call. */
export function createServiceLines(): (ports: readonly ServicePort[]) => readonly string[] {
  let printed: ReadonlySet<string> = new Set();
  return (ports) => {
    const lines = ports.map(
      ({ service, address, local }) => `${nameOf(service)}  ${address}  from this computer: ${local}`,
    );
    const fresh = lines.filter((line) => !printed.has(line));
    printed = new Set(lines);
    return fresh;
  };
}

/** As in `--until`: `service/web`, or `service/shop/web` for another namespace than default. */
function nameOf(service: string): string {
  return `service/${service.replace(/^default\//, '')}`;
}
