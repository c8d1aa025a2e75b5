// Implements `Cluster`: runs the simulation, logs and applies the inputs, and answers observers without changing the
// history.
import type { Pod } from '../api/core/pod/types.ts';
import { installedRelease } from '../api/shared/releases/process-release.ts';
import { createAuthority } from '../base/x509/authority.ts';
import type { KubeObject } from '../api/shared/object/object.ts';
import { checkedMark, splitActionMark } from '../api/shared/requests/action-mark.ts';
import type { ApiRequest, ApiResponse } from '../api/shared/requests/request.ts';
import type {
  Action,
  BootStep,
  Cluster,
  ClusterOptions,
  ClusterParts,
  Input,
  InputLimit,
  LoggedInput,
  Output,
} from './cluster-types.ts';
import { objectOfKey, type StoredChange, StoreObserver } from './observe/observe-store.ts';
import type { AuditListener, AuditLog } from '../components/apiserver/audit/audit-record.ts';
import { answerFrozen, auditRefusal } from '../components/apiserver/frozen-read.ts';
import { createDryRun, type DryRun } from '../components/apiserver/frozen-write.ts';
import { cloneValue } from '../api/shared/object/equal-and-clone.ts';
import type { Server } from '../components/apiserver/server-state.ts';
import { storeOf } from '../components/etcd/data.ts';
import { type ClusterKeys, type KeyRisk, keyRiskOf, withKeys } from './wiring/cluster-keys.ts';
import type { PacketLog } from './wiring/cluster-network.ts';
import type { ComputerCalls } from './inputs/computer-calls.ts';
import { EpisodeList } from './inputs/episode-list.ts';
import { EtcdCalls } from './inputs/etcd-calls.ts';
import { FaultBoard } from './faults/board.ts';
import { dueRows } from './faults/forecast/due.ts';
import { heartbeatsOf, machineRows } from './observe/machine-rows.ts';
import { Switches } from './faults/switches.ts';
import { InputLog } from './inputs/input-log.ts';
import { endExcusesAt } from './inputs/reload-excuses.ts';
import type { Machines } from './wiring/machines.ts';
import type { ChosenParts } from './wiring/chosen-parts.ts';
import { listActions } from './observe/observe-actions.ts';
import { bootSteps } from './observe/observe-boot.ts';
import { answerRead, frozenRead, isReadOfTheStore } from './observe/observe-read.ts';
import { storyOf } from './observe/observe-story.ts';
import { OwnWork } from './observe/own-work.ts';
import { withRefusals } from './observe/refusals.ts';
import { disclosureOf } from './observe/secrecy.ts';
import type { ProblemReport } from './observe/problem-report.ts';
import { explain } from './observe/observe-why.ts';
import { ADMIN, type KubectlProcess, actionOf, describeRequest, objectOf } from './inputs/kubectl-process.ts';
import { PictureMaker, type WatchedControllers } from './observe/collect-picture.ts';
import { invariant } from '../base/sim/invariant.ts';
import type { SessionHandlers } from './inputs/session-handlers.ts';
import { Sessions } from './inputs/sessions.ts';
import { describeVisit, objectOfVisit, withService } from './inputs/visits.ts';
import { withAllowedPorts } from './saved/saved-ports.ts';
import { saveRecords } from './saved/saved-records.ts';
import { withRegistry } from './saved/saved-registry.ts';
import { withTraffic } from './saved/saved-traffic.ts';
import { outsideSenders } from './traffic/outside-sender.ts';
import { runningTraffic } from './traffic/traffic-action.ts';
import { type Extent, type SavedState, saveState } from './saved/saved-state.ts';
import type { Kernel } from '../base/sim/kernel.ts';
import type { Context, Micros, NetFault, SpanId, Stream } from '../base/sim/sim.ts';
import { collectEpisode, episodeAround } from '../explain/view-model/episode.ts';
import { collectFileEpisode } from '../explain/view-model/file-episode.ts';
import type {
  ActionRow,
  ClusterPicture,
  Episode,
  Explanation,
  SpanRow,
  Verdicts,
} from '../explain/view-model/picture-types.ts';
import type { PacketWalk } from '../components/network/packet-walk-types.ts';
import { LazyRow, storedRow } from '../explain/view-model/span-row.ts';
import type { WhySource } from '../explain/judge/question.ts';
import { type Why, whyOf } from '../explain/judge/why.ts';
import { DiagramObserver } from './observe/observe-diagram.ts';
import { ApplicationObserver } from './observe/observe-application.ts';
import type { ImageCatalogue } from '../components/node/images/image-catalogue.ts';
import { createWhySource, type WhyParts } from './observe/why-source.ts';
import { Archive } from './time/archive.ts';
import { readingSession } from '../api/shared/requests/reading-command.ts';
import type { UserAction } from '../explain/view-model/user-action.ts';
import { actionName, userActionOf } from './observe/action-names.ts';
import { mayQuotePod, shownSpan } from './observe/shown-rows.ts';

