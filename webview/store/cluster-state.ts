// Describes the state of the cluster: clients that wait, components that work, and the newest request if it was
// refused.
import type { Episode, Micros, SpanId } from '../../lab-cluster/index.ts';
import { needsAttention } from './attention.ts';
import { placeOf } from './places.ts';
import { isPast, type ViewData } from './view-data.ts';
import { sentRequests } from './episodes.ts';

/** A sentence that follows the numbers of ready nodes and pods, or empty. */
export function stateText(state: ViewData): string {
  const { lab, picture } = state;
  const calm = needsAttention(picture).length === 0 && !picture.loops.some(({ hasOldPods }) => hasOldPods);
  if (isPast(state)) {
    return calm ? 'Desired state was reached.' : '';
  }
  if (lab === null || lab === undefined || waitingClients(state).length > 0) {
    return '';
  }
  if (!lab.idle) {
    return lab.paused ? 'Time is paused, with work still pending.' : workText(state.episode);
  }
  if (!calm) {
    return '';
  }
  const nothingElse = lab.newest === 0 || (lab.newest === state.episode?.root && lastRefusal(state) === undefined);
  return nothingElse ? 'Desired state reached; controllers are idle.' : 'Desired state reached.';
}

const maxNamed = 2;

function workText(episode: Episode | undefined): string {
  const open = episode?.spans.filter(({ endUs, kind }) => endUs < 0 && kind !== 'input' && kind !== 'watch');
  const titles = new Set(open?.map(({ component }) => placeOf(component).title));
  const named = [...titles].slice(0, maxNamed);
  const others = titles.size - named.length;
  if (named.length === 0) {
    return 'Work is still pending.';
  }
  const names = others > 0 ? `${named.join(', ')} and ${others} more` : named.join(' and ');
  return `${names} ${titles.size === 1 ? 'is' : 'are'} at work.`;
}

export interface Waiter {
  readonly client: string;
  /** Method and path. */
  readonly request: string;
}

/** The clients that wait because the cluster is paused or slow. At other speeds they wait too short to be shown. */
export function waitingClients({ lab }: Pick<ViewData, 'lab'>): readonly Waiter[] {
  if (lab === null || lab === undefined || !(lab.paused || (lab.speed !== 'max' && lab.speed < 1))) {
    return [];
  }
  return lab.waiting.map((text) => {
    const at = text.lastIndexOf(' from ');
    return at < 0
      ? { client: 'A client', request: text }
      : { client: text.slice(at + ' from '.length), request: text.slice(0, at) };
  });
}

export interface Refusal {
  /** The title of the request. */
  readonly title: string;
  /** The component that refused it, or empty if there was no answer. */
  readonly by: string;
  readonly why: string;
  readonly code: number;
  readonly atUs: Micros;
  readonly span: SpanId;
}

export function refusedBy({ by }: Refusal): string {
  return by === '' ? 'The last request got no answer' : `The last request was refused by the ${by}`;
}

/** Undefined if the newest request was accepted or has no answer yet. */
export function lastRefusal({ episode, lab }: Pick<ViewData, 'episode' | 'lab'>): Refusal | undefined {
  if (episode === undefined || episode.root !== lab?.newest) return undefined;
  const sent = sentRequests(episode);
  // A file has a request for each object. A later request for the same object is a retry.
  const newest = [...new Map(sent.map((span) => [span.object, span])).values()];
  const request = episode.writes === undefined ? sent.at(-1) : newest.find(({ code }) => code >= 400);
  if (request === undefined || request.endUs < 0 || request.code < 400) return undefined;
  const refusing = episode.spans.find(({ kind, cause }) => kind === 'serve' && cause === request.id);
  return {
    title: episode.writes?.find(({ root }) => root === request.cause)?.title ?? episode.requestTitle ?? episode.title,
    by: refusing === undefined ? '' : placeOf(refusing.component).title,
    why: refusing?.refusal ?? (refusing?.decided || request.refusal) ?? request.saw,
    code: request.code,
    atUs: request.endUs,
    span: (refusing ?? request).id,
  };
}
