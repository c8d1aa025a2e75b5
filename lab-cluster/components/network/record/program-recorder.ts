// Decides which requests of the programs in one network get a record, and collects their look-ups. It changes nothing
// in the simulation.
import type { Now, SpanId } from '../../../base/sim/sim.ts';
import type { Connection, Purpose } from '../../../unix/network.ts';
import type { Attempt } from '../../../unix/open-file.ts';
import type { Process } from '../../../unix/program.ts';
import { purposeOf } from '../../../unix/sockets/descriptors.ts';
import { resolverSettings } from '../../../unix/sockets/resolver.ts';
import type { AskedName, DnsLookup, PacketWalk } from '../packet-walk-types.ts';
import type { RequestLog } from '../request-log.ts';
import { RequestWatch, type WatchedCall } from '../request-watch.ts';
import type { ClusterNetwork, PacketSender } from '../walk-types.ts';
import { changedWalk } from '../worded-walk.ts';
import { commandText, isLookupTool, isNetworkTool } from './command-text.ts';
import { type LocalConnection, localWalk, lookupEnd, lookupWalk } from './plain-walks.ts';
import type { RecordedClient } from './record-types.ts';

const MAX_QUERIES = 16;
const TRAFFIC: RecordedClient = { kind: 'traffic' };

export interface RecorderOptions {
  readonly requests: RequestLog;
  readonly clock: Now;
  readonly from: PacketSender;
  readonly cluster: () => ClusterNetwork;
  /** The process that runs at this moment. */
  readonly current: () => Process | undefined;
  /** Set while a command of the user runs, also as the entry point of a test pod. */
  readonly session: () => { readonly span: SpanId } | undefined;
  /** Called with the walk of a user's request, and again with each reply. */
  readonly report: (walk: PacketWalk) => void;
}

/** What one process has asked DNS. */
interface Asking {
  queries: readonly AskedName[];
  timeUs: number;
  /** The finished look-up, until a connection takes it. */
  lookup?: DnsLookup | undefined;
  /** The record so far, which the next query or packet replaces. */
  provisional?: RequestWatch | undefined;
}

export class ProgramRecorder {
  readonly #options: RecorderOptions;
  readonly #pod: string | undefined;
  readonly #asking = new WeakMap<object, Asking>();

  constructor(options: RecorderOptions) {
    this.#options = options;
    this.#pod = options.from.kind === 'internet' ? undefined : options.from.pod;
  }

