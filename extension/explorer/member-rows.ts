// Orders the rows of processes, and adds what the tree says about the members of etcd. Pure.
import { type ClusterPicture, type ComponentRow, etcdCause, memberCause } from '../../lab-cluster/index.ts';

export interface TreeComponent extends ComponentRow {
  /** Only if etcd has several members. */
  readonly member?: {
    /** Such as `leader, term 2`. Empty while it is down. */
    readonly text: string;
    readonly takesPart: boolean;
    readonly hasQuorum: boolean;
  };
}

/** Others follow by name. The picture has the order of their starts, which a reload changes. */
const ORDER = [
  'etcd',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
  'containerd',
  'cri',
  'docker',
  'kubelet',
  'network-agent',
];

/** A member in a static pod has no process while it is stopped, but keeps its row. */
export function withMembers(
  picture: Pick<ClusterPicture, 'components' | 'etcd' | 'etcdStatus'>,
): readonly TreeComponent[] {
  const { etcd } = picture;
  const alarm = etcdCause(picture) === 'alarm' && {
    problem: `has the alarm ${picture.etcdStatus.alarms.join(' and ')}`,
  };
  const components = picture.components
    .map((row) => (alarm && row.up && etcd.some(({ name }) => name === row.name) ? { ...row, ...alarm } : row))
    .sort((a, b) => rankOf(a) - rankOf(b) || (a.name < b.name ? -1 : 1));
  if (etcd.length <= 1) return components;
  const hasQuorum = etcdCause(picture) !== 'no-quorum';
  const members = etcd.map(({ name, host, role, term, absence }): TreeComponent => {
    const process = components.find((row) => row.name === name) ?? {
      name,
      host,
      restarts: 0,
      watches: [],
      controllers: [],
    };
    const up = role !== 'down';
    const text = up ? [role, `term ${term}`, ...(absence === undefined ? [] : [absence])].join(', ') : '';
    return { ...process, up, member: { text, takesPart: memberCause({ role, absence }) === undefined, hasQuorum } };
  });
  return [...members, ...components.filter(({ name }) => !etcd.some((member) => member.name === name))];
}

function rankOf({ name }: ComponentRow): number {
  const rank = ORDER.findIndex((program) => name.startsWith(program));
  return rank < 0 ? ORDER.length : rank;
}
