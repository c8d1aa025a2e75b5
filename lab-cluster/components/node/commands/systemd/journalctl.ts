// journalctl: prints the log of a node's services. Simplified: it has no pager, and the kernel logs nothing.
import { bootsOf } from '../../../../base/sim/machine.ts';
import type { Task } from '../../../../base/sim/sim.ts';
import { identifierOf, type JournalEntry, journalEntries, journalLine } from '../../journal.ts';
import { matchesPath } from '../../runtime/isolation/path-pattern.ts';
import { systemdOf } from '../../systemd/manager.ts';
import { type Call, nodeTool } from '../node-tool.ts';
import { parseTime } from './times.ts';

const POLL_MS = 1000;
const PRIORITIES = ['emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'];
const FORMATS = ['short', 'short-iso', 'short-precise', 'cat', 'json'];

export const journalctl = nodeTool({
  options: `u,unit= t,identifier= n,lines= f,follow e,pager-end r,reverse S,since= U,until= p,priority= g,grep= o,output= b,boot= k,dmesg
    x,catalog l,full a,all q,quiet no-pager no-tail no-full utc system`,
  // The values of -n and -b are optional.
  prepare: (words) =>
    words.flatMap((word, at) => {
      const hasValue = /^(?:-?\d+|all)$/.test(words[at + 1] ?? '');
      if (/^(?:-[xeflr]*b|--boot)$/.test(word) && !hasValue) return [word, '0'];
      return /^(?:-[xeflr]*n|--lines)$/.test(word) && !hasValue ? [word, '10'] : [word];
    }),
  *run(call) {
    const isWanted = filterOf(call);
    if (typeof isWanted === 'string') return yield* call.fail(isWanted);
    const format = call.value('output') ?? 'short';
    if (!FORMATS.includes(format))
      return yield* call.fail(`Unknown output format '${format}'. kubelab has ${FORMATS.join(', ')}.`);
    const follows = call.has('follow');
    const count =
      call.value('lines') ?? (call.has('no-tail') ? 'all' : call.has('pager-end') ? '1000' : follows ? '10' : 'all');
    if (!/^(?:\d+|all)$/.test(count)) return yield* call.fail(`Failed to parse lines '${count}'`);
    if (follows && call.has('reverse'))
      return yield* call.fail('Please specify either --reverse= or --follow=, not both.');
    let seen = 0;
    const fresh = (): JournalEntry[] => {
      // A service that a fault has stopped gets its last lines now.
      systemdOf(call.machine)?.services();
      const entries = journalEntries(call.machine, () => true).filter(({ number }) => number > seen);
      seen = entries.reduce((last, { number }) => Math.max(last, number), seen);
      return entries.filter(isWanted);
    };
    const print = (entries: readonly JournalEntry[]): Task<number> =>
      call.print(entries.map((entry) => journalLine(call.sim, entry, format)));
    const all = fresh();
    const shown = count === 'all' ? all : all.slice(Math.max(0, all.length - Number(count)));
    if (shown.length === 0 && !follows && !call.has('quiet') && format.startsWith('short'))
      yield* call.print('-- No entries --');
    yield* print(call.has('reverse') ? shown.reverse() : shown);
    while (follows) {
      yield* call.process.sleep(POLL_MS);
      yield* print(fresh());
    }
    return shown.length === 0 && call.has('grep') ? 1 : 0;
  },
});

/** Returns the message for a wrong option. */
function filterOf(call: Call): ((entry: JournalEntry) => boolean) | string {
  const { machine, sim } = call;
  const matches = call.operands.map((word) => /^_SYSTEMD_UNIT=(.+)/.exec(word)?.[1]);
  if (matches.includes(undefined))
    return `Failed to add match '${call.operands[matches.indexOf(undefined)]}': Invalid argument`;
  const units = [...call.values('unit'), ...matches.map(String)].map((written) => {
    const name = written.replace(/\.service$/, '');
    return systemdOf(machine)?.resolve(name) ?? name;
  });
  const dateMs = (atUs: number): number => sim.clock.calendar.dateUs(atUs) / 1000;
  const limits = [call.value('since'), call.value('until')];
  const [since = -Infinity, until = Infinity] = limits.map((text) =>
    text === undefined ? undefined : (parseTime(text, dateMs(sim.clock.nowUs)) ?? Number.NaN),
  );
  if (Number.isNaN(since) || Number.isNaN(until))
    return `Failed to parse timestamp: ${limits[Number.isNaN(since) ? 0 : 1]}`;
  const priority = call.value('priority') ?? '7';
  const levels = priority.split('..').map((name) => (/^[0-7]$/.test(name) ? Number(name) : PRIORITIES.indexOf(name)));
  if (levels.includes(-1)) return `Unknown log level ${priority}`;
  if (levels.length === 1) levels.push(0);
  const offset = Number(call.value('boot') ?? Number.NaN);
  const boot = offset > 0 ? offset : bootsOf(machine) + offset;
  if (boot < 1 || boot > bootsOf(machine))
    return `Data from the specified boot (${offset}) is not available: No such boot ID in journal`;
  const pattern = call.value('grep') ?? '';
  if (/[\\^$*+?()[\]{}]/.test(pattern))
    return 'journalctl: kubelab knows only words and | in --grep. Pipe the output into grep.';
  const isFound = (text: string): boolean =>
    pattern.split('|').some((word) => (/[A-Z]/.test(pattern) ? text : text.toLowerCase()).includes(word));
  return (entry) =>
    !call.has('dmesg') &&
    (units.length === 0 || units.some((unit) => matchesPath(unit, entry.unit))) &&
    (!call.has('identifier') || call.values('identifier').includes(identifierOf(entry.source))) &&
    (Number.isNaN(boot) || entry.boot === boot) &&
    entry.priority >= Math.min(...levels) &&
    entry.priority <= Math.max(...levels) &&
    dateMs(entry.atUs) >= since &&
    dateMs(entry.atUs) <= until &&
    (pattern === '' || isFound(entry.text()));
}
