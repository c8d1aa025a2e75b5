// Types of the audit log: the data collected about one request, and the audit.k8s.io/v1 event made from it.
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import type { Access } from '../authz/access.ts';

export interface AuditUser {
  readonly username: string;
  readonly uid?: string;
  readonly groups?: readonly string[];
  readonly extra?: NonNullable<UserInfo['extra']>;
}

export interface AuditObjectRef {
  readonly resource: string;
  readonly namespace?: string;
  readonly name?: string;
  readonly uid?: string;
  readonly apiGroup?: string;
  readonly apiVersion: string;
  readonly resourceVersion?: string;
  readonly subresource?: string;
}

/** One line of an audit log. */
export interface AuditEvent {
  readonly kind: 'Event';
  readonly apiVersion: 'audit.k8s.io/v1';
  readonly level: 'RequestResponse';
  readonly auditID: string;
  /**
   * RequestReceived: the user is authenticated, and nothing else is checked yet. ResponseStarted: a request that can
   * take long, such as a watch, is answered. It is also the only stage of a request that failed authentication.
   */
  readonly stage: 'RequestReceived' | 'ResponseStarted' | 'ResponseComplete';
  readonly requestURI: string;
  readonly verb: string;
  readonly user: AuditUser | Readonly<Record<string, never>>;
  readonly impersonatedUser?: AuditUser;
  readonly authenticationMetadata?: { readonly impersonationConstraint: string };
  readonly sourceIPs: readonly string[];
  readonly userAgent?: string;
  readonly objectRef?: AuditObjectRef;
  /** Undefined before the request is answered. */
  readonly responseStatus?: Partial<Status>;
  readonly requestObject?: unknown;
  readonly responseObject?: unknown;
  readonly requestReceivedTimestamp: string;
  readonly stageTimestamp: string;
  readonly annotations?: Readonly<Record<string, string>>;
}

export type AuditListener = (event: AuditEvent) => void;

/** The listener of the audit log. It stays when an API server restarts. */
export interface AuditLog {
  listener: AuditListener | undefined;
}

/** The audit log of --audit-policy-file. */
export interface AuditBackend {
  /** It calls `event` only if its policy logs this request at this stage. */
  log(access: Access, stage: AuditEvent['stage'], event: () => AuditEvent): void;
}

/** Where and when a request came in. */
export interface Arrival {
  readonly timeUs: Micros;
  readonly address: string;
  /** The client's process, for requests over the network. */
  readonly from?: string;
}

/** The data collected about one request until its answer. */
export class AuditRecord {
  readonly id: string;
  readonly arrival: Arrival;
  /** The sent object with its defaults, if a handler has decoded one. */
  requestObject: KubeObject | undefined = undefined;
  /** Secrets that the request reads or changes. Error messages may quote them. */
  readonly secrets: KubeObject[] = [];
  /** The authenticated user, if the request impersonates another one. */
  impersonator: UserInfo | undefined = undefined;
  impersonationConstraint: string | undefined = undefined;

  constructor(id: string, arrival: Arrival) {
    this.id = id;
    this.arrival = arrival;
  }
}
