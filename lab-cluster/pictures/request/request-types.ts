// The path of one request through every tier. Plain data, which the picture, the steps, the sequence and the commands
// display. Objects are named `plural/namespace/name`. All facts are those at the time of the request.
import type { PodState } from '../diagram-types.ts';
import type { RequestCause } from './cause-types.ts';

export interface RequestPath {
  /** `Request to shop` */
  readonly title: string;
  readonly atUs: number;
  readonly client: RequestClient;
  /** The nodes that can run pods or that the request touched, in the order of the map. */
  readonly nodes: readonly string[];
  /** Depth first, in the order of time. The first is the client's own. A call's place in this list is its number. */
  readonly calls: readonly [Call, ...Call[]];
  /** How many further calls the record had no room for. */
  readonly omittedCalls: number;
  /**
   * The user's repeats of this request, with itself: how many, and how many got its answer. Absent for a single one.
   */
  readonly repeats?: { readonly count: number; readonly alike: number } | undefined;
  /** An order for a packet that sends the same request again. Absent if none can. */
  readonly again?: object | undefined;
  /** Where the request died, and why. Absent if the client got a good answer, or still waits. */
  readonly failure?: PathPlace & { readonly cause: RequestCause };
}

export type Station =
  'lookup' | 'entry' | 'route' | 'service' | 'egress' | 'crossing' | 'ingress' | 'port' | 'server' | 'answer';

export interface PathPlace {
  readonly call: number;
  /** Absent for the whole call. */
  readonly station?: Station | undefined;
}

export interface RequestClient {
  readonly kind: 'browser' | 'command' | 'traffic';
  /** `shop.example/cart`, `nc -zvw5 db 5432` */
  readonly text: string;
  /** Both are absent outside the cluster. */
  readonly pod?: PathPod | undefined;
  readonly node?: string | undefined;
  readonly exitCode?: number | undefined;
}

/** One connection, or a look-up that led to none. */
export interface Call {
  /** The call whose receiver made this one. Absent for the first. */
  readonly parent?: number | undefined;
  /** One word for the tier that is called: `ingress`, `api`. */
  readonly name: string;
  readonly protocol: 'tcp' | 'udp' | 'icmp';
  /** The variable of an unknown image that suggests this call. The request did not cause it. */
  readonly assumedFrom?: string | undefined;
  readonly lookup?: PathLookup | undefined;
  readonly entry?: PathEntry | undefined;
  readonly service?: PathService | undefined;
  /** `address` and `address:port`: as sent, as a load balancer passed them on, and as they arrived. */
  readonly packet?:
    | { readonly before: PacketHeader; readonly atNode?: PacketHeader | undefined; readonly after: PacketHeader }
    | undefined;
  /** It used a connection that was still open, so no rule chose again. */
  readonly isReused?: boolean | undefined;
  readonly egress?: PolicyGate | undefined;
  readonly crossing?: NodeCrossing | undefined;
  readonly ingress?: PolicyGate | undefined;
  /** At most one is chosen. */
  readonly pods: readonly Candidate[];
  /** A receiver that is no pod: a host on the internet, a program of a node. */
  readonly host?: { readonly name: string; readonly node?: string | undefined } | undefined;
  /** The receiver's port. */
  readonly port?: PathPort | undefined;
  /** The rule that the receiver, a proxy, chose or lacked. The calls of that proxy follow from it. */
  readonly route?: PathRoute | undefined;
  readonly answer: CallAnswer;
}

export interface PathPod {
  readonly object: string;
  /** Empty for a pod without a node. */
  readonly node: string;
  readonly address: string;
  /** The name of its workload, and that workload's colour in the other pictures. */
  readonly workload: string;
  readonly colour: number;
  readonly symbol?: string | undefined;
}

export interface Candidate extends PathPod {
  /** `skipped`: selected, but no endpoint for this request. `unselected`: its labels nearly match. */
  readonly role: 'chosen' | 'candidate' | 'skipped' | 'unselected';
  /** Absent for a pod that is ready. */
  readonly state?: PodState | undefined;
  /** `not ready`, `terminating`, `on another node`, `app=test` */
  readonly reason?: string | undefined;
  /** It was skipped because it does not declare the port that the Service names. */
  readonly lacksPort?: true;
  /** The new connections that it got from the user's repeats of this request. */
  readonly tally?: number | undefined;
}

