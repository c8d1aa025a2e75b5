// The router of the user's own network. It delivers packets from outside to machines, and learns further routes over
// BGP (RFC 4271).
// Simplified: it accepts every neighbour that names its AS number. It notices at once that a machine lost its power.
import { type Machine, slot } from '../../base/sim/machine.ts';
import type { Exchange, Sim, Timer } from '../../base/sim/sim.ts';

export const ROUTER_ADDRESS = '10.0.0.1';
const ROUTER_ASN = 64_501;
/** The range of the machines' network, where the router finds addresses with ARP. */
export const LOCAL_RANGE = '10.0.0.0/16';

export interface BgpOpen {
  readonly myAsn: number;
  /** The AS number that the neighbour expects of the router. */
  readonly asn: number;
  readonly holdSeconds: number;
}

/** The error that ends a session. */
export type BgpReply = { readonly ok: true } | { readonly ok: false; readonly notification: string };

/** A neighbour announces all its routes again when one changes. Without `prefixes`, it is a keepalive. */
export interface BgpUpdate {
  readonly prefixes?: readonly string[];
}

export interface Neighbour {
  /** The machine to which the router sends packets for the prefixes. */
  readonly address: string;
  prefixes: readonly string[];
}

/** The neighbours with a session, in the order in which they connected. */
export function neighboursOf(router: Machine): Set<Neighbour> {
  return slot(router.kernel, 'bgp-neighbours', () => new Set());
}

export function startRouter(sim: Sim): void {
  const neighbours = neighboursOf(sim.machine);
  neighbours.clear();
  sim.net.listen(`${ROUTER_ADDRESS}:179`, (exchange) => openSession(sim, neighbours, exchange));
}

function openSession(sim: Sim, neighbours: Set<Neighbour>, exchange: Exchange): void {
  const { asn, holdSeconds } = exchange.request as BgpOpen;
  const { ctx, fromAddress } = exchange;
  if (asn !== ROUTER_ASN) {
    exchange.reply(
      { ok: false, notification: `unexpected peer ASN ${ROUTER_ASN}, want ${asn}` } satisfies BgpReply,
      ctx,
    );
    return exchange.end(ctx);
  }
  const neighbour: Neighbour = { address: fromAddress, prefixes: [] };
  neighbours.add(neighbour);
  let silence: Timer | undefined;
  const heard = (): void => {
    silence?.cancel();
    silence = sim.clock.after(holdSeconds * 1_000_000, true, () => {
      neighbours.delete(neighbour);
      exchange.end({ span: ctx.span, background: true });
    });
  };
  heard();
  exchange.onFrame((frame) => {
    heard();
    neighbour.prefixes = (frame as BgpUpdate).prefixes ?? neighbour.prefixes;
  });
  exchange.onClose(() => {
    silence?.cancel();
    neighbours.delete(neighbour);
  });
  exchange.reply({ ok: true } satisfies BgpReply, ctx);
}
