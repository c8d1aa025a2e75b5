// Reads the spans of an action: what the user sent, when it ended, and which step has a span.
import type { Episode, Micros, SpanId, SpanRow } from '../../lab-cluster/index.ts';
import type { HostLink } from './host-link.ts';
import type { Flow } from '../../lab-cluster/pictures/flow-types.ts';
import { placeOf } from './places.ts';

/**
 * A request with more spans is cut short, because users cannot follow so many steps and they take time in the extension
 * host.
 */
export const spanLimit = 600;
/** How many of the newest requests are searched for the selected object. */
const episodesSearched = 20;

/** The newest request that touched the object. */
export async function episodeAbout(host: HostLink, object: string): Promise<Episode | undefined> {
  for (const { root } of await host.call('episodes', { limit: episodesSearched })) {
    const episode = await host.call('episode', { root });
    if (episode.spans.some((span) => span.object === object || span.object.startsWith(`${object}/`))) {
      return episode;
    }
  }
  return undefined;
}

/** The number of the step that the root of the episode belongs to. For a request, it is the step of its sender. */
export function stepOfRoot({ root, spans }: Episode, { steps }: Flow): number {
  const byId = new Map(spans.map((span) => [span.id, span]));
  const first = byId.get(root);
  for (
    let id: SpanId | undefined = first?.kind === 'serve' ? first.cause : root;
    id !== undefined;
    id = byId.get(id)?.cause
  ) {
    const step = steps.find((each) => each.spans.some((span) => span === id));
    if (step !== undefined) {
      return step.number;
    }
  }
  return 1;
}

/** The requests of the user's own client. */
export function sentRequests({ spans }: Episode): readonly SpanRow[] {
  const inputs = new Set(spans.filter(({ kind }) => kind === 'input').map(({ id }) => id));
  return spans.filter(
    ({ kind, cause, component }) =>
      kind === 'request' && (cause === 0 || inputs.has(cause)) && placeOf(component).kind !== 'kubelet',
  );
}

export function isPacket({ spans }: Episode): boolean {
  return spans.some(({ kind }) => kind === 'packet') && spans.every(({ kind }) => kind !== 'webhook');
}

/** After its request, `kubectl run --rm -i` may still attach to its pod, and then deletes it. */
export function endsTestPod({ spans: [input] }: Episode, request: Flow | undefined): boolean {
  const sender = request?.path?.client.pod;
  const hasNoOwner = sender !== undefined && sender.object.endsWith(`/${sender.workload}`);
  return hasNoOwner && input?.object === (input?.verb === 'delete' ? sender.object : `${sender.object}/attach`);
}

export function isOpen({ spans }: Episode): boolean {
  return spans.some(({ endUs, background }) => endUs < 0 && !background);
}

export function endOf({ spans, startUs }: Episode): Micros {
  return spans.reduce(
    (latest, span) => (span.background ? latest : Math.max(latest, span.startUs, span.endUs)),
    startUs,
  );
}
