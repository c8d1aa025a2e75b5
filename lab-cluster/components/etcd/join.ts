// How a member without data joins a running cluster: it asks the others for the roster, and finds itself in it.
import { joiningState } from './raft/membership.ts';
import type { Sim, Task } from '../../base/sim/sim.ts';
import type { EtcdData } from './data.ts';
import { PEER_PORT, peerAddressOf, type Roster } from './roster.ts';
import type { StateMachine } from './state-machine.ts';
import { WriteAheadLog } from './wal.ts';

export interface RosterRequest {
  readonly op: 'roster';
}

const ASK_TIMEOUT_MS = 1000;

/**
 * Returns the new member's data, or etcd's error. A member that has lost its data must not vote again under its old ID.
 */
export function* join(sim: Sim, peers: readonly string[], state: StateMachine): Task<EtcdData | string> {
  const addresses = [sim.name, sim.machine.name, sim.machine.address].map((host) => `${host}:${PEER_PORT}`);
  let error = 'cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs';
  for (const peer of peers) {
    if (peer === sim.name) continue;
    const request: RosterRequest = { op: 'roster' };
    const answer = yield* sim.net.call<Roster>(`${peer}:${PEER_PORT}`, request, sim.startedBy, ASK_TIMEOUT_MS);
    if (!answer.ok) continue;
    const roster = answer.value;
    const own = roster.members.find((member) => addresses.includes(peerAddressOf(member)));
    if (own === undefined) error = 'error validating peerURLs: member count is unequal';
    else if (own.name !== '') error = `member ${own.id} has already been bootstrapped`;
    else
      return {
        name: sim.name,
        raftId: own.raftId,
        state,
        roster,
        applied: 0,
        wal: new WriteAheadLog(joiningState()),
        run: undefined,
      };
  }
  return error;
}
