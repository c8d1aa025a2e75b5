// The server of agnhost's two webhooks: it takes the request out of a review, and puts the response into one.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../bytes.ts';
import { headerOf } from '../../http/message.ts';
import { textResponse } from '../../http/server.ts';
import type { Bytes, Process } from '../../program.ts';
import { runHttpsServer, TLS_FLAGS } from './https.ts';
import { jsonFields, NOT_FOUND } from './subcommand.ts';

export const REVIEW_FLAGS = { ...TLS_FLAGS, port: 443 };

export type Reviewer<Request> = (request: Request, worker: Process) => Task<object>;

/** `reviewers`: by path. */
export function serveReviews<Request>(
  process: Process,
  flags: typeof REVIEW_FLAGS,
  reviewers: ReadonlyMap<Bytes, Reviewer<Request>>,
): Task<number> {
  return runHttpsServer(process, flags, {
    ports: [flags.port],
    *handle({ path, headers, body }, worker) {
      if (path === '/readyz') return textResponse('ok');
      const review = reviewers.get(path);
      if (review === undefined) return NOT_FOUND;
      const { apiVersion, kind, request } = jsonFields<{
        apiVersion: string;
        kind: string;
        request: Request & { uid?: string };
      }>(toText(body));
      if (request?.uid === undefined || headerOf(headers, 'content-type') !== 'application/json')
        return textResponse('the body must be a review in JSON, with request.uid\n', 400);
      const response = { uid: request.uid, ...(yield* review(request, worker)) };
      return textResponse(toBytes(JSON.stringify({ kind, apiVersion, response })), 200, 'application/json');
    },
  });
}
