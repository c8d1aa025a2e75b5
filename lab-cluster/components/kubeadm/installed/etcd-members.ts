// Adds, promotes and removes one member of etcd by asking the others. Models cmd/kubeadm/app/util/etcd.
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import type { EtcdReply } from '../../etcd/api.ts';
import type { ClusterRequest, MemberInfo, MembersResult } from '../../etcd/cluster-api.ts';

export type MemberChange = 'memberAdd' | 'memberPromote' | 'memberRemove';

export interface MemberOrder {
  readonly member: string;
  /** Where the other members listen. */
  readonly others: () => readonly string[];
  readonly endUs: number;
}

/** `isSent`: false if etcd was in the wanted state already. */
export type MemberOutcome =
  { readonly ok: true; readonly isSent: boolean } | { readonly ok: false; readonly problem: string };

const RETRY_MS = 500;
const CALL_TIMEOUT_MS = 8_000;

/**
 * Repeats the request until none is needed, because one without an answer may have succeeded. After a failure it asks
 * the next member.
 */
export function* changeMember(
  sim: Sim,
  ctx: Context,
  change: MemberChange,
  { member, others, endUs }: MemberOrder,
): Task<MemberOutcome> {
  const peerUrl = `https://${member}:2380`;
  let problem = '';
  let turn = 0;
  function* ask(request: ClusterRequest): Task<MembersResult | undefined> {
    const address = others()[turn % others().length] ?? '';
    const answer = yield* sim.net.call<EtcdReply<MembersResult>>(address, request, ctx, CALL_TIMEOUT_MS);
    const reply = answer.ok
      ? answer.value
      : ({ ok: false, error: { message: `${address}: ${answer.fault}` } } as const);
    if (reply.ok) return reply.value;
    problem = reply.error.message;
    turn++;
    return undefined;
  }
  do {
    const listed = yield* ask({ op: 'memberList' });
    const own = listed?.members.find(({ name, peerUrls }) => name === member || peerUrls.includes(peerUrl));
    const request = listed && requestFor(change, own, peerUrl);
    if (listed !== undefined && request === undefined) return { ok: true, isSent: false };
    if (request !== undefined && (yield* ask(request)) !== undefined) return { ok: true, isSent: true };
    yield* sleep(sim, RETRY_MS);
  } while (sim.clock.nowUs < endUs);
  return { ok: false, problem };
}

function requestFor(op: MemberChange, member: MemberInfo | undefined, peerUrl: string): ClusterRequest | undefined {
  if (op === 'memberAdd') return member === undefined ? { op, peerUrls: [peerUrl], isLearner: true } : undefined;
  return member !== undefined && (op === 'memberRemove' || member.isLearner) ? { op, id: member.id } : undefined;
}