  /**
   * Only the connections of pods are traffic of an application. Undefined if neither the log nor a record wants the
   * call.
   */
  watch(purpose: Purpose, facts: Partial<WatchedCall>): RequestWatch | undefined {
    const { requests, clock, from, report } = this.#options;
    const { served, isSteady = false, assumedFrom } = purpose;
    const isUnlogged = facts.isUnlogged ?? this.#pod === undefined;
    const isOwn = served === undefined && !isSteady && assumedFrom === undefined;
    const session = isOwn && (!isUnlogged || isNetworkTool(this.#argv)) ? this.#options.session() : undefined;
    const isLookupOfPod = facts.host !== undefined && this.#pod !== undefined;
    if (isUnlogged && session === undefined && served === undefined && !isLookupOfPod) return undefined;
    const command =
      session &&
      ({
        kind: 'command',
        command: commandText(this.#argv),
        session: session.span,
        onlyLooksUp: isLookupTool(this.#argv),
      } as const);
    const isUsers = session !== undefined;
    const usual = isUsers ? 'user' : 'program';
    return new RequestWatch(requests, clock, {
      from,
      origin: assumedFrom === undefined ? usual : 'assumed',
      served,
      isSteady,
      isUnlogged,
      assumedFrom,
      client: isSteady && served === undefined ? TRAFFIC : command,
      report: isUsers ? report : undefined,
      serving: purpose.isUpkeep === true ? undefined : this.#serving,
      ...facts,
    });
  }

  /** A client may give up before its resolver does, so a lost query is recorded at once. */
  noteQuery(query: AskedName): void {
    const process = this.#options.current();
    if (process === undefined) return;
    const state = this.#state;
    // Some programs also look up the name of each address that they print.
    if (query.name.endsWith('.arpa') && state.queries.some(({ name }) => !name.endsWith('.arpa'))) return;
    const start = `${query.name.split('.', 1)[0]}.`;
    const earlier = state.queries.filter(({ name }) => name !== query.name && `${name}.`.startsWith(start));
    state.queries = [...earlier, query].slice(-MAX_QUERIES);
    state.timeUs = this.#options.clock.nowUs;
    const isTool = isLookupTool(process.argv);
    if (!isTool && query.code !== 'timeout') return;
    const asked = writtenName(process, query.name);
    state.lookup = this.#lookupOf(asked);
    const walk = lookupWalk(
      this.#title(isTool ? 'Lookup of' : 'Request to', asked),
      asked,
      lookupEnd(asked, state.queries),
      state.lookup,
    );
    this.#replaceProvisional(this.watch(purposeOf(process), { host: asked, isUnlogged: true }))?.unsent(walk);
  }

  noteResolved(host: string): void {
    const state = this.#asking.get(this.#process);
    if (state === undefined) return;
    this.#replaceProvisional(undefined);
    if (state.queries.length > 0) state.lookup = this.#lookupOf(host);
    state.queries = [];
  }

  noteUnresolved(host: string, why: 'unknown' | 'try-again', purpose: Purpose): void {
    const lookup = this.#lookupOf(host);
    const watch = this.watch(purpose, { host });
    if (watch?.isRecorded === true) this.#replaceProvisional(undefined);
    this.#asking.delete(this.#process);
    const plain = { type: why === 'unknown' ? 'unknownName' : 'noNameServer', name: host } as const;
    watch?.unsent(
      lookupWalk(this.#title('Request to', host), host, lookup ? lookupEnd(host, lookup.queries) : plain, lookup),
    );
  }

  /** The look-up that has just given this address. A later connection to it has none. */
  takeLookup(address: string): DnsLookup | undefined {
    const state = this.#asking.get(this.#process);
    const lookup = state?.lookup;
    if (state !== undefined) state.lookup = undefined;
    return lookup?.queries.at(-1)?.answers.includes(address) === true ? lookup : undefined;
  }

  /** One ping command has one record: that of its newest packet. */
  notePing(address: string, walk: PacketWalk): void {
    const { lookup } = this.#state;
    const name = lookup?.asked ?? address;
    const facts = {
      host: lookup?.queries.at(-1)?.name ?? '',
      asked: lookup?.asked,
      protocol: 'icmp',
      isUnlogged: true,
    } as const;
    const named = changedWalk(walk, { title: this.#title('Ping to', name), target: { kind: 'host', name }, lookup });
    this.#replaceProvisional(this.watch({}, facts))?.sent(named, this.#options.cluster());
  }

  openLocal(local: LocalConnection, purpose: Purpose, open: OpenLocal): Attempt<Connection> {
    const watch = this.watch(purpose, { local, isUnlogged: true });
    return watch === undefined ? open(undefined) : openWatched(watch, local, this.#options.cluster(), open);
  }

  readonly #serving = (): Purpose['served'] => {
    const process = this.#options.current();
    return process && purposeOf(process).served;
  };

  get #process(): object {
    return this.#options.current() ?? this;
  }

  get #argv(): readonly string[] {
    return this.#options.current()?.argv ?? [];
  }

  get #state(): Asking {
    let state = this.#asking.get(this.#process);
    if (state === undefined) this.#asking.set(this.#process, (state = { queries: [], timeUs: 0 }));
    return state;
  }

  #replaceProvisional(watch: RequestWatch | undefined): RequestWatch | undefined {
    const state = this.#state;
    state.provisional?.withdraw();
    state.provisional = watch;
    return watch;
  }

  #lookupOf(host: string): DnsLookup | undefined {
    const asked = host.toLowerCase().replace(/\.$/, '');
    const { queries, timeUs } = this.#state;
    const own = queries.filter(({ name }) => `${name}.`.startsWith(`${asked}.`));
    return own.length === 0 ? undefined : { asked, pod: this.#pod, timeUs, queries: own };
  }

  #title(action: string, name: string): string {
    const { from } = this.#options;
    const machine = from.kind === 'node' ? from.node : 'this computer';
    return `${action} ${name} from ${this.#pod === undefined ? machine : `pod ${this.#pod}`}`;
  }
}

type OpenLocal = (request: RequestWatch | undefined) => Attempt<Connection>;

export function openWatched(
  watch: RequestWatch,
  local: LocalConnection,
  network: ClusterNetwork,
  open: OpenLocal,
): Attempt<Connection> {
  const opened = open(watch);
  watch.sent(localWalk(local, opened.ok ? 'answered' : 'refused'), network);
  if (opened.ok) watch.observe(opened.value);
  return opened;
}

/** The name as the command line has it, or else without its search domain. */
function writtenName(process: Process, full: string): string {
  const domains = resolverSettings(process).search.filter((domain) => full.endsWith(`.${domain}`));
  const short = domains.map((domain) => full.slice(0, -domain.length - 1));
  const words = process.argv.slice(1).flatMap((word) => word.toLowerCase().match(/[\w.-]*\w/g) ?? []);
  return [full, ...short].find((name) => words.includes(name)) ?? short[0] ?? full;
}
