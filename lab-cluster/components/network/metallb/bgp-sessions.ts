// The BGP sessions of one speaker with the routers in its configuration. Each router learns all prefixes that the
// speaker announces.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { Context, Sim, Stream, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import type { BgpOpen, BgpReply, BgpUpdate } from '../router.ts';
import type { Peer } from './config.ts';
import type { MetalLbTools } from './program.ts';

const RETRY_US = 10_000_000;

interface BgpSession {
  readonly peer: Peer;
  stream: Stream | undefined;
  isOpen: boolean;
  isWanted: boolean;
}

export class BgpSessions {
  readonly #sim: Sim;
  readonly #log: MetalLbTools['log'];
  #sessions: readonly BgpSession[] = [];
  #prefixes: readonly string[] = [];

  constructor({ sim, log }: Pick<MetalLbTools, 'sim' | 'log'>) {
    this.#sim = sim;
    this.#log = log;
  }

  setPeers(peers: readonly Peer[], ctx: Context): void {
    const kept = this.#sessions.filter(({ peer }) => peers.some((one) => deepEqual(one, peer)));
    for (const session of this.#sessions) {
      if (kept.includes(session)) continue;
      session.isWanted = false;
      session.stream?.cancel();
      this.#log('info', {
        event: 'peerRemoved',
        peer: session.peer.address,
        msg: 'peer deconfigured, closing BGP session',
      });
    }
    const added = peers.filter((peer) => !kept.some((session) => deepEqual(session.peer, peer)));
    const sessions = added.map((peer): BgpSession => ({ peer, stream: undefined, isOpen: false, isWanted: true }));
    this.#sessions = [...kept, ...sessions];
    for (const session of sessions) this.#open(session, ctx);
  }

  announce(prefixes: readonly string[], ctx: Context): void {
    if (deepEqual(prefixes, this.#prefixes)) return;
    this.#prefixes = prefixes;
    for (const { isOpen, stream } of this.#sessions) if (isOpen) stream?.write({ prefixes } satisfies BgpUpdate, ctx);
  }

  #open(session: BgpSession, ctx: Context): void {
    const { peer } = session;
    const { address, port, asn, myAsn, holdSeconds } = peer;
    const failed = (error: string): void =>
      this.#log('error', { op: 'connect', peer: address, error, msg: 'failed to connect to peer' });
    const request: BgpOpen = { myAsn, asn, holdSeconds };
    session.stream = this.#sim.net.stream<BgpReply, never>(`${address}:${port}`, request, ctx, {
      reply: (reply, replyCtx) => {
        if (!reply.ok) return failed(reply.notification);
        session.isOpen = true;
        this.#log('info', {
          event: 'sessionUp',
          peer: address,
          localASN: myAsn,
          peerASN: asn,
          msg: 'BGP session established',
        });
        session.stream?.write({ prefixes: this.#prefixes } satisfies BgpUpdate, replyCtx);
        this.#sim.spawn(this.#keepAlive(session, session.stream));
      },
      frame: () => {},
      close: (fault) => {
        if (session.isOpen) this.#log('error', { event: 'sessionDown', peer: address, msg: 'BGP session down' });
        else if (fault !== undefined) failed(`dial "${address}:${port}": ${fault}`);
        session.isOpen = false;
        this.#sim.clock.after(RETRY_US, true, () => {
          if (session.isWanted) this.#open(session, { span: ctx.span, background: true });
        });
      },
    });
  }

  *#keepAlive(session: BgpSession, stream: Stream | undefined): Task<void> {
    while (session.isOpen && session.isWanted && session.stream === stream) {
      yield* sleep(this.#sim, (session.peer.holdSeconds * 1000) / 3, true);
      stream?.write({} satisfies BgpUpdate, { span: 0, background: true });
    }
  }
}
