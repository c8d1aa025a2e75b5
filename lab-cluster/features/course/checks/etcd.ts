// `etcd`: the members of etcd, its alarms or one of its keys are in a certain state.
import { stateOf } from '../../../components/etcd/data.ts';
import { viewEtcd } from '../../../cluster/observe/observe-etcd.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { defineCheck } from '../check.ts';
import { shownValue, verdictOf } from '../misses/shown.ts';

const MAX_MEMBERS = 7;

export const etcd = defineCheck({
  key: 'etcd',
  read(reader) {
    const fields = reader.group('etcd', (inner) => ({
      quorum: inner.flag('quorum'),
      members: inner.number('members', 1, MAX_MEMBERS),
      available: inner.number('available', 0, MAX_MEMBERS),
      leader: inner.text('leader'),
      alarm: inner.choice('alarm', ['NOSPACE', 'none']),
      maxBytes: inner.number('maxBytes', 1, Number.MAX_SAFE_INTEGER),
      key: inner.text('key'),
      value: inner.text('value'),
    }));
    if (Object.values(fields ?? {}).every((field) => field === undefined))
      reader.addProblem('etcd', 'must name quorum, members, available, leader, alarm, maxBytes or key');
    else if (fields?.value !== undefined && fields.key === undefined)
      reader.addProblem('etcd', 'has a `value`, so it needs a `key`');
    return fields;
  },
  test(wanted, { cluster: { parts } }) {
    const { quorum, members, available, leader, alarm, maxBytes, key, value } = wanted ?? {};
    const view = viewEtcd(parts);
    const range = key === undefined ? undefined : stateOf(parts.machines.etcd)?.store.range(key, `${key}\0`);
    const stored = range?.ok === true ? range.value.items[0] : undefined;
    const sizeBytes = maxBytes === undefined ? 0 : (stateOf(parts.machines.etcd)?.space.fileBytes ?? 0);
    const state = `etcd has ${counted(view.members.length, 'member')}, and ${view.reachable} can vote together.`;
    const problems = [
      ((quorum ?? view.hasQuorum) !== view.hasQuorum ||
        (members ?? view.members.length) !== view.members.length ||
        (available ?? view.reachable) !== view.reachable) &&
        state,
      leader !== undefined &&
        (leader === 'any' ? view.leader === undefined : leader !== view.leader) &&
        `${view.leader ?? 'No member'} leads etcd.`,
      alarm !== undefined &&
        (alarm === 'none' ? view.alarms.length > 0 : !view.alarms.includes(alarm)) &&
        `etcd has ${view.alarms.length === 0 ? 'no alarm' : `the alarm ${view.alarms.join(' and ')}`}.`,
      maxBytes !== undefined &&
        sizeBytes > maxBytes &&
        `etcd's database file is still too large, at ${sizeBytes} bytes.`,
      key !== undefined && stored === undefined && `etcd has no key ${key}.`,
      value !== undefined &&
        stored?.value !== value &&
        `The key ${key} has ${typeof stored?.value === 'string' ? `the value ${shownValue(stored.value)}` : 'an object'}, not ${value}.`,
    ];
    const problem = problems.find((each) => each !== false);
    const wishes = [
      quorum !== undefined && `${quorum ? 'a' : 'no'} quorum`,
      members !== undefined && counted(members, 'member'),
      available !== undefined && `${available} that can vote together`,
      leader !== undefined && (leader === 'any' ? 'a leader' : `${leader} as the leader`),
      alarm !== undefined && (alarm === 'none' ? 'no alarm' : `the alarm ${alarm}`),
      maxBytes !== undefined && `a database of at most ${maxBytes} bytes, after a compaction and a defragmentation`,
      key !== undefined && `the key ${key}${value === undefined ? '' : ` with the value ${value}`}`,
    ].filter((wish) => wish !== false);
    return problem === undefined
      ? verdictOf(true, state, 'a different state')
      : verdictOf(false, problem, listed(wishes, wishes.length));
  },
});
