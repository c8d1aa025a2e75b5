// Checks the safety properties of Raft among the members of etcd after each event, and at the end that their stores are
// equal.
import { MembersChecker } from '../raft/members-checker.ts';
import type { CheckerFactory } from './checker.ts';

export const raft: CheckerFactory = () => {
  const members = new MembersChecker();
  return {
    name: 'the members of etcd agree',
    onStep: ({ cluster }) => violationsOf(() => members.check(cluster.parts.machines.etcd)),
    onSettled: ({ cluster }) => violationsOf(() => members.checkStores(cluster.parts.machines.etcd)),
  };
};

function violationsOf(check: () => void): readonly string[] {
  try {
    check();
    return [];
  } catch (error) {
    return [(error as Error).message];
  }
}
