// Handles POST: reads the object from the request, stores it, and returns it. The steps in between are in
// write/steps.ts.
import type { Task } from '../../../base/sim/sim.ts';
import { noteRequestObject } from '../audit/audit.ts';
import { decodeObject } from '../encoding/decode.ts';
import type { ResourceCall } from '../call.ts';
import { warn } from '../pipeline.ts';
import type { Server } from '../server-state.ts';
import type { Written } from '../storage/storage.ts';
import { createObject } from '../write/steps.ts';
import { matchNamespace } from './match-url.ts';
import { parseWriteQuery, type WriteQuery } from './options.ts';
import { type Answer, refusal } from './read.ts';
import { dropRepeatedOwners } from './repeated-owners.ts';
import { negotiate, type Representation, representObject } from './tables.ts';
import { objectWritten, serveEnd } from '../decisions.ts';

export function* create(call: ResourceCall, server: Server): Task<Answer> {
  const { kind, namespace } = call.route;
  const form = negotiate(call.request);
  if (!form.ok) return refusal(call, form.status);
  const query = parseWriteQuery(call.request.query, 'CreateOptions');
  if (!query.ok) return refusal(call, query.status);
  const decoded = decodeObject(kind, call.request, query.value.fieldValidation, call.release);
  for (const text of (decoded.ok ? decoded.value : decoded).warnings ?? []) warn(call, text);
  if (!decoded.ok) return refusal(call, decoded.status);
  const { object } = decoded.value;
  noteRequestObject(call, kind, object);
  const elsewhere = matchNamespace(kind, object, namespace);
  if (elsewhere !== undefined) return refusal(call, elsewhere);
  dropRepeatedOwners(call, object, 'as sent');
  const written = yield* createObject(call, server, query.value, { object });
  return written.ok ? created(call, server, written.value, query.value, form.value) : refusal(call, written.status);
}

export function created(
  call: ResourceCall,
  server: Server,
  written: Written,
  query: WriteQuery,
  form: Representation,
): Answer {
  const { object, revision } = written;
  const body = representObject(call.route.kind, object, form, server.sim.clock, server.release);
  const end = query.dryRun
    ? serveEnd(call, objectWritten('dryRun'), 201)
    : serveEnd(call, objectWritten('created'), 201, revision);
  return { response: { code: 201, body }, end };
}
