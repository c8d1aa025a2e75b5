// Describes the state of the cluster: clients that wait, components that work, and the newest request if it was refused.
import type { Micros } from '../../lab-cluster/index.ts';
import { needsAttention } from './attention.ts';
import { placeOf } from './places.ts';
import type { TraceModel } from './trace-model.ts';
import { isPast, type ViewData } from './view-data.ts';

/** A sentence that follows the numbers of ready nodes and pods, or empty. */
export function stateText(state: ViewData): string {
  const { lab, picture } = state;
  const calm = needsAttention(picture).length === 0;
  if (isPast(state)) {
    return calm ? 'Desired state was reached.' : '';
  }
  if (lab === null || lab === undefined || waitingClients(state).length > 0) {
    return '';
  }
  if (!lab.idle) {
    return lab.paused ? 'Time is paused in the middle of work.' : workText(state.trace);
  }
  if (!calm) {
    return '';
  }
  const nothingElse = lab.newest === 0 || (lab.newest === state.trace?.root && lastRefusal(state) === undefined);
  return nothingElse ? 'Desired state reached; controllers are idle.' : 'Desired state reached.';
}

const maxNamed = 2;

function workText(trace: TraceModel | undefined): string {
  const titles = new Set(trace?.steps.flatMap((step) => (step.endUs < 0 && step.spans[0] ? [placeOf(step.spans[0].component).title] : [])));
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
    return at < 0 ? { client: 'A client', request: text } : { client: text.slice(at + ' from '.length), request: text.slice(0, at) };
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
  /** Number of the step in the trace. */
  readonly step: number;
}

export function refusedBy({ by }: Refusal): string {
  return by === '' ? 'The last request got no answer' : `The last request was refused by the ${by}`;
}

/** Undefined if the newest request was accepted or has no answer yet. */
export function lastRefusal({ trace, lab }: Pick<ViewData, 'trace' | 'lab'>): Refusal | undefined {
  if (trace === undefined || trace.root !== lab?.newest) {
    return undefined;
  }
  const sent = trace.steps.filter((step) => step.trigger === 'start');
  // A file has a request for each object. A later request for the same object is a retry.
  const newest = [...new Map(sent.map((step) => [step.requests.at(-1)?.object, step])).values()];
  const asked = trace.writes === undefined ? sent.at(-1) : newest.find(({ failed }) => failed);
  const request = asked?.requests.at(-1);
  if (asked === undefined || request === undefined || request.endUs < 0 || request.code < 400) {
    return undefined;
  }
  const refusing = trace.steps.find((step) => step.spans.some((span) => span.kind === 'serve' && span.cause === request.id));
  const words = refusing?.spans[0]?.decided || request.saw;
  return {
    title: trace.writes?.find(({ root }) => root === request.cause)?.title ?? trace.title,
    by: refusing === undefined ? '' : placeOf(refusing.spans[0]?.component ?? '').title,
    why: words.replace(/^(Refused|the server refused \(\d+\)): /, ''),
    code: request.code,
    atUs: request.endUs,
    step: refusing?.number ?? asked.number,
  };
}
