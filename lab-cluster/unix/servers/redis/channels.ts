// The channels of Redis: messages go to the clients that listen at that moment.
import type { Task } from '../../../base/sim/sim.ts';
import type { Connection } from '../../network.ts';
import type { Bytes } from '../../program.ts';
import { encodeReply, type Reply } from './protocol.ts';
import { matches } from './store.ts';

interface Subscriptions {
  readonly channels: Set<Bytes>;
  readonly patterns: Set<Bytes>;
}

export class Channels {
  readonly #clients = new Map<Connection, Subscriptions>();

  /** The replies to SUBSCRIBE, PSUBSCRIBE and their opposites: one for each name. Undefined: another command. */
  change(client: Connection, command: Bytes, names: readonly Bytes[]): readonly Reply[] | undefined {
    const [, undo, isPattern] = /^(UN)?(?:(P)?SUBSCRIBE)$/.exec(command.replace(/^PUN/, 'UNP')) ?? [];
    if (!/^(?:P?SUBSCRIBE|P?UNSUBSCRIBE)$/.test(command)) return undefined;
    const own = this.#clients.get(client) ?? { channels: new Set(), patterns: new Set() };
    this.#clients.set(client, own);
    const set = isPattern === undefined ? own.channels : own.patterns;
    const chosen = undo !== undefined && names.length === 0 ? [...set] : names;
    return chosen.map((name) => {
      if (undo === undefined) set.add(name);
      else set.delete(name);
      return [command.toLowerCase(), name, own.channels.size + own.patterns.size];
    });
  }

  isListening(client: Connection): boolean {
    const own = this.#clients.get(client);
    return own !== undefined && own.channels.size + own.patterns.size > 0;
  }

  /** Returns how many clients got the message. */
  *publish(channel: Bytes, text: Bytes): Task<number> {
    let count = 0;
    for (const [client, { channels, patterns }] of this.#clients) {
      const replies: Reply[] = channels.has(channel) ? [['message', channel, text]] : [];
      for (const pattern of patterns) if (matches(channel, pattern)) replies.push(['pmessage', pattern, channel, text]);
      if (replies.length > 0) yield* client.write(replies.map(encodeReply).join(''));
      count += replies.length;
    }
    return count;
  }

  leave(client: Connection): void {
    this.#clients.delete(client);
  }

  get names(): readonly Bytes[] {
    return [...new Set([...this.#clients.values()].flatMap(({ channels }) => [...channels]))];
  }
}
