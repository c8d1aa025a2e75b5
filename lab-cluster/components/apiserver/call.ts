// The data of one request that all stages of the API server share.
import type { Release } from '../../api/shared/releases/release.ts';
import type { ApiRequest, UserInfo } from '../../api/shared/requests/request.ts';
import type { Context } from '../../base/sim/sim.ts';
import type { Arrival, AuditRecord } from './audit/audit-record.ts';
import type { Opinion } from './authz/authorizer.ts';
import type { ResourceRequest, Route } from './request/route.ts';
import type { ServeDetail } from './serve-detail.ts';

/** A request that is being processed. Each stage fills in its part. */
export interface Call {
  readonly request: ApiRequest;
  /** The serve span: cause of everything done for this request. */
  readonly ctx: Context;
  readonly route: Route;
  /** That of the server. */
  readonly release: Release;
  user: UserInfo;
  /** The authorisation decision. Undefined before authorisation. */
  opinion: Opinion | undefined;
  readonly detail: ServeDetail;
  warnings: string[];
  /** Undefined if the audit log has no listener. */
  readonly audit: AuditRecord | undefined;
  /** Undefined for reads outside simulated time. */
  readonly arrival: Arrival | undefined;
}

/** A call whose route names a resource. */
export interface ResourceCall extends Call {
  readonly route: ResourceRequest;
}
