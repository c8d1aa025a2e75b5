// Says in words what state etcd and its members are in.
import type { EtcdMemberRow } from '../../lab-cluster/index.ts';
import { plural } from './format.ts';
import type { Picture } from './picture.ts';
import { etcdCause } from '../../lab-cluster/explain/judge/machinery.ts';

export { etcdVerdict, memberText } from '../../lab-cluster/explain/view-model/etcd-words.ts';

type Etcd = Pick<Picture, 'etcd' | 'etcdStatus'>;

export function hasLostQuorum(picture: Etcd): boolean {
  return etcdCause(picture) === 'no-quorum';
}

/** A leader that is cut off keeps its role for a moment, but leads no majority. */
export function leaderOf({ etcd }: Etcd): EtcdMemberRow | undefined {
  return etcd
    .filter(({ role, absence }) => role === 'leader' && absence === undefined)
    .sort((a, b) => b.term - a.term)[0];
}

/** `2 of 3 members are available`. */
export function availableText({ etcd, etcdStatus: { available, voters } }: Etcd): string {
  const noun = voters < etcd.length ? 'voting member' : 'member';
  if (voters === 1) return `the only ${noun} is ${available === 1 ? '' : 'not '}available`;
  return `${available} of ${plural(voters, noun)} ${available === 1 ? 'is' : 'are'} available`;
}

/** One or two sentences about all members. Names are between two asterisks. */
export function etcdText(picture: Etcd): string {
  const { quorum, available, alarms } = picture.etcdStatus;
  const leader = leaderOf(picture);
  if (hasLostQuorum(picture)) {
    return `**etcd** has no quorum, so writes fail: ${availableText(picture)}, and a write needs ${quorum}.`;
  }
  if (leader === undefined) {
    return '**etcd** has no leader. Writes wait until its members have elected one.';
  }
  if (alarms.length > 0) {
    const cause = alarms.includes('NOSPACE')
      ? 'Its database has reached the quota.'
      : 'Its members have inconsistent data.';
    const named = alarms.length === 1 ? `alarm ${alarms[0]} is` : `alarms ${alarms.join(' and ')} are`;
    return `**etcd** rejects writes: the ${named} active. ${cause}`;
  }
  const spare =
    available === quorum
      ? `${available === picture.etcdStatus.voters ? 'One' : 'One more'} failure stops all writes.`
      : `etcd can lose ${plural(available - quorum, 'member')}.`;
  return `**${leader.name}** leads in term ${leader.term}, and ${availableText(picture)}. ${spare}`;
}
