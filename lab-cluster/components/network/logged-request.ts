// An entry in the log of requests. It holds only addresses, names and results, because the log keeps many.
import type { Micros, SpanId } from '../../base/sim/sim.ts';
import type { ProxyChoice, ServerFault } from '../../unix/network.ts';
import type { PacketWalk } from './packet-walk-types.ts';
import type { PacketSender } from './walk-types.ts';
import type { WalkEnd } from './walk-words.ts';

/** One HTTP request, or one connection of another protocol. */
export interface LoggedRequest {
  readonly startUs: Micros;
  /** 0 if it is not in the trace. */
  readonly span: SpanId;
  readonly from: PacketSender;
  /**
   * `user`: a command or a packet of the user. `assumed`: a call that the simulation derives from a variable of an
   * unknown program.
   */
  readonly origin: 'program' | 'user' | 'assumed';
  /**
   * The full name that the client resolved. If the name did not resolve, as the client wrote it. Empty for a plain
   * address.
   */
  readonly host: string;
  /** That name as the client wrote it. */
  readonly asked: string;
  /** `namespace/name`, if a user has named the Service. */
  readonly service: string;
  /** Where the client connected to. Empty if the name did not resolve. */
  readonly address: string;
  readonly port: number;
  /** `namespace/name` of the pod to which the packet was sent in the end, or empty. */
  readonly pod: string;
  /** The address and port to which the packet was sent in the end. */
  readonly endpoint: string;
  /** Absent for TCP. */
  readonly protocol?: 'udp' | 'icmp' | undefined;
  /** A way that passes no rules. Such a request is in no log, only in a record or among the `calls` of another. */
  readonly via?: 'localhost' | 'port-forward' | undefined;
  /** If the pod refused the connection: where it listened, as `8080` or `127.0.0.1:8080`. */
  readonly listening?: readonly string[] | undefined;
  readonly outcome: PacketWalk['outcome'];
  /** Why no connection was made. Undefined if one was made. */
  readonly loss: WalkEnd | undefined;
  /** Undefined while the client waits. */
  result: RequestResult | undefined;
  /** Set if a proxy received it, and found a route. */
  choice: ProxyChoice | undefined;
  /** Set if the server knows why its answer is bad. */
  fault?: ServerFault | undefined;
  /** The requests that the server sent in order to answer, oldest first. */
  calls: LoggedRequest[] | undefined;
  /** A later attempt counts instead, and has an entry of its own. */
  isReplaced: boolean;
}

interface RequestResult {
  readonly endUs: Micros;
  /** `200 OK`, or empty without an HTTP answer. */
  readonly status: string;
  /** `refused`, `timed out`, `status 503`. Empty if it succeeded. */
  readonly failure: string;
}
