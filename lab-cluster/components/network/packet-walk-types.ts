// The way of a packet through the cluster. Plain data, because the worker sends it to the cluster view.
import type { SpanId } from '../../base/sim/sim.ts';
import type { DatabaseLogin } from '../../unix/network.ts';
import type { Allowance, HopAct, WalkEnd } from './walk-words.ts';
import type { AddressOwner } from './address-owner.ts';

/** The rows of one KUBE-SVC chain, in the order in which the kernel tries them. */
export interface ChainTable {
  readonly service: string;
  readonly chain: string;
  /** Set for IPVS, which has a scheduler instead of a chain. */
  readonly scheduler?: string;
  readonly rows: readonly {
    readonly endpoint: string;
    readonly probability: number;
    readonly drawn?: number;
    readonly share: number;
    /** The share before the sync. Absent for a new endpoint, and if nothing changed. */
    readonly shareBefore?: number;
    readonly chosen: boolean;
  }[];
}

/** One hop of a packet. */
export interface PacketHop {
  /** client, load balancer, node name, pod name. */
  readonly place: string;
  readonly node: string;
  /** Short title: chain, device or process. */
  readonly title: string;
  readonly act?: HopAct;
  /** The words of `act`, for the views. */
  readonly text: string;
  /** iptables rule that matched, in iptables-save form, or empty. */
  readonly rule: string;
  readonly source: string;
  readonly destination: string;
  /** The component that assigned the address of this hop (API server, CNI, cloud, …). */
  readonly assignedBy: string;
  readonly direction: 'out' | 'back';
}

export interface PacketWalk {
  readonly span: SpanId;
  /** The number of its connection in the records of requests. */
  readonly connection?: number | undefined;
  readonly title: string;
  readonly outcome: 'answered' | 'refused' | 'dropped' | 'unroutable';
  readonly policyDrop?: PolicyDrop;
  readonly target?: PacketTarget | undefined;
  readonly lookup?: DnsLookup | undefined;
  readonly end?: WalkEnd | undefined;
  /** One sentence about the outcome. */
  readonly verdict: string;
  readonly hops: readonly PacketHop[];
  readonly chain?: ChainTable;
  readonly owners?: readonly (readonly [address: string, AddressOwner])[];
  /** The words of `owners`, for the views. */
  readonly namedBy: readonly { readonly address: string; readonly what: string; readonly by: string }[];
  /** The original order, so that the same request can be sent again. */
  readonly sent?: PacketOrder;
  /**
   * What the user's program got from the server. Absent if no server accepted the connection, and for a packet without
   * a program.
   */
  readonly reply?: Reply;
  /**
   * What the simulation assumes about the pods that produced the answer, and how to describe them. Absent if it assumes
   * nothing.
   */
  readonly assumed?: { readonly texts: readonly string[]; readonly next: string };
}

export interface Reply {
  /** `failed`: an HTTP error, or the connection ended without an answer. */
  readonly result: 'pending' | 'received' | 'failed';
  /** What the server did, to follow its name: `answered 502 Bad Gateway`. */
  readonly text: string;
  /** `200 OK`, of an HTTP answer. */
  readonly status?: string;
}

/** A request to send to a Service, a pod, a route or a URL. Without a sender, a client on the internet sends it. */
export interface PacketOrder {
  /** `namespace/name` */
  readonly service?: string;
  /** `namespace/name`. Used if there is no `service`. */
  readonly toPod?: string;
  /** Default: the first port of the Service or pod. */
  readonly port?: number;
  /** `namespace/name` */
  readonly fromPod?: string;
  readonly fromNode?: string;
  /** `plural/namespace/name` of a Service, Ingress or HTTPRoute. Its first rule gives the defaults. */
  readonly entrance?: string;
  readonly scheme?: 'http' | 'https';
  readonly host?: string;
  /** With the query. */
  readonly path?: string;
  /** Alone, its host decides the target. With another target, it gives the scheme, the Host header and the path. */
  readonly url?: string;
  /** How often to send it, each time on a new connection: at most 10. */
  readonly count?: number;
  /** Default: GET. */
  readonly method?: string;
  /** Without Host, Connection and Content-Length. */
  readonly headers?: readonly (readonly [name: string, value: string])[];
  /** One character for each byte. */
  readonly body?: string;
  /**
   * Our own browser sends it. If no client outside the cluster can reach the target, it takes a node port, or starts
   * inside the cluster. A `resource` is a style or image, which is no action of its own.
   */
  readonly browser?: 'page' | 'resource';
  /** The sender, a pod, logs in to a database as its program is assumed to do. */
  readonly login?: DatabaseLogin;
  /** The sender stands for a client that the NetworkPolicies allow. */
  readonly skipsPolicies?: boolean;
  /** Reading the body stops after this many. */
  readonly maxBytes?: number;
  /** Set by `requestAction`. Without it, the packet only opens a connection. */
  readonly asksServer?: boolean;
}

/** The NetworkPolicies of the pod with this address have dropped a packet. */
export interface PolicyDrop {
  readonly side: 'ingress' | 'egress';
  readonly podIP: string;
  readonly protocol: string;
  readonly port: number;
}

export interface PacketTarget {
  readonly kind: 'Service' | 'pod' | 'host';
  /** `namespace/name`, a host name, or `address:port`. */
  readonly name: string;
  /** Absent if the sender knows only a name or an address. */
  readonly uid?: string;
  readonly isDatagram?: true;
}

/** One DNS query with its result. */
export interface AskedName {
  readonly name: string;
  readonly code: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED' | 'timeout';
  readonly answers: readonly string[];
  /** The target of a CNAME record. */
  readonly alias: string | undefined;
  /** `address:port` */
  readonly server: string;
  /** Why the query reached no server. */
  readonly loss: WalkEnd | undefined;
  readonly allowance: Allowance | undefined;
}

/** The queries for one name: one for each search domain, until one had an answer. */
export interface DnsLookup {
  /** As the client wrote it. */
  readonly asked: string;
  /** `namespace/name` */
  readonly pod: string | undefined;
  readonly timeUs: number;
  readonly queries: readonly AskedName[];
}