export interface PathLookup {
  readonly asked: string;
  /** The namespace of the pod that asked. */
  readonly namespace?: string | undefined;
  readonly tries: readonly {
    readonly name: string;
    readonly code: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED' | 'timeout';
  }[];
  readonly addresses: readonly string[];
  /** The Service whose record answered, if it has no rules on the nodes. */
  readonly record?: {
    readonly kind: 'headless' | 'ExternalName';
    readonly service: string;
    readonly alias?: string | undefined;
  };
  /** The policy that dropped the queries. */
  readonly gate?: PolicyGate | undefined;
  /** After a failure: the Service that was probably meant. */
  readonly meant?:
    | { readonly service: string; readonly name: string; readonly address: string; readonly readyPods: number }
    | undefined;
}

/** How a connection reaches a node or pod, other than through the pod network. */
export interface PathEntry {
  readonly kind:
    | 'cloud balancer'
    | 'MetalLB'
    | 'tunnel'
    | 'node address'
    | 'port mapping'
    | 'hostPort'
    | 'port-forward'
    | 'localhost';
  /** Empty while a load balancer is pending. */
  readonly address: string;
  readonly port: number;
  readonly node?: string | undefined;
  /** By node: the new connections that it got from the user's repeats. */
  readonly nodeTallies?: Readonly<Record<string, number>> | undefined;
}

export interface PathService {
  readonly object: string;
  readonly type: 'ClusterIP' | 'NodePort' | 'LoadBalancer';
  /** Where its rules ran. Absent if the request reached no node. */
  readonly node?: string | undefined;
  /** Absent if that node has no rule for the Service. */
  readonly mode?: 'iptables' | 'ipvs' | 'nftables' | undefined;
  /** `app=api`. Empty without a selector. */
  readonly selector: string;
  /** The port that was asked for, and all that the Service has. */
  readonly port: number;
  readonly ports: readonly number[];
  /** Set if the request came through it. */
  readonly nodePort?: number | undefined;
  readonly targetPort?: number | string | undefined;
  /** The field that kept the request on its node. */
  readonly localPolicy?: 'externalTrafficPolicy' | 'internalTrafficPolicy' | undefined;
}

export interface PacketHeader {
  readonly from: string;
  readonly to: string;
}

export interface PolicyGate {
  readonly policies: readonly string[];
  readonly result: 'allowed' | 'dropped' | 'not enforced';
  /** `only from app=api` */
  readonly admits: string;
  /** What the other end has instead: `app=web`, `port 80`. */
  readonly found?: string | undefined;
}

export interface NodeCrossing {
  readonly from: string;
  readonly to: string;
  readonly kind: 'overlay' | 'route';
  /** `VXLAN`, `10.244.2.0/24 via 172.18.0.3` */
  readonly means: string;
  /** The outer packet of an overlay. */
  readonly outer?: PacketHeader | undefined;
}

export interface PathPort {
  readonly number: number;
  readonly isOpen: boolean;
  /** Where the pod's processes listen: `8080`, `127.0.0.1:8080`. */
  readonly listening: readonly string[];
  /** The image is unknown. */
  readonly isAssumed: boolean;
}

export interface PathRoute {
  /** The Ingress or HTTPRoute. If no rule matched: the nearest one, if any. */
  readonly object?: string | undefined;
  readonly isMatched: boolean;
  /** The default backend of an Ingress got the request. */
  readonly isDefault?: boolean;
  /** Of that rule. An empty host matches all. */
  readonly host: string;
  readonly path: string;
  readonly backends: readonly {
    readonly service: string;
    readonly weight?: number | undefined;
    readonly isChosen: boolean;
  }[];
  /** Absent if the rule has neither a prefix nor a rewrite. */
  readonly forwarded?: ForwardedPath | undefined;
  /** Of the chosen backend's Service. */
  readonly selector?: string | undefined;
  /** The skipped and unselected pods of that Service, if the proxy found none to call. */
  readonly pods?: readonly Candidate[] | undefined;
}

/** The path that a proxy sends to its backend. */
export interface ForwardedPath {
  readonly path: string;
  readonly isRewritten: boolean;
  /** The key of an annotation that asks for a rewrite, but that the controller does not read. */
  readonly ignoredRewrite?: string | undefined;
  /** The rewrite uses this capture group, which the rule's path lacks. */
  readonly missingGroup?: number | undefined;
}

export interface CallAnswer {
  /** `connected`: the port is open, and nothing was asked. `error`: the server answered with one. */
  readonly kind: 'answered' | 'connected' | 'assumed' | 'pending' | 'error' | 'refused' | 'silent' | 'unresolved';
  /** `200 OK`, of an HTTP answer. */
  readonly status?: string | undefined;
  /** The page's title, or the first line of the answer. */
  readonly firstLine?: string | undefined;
  readonly tookUs?: number | undefined;
}