export interface Assembly {
  readonly options: ClusterOptions;
  readonly kernel: Kernel;
  readonly machines: Machines;
  readonly kubectl: KubectlProcess;
  /** The controllers in each manager process. */
  readonly controllers: WatchedControllers;
  /** How often the cluster has started, including the first time. */
  readonly starts: number;
  readonly chosenParts: ChosenParts | undefined;
  readonly signerSeed: number;
  readonly keys: ClusterKeys;
  readonly inputLimit?: InputLimit;
  readonly archiveBytes: number | undefined;
  /** The running API server. Undefined if its process is down. */
  readonly apiServer: () => Server | 'starting' | undefined;
  /** Returns false if the change is refused. */
  readonly changeMachines: (change: Input & { type: 'controlPlane' | 'worker' }, ctx: Context) => boolean;
  readonly audit: AuditLog;
  readonly computerCalls: ComputerCalls;
  readonly packets: PacketLog;
  readonly catalogue: ImageCatalogue;
}

/** A client needs more events than this to learn of a revision and have it compacted. */
const EVENTS_BETWEEN_ARCHIVING = 4;

export class RunningCluster implements Cluster {
  pausedRead: Cluster['pausedRead'];
  readonly options: ClusterOptions;
  readonly parts: ClusterParts;
  readonly faults: FaultBoard;
  readonly computerCalls: ComputerCalls;
  readonly diagrams: DiagramObserver;
  readonly #inputLog: InputLog;
  readonly #kernel: Kernel;
  readonly #chosenParts: ChosenParts | undefined;
  readonly #machines: Machines;
  readonly #kubectl: KubectlProcess;
  readonly #starts: number;
  readonly #signerSeed: number;
  readonly #keys: ClusterKeys;
  readonly #apiServer: Assembly['apiServer'];
  readonly #changeMachines: Assembly['changeMachines'];
  readonly #store: StoreObserver;
  readonly #archive: Archive | undefined;
  readonly #pictures: PictureMaker;
  readonly #audit: AuditLog;
  readonly #auditListeners = new Set<AuditListener>();
  readonly #waiting = new Map<Input, string>();
  /** Spans of the inputs that begin an episode, oldest first. Requests that only read begin none. */
  #roots = new EpisodeList();
  readonly #streams = new Map<number, Stream>();
  readonly #sessions: Sessions;
  readonly #etcdCalls: EtcdCalls;
  /** Created at its first use, because that takes long. */
  #signerCertificate: string | undefined;

