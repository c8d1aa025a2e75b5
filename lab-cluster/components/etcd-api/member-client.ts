// Sends the requests of one call to a member over the simulated network, and turns its errors into statuses of gRPC.
import type { EtcdError, EtcdReply, EtcdRequest, StatusResult } from '../etcd/api.ts';
import type { Context, NetFault, Sim, Task } from '../../base/sim/sim.ts';
import { type CallStart, CODES, type RpcStatus } from './call-types.ts';
import { type Int64, int64Of, type Message } from './messages.ts';

export class RpcError extends Error implements RpcStatus {
  readonly code: number;

  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

export function invalidArgument(problem: string): RpcError {
  return new RpcError(CODES.InvalidArgument, `etcdserver: ${problem}`);
}

/** Models api/v3rpc/rpctypes. All other errors are Unavailable. */
const ERROR_CODES: Readonly<Partial<Record<EtcdError['reason'], number>>> = {
  compacted: CODES.OutOfRange,
  future: CODES.OutOfRange,
  leaseNotFound: CODES.NotFound,
  leaseExists: CODES.FailedPrecondition,
  keyNotFound: CODES.InvalidArgument,
  duplicateKey: CODES.InvalidArgument,
  noSpace: CODES.ResourceExhausted,
  corrupt: CODES.DataLoss,
  unknown: CODES.Unknown,
  proposalDropped: CODES.Unknown,
  notLeader: CODES.FailedPrecondition,
  learner: CODES.FailedPrecondition,
  memberNotFound: CODES.NotFound,
  peerUrlExists: CODES.FailedPrecondition,
  badPeerUrls: CODES.InvalidArgument,
  notEnoughStarted: CODES.FailedPrecondition,
  notLearner: CODES.FailedPrecondition,
  learnerNotReady: CODES.FailedPrecondition,
  tooManyLearners: CODES.FailedPrecondition,
  badTransferee: CODES.FailedPrecondition,
};

export function errorOf({ reason, message }: EtcdError): RpcError {
  return new RpcError(ERROR_CODES[reason] ?? CODES.Unavailable, message);
}

export class MemberClient {
  readonly sim: Sim;
  readonly ctx: Context;
  readonly address: string;
  readonly requireLeader: boolean;
  #status: StatusResult | undefined;

  constructor(sim: Sim, ctx: Context, { member, requireLeader = false }: CallStart) {
    this.sim = sim;
    this.ctx = ctx;
    this.address = `${member}:2379`;
    this.requireLeader = requireLeader;
  }

  /** Every call begins with it, because the header of each response says which member answers. */
  *status(): Task<StatusResult> {
    return (this.#status = yield* this.ask<StatusResult>({ op: 'status' }));
  }

  header(revision = this.#status?.revision): Message<'Header'> {
    const { clusterId = '0', memberId = '0', term } = this.#status ?? {};
    return { cluster_id: idOfHex(clusterId), member_id: idOfHex(memberId), revision, raft_term: term };
  }

  /** Throws an RpcError if the member rejects the request. */
  *ask<Result>(request: EtcdRequest): Task<Result> {
    const reply = yield* this.attempt<Result>(request);
    if (!reply.ok) throw errorOf(reply.error);
    return reply.value;
  }

  /** Throws an RpcError only if no reply arrives. */
  *attempt<Result>(request: EtcdRequest): Task<EtcdReply<Result>> {
    const sent = this.requireLeader ? { ...request, requireLeader: true } : request;
    const result = yield* this.sim.net.call<EtcdReply<Result>>(this.address, sent, this.ctx);
    if (!result.ok) throw this.unreachable(result.fault);
    return result.value;
  }

  unreachable(fault: NetFault): RpcError {
    if (fault === 'reset') return new RpcError(CODES.Unavailable, 'error reading from server: EOF');
    const problem = fault === 'refused' ? 'connect: connection refused' : 'i/o timeout';
    return new RpcError(
      CODES.Unavailable,
      `connection error: desc = "transport: Error while dialing: dial tcp ${this.address}: ${problem}"`,
    );
  }
}

export function idOfHex(hex: string): Int64 {
  return int64Of(BigInt(`0x${hex}`));
}

export function hexOfId(id: Int64 = 0): string {
  return BigInt(id).toString(16);
}
