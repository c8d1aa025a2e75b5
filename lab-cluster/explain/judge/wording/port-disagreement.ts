// The sentences and repairs for a probe or a Service that meets a closed port of a placeholder.
import { listed } from '../../../base/text/phrases.ts';
import { type Advice, safe } from '../../../base/text/repair-harm.ts';
import type { PlaceholderPorts } from '../../../components/node/runtime/gap-types.ts';
import { defineCauses } from '../diagnosis.ts';

export interface KnownPorts extends PlaceholderPorts {
  readonly container: string;
  readonly dockerfile: string | undefined;
  /** One of the ports is the value of a Secret. */
  readonly isSecret: boolean;
}

interface ClosedPort {
  readonly known: KnownPorts;
  readonly port: number;
  /** The port that was probably meant. */
  readonly meant: number | undefined;
}

const DOUBT = "kubelab doesn't run the real program, so it can't tell which port is right";

export const disagreementCauses = defineCauses({
  ofProbe(closed: ClosedPort & { readonly probe: string }) {
    const headline = `the probe checks port ${closed.port}, but ${portsClause(closed.known)}`;
    return { because: `${headline}. ${DOUBT}`, headline, next: repairOf(closed, `the port of ${closed.probe}`) };
  },
  ofService(closed: ClosedPort) {
    const headline = `it sends to port ${closed.port}, but ${portsClause(closed.known)}`;
    return { because: `${headline}. ${DOUBT}`, headline, next: repairOf(closed, 'targetPort') };
  },
});

function portsClause({ ports, source, container, dockerfile = 'its Dockerfile', isSecret }: KnownPorts): string {
  if (isSecret) return `a Secret gives container ${container} another port`;
  const numbers = `${ports.length === 1 ? 'port' : 'ports'} ${listed(ports.map(String), 5)}`;
  switch (source) {
    case 'declared':
      return `container ${container} declares ${numbers}`;
    case 'dockerfile':
      return `${dockerfile} names ${numbers}`;
    case 'image-file':
      return `the image of container ${container} is known to listen on ${numbers}`;
    case 'settings':
      return `the settings of container ${container} name ${numbers}`;
    case 'guess':
    case 'none':
      return `container ${container} declares no port`;
  }
}

function repairOf({ known, port, meant }: ClosedPort, field: string): Advice {
  const declare =
    known.source === 'dockerfile'
      ? 'add that port to EXPOSE and to the container'
      : `add containerPort: ${port} to the container's ports`;
  if (meant !== undefined)
    return safe(`Set ${field} to ${meant}. If your program does listen on ${port}, ${declare} instead`);
  return safe(`If your program listens on ${port}, ${declare}. Otherwise correct ${field}`);
}
