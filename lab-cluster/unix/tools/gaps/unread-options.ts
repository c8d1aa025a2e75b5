// Some programs and builtins pick out the options that they know, and would skip the others or take them for operands.
// Those get a note.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, Process } from '../../program.ts';
import type { Tool } from '../../tool.ts';
import { noteIgnored, noteOnUnlisted, skippedOptionsFact } from '../../unsimulated.ts';
import { skippedOptions, skipsOptions } from '../../../base/text/commands/server-options.ts';

/**
 * The names, and a pattern for the options that work, or that would change nothing here. It has one dash less than they
 * have.
 */
type Entry = readonly [names: string, known: string];

const SIGNALS = '[ls]|\\d+|[A-Z]{3,}\\d?|(?:sig)?(?:hup|int|quit|kill|term|stop|cont|usr[12])';

/** Their options may stand anywhere. */
const TOOLS = byName([
  ['apk', '[qUu]+|-(?:no-cache|no-progress|quiet|update|update-cache|upgrade)'],
  [
    'apt apt-get',
    '[fqy]+|-(?:allow-[a-z-]+|assume-yes|fix-missing|force-yes|no-install-(?:recommends|suggests)|quiet|yes)',
  ],
  ['dnf microdnf yum', '[qy]+|-(?:assumeyes|nodocs|quiet)'],
  ['arp', '[aen]+'],
  ['dd', '-help|-version'],
  ['dig', '[4tx]'],
  ['host', '[4t]'],
  ['ifconfig', 'a'],
  ['ip', '[46]|br(?:ief)?|o(?:neline)?|n|netns'],
  ['iptables-save', 't|-table'],
  ['netstat', '[4Walnprtu]+|-(?:all|listening|numeric)'],
  ['nslookup', '(?:q|query|querytype|t|type)=.*'],
  ['route', '[4n]+'],
  ['ss', '[4alnpstu]+|-(?:all|listening|numeric)'],
  ['stty', 'icanon|raw'],
  ['pip pip3', '[qrU]+|-(?:break-system-packages|disable-pip-version-check|no-cache-dir|quiet|upgrade|user)'],
  ['npm npx yarn', '-(?:frozen-lockfile|no-audit|no-fund|omit=.*|only=.*|production|silent)'],
]);

/** Their options end at the first operand. */
const LAUNCHERS = byName([
  ['ash dash sh', '[a-zA-Z]+'],
  ['bash', '[^-].*|-(?:login|noprofile|norc|version)'],
  ['busybox', '-help|-list'],
  ['kill killall', `q|${SIGNALS}`],
  ['node nodejs', '[epv]|-(?:eval|print|version)'],
  ['python python3', '[BVcmu]+|-version'],
]);

/** Builtins that reject unknown options have no entry, nor have those without options. */
const BUILTINS = byName([
  ['. alias dirs disown help history popd pushd source', ''],
  ['command', '[pvV]+'],
  ['declare local typeset', '[AFafgilnprux]+'],
  ['exec', 'a'],
  ['export', '[np]+'],
  ['hash', 'r'],
  ['jobs', 'p'],
  ['kill', SIGNALS],
  ['pwd', '[LP]'],
  ['readonly', '[ap]'],
  ['shopt', '[qsu]+'],
  ['trap', 'p'],
  ['type', '[Ppt]'],
  // It reads one letter, and rejects those that no real shell has.
  ['ulimit', '[HS]*(?![PRTbkp])[a-zA-Z]?[HS]*'],
  ['umask', 'S'],
  ['unalias', 'a'],
  ['wait', 'n'],
]);

export function withOptionNotes(tool: Tool): Tool {
  if (!tool.names.some((name) => TOOLS.has(name) || LAUNCHERS.has(name))) return tool;
  return {
    ...tool,
    *run(process) {
      const [path = '', ...words] = process.argv;
      const name = path.replace(/^.*\//, '');
      // After `ip netns exec`, the words belong to another program.
      const own = LAUNCHERS.has(name) || words.includes('exec') ? leadingOptions(words) : words;
      yield* noteUnread(process, name, own, TOOLS.get(name) ?? LAUNCHERS.get(name));
      return yield* tool.run(process);
    },
  };
}

/** Only a server that a user starts by hand prints the note, so the logs of pods stay the same. Others record it. */
export function withSkippedOptions(server: Tool): Tool {
  const name = server.names.find(skipsOptions);
  if (name === undefined) return server;
  return {
    ...server,
    *run(process) {
      const skipped = skippedOptions(name, process.argv.slice(1));
      if (process.isOfSession) yield* noteIgnored(process, skipped);
      else if (skipped.length > 0) process.record(skippedOptionsFact(name, skipped));
      return yield* server.run(process);
    },
  };
}

export function noteOptionsOfBuiltin(process: Process, [name = '', ...words]: readonly Bytes[]): Task<void> {
  return noteUnread(process, name, leadingOptions(words), BUILTINS.get(name));
}

function* noteUnread(process: Process, name: Bytes, words: readonly Bytes[], known: RegExp | undefined): Task<void> {
  const unread = known && words.find((word) => word === '--' || (/^-./.test(word) && !known.test(word)));
  if (unread !== undefined && unread !== '--') yield* process.complain(noteOnUnlisted(name, unread));
}

function leadingOptions(words: readonly Bytes[]): readonly Bytes[] {
  const end = words.findIndex((word) => !/^-./.test(word));
  return end < 0 ? words : words.slice(0, end);
}

function byName(entries: readonly Entry[]): ReadonlyMap<Bytes, RegExp> {
  return new Map(
    entries.flatMap(([names, known]) => names.split(' ').map((name) => [name, new RegExp(`^-(?:${known})$`)] as const)),
  );
}
