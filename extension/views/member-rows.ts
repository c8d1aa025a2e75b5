// Adds what the tree says about the members of etcd to the rows of their processes. Pure.
import type { ClusterPicture, ComponentRow } from '../../lab-cluster/index.ts';

export interface TreeComponent extends ComponentRow {
  /** Only if etcd has several members. */
  readonly member?: {
    /** Such as `leader, term 2`. Empty while it is down. */
    readonly text: string;
    readonly takesPart: boolean;
    readonly hasQuorum: boolean;
  };
}

/** A member in a static pod has no process while it is stopped, but keeps its row. */
export function withMembers(picture: Pick<ClusterPicture, 'components' | 'etcd' | 'etcdStatus'>): readonly TreeComponent[] {
  const { components, etcd, etcdStatus } = picture;
  if (etcd.length <= 1) return components;
  const hasQuorum = etcdStatus.available >= etcdStatus.quorum;
  const members = etcd.map(({ name, host, role, term, absence }): TreeComponent => {
    const process = components.find((row) => row.name === name) ?? { name, host, restarts: 0, watches: [], controllers: [] };
    const up = role !== 'down';
    const text = up ? [role, `term ${term}`, ...(absence === undefined ? [] : [absence])].join(', ') : '';
    return { ...process, up, member: { text, takesPart: absence === undefined && role !== 'candidate', hasQuorum } };
  });
  return [...members, ...components.filter(({ name }) => !etcd.some((member) => member.name === name))];
}
