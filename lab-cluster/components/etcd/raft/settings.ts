// The options of a member, checked and with their defaults.
import { invariant } from '../../../base/sim/invariant.ts';
import type { RaftOptions } from './types.ts';

export type Settings<V, S> = Required<RaftOptions<V, S>>;

export function settingsOf<V, S>(options: RaftOptions<V, S>): Settings<V, S> {
  const settings: Settings<V, S> = {
    electionTicks: 10,
    heartbeatTicks: 1,
    preVote: true,
    checkQuorum: true,
    readMode: 'index',
    sizeOf: () => 1,
    maxMessageSize: 1024,
    maxInflight: 512,
    maxUncommitted: Infinity,
    ...options,
  };
  for (const name of ['id', 'heartbeatTicks', 'maxMessageSize', 'maxInflight', 'maxUncommitted'] as const) {
    invariant(settings[name] >= 1, () => `${name} must be at least 1`);
  }
  invariant(
    settings.electionTicks > settings.heartbeatTicks,
    () => 'electionTicks must be greater than heartbeatTicks',
  );
  invariant(settings.readMode === 'index' || settings.checkQuorum, () => 'readMode "lease" needs checkQuorum');
  return settings;
}
