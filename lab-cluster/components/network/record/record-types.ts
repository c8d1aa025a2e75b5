// The record of one request: the tree of all calls that it caused, each with its walk. Only observers read it.
// A call belongs to the request that its thread or callback serves. Work that passes through a program's own queue
// belongs to none.
import type { SpanId } from '../../../base/sim/sim.ts';
import type { RuleFormat } from '../../../unix/network.ts';
import type { DnsLookup, PacketWalk } from '../packet-walk-types.ts';
import type { LoggedRequest } from '../logged-request.ts';

export interface RequestRecord {
  /** Requests on one connection share it. */
  readonly connection: number;
  readonly client: RecordedClient;
  readonly first: RecordedCall;
  /** All calls so far, with those that it had no room for. */
  callCount: number;
  /** Of steady traffic: how many requests have failed in this way. */
  times: number;
}

export interface RecordedClient {
  /**
   * `order`: a click, or `kubelab packet`. `computer`: a program on the user's computer. `command`: one in a pod or on
   * a node.
   */
  readonly kind: 'order' | 'computer' | 'command' | 'traffic';
  readonly command?: string | undefined;
  /** The command opens no connection. nslookup and ping are such commands. */
  readonly onlyLooksUp?: boolean;
  /** The span of the session that runs the command. */
  readonly session?: SpanId | undefined;
  /** The span of an order for several requests. */
  readonly batch?: SpanId | undefined;
  /** What an order or steady traffic asks for, even if no connection is made. */
  readonly url?: string | undefined;
  /** The computer has a route into the cluster, as with `minikube tunnel`. */
  readonly hasTunnel?: boolean | undefined;
  /**
   * Why an order did not take the way of a real visitor: the load balancer is pending, or the Service has no outside
   * address.
   */
  readonly detour?: 'pending' | 'internal' | undefined;
}

/** One HTTP request, one connection of another protocol, a ping, or a look-up that led to none of these. */
export interface RecordedCall {
  /** Its ends, its result, and what its server reported. */
  readonly request: LoggedRequest;
  /** It has no hops if no packet was sent. That of a user's own call gets its reply. */
  walk: PacketWalk;
  readonly lookup: DnsLookup | undefined;
  /** Only in a copy for display: the name in `lookup` is masked, because it comes from a Secret. */
  readonly hidesHost?: boolean;
  /** Absent for a connection of steady traffic that was made. */
  readonly found: FoundOnNodes | undefined;
  /** The connection was still open from an earlier request. */
  readonly isReused: boolean;
  /** The variable of an unknown program that suggests the call. */
  readonly assumedFrom: string | undefined;
  /** `host` is the header, with its port. */
  http:
    | {
        readonly method: string;
        readonly host: string;
        readonly path: string;
        readonly agent: string;
        readonly isSecure: boolean;
      }
    | undefined;
  /** The title or first line of an HTTP answer, or empty. Undefined if the server sent nothing. */
  answer: string | undefined;
  /** Those of the server, oldest first. One whose request `isReplaced` does not count. */
  readonly calls: RecordedCall[];
}

/** What the kernels had when the packet passed. No object says it. */
export interface FoundOnNodes {
  /** Where the receiving pod listened: `8080`, `127.0.0.1:8080`. */
  readonly listening: readonly string[];
  readonly mode: RuleFormat;
  readonly hasPolicyRules: boolean;
}