  constructor(assembly: Assembly) {
    const {
      kernel,
      machines,
      kubectl,
      controllers,
      apiServer,
      audit,
      packets,
      starts,
      signerSeed,
      inputLimit,
      archiveBytes,
    } = assembly;
    this.options = assembly.options;
    this.#changeMachines = assembly.changeMachines;
    this.computerCalls = assembly.computerCalls;
    this.computerCalls.apply = (input) => this.apply(input);
    this.#inputLog = new InputLog(inputLimit);
    this.#starts = starts;
    this.#signerSeed = signerSeed;
    this.#keys = assembly.keys;
    this.#apiServer = apiServer;
    this.#audit = audit;
    this.#kernel = kernel;
    this.#chosenParts = assembly.chosenParts;
    this.#machines = machines;
    this.#kubectl = kubectl;
    this.#sessions = new Sessions(kubectl, { kernel, machines, packets });
    this.#etcdCalls = new EtcdCalls(kernel, kubectl, (root) => this.#roots.push(root));
    const store = (): ReturnType<typeof storeOf> => storeOf(machines.etcd);
    this.#archive = archiveBytes === undefined ? undefined : new Archive(kernel, store, archiveBytes);
    let release = installedRelease(kernel);
    this.#store = new StoreObserver(store, this.#archive, () => {
      const server = apiServer();
      return (release = typeof server === 'object' ? server.release : release);
    });
    const application = new ApplicationObserver(packets.requests, this.#store, assembly.catalogue, assembly);
    const ownWork = new OwnWork(kernel.trace, this.#store);
    this.parts = {
      kernel,
      machines,
      kubectl,
      store: this.#store,
      ownWork,
      application,
      images: assembly.catalogue,
      packets,
      answers: {},
    };
    this.#pictures = new PictureMaker({
      kernel,
      machines,
      observer: this.#store,
      controllers,
      troubleText: (trouble) => disclosureOf(this).trouble(trouble),
    });
    const world = { ...this.parts, switches: new Switches(kernel, this.#pictures) };
    this.faults = new FaultBoard(world, (span) => this.#roots.pushPart(span, this.nowUs));
    this.diagrams = new DiagramObserver(this.#whyParts, this.#pictures, () => disclosureOf(this));
  }

  get nowUs(): Micros {
    return this.#kernel.nowUs;
  }
  get dateMs(): number {
    return this.#kernel.calendar.dateUs(this.#kernel.nowUs) / 1000;
  }
  get eventCount(): number {
    return this.#kernel.eventCount;
  }
  get idle(): boolean {
    return this.#kernel.idle;
  }
  get revision(): number {
    return this.#store.revision;
  }
  get lifeCount(): number {
    return (
      this.faults.world.switches.lifeCount + outsideSenders(this.#machines).changes + this.parts.images.registry.version
    );
  }
  get signerCertificate(): string {
    return (this.#signerCertificate ??= createAuthority(this.#keys.keySecret ?? this.#signerSeed).certificate);
  }
  get keyRisk(): KeyRisk | undefined {
    return keyRiskOf(this.#keys);
  }

  get inputs(): readonly LoggedInput[] {
    return this.#inputLog.inputs;
  }
  get inputsEndUs(): Micros | undefined {
    return this.#inputLog.endUs;
  }
  get traceHash(): string {
    return this.#kernel.trace.hash;
  }
  get apiServer(): Cluster['apiServer'] {
    const server = this.#apiServer();
    return server === undefined ? 'down' : server === 'starting' ? server : 'up';
  }
  get waiting(): readonly string[] {
    return [...this.#waiting.values(), ...this.#etcdCalls.waiting];
  }

  step(): boolean {
    if (this.#kernel.eventCount % EVENTS_BETWEEN_ARCHIVING === 0) this.#archive?.catchUp();
    return this.#kernel.step();
  }

  nextUs(): Micros | undefined {
    return this.#kernel.nextUs();
  }

  runUntil(untilUs: Micros): void {
    if (this.#archive !== undefined) while ((this.nextUs() ?? Number.POSITIVE_INFINITY) <= untilUs) this.step();
    this.#kernel.runUntil(untilUs);
  }

  runToIdle(limitUs: Micros, stepped?: () => void): boolean {
    const endUs = this.nowUs + limitUs;
    while (!this.idle) {
      const next = this.nextUs();
      if (next === undefined || next > endUs) {
        this.runUntil(endUs);
        return false;
      }
      this.step();
      stepped?.();
    }
    return true;
  }

  apply(input: Input, answer: (output: Output) => void = () => {}): void {
    if (input.type === 'action') return this.act(input);
    this.#log(input);
    switch (input.type) {
      case 'api':
        return this.#request(input, answer);
      case 'open':
        return this.#open(input, answer);
      case 'close':
        return this.#close(input.stream);
      case 'connect':
        return this.#connect(input, answer);
      case 'visit':
        return this.#visit(input, answer);
      case 'login':
        return this.#login(input, answer);
      case 'send':
        return this.#sessions.send(input.session, input.messages);
      case 'disconnect':
        return this.#disconnect(input.session);
      case 'etcd':
        return this.#etcdCalls.apply(input, (event) => answer({ type: 'etcd', event }));
      case 'reply':
        return this.computerCalls.take(input);
      case 'fault':
      case 'repair':
      case 'backup':
      case 'kill':
      case 'restart':
      case 'machine':
        return answer({ type: 'process', ...this.faults.apply(input) });
      case 'controlPlane':
      case 'worker':
        return this.#kernel.input(input.change, `nodes/${input.node}`, (ctx) => {
          this.#roots.push(ctx.span);
          answer({ type: 'process', changed: this.#changeMachines(input, ctx), span: ctx.span });
        });
      case 'registry':
        return answer({ type: 'process', changed: this.parts.images.registry.apply(input), span: 0 });
      case 'action-end':
      case 'action-part':
        return this.#roots.note(input, this.nowUs);
      case 'clock':
        return this.#kernel.calendar.setForward(this.nowUs, input.forwardSeconds);
    }
  }

  act<Result>(action: Action<Result>, answer: (result: Result) => void = () => {}): void {
    this.#log(action);
    this.#waiting.set(action, action.title);
    this.#kernel.input(action.verb, action.object, (ctx) => {
      if (action.packet?.browser !== 'resource') this.#roots.pushPart(ctx.span, this.nowUs);
      action.run(this.parts, ctx, (result) => {
        this.#waiting.delete(action);
        answer(result);
      });
    });
  }

  read(request: ApiRequest): ApiResponse {
    return answerRead(this.#store, request, this.#kernel);
  }

  readAs(request: ApiRequest): ApiResponse | NetFault | undefined {
    const server = this.#apiServer();
    if (server === undefined || server === 'starting') return 'refused';
    const read = isReadOfTheStore(request, server.cache.catalog)
      ? frozenRead(server, request, () => this.read(request))
      : undefined;
    if (read !== undefined) this.parts.answers.onFrozenRead?.(request);
    if (read !== undefined && readingSession(request) !== undefined)
      this.pausedRead = { atUs: this.nowUs, inputs: this.inputs.length };
    return read && answerFrozen(server, request, this.#machines.laptop.address, read);
  }

  dryRun(): DryRun | undefined {
    const server = this.#apiServer();
    if (server === undefined || server === 'starting' || !server.cache.connected) return undefined;
    const run = createDryRun(server, (key) => this.#store.objectAt(objectOfKey(key)?.object ?? ''));
    return (request) => run({ ...request, body: cloneValue(request.body), user: ADMIN });
  }

  reject(request: ApiRequest, refusal: ApiResponse): ApiResponse {
    const server = this.#apiServer();
    if (server === undefined || server === 'starting') return refusal;
    return auditRefusal(server, request, this.#machines.laptop.address, refusal);
  }

  onAudit(listener: AuditListener): () => void {
    this.#auditListeners.add(listener);
    this.#audit.listener = (event) => {
      for (const each of this.#auditListeners) each(event);
    };
    return () => {
      this.#auditListeners.delete(listener);
      if (this.#auditListeners.size === 0) this.#audit.listener = undefined;
    };
  }

  onPacket(listener: (walk: PacketWalk) => void): void {
    this.parts.packets.listener = listener;
  }

  save(since?: number, extent: Extent = 'newest'): SavedState | undefined {
    const state = saveState(this.#kernel, this.#machines, this.#starts, since, extent);
    if (state === undefined) return undefined;
    const files = { ...state.files, ...saveRecords(this.#kernel, this.#store.listAt<Pod>('pods')) };
    const whole = withRegistry(withTraffic({ ...state, files }, this.#machines), this.parts.images.registry);
    return withAllowedPorts(withKeys(whole, this.#keys), this.computerCalls.allowedPorts);
  }

  changesSince(revision: number): readonly StoredChange[] {
    return this.#store.changesSince(revision);
  }

  objectAt(object: string, timeUs?: Micros): KubeObject | undefined {
    return this.#store.objectAt(object, timeUs);
  }

  picture(timeUs?: Micros): ClusterPicture {
    const picture = {
      ...this.#pictures.at(timeUs),
      machines: machineRows(this.#machines),
      faults: this.faults.marks(timeUs),
    };
    if (timeUs !== undefined) return picture;
    const trafficTo = runningTraffic(this.parts).map(({ target }) => target);
    const due = dueRows(this.faults.world, this.faults.active);
    const construction = disclosureOf(this).construction(this.#kernel, this.#machines, this.#store, picture);
    const live = { due, heartbeats: heartbeatsOf(this.#store), ...(construction && { construction }) };
    return { ...picture, ...live, ...(trafficTo.length > 0 && { trafficTo }) };
  }

  boot(): readonly BootStep[] {
    return bootSteps(this.#kernel, this.#machines, this.#store, this.#chosenParts);
  }

  explain(what: { readonly span?: SpanId; readonly object?: string; readonly timeUs?: Micros }): Explanation {
    const explained = explain(this.#whyParts, what, (object, newest) => storyOf(this, object, newest, what.timeUs));
    const isUnsent = what.span !== undefined && this.#roots.unsentAt(what.span) !== undefined;
    return isUnsent
      ? { ...explained, saw: 'The command ended on your computer. No change reached the API server.' }
      : explained;
  }

  why(object: string, timeUs?: Micros): Why | undefined {
    const found = this.objectAt(object, timeUs);
    return found && whyOf(createWhySource(this.#whyParts, timeUs), found);
  }

  whySource(timeUs?: Micros): WhySource {
    return createWhySource(this.#whyParts, timeUs);
  }

  verdicts(timeUs?: Micros, settled?: ReadonlySet<string>): Verdicts {
    return disclosureOf(this).verdicts(this.#whyParts, timeUs, settled);
  }

  problemReport(namespace?: string): ProblemReport | undefined {
    const report = disclosureOf(this).problemReport(this.#whyParts, namespace);
    return report && this.#machines.isBare ? { ...report, construction: this.picture().construction } : report;
  }

  get #whyParts(): WhyParts {
    return {
      kernel: this.#kernel,
      store: this.#store,
      application: this.parts.application,
      isUp: (process, timeUs) => this.#pictures.isUp(process, timeUs),
      faults: this.faults,
      requests: this.parts.packets.requests,
      machines: this.parts.machines,
      episodes: () => this.#roots,
    };
  }

  get newestEpisode(): SpanId {
    return this.#roots.newest ?? 0;
  }

  forgetEpisodes(): void {
    this.#roots = new EpisodeList(this.nowUs);
  }

  get actionsSinceUs(): Micros {
    return this.#roots.sinceUs;
  }

  set actionsSinceUs(timeUs: Micros) {
    this.#roots.sinceUs = timeUs;
  }

  actions(limit: number): readonly ActionRow[] {
    return listActions(this.parts, this.#roots, limit);
  }

  episodes(limit: number): readonly { readonly root: SpanId; readonly title: string; readonly startUs: Micros }[] {
    const newest: { root: SpanId; title: string; startUs: Micros }[] = [];
    for (const entry of this.#roots.newestFirst()) {
      const { root } = entry;
      const record = this.#kernel.trace.get(root);
      if (record === undefined || newest.length >= limit) break;
      newest.push({ root, title: actionName(this.parts, entry) ?? '', startUs: record.startUs });
    }
    return newest;
  }

  get withoutWrites(): Cluster['withoutWrites'] {
    return this.#roots;
  }

  userAction(root: SpanId): UserAction | undefined {
    const entry = this.#roots.with(root);
    return entry?.root === root ? userActionOf(this.parts, entry) : undefined;
  }

  episode(root: SpanId, limit: number): Episode {
    const record = this.#kernel.trace.get(root);
    if (record === undefined) return { root, title: 'no longer in the trace', startUs: 0, spans: [], truncated: true };
    const step = shownSpan(this.#store, record);
    const later = withRefusals(this.#kernel.trace, this.#rows(record.startUs, this.nowUs, step.background));
    const { catalog } = this.#store;
    if (step.kind !== 'input')
      return episodeAround(step, (id) => storedRow(this.#kernel.trace, id), later, limit, catalog);
    const action = this.userAction(root);
    if (action?.roots.some((each) => each !== root)) return collectFileEpisode(action, step, later, limit, catalog);
    const episode = collectEpisode(step, later, limit, catalog);
    return action === undefined ? episode : { ...episode, title: action.name, requestTitle: episode.title };
  }

  spans(fromUs: Micros, toUs: Micros, limit: number, background: boolean): readonly SpanRow[] {
    const rows: SpanRow[] = [];
    for (const row of this.#rows(fromUs, toUs, background)) {
      if (rows.length >= limit) break;
      rows.push(row);
    }
    return rows;
  }

  *eachSpan(fromUs: Micros, toUs: Micros, background: boolean): Iterable<SpanRow> {
    for (const record of this.#kernel.trace.between(fromUs, toUs, background))
      yield mayQuotePod(record) ? shownSpan(this.#store, record) : new LazyRow(record, record.end);
  }

  *#rows(fromUs: Micros, toUs: Micros, background: boolean): Iterable<SpanRow> {
    for (const record of this.#kernel.trace.between(fromUs, toUs, background)) yield shownSpan(this.#store, record);
  }

  #log(input: Input): void {
    this.#archive?.catchUp();
    this.#inputLog.add({ eventCount: this.eventCount, atUs: this.nowUs, input });
    endExcusesAt(input, this);
  }

  #request(input: Input & { type: 'api' }, answer: (output: Output) => void): void {
    const { request, mark } = splitActionMark(input.request);
    this.#waiting.set(input, describeRequest(request));
    const object = objectOf(request);
    this.#kernel.input(actionOf(request), object, (ctx) => {
      if (request.method !== 'GET') {
        this.#roots.push(ctx.span, mark);
        this.#roots.reads.noteWrite(request, this.nowUs);
      }
      const answered = (response: ApiResponse, fault: NetFault | undefined): void => {
        this.#waiting.delete(input);
        const created =
          response.code === 201 ? (response.body as Partial<KubeObject> | undefined)?.metadata?.name : undefined;
        if (mark !== undefined && typeof created === 'string') this.#roots.noteCreated(ctx.span, mark, created);
        if (request.method === 'GET') this.#roots.reads.note(ctx.span, request, response.code, this.nowUs, mark);
        else this.#roots.noteAnswer(ctx.span, mark, object, response.code);
        answer({ type: 'api', response, ...(fault === undefined ? {} : { fault }), span: ctx.span });
      };
      if (input.bare === true) this.#kubectl.sendBare(ctx, request, answered);
      else this.#kubectl.send(ctx, request, answered);
    });
  }

  #open(input: Input & { type: 'open' }, answer: (output: Output) => void): void {
    const { stream } = input;
    const { request, mark } = splitActionMark(input.request);
    invariant(!this.#streams.has(stream), () => `two streams with the number ${stream}`);
    this.#waiting.set(input, describeRequest(request));
    this.#kernel.input('watch', objectOf(request), (ctx) => {
      const opened = this.#kubectl.open(ctx, request, {
        opened: (response, fault) => {
          this.#waiting.delete(input);
          this.#roots.reads.note(ctx.span, request, response.code, this.nowUs, mark);
          answer({ type: 'api', response, ...(fault === undefined ? {} : { fault }), span: ctx.span });
        },
        frame: (frame) => answer({ type: 'frame', frame }),
        closed: () => {
          this.#waiting.delete(input);
          this.#streams.delete(stream);
          answer({ type: 'end' });
        },
      });
      this.#streams.set(stream, opened);
    });
  }

  #connect(input: Input & { type: 'connect' }, answer: (output: Output) => void): void {
    const { session } = input;
    const { request, mark } = splitActionMark(input.request);
    this.#waiting.set(input, describeRequest(request));
    this.#kernel.input('connect', objectOf(request), (ctx) => {
      this.#roots.push(ctx.span, mark);
      this.#sessions.connect(ctx, session, request, this.#sessionHandlers(input, ctx, answer));
    });
  }

  #visit(input: Input & { type: 'visit' }, answer: (output: Output) => void): void {
    const { session } = input;
    const visit = withService(this.#store, input.visit);
    this.#waiting.set(input, describeVisit(visit));
    this.#kernel.input('open', objectOfVisit(visit), (ctx) => {
      this.#roots.push(ctx.span);
      this.#sessions.visit(ctx, session, visit, this.#sessionHandlers(input, ctx, answer));
    });
  }

  #login(input: Input & { type: 'login' }, answer: (output: Output) => void): void {
    const { login, session } = input;
    this.#waiting.set(input, `a login to ${login.host} from ssh`);
    this.#kernel.input('log in to', `nodes/${login.host}`, (ctx) => {
      this.#roots.push(ctx.span, checkedMark(login.mark));
      this.#sessions.login(ctx, session, login, this.#sessionHandlers(input, ctx, answer));
    });
  }

  #sessionHandlers(input: Input, { span }: Context, answer: (output: Output) => void): SessionHandlers {
    return {
      opened: (response, fault) => {
        this.#waiting.delete(input);
        answer({ type: 'api', response, ...(fault === undefined ? {} : { fault }), span });
      },
      message: (message) => answer({ type: 'message', message }),
      closed: () => {
        this.#waiting.delete(input);
        answer({ type: 'end' });
      },
    };
  }

  #disconnect(session: number): void {
    for (const input of this.#waiting.keys()) {
      if ('session' in input && input.session === session) this.#waiting.delete(input);
    }
    this.#sessions.disconnect(session);
  }

  #close(number: number): void {
    const stream = this.#streams.get(number);
    // The server may have ended the stream already.
    if (stream === undefined) return;
    this.#streams.delete(number);
    for (const input of this.#waiting.keys())
      if (input.type === 'open' && input.stream === number) this.#waiting.delete(input);
    this.#kernel.input('close', 'watch', () => stream.cancel());
  }
}
