// Says why etcd, or one of its members, does not work: no quorum, no leader, an alarm, a member that is down or cut
// off.
import { diskCondition } from '../../base/sim/disk.ts';
import type { Machine } from '../../base/sim/machine.ts';
import { type Advice, NO_ADVICE, safe } from '../../base/text/repair-harm.ts';
import { problemsOn } from '../../components/client/settings/component-problems.ts';
import type { EtcdView, MemberView } from '../../components/etcd/members-view.ts';
import { journalOf } from '../../components/etcd/server-log.ts';
import { type Advised, type Diagnosed, wordsOf } from '../../explain/judge/diagnosis.ts';
import { etcdCause, memberCause } from '../../explain/judge/machinery.ts';
import type { Why } from '../../explain/judge/why.ts';
import { memberCauses, stateOf } from '../../explain/judge/wording/etcd-member.ts';
import { type EtcdParts, viewEtcd } from './observe-etcd.ts';

const LAST_LINES = 5;
const WITHOUT_QUORUM = 'Writes and linearizable reads fail. Running containers and their network keep working.';

export function whyEtcd(parts: EtcdParts): Why {
  const view = viewEtcd(parts);
  const { members, quorum, voters, reachable, leader, alarms } = view;
  const troubles = members.map((member) => wordsOf(troubleOf(parts, view, member)));
  const steps = members.map((member, at) => `${member.name} ${troubles[at]?.because ?? stateOf(member)}.`);
  const next = troubles.find((trouble) => trouble !== undefined)?.next ?? NO_ADVICE;
  const problem = (state: string, because: string, effect: string, repair: Advice): Why => ({
    verdict: 'broken',
    assumed: [],
    isProblem: true,
    text: `etcd ${state}: ${because}.`,
    because,
    steps: [...steps, effect],
    ...advising(repair),
  });
  const cause = etcdCause({ etcd: members, etcdStatus: { voters, quorum, available: reachable, alarms } });
  if (cause === 'no-quorum' && voters === 1)
    return problem('does not answer', 'its only voting member is not running', WITHOUT_QUORUM, next);
  if (cause === 'no-quorum') {
    const available = reachable === 0 ? 'none is' : `only ${reachable} ${reachable === 1 ? 'is' : 'are'}`;
    return problem(
      'has no quorum',
      `a write needs ${quorum} of its ${voters} members, but ${available} available`,
      WITHOUT_QUORUM,
      next,
    );
  }
  if (cause === 'no-leader') {
    const effect = 'Requests wait for the new leader, for up to 7 s.';
    return problem(
      'has no leader',
      'the members have not finished an election',
      effect,
      safe('Let the cluster run. An election takes 1 to 2 s'),
    );
  }
  if (cause === 'alarm') {
    const repair = `${alarms.includes('NOSPACE') ? 'Run etcdctl compact and etcdctl defrag, then' : 'Run'} etcdctl alarm disarm`;
    return problem('rejects writes', `the alarm ${alarms.join(' and ')} is active`, 'Reads still work.', safe(repair));
  }
  const spare = reachable - quorum;
  const margin =
    spare === 0 ? 'It cannot lose another member.' : `It can lose ${spare} ${spare === 1 ? 'member' : 'members'}.`;
  const text = `etcd works: ${leader ?? members[0]?.name} leads, and ${reachable} of ${voters} voting members ${reachable === 1 ? 'is' : 'are'} available.`;
  return {
    verdict: 'works',
    assumed: [],
    isProblem: false,
    text,
    because: '',
    steps: [...steps, margin],
    ...advising(next),
  };
}

/** With the last lines of the member's log. Undefined if etcd has no such member, and no machine runs one. */
export function whyMember(parts: EtcdParts, name: string): Why | undefined {
  const view = viewEtcd(parts);
  const member = view.members.find((each) => each.name === name);
  const machine =
    member === undefined
      ? parts.kernel.processes().find((each) => each.name === name)?.machine
      : machineOf(parts, member);
  const steps = (machine && journalOf(machine))?.lines.slice(-LAST_LINES) ?? [];
  if (member === undefined && machine === undefined) return undefined;
  const trouble = wordsOf(member === undefined ? memberCauses.removed({ name }) : troubleOf(parts, view, member));
  const text = trouble?.because ?? stateOf(member as MemberView);
  const isProblem = member === undefined || memberCause(member) !== undefined;
  return {
    verdict: isProblem ? 'broken' : 'works',
    assumed: [],
    isProblem,
    ...(!isProblem && trouble !== undefined && { hasRisk: true }),
    text: `${name} ${text}.`,
    because: trouble?.because ?? '',
    steps,
    ...advising(trouble?.next),
  };
}

/** While etcd stores nothing, that is the first thing to know about every object. */
export function withEtcdProblem(parts: EtcdParts, why: Why): Why {
  const etcd = whyEtcd(parts);
  if (!etcd.isProblem) return why;
  return {
    ...why,
    steps: [`${etcd.text} Until that is fixed, the stored state of this object cannot change.`, ...why.steps],
    ...advising(etcd.repair),
  };
}

function advising(repair = NO_ADVICE): Pick<Why, 'next' | 'repair'> {
  return { next: repair.text, ...(repair !== NO_ADVICE && { repair }) };
}

function troubleOf(parts: EtcdParts, view: EtcdView, member: MemberView): Diagnosed<Advised> | undefined {
  const { kernel } = parts;
  const { name, role, failure } = member;
  const machine = machineOf(parts, member);
  if (machine === undefined) {
    // A removal needs a quorum. A restore forms a new cluster of the members that have machines.
    const canHaveQuorum =
      2 * view.members.filter((each) => each.isVoter && machineOf(parts, each) !== undefined).length > view.voters;
    return memberCauses.noMachine({ id: member.id, canHaveQuorum });
  }
  if (!kernel.isOn(machine)) return memberCauses.machineOff({ host: machine.name });
  const { isFull, syncDelayUs } = diskCondition(machine);
  if (role === 'down' && failure !== undefined) return memberCauses.exited({ member, isFull, voters: view.voters });
  const process = kernel.processes().find((each) => each.name === name);
  if (role === 'down' && process?.up === true) return memberCauses.starting();
  if (role === 'down')
    return memberCauses.down({
      member,
      error: problemsOn(machine).get(name)?.problem,
      isDaemon: process?.isSupervised === false,
    });
  if (process?.isPaused === true) return memberCauses.paused();
  const others = view.members.flatMap((other) =>
    other === member || other.role === 'down' ? [] : (machineOf(parts, other) ?? []),
  );
  const unreached = others.filter((other) => !kernel.connects(machine, other));
  if (2 * unreached.length > others.length) return memberCauses.cutOff({ hosts: unreached.map((other) => other.name) });
  if (syncDelayUs === 0) return undefined;
  return memberCauses.slowDisk({ member, syncDelayUs });
}

function machineOf({ machines }: EtcdParts, { machine }: MemberView): Machine | undefined {
  return machines.etcd.find(({ name }) => name === machine);
}
