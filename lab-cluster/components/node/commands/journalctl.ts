// journalctl: prints the log of a service of the node.
import { toBytes, toText } from '../../../unix/bytes.ts';
import { type JournalEntry, KUBELET_PID, servicesOf } from '../journal.ts';
import type { CommandHost, NodeCommand } from './command.ts';

const POLL_MS = 1000;

/** `Dec 24 04:20:31 node-1 kubelet[731]: I1224 …` */
export function journalLine({ sim }: CommandHost, unit: string, { atUs, text }: JournalEntry): string {
  const [, day, month, , time] = new Date(sim.clock.calendar.dateUs(atUs) / 1000).toUTCString().split(' ');
  return `${month} ${day} ${time} ${sim.machine.name} ${unit}[${KUBELET_PID}]: ${text()}\n`;
}

export const journalctl: NodeCommand = (host) =>
  function* run(process) {
    const words = process.argv.slice(1).map(toText);
    const unit = (valueOf(words, '-u', '--unit') ?? 'kubelet').replace(/\.service$/, '');
    const count = valueOf(words, '-n', '--lines');
    const follows = words.some((word) => /^-[a-z]*f[a-z]*$/.test(word) || word === '--follow');
    const entries = (): readonly JournalEntry[] => servicesOf(host.sim.machine).get(unit)?.entries ?? [];
    if (entries().length === 0) {
      yield* process.print('-- No entries --\n');
      return 0;
    }
    const last = Number(count ?? (follows ? 10 : 1000));
    const shown = words.includes('-r') ? [...entries()].reverse().slice(0, last) : entries().slice(-last);
    yield* process.print(toBytes(shown.map((entry) => journalLine(host, unit, entry)).join('')));
    let seenUs = host.sim.clock.nowUs;
    while (follows) {
      yield* process.sleep(POLL_MS);
      const fresh = entries().filter(({ atUs }) => atUs > seenUs);
      seenUs = host.sim.clock.nowUs;
      yield* process.print(toBytes(fresh.map((entry) => journalLine(host, unit, entry)).join('')));
    }
    return 0;
  };

/** The value of an option: `-u kubelet`, `-ukubelet`, `-fu kubelet`, `--unit=kubelet`. */
function valueOf(words: readonly string[], short: string, long: string): string | undefined {
  const letter = short.slice(1);
  for (const [index, word] of words.entries()) {
    if (word.startsWith(`${long}=`)) return word.slice(long.length + 1);
    const rest = new RegExp(`^-[a-tv-z]*${letter}(.*)$`).exec(word)?.[1];
    if (word === long || rest !== undefined) return rest === undefined || rest === '' ? words[index + 1] : rest;
  }
  return undefined;
}
