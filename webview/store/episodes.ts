// Chooses the request that the view shows, and the step of it.
import type { Episode, SpanId } from '../../lab-cluster/index.ts';
import type { HostLink } from './host-link.ts';
import type { TraceModel } from './trace-model.ts';

/** A request with more spans is cut short, because users cannot follow so many steps and they take time in the extension host. */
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
export function stepOfRoot({ root, spans }: Episode, { steps }: TraceModel): number {
  const byId = new Map(spans.map((span) => [span.id, span]));
  const first = byId.get(root);
  for (let id: SpanId | undefined = first?.kind === 'serve' ? first.cause : root; id !== undefined; id = byId.get(id)?.cause) {
    const step = steps.find((each) => [...each.spans, ...each.requests].some((span) => span.id === id));
    if (step !== undefined) {
      return step.number;
    }
  }
  return 1;
}
