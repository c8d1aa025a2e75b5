// Gives a walk the texts that views show. Few walks are ever shown, so each text is made when it is read.
import { ownerWords } from './address-owner.ts';
import type { PacketWalk, Reply } from './packet-walk-types.ts';
import { type ReplyAct, replyText, verdictText } from './walk-words.ts';

type WalkFacts = Omit<PacketWalk, 'verdict' | 'namedBy'>;

/** Enumerable, so that a copy for a view has the texts. */
const TEXTS = {
  verdict: {
    enumerable: true,
    get(this: WalkFacts): string {
      return this.reply ? `${serverName(this)} ${this.reply.text}.` : verdictText(this.end ?? { type: 'lost' });
    },
  },
  namedBy: {
    enumerable: true,
    get(this: WalkFacts): PacketWalk['namedBy'] {
      return (this.owners ?? []).map(([address, owner]) => ({ address, ...ownerWords(owner) }));
    },
  },
};

export function wordedWalk(facts: WalkFacts): PacketWalk {
  return Object.defineProperties(facts, TEXTS) as PacketWalk;
}

/** A spread would make the texts, and keep them as they were. */
export function changedWalk(walk: PacketWalk, changes: Partial<WalkFacts>): PacketWalk {
  const facts: Record<string, unknown> = {};
  for (const key of Object.keys(walk)) if (!(key in TEXTS)) facts[key] = walk[key as keyof WalkFacts];
  return wordedWalk(Object.assign(facts as WalkFacts, changes));
}

export function replyOf(result: Reply['result'], act: ReplyAct): Reply {
  return {
    result,
    get text() {
      return replyText(act);
    },
    ...(act.type === 'status' && { status: act.status }),
  };
}

function serverName({ hops }: WalkFacts): string {
  const server = hops.findLast(({ direction }) => direction === 'out');
  return server === undefined
    ? 'The server'
    : server.place.includes('/')
      ? `Pod ${server.place} on ${server.node}`
      : server.title;
}
