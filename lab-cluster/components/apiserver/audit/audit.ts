// Sends an audit.k8s.io/v1 event for each stage of a request to the listener of the audit log, and to the server's own
// file.
// Models apiserver/pkg/audit and pkg/endpoints/filters/{audit,authn_audit,audit_init}.go. The listener gets everything
// at level RequestResponse.
import type { Kind } from '../../../api/kind.ts';
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ApiRequest, ApiResponse } from '../../../api/shared/requests/request.ts';
import { asServed, storedKindOf } from '../../../api/stored-version.ts';
import type { Clock, Rng } from '../../../base/sim/sim.ts';
import { accessOf } from '../authz/access.ts';
import type { Call } from '../call.ts';
import { copyJson } from '../encoding/json-value.ts';
import { headerOf } from '../encoding/negotiation.ts';
import { isLongRunning } from '../request/long-running.ts';
import { auditEvent, receivedEvent } from './audit-event.ts';
import { type Arrival, type AuditBackend, type AuditEvent, type AuditLog, AuditRecord } from './audit-record.ts';

export class Auditor {
  readonly #log: AuditLog;
  readonly #clock: Clock;
  /** Separate random numbers, so that a listener does not change those of the simulation. */
  readonly #rng: Rng;

  readonly #backend: AuditBackend | undefined;

  constructor(log: AuditLog, clock: Clock, rng: Rng, backend?: AuditBackend) {
    this.#backend = backend;
    this.#log = log;
    this.#clock = clock;
    this.#rng = rng;
  }

  get hasListener(): boolean {
    return this.#log.listener !== undefined;
  }

  /** Undefined if nothing logs the request. */
  begin(arrival: Arrival, request: ApiRequest): AuditRecord | undefined {
    return (this.#log.listener ?? this.#backend) === undefined
      ? undefined
      : new AuditRecord(givenAuditId(request) ?? this.#rng.uuid(), arrival);
  }

  /** Logs that the user is authenticated. Nothing else is known yet. */
  logReceived(record: AuditRecord, call: Call): void {
    this.#send(record, call, 'RequestReceived', () => receivedEvent(record, call, this.#clock.calendar));
  }

  /** Logs the answer. The end of a stream is logged later. */
  logAnswer(record: AuditRecord, call: Call, response: ApiResponse, streams: boolean): void {
    // A request that failed authentication has no stage ResponseComplete.
    const isUnauthenticated = call.detail.user === '';
    if (isLongRunning(call.route) || streams || isUnauthenticated)
      this.logStage(record, call, 'ResponseStarted', response);
    if (!streams && !isUnauthenticated) this.logStage(record, call, 'ResponseComplete', response);
  }

  logStage(record: AuditRecord, call: Call, stage: AuditEvent['stage'], response: ApiResponse): void {
    this.#send(record, call, stage, () => auditEvent(record, call, stage, response, this.#clock));
  }

  /** A policy names the user who has authenticated, and not an impersonated one. */
  #send(
    { impersonator }: AuditRecord,
    { request, route, user }: Call,
    stage: AuditEvent['stage'],
    event: () => AuditEvent,
  ): void {
    this.#log.listener?.(event());
    this.#backend?.log(accessOf(request, route, impersonator ?? user), stage, event);
  }
}

/** The id that the client chose for the request. The answer and the log contain it. */
export function givenAuditId(request: ApiRequest): string | undefined {
  const id = headerOf(request, 'audit-id');
  return id === '' ? undefined : id;
}

/** Stores the decoded object with the defaults of its kind, before the request changes it. */
export function noteRequestObject({ audit, release }: Call, kind: Kind, object: KubeObject): void {
  if (audit === undefined) return;
  const copy = cloneValue(object);
  storedKindOf(kind).setDefaults?.(copy, release);
  audit.requestObject = asServed(kind, copy);
}

/** Stores the whole body, for handlers that decode only a part of it. */
export function noteSentObject({ audit, request }: Call): void {
  if (audit === undefined) return;
  const sent = copyJson(request.body);
  if (sent.ok) audit.requestObject = sent.value as KubeObject;
}

/** Stores the Secrets that admission sees, because its messages may quote them. */
export function noteSecret({ audit, route }: Call, ...objects: readonly (KubeObject | undefined)[]): void {
  if (audit === undefined || route.type !== 'resource' || route.kind.kind !== 'Secret') return;
  for (const object of objects) if (object !== undefined) audit.secrets.push(object);
}
