// Makes a film of the newest requests that an application's entrance has got.
import type { LoggedRequest } from '../../../components/network/request-log.ts';
import type { Film } from '../../../pictures/film/film-types.ts';
import type { Cluster } from '../../cluster-types.ts';
import { RequestEnds } from '../requests/request-ends.ts';
import { FilmRecorder } from './film-recorder.ts';

const WINDOW_US = 60_000_000;
const MAX_REQUESTS = 300;

/** It shows the namespace of the newest request. Undefined if no request has ended in the minute before `toUs`. */
export function trafficFilm({ parts, nowUs, diagrams }: Cluster, toUs = nowUs): Film | undefined {
  const logged = [...parts.packets.requests.since(toUs - WINDOW_US)];
  const calls = new Set(logged.flatMap((request) => request.calls ?? []));
  const ends = new RequestEnds(parts.store, undefined);
  const namespaceOf = (request: LoggedRequest) =>
    (request.choice?.route?.key ?? ends.serviceOf(request))?.split('/')[0];
  const hasEnded = ({ result }: LoggedRequest): boolean => result !== undefined && result.endUs <= toUs;
  const ended = logged.filter(
    (each) => hasEnded(each) && each.origin !== 'assumed' && !each.isReplaced && !calls.has(each),
  );
  const namespace = ended.map(namespaceOf).findLast((each) => each !== undefined);
  const requests = ended.filter((request) => namespaceOf(request) === namespace).slice(-MAX_REQUESTS);
  const [first] = requests;
  if (namespace === undefined || first === undefined) return undefined;
  const seen = requests.map((request) => ({ request, isServed: request.result?.failure === '' }));
  const footage = new FilmRecorder(parts, diagrams.looks.all).record({ namespace, fromUs: first.startUs, toUs }, seen);
  const act = { ...footage, title: 'Your traffic', demand: '', pageBefore: undefined };
  return { acts: [{ ...act, event: { type: 'traffic' }, verdict: { type: 'unjudged' } }], pages: [], noun: undefined };
}
