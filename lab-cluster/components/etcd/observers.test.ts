// Tests what members tell observers: their log lines, their spans, the view of all members, and their past.
import path from 'node:path';
import { expect, test } from 'vitest';
import { setDiskCondition } from '../../base/sim/disk.ts';
import { EtcdLab, put } from '../../testing/fixtures/etcd-lab.ts';
import type { EtcdRequest } from './api.ts';
import { storeOf } from './data.ts';
import { memberAt } from './member-past.ts';
import { spanTexts } from '../../base/sim/span-texts.ts';

/** Runs the steps, and describes each by its answer, its spans, the members' log lines and their state afterwards. */
function story(lab: EtcdLab, steps: Readonly<Record<string, () => unknown>>): string {
  const seen = new Map<string, number>();
  const linesSince = (name: string): string[] => {
    const lines = lab.logOf(name).split('\n');
    const fresh = lines.slice(seen.get(name));
    seen.set(name, lines.length);
    return fresh.map(
      (line) =>
        `  ${name} logs ${Object.values({ ...JSON.parse(line), ts: undefined, logger: undefined })
          .filter(Boolean)
          .join(' · ')}`,
    );
  };
  const names = new Map<string, string>();
  const describe = ([title, step]: [string, () => unknown]): string => {
    const fromUs = lab.kernel.nowUs;
    const answer = step();
    const spans = [...lab.kernel.trace.between(fromUs + 1, lab.kernel.nowUs, false)].map(
      ({ verb, object, end }) => `  ${verb} ${object}: ${Object.values(spanTexts(end)).filter(Boolean).join(' | ')}`,
    );
    const { members, leader, reachable, quorum, voters, hasQuorum, entries, alarms } = lab.view;
    for (const { id, name } of members) names.set(id, `<${name}>`);
    return [
      `${title}${typeof answer === 'string' ? `: ${answer}` : ''}`,
      ...spans,
      ...lab.machines.flatMap(({ name }) => linesSince(name)),
      `  leader ${leader}, ${reachable} of ${voters} voters reachable, quorum ${quorum}: ${hasQuorum} ${alarms.join()}`.trimEnd(),
      ...members.map(
        ({ id: _, machine: __, ...member }) =>
          `    ${Object.values(member)
            .filter((value) => value !== undefined)
            .join(' ')}`,
      ),
      `    last entry ${Object.values(entries.at(-1) ?? {}).join(' ')}\n`,
    ].join('\n');
  };
  return Object.entries(steps)
    .map(describe)
    .join('\n')
    .replace(/\b[\da-f]{16}\b/g, (id) => names.get(id) ?? '<cluster>');
}

const golden = (name: string): string => path.join(import.meta.dirname, 'testdata', `${name}.txt`);

test('three members explain a write, an election, the loss of the quorum and its return', async () => {
  const lab = new EtcdLab(3);
  const { kernel } = lab;
  const text = story(lab, {
    'the members have started': () => {},
    'a follower gets a write': () => lab.ask('etcd-1', put('a', '1')),
    'the leader is killed': () => lab.act((ctx) => kernel.kill('etcd-0', ctx)),
    'a second member is killed': () =>
      lab.act((ctx) => kernel.kill(lab.view.leader === 'etcd-1' ? 'etcd-2' : 'etcd-1', ctx)),
    'the last member gets a write': () =>
      lab.ask(lab.view.members.find(({ role }) => role !== 'down')?.name ?? '', put('a', '2')),
    'the first member returns': () => lab.act((ctx) => kernel.restart('etcd-0', ctx)),
  });
  await expect(text).toMatchFileSnapshot(golden('elections'));
});

test('members explain a handover, a learner, a removal and a full disk', async () => {
  const lab = new EtcdLab(2);
  const ask = (request: EtcdRequest) => lab.ask('etcd-0', request);
  const text = story(lab, {
    'the members have started': () => {},
    'the leader hands over': () => ask({ op: 'moveLeader', id: lab.idOf('etcd-1') }),
    'a learner is added and starts': () => {
      ask({ op: 'memberAdd', peerUrls: ['https://new:2380'], isLearner: true });
      lab.start('new');
      lab.wait(2);
    },
    'the learner gets a read': () => lab.get('new', 'a'),
    'the learner is removed': () => ask({ op: 'memberRemove', id: lab.idOf('new') }),
    'an alarm is raised': () => ask({ op: 'alarm', alarm: { memberId: '1', type: 'NOSPACE' }, isActive: true }),
    'the disk of the follower is full': () => {
      setDiskCondition(lab.machine('etcd-0'), { isFull: true });
      return lab.ask('etcd-1', put('a', '1'));
    },
  });
  await expect(text).toMatchFileSnapshot(golden('member-changes'));
});

test('the view tells a paused member from one that is cut off', () => {
  const lab = new EtcdLab(3);
  const state = () => [lab.view.members.map(({ absence }) => absence), lab.view.reachable, lab.view.hasQuorum];
  lab.kernel.setLink('etcd-0', 'etcd-2', false);
  expect(state()).toEqual([[undefined, undefined, undefined], 3, true]);
  lab.kernel.setLink('etcd-1', 'etcd-2', false);
  expect(state()).toEqual([[undefined, undefined, 'cut off'], 2, true]);
  lab.kernel.pause('etcd-1');
  expect(state()).toEqual([[undefined, 'paused', 'cut off'], 1, false]);
});

test('the past of a member has its role, its outage, and the writes that it lacked', () => {
  const lab = new EtcdLab(3);
  const at = (timeUs: number) => memberAt(lab.machine('etcd-2'), timeUs);
  const killedUs = lab.kernel.nowUs;
  lab.act((ctx) => lab.kernel.kill('etcd-2', ctx));
  expect([at(-1), at(killedUs - 1)?.isRunning, at(killedUs)?.isRunning]).toEqual([undefined, true, false]);
  lab.ask('etcd-0', put('a', '1'));
  const committedUs = storeOf(lab.machines)?.timeOf(2) ?? 0;
  lab.wait(5);
  const startedUs = lab.kernel.nowUs;
  lab.act((ctx) => lab.kernel.restart('etcd-2', ctx));
  lab.wait(1);
  const past = (isRunning: boolean, lacksFromUs?: number) => ({ role: 'follower', term: 2, isRunning, lacksFromUs });
  expect([killedUs, committedUs, startedUs, lab.kernel.nowUs].map(at)).toEqual([
    past(false),
    past(false, committedUs),
    past(true, committedUs),
    past(true),
  ]);
});
