// What operators ask of one member: its size, its hash, a snapshot, a defragmentation. It also enforces the member's
// quota.
import type { Exchange } from '../../base/sim/sim.ts';
import type { AlarmRequest, EtcdReply, MaintenanceRequest, SnapshotResult, SpaceResult, TxnRequest } from './api.ts';
import { hashStore } from './hash.ts';
import type { Replication } from './replication.ts';
import { DEFAULT_QUOTA_BYTES, versionBytes } from './space.ts';
import { NO_SPACE } from './state-machine.ts';
import { allOps } from './txn.ts';

export class Maintenance {
  readonly #replication: Replication;
  readonly #quotaBytes: number;

  constructor(replication: Replication, quotaBytes = DEFAULT_QUOTA_BYTES) {
    this.#replication = replication;
    this.#quotaBytes = quotaBytes;
  }

  answer(request: MaintenanceRequest): EtcdReply<unknown> {
    const { store, lessor, space, alarms } = this.#replication.state;
    space.follow();
    switch (request.op) {
      case 'leaseList':
        return { ok: true, value: lessor.save().leases };
      case 'hash':
        return hashStore(store, request.revision);
      case 'snapshot':
        return {
          ok: true,
          value: {
            revision: store.revision,
            keys: store.newest(),
            leases: lessor.save().leases,
          } satisfies SnapshotResult,
        };
      case 'defragment':
        return { ok: true, value: space.defragment() };
      case 'space': {
        const value: SpaceResult = {
          fileBytes: space.fileBytes,
          inUseBytes: space.inUseBytes,
          quotaBytes: this.#quotaBytes,
          alarms,
        };
        return { ok: true, value };
      }
    }
  }

  /**
   * If the file has no room for the transaction, raises the alarm and answers the client. Models quotaKVServer.
   * Simplified: the API server alone cannot exceed the default quota, because its writes are not measured.
   */
  rejects(request: TxnRequest, exchange: Exchange): boolean {
    const { space, alarms } = this.#replication.state;
    if (request.isDetailed === true || this.#quotaBytes !== DEFAULT_QUOTA_BYTES) space.follow();
    if (!space.isFollowed || alarms.length > 0) return false;
    const neededBytes = allOps(request).reduce((sum, op) => sum + (op.type === 'put' ? versionBytes(op) : 0), 0);
    if (neededBytes === 0 || space.fileBytes + neededBytes < this.#quotaBytes) return false;
    const raise: AlarmRequest = {
      op: 'alarm',
      alarm: { memberId: this.#replication.status().memberId, type: 'NOSPACE' },
      isActive: true,
    };
    const fields = { verb: 'raise', object: 'alarm/NOSPACE' };
    this.#replication.propose(raise, exchange.ctx, fields, { reply: (_, ctx) => exchange.reply(NO_SPACE, ctx) });
    return true;
  }
}
