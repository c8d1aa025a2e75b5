// The members of a cluster, and changes of one member at a time. So a majority before a change overlaps each majority
// after it.
import type { ChangeError, MemberId, Membership, MembershipChange, StoredState } from './types.ts';

/**
 * The disk of each founding member. The log starts after index 1, so that a member that joins later first gets a
 * snapshot.
 */
export function foundingState(voters: readonly MemberId[]): StoredState<never> {
  return {
    hardState: { term: 1, vote: 0, commit: 1 },
    base: { index: 1, term: 1, membership: { voters, learners: [] } },
    entries: [],
  };
}

/** The disk of a member that joins a running cluster. */
export function joiningState(): StoredState<never> {
  return {
    hardState: { term: 0, vote: 0, commit: 0 },
    base: { index: 0, term: 0, membership: { voters: [], learners: [] } },
    entries: [],
  };
}

export function quorumOf(membership: Membership): number {
  return (membership.voters.length >> 1) + 1;
}

export function changeMembership(
  { voters, learners }: Membership,
  { type, id }: MembershipChange,
): Membership | ChangeError {
  const exists = voters.includes(id) || learners.includes(id);
  const without = (ids: readonly MemberId[]): MemberId[] => ids.filter((other) => other !== id);
  switch (type) {
    case 'addVoter':
      return exists ? 'memberExists' : { voters: [...voters, id], learners };
    case 'addLearner':
      return exists ? 'memberExists' : { voters, learners: [...learners, id] };
    case 'promote':
      if (!exists) return 'memberNotFound';
      return learners.includes(id) ? { voters: [...voters, id], learners: without(learners) } : 'notLearner';
    case 'remove':
      if (!exists) return 'memberNotFound';
      return without(voters).length === 0 ? 'lastVoter' : { voters: without(voters), learners: without(learners) };
  }
}
