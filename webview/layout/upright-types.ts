// Input and result of the upright picture's geometry.
import type { Box } from './boxes.ts';
import type { PodPlan, PodWish } from './pod-plan.ts';
import type { Tray } from './tray.ts';

export interface UprightColumn {
  readonly pods: readonly PodWish[];
  /** An agent of the node took part in the request. It has a row above the pods. */
  readonly agent: boolean;
  /** A packet meets the rules of a Service on this node. */
  readonly service: boolean;
  /** Only in the column that stands for several nodes: their number, and how many of them are not Ready. */
  readonly others?: { readonly all: number; readonly lost: number };
}

export interface UprightInput {
  readonly width: number;
  readonly height: number;
  /** At most three. The last one may stand for all nodes without a column. */
  readonly columns: readonly UprightColumn[];
  readonly clients: number;
  /** The members of etcd. Default: 1. */
  readonly members?: number;
  /** Marks at the clients show their instances, so the clients matter more than the members. Default: true. */
  readonly hasInstances?: boolean;
  /** The picture shows the way of a packet below the nodes, and no clients. */
  readonly packet: boolean;
  /** The packet comes from outside the cluster, so the client and the load balancer need room, too. Default: true. */
  readonly fromOutside?: boolean;
  /** The pods without a node, which are below the nodes. */
  readonly waiting: readonly PodWish[];
}

export interface UprightNode extends Box {
  /** Middle of the two lines to the bar. */
  readonly portX: number;
  /** Where these lines end. */
  readonly portY: number;
  readonly header: Box;
  readonly agent: Box | undefined;
  /** Rows for the nodes that the column stands for, first those that are not Ready. */
  readonly others: readonly Box[];
  readonly plan: PodPlan;
  readonly service: Box | undefined;
}

/** The members of etcd, above the control plane. */
export interface MemberStrip extends Box {
  readonly members: readonly Box[];
  /** Lines of text for each member. */
  readonly lines: 2 | 3;
}

export interface UprightGeometry {
  readonly width: number;
  readonly height: number;
  /** The control plane is one bar without clients: for a packet, or in a picture that is too low for them. */
  readonly folded: boolean;
  /** The nodes are below each other. One line at the left connects them with the bar. */
  readonly stacked: boolean;
  /** Narrower than 480 px. */
  readonly tight: boolean;
  /** Empty if the control plane is folded. */
  readonly clients: readonly Box[];
  readonly others: Box | undefined;
  readonly bar: Box;
  /** False if a packet needs the room of the control plane, which takes no part in it. */
  readonly hasControlPlane: boolean;
  /** The bar has room for two lines of text at each port, which is where a line meets the bar. */
  readonly hasPortText: boolean;
  readonly etcd: Box;
  readonly strip: MemberStrip | undefined;
  readonly nodes: readonly UprightNode[];
  readonly tray: Tray | undefined;
  /** Where the internet client and the load balancer of a packet are, below the nodes. Undefined if there is no room for them. */
  readonly outsideY: number | undefined;
}
