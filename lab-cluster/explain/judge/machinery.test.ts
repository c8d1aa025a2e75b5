// Tests the causes of etcd, its members, processes and nodes.
import { describe } from 'vitest';
import { fromYaml } from '../../testing/fixtures/from-yaml.ts';
import { testLines } from '../../testing/fixtures/line-table.ts';
import { brokenProcesses, etcdCause, isNodeBroken, memberCause, nodeCause } from './machinery.ts';

/** `+kubelet/n1` runs on n1, and `-kubelet/n1` is down. */
function processesOf(words: string): Parameters<typeof nodeCause>[1] {
  const all = words.match(/[+-]\S+/g) ?? [];
  return all.map((word) =>
    fromYaml(`name: ${word.slice(1)}, host: ${word.split('/')[1]}, up: ${word.startsWith('+')}`),
  );
}

describe('etcd', () =>
  testLines(
    `etcd: [{role: leader}, {role: down}], etcdStatus: {available: 1, quorum: 2} => no-quorum
    etcd: [{role: leader}, {role: follower}], etcdStatus: {available: 2, quorum: 2, alarms: []} => undefined
    etcd: [{role: leader, absence: cut off}, {role: follower}, {role: follower}], etcdStatus: {available: 2, quorum: 2} => no-leader
    etcd: [{role: candidate}], etcdStatus: {available: 1, quorum: 1, alarms: [NOSPACE]} => alarm`,
    (line) => etcdCause(fromYaml(line)),
  ));

describe('a member of etcd', () =>
  testLines(
    `role: down, absence: paused => down
    role: candidate, absence: paused => paused
    role: candidate => no-leader
    role: follower => undefined`,
    (line) => memberCause(fromYaml(line)),
  ));

describe('one process', () =>
  testLines(
    `up: true, problem: bad flag => fails
    up: true, standing: not ready => not-ready
    up: true => undefined`,
    (line) => brokenProcesses(fromYaml(`nodes: [], components: [{name: a, ${line}}]`), () => false)[0]?.cause,
  ));

describe('processes, where only n1 and n2 have joined', () =>
  testLines(
    `-kubelet/n1 +etcd/n1 => kubelet/n1 down
    -kubelet/n1 -etcd/n1 +etcd/n2 => etcd/n1 machine-off
    -kubelet/n3 -etcd/n3 => etcd/n3 down`,
    (line) => {
      const machinery = { components: processesOf(line), nodes: ['n1', 'n2'].map((name) => fromYaml(`name: ${name}`)) };
      return brokenProcesses(machinery, ({ name }) => name.startsWith('kubelet')).map(
        ({ row, cause }) => `${row.name} ${cause}`,
      );
    },
  ));

describe('whether a node is broken, and why it does not serve', () =>
  testLines(
    `ready: "True" => false undefined
    ready: "True", isBroken: true | -kubelet/n1 => true machine-off
    ready: "False", isBroken: false => false undefined
    ready: Unknown | -kubelet/n1 +etcd/n1 => true kubelet-stopped
    ready: Unknown | +kubelet/n1 -etcd/n1 => true silent
    ready: "False", lacksNetwork: true => false no-network
    ready: "False" => true not-ready`,
    (line) => {
      const [fields = '', processes = ''] = line.split(' | ');
      const node = fromYaml<Parameters<typeof nodeCause>[0]>(`name: n1, ${fields}`);
      return `${isNodeBroken(node)} ${nodeCause(node, processesOf(processes))}`;
    },
  ));
