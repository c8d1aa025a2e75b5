// Answers the requests of VS Code's debugger (the Debug Adapter Protocol) with the cluster of this window, which is its
// only thread.
import { isStopped } from '../activity/activity.ts';
import type { DebugProtocol } from '@vscode/debugprotocol';
import { vscode } from '../vscode.ts';
import type { LabMethods, LabState } from '../../lab-cluster/host/protocol.ts';
import type { DebugServices } from './services.ts';
import { textOf } from '../lab/errors.ts';
import { showInformation } from '../notifications.ts';
import { BreakpointList } from './breakpoint-list.ts';
import { StopView } from './stop-view.ts';

const threadId = 1;
const capabilities: DebugProtocol.Capabilities = {
  supportsConfigurationDoneRequest: true,
  supportsFunctionBreakpoints: true,
  supportsConditionalBreakpoints: true,
  supportsStepBack: true,
};
/** The buttons of the debug toolbar. */
const moves = new Map<string, LabMethods['debugMove']['params']['how']>([
  ['next', 'write'],
  ['stepIn', 'event'],
  ['stepOut', 'idle'],
  ['stepBack', 'writeBack'],
  ['reverseContinue', 'breakpointBack'],
]);

export class DebugAdapter implements vscode.DebugAdapter {
  /** Resolves when VS Code has sent its breakpoints, or has ended the session. */
  readonly configured: Promise<void>;
  isEnded = false;
  readonly #services: DebugServices;
  readonly #breakpoints: BreakpointList;
  readonly #messages = new vscode.EventEmitter<DebugProtocol.ProtocolMessage>();
  readonly #subscriptions: { dispose(): void }[] = [];
  #setConfigured = (): void => {};
  #lastSeq = 0;
  #stop: StopView | undefined;
  /** The place in history that VS Code shows as paused. Empty while it shows a running cluster. */
  #shown = '';
  /** While the session moves the cluster, the states on the way are not shown. */
  #moves = 0;

  constructor(services: DebugServices) {
    this.#services = services;
    this.#breakpoints = new BreakpointList(services);
    this.configured = new Promise((resolve) => (this.#setConfigured = resolve));
  }

  readonly onDidSendMessage = this.#messages.event;

  handleMessage(message: vscode.DebugProtocolMessage): void {
    void this.#answer(message as DebugProtocol.Request);
  }

  /** Runs `move`, and shows where it has paused the cluster. `field` is the one to point at. */
  async show(move: () => Promise<unknown>, field = ''): Promise<void> {
    this.#moves++;
    try {
      await move();
    } finally {
      this.#moves--;
      this.#shown = 'moved';
      await this.#follow(this.#services.lab.state, 'step', field);
    }
  }

  dispose(): void {
    if (this.isEnded) return;
    this.isEnded = true;
    this.#setConfigured();
    for (const subscription of this.#subscriptions) subscription.dispose();
    void this.#breakpoints.clear();
  }

  async #answer({ seq, command, arguments: args }: DebugProtocol.Request): Promise<void> {
    const response = { type: 'response', request_seq: seq, command };
    try {
      this.#send({ ...response, success: true, body: await this.#run(command, args as never) });
    } catch (error) {
      this.#send({ ...response, success: false, message: textOf(error) });
      return;
    }
    // The protocol wants these after the response.
    if (command === 'initialize') this.#event('initialized');
    const how = moves.get(command);
    if (how !== undefined) await this.show(() => this.#move(how));
  }

  async #run(command: string, args: never): Promise<unknown> {
    const { lab } = this.#services;
    switch (command) {
      case 'initialize':
        return capabilities;
      case 'configurationDone':
        return this.#begin();
      case 'setBreakpoints':
        return { breakpoints: await this.#breakpoints.setLines(args) };
      case 'setFunctionBreakpoints':
        return { breakpoints: await this.#breakpoints.setTyped(args) };
      case 'threads':
        return { threads: [{ id: threadId, name: 'Cluster' }] };
      case 'stackTrace': {
        const { startFrame = 0, levels = 0 } = args as DebugProtocol.StackTraceArguments;
        const frames = (await this.#stop?.stackFrames()) ?? [];
        return {
          stackFrames: frames.slice(startFrame, levels === 0 ? undefined : startFrame + levels),
          totalFrames: frames.length,
        };
      }
      case 'scopes':
        return { scopes: this.#stop?.scopes((args as DebugProtocol.ScopesArguments).frameId) ?? [] };
      case 'variables':
        return {
          variables: (await this.#stop?.variables((args as DebugProtocol.VariablesArguments).variablesReference)) ?? [],
        };
      case 'source': {
        const content = await this.#stop?.source((args as DebugProtocol.SourceArguments).sourceReference);
        return { content: content ?? '# The cluster has moved on since this step.\n', mimeType: 'text/x-yaml' };
      }
      case 'continue':
        await lab.call('resume', null);
        return { allThreadsContinued: true };
      case 'pause':
        return void (await lab.call('pause', null));
      case 'disconnect':
        this.dispose();
        // Like a program that a debugger leaves, the cluster runs on.
        return void (lab.isRunning && (await lab.call('resume', null)));
      case 'evaluate':
        throw new Error('This debugger cannot evaluate expressions. Use kubectl in a Kubelab terminal.');
      default:
        if (moves.has(command) || ['attach', 'launch', 'setExceptionBreakpoints'].includes(command)) return undefined;
        throw new Error(`The cluster debugger does not support the request ${command}.`);
    }
  }

  #begin(): void {
    const { lab, activities } = this.#services;
    this.#subscriptions.push(
      lab.onState((state) => {
        // After a reset or a crash, the session goes on with the next cluster.
        if (state === null && isStopped(activities.current)) this.#event('terminated');
        else void this.#follow(state, 'pause');
      }),
      lab.onNewCluster(() => {
        void this.#breakpoints
          .send()
          .then((all) => all.forEach((breakpoint) => this.#event('breakpoint', { reason: 'changed', breakpoint })));
      }),
    );
    this.#setConfigured();
    void this.#follow(lab.state, 'pause');
  }

  async #move(how: LabMethods['debugMove']['params']['how']): Promise<void> {
    const { notice } = await this.#services.lab
      .call('debugMove', { how })
      .catch((error: unknown) => ({ notice: textOf(error) }));
    if (notice !== '') void showInformation(notice);
  }

  /** Tells VS Code when the cluster has paused, has moved while paused, or runs again. */
  async #follow(state: LabState | null, reason: 'step' | 'pause', field = ''): Promise<void> {
    const place =
      state?.phase === 'running' && state.paused ? [state.past?.timeline, state.timeUs, state.revision].join() : '';
    if (this.#moves > 0 || place === this.#shown || this.isEnded) return;
    this.#shown = place;
    if (place === '') return this.#event('continued', { threadId, allThreadsContinued: true });
    const stop = await this.#services.lab.call('callStack', { finish: false }).catch(() => undefined);
    if (stop === undefined || this.#shown !== place) return;
    const hits = this.#breakpoints.withTexts(stop.hits);
    const hitField = /^change\s+\S+\s+(.*)/.exec(stop.hits[0] ?? '')?.[1] ?? '';
    this.#stop = new StopView(
      this.#services,
      stop,
      hits.find((hit) => hit.place !== undefined)?.place,
      field || hitField,
    );
    const why =
      hits.length === 0
        ? { reason }
        : { reason: 'breakpoint', hitBreakpointIds: hits.map(({ id }) => id), text: stop.hits.join(', ') };
    this.#services.clusterView.showLive();
    this.#event('stopped', { ...why, threadId, allThreadsStopped: true });
  }

  #event(event: string, body?: object): void {
    this.#send({ type: 'event', event, body });
  }

  #send(message: { readonly type: string; readonly [field: string]: unknown }): void {
    this.#messages.fire({ ...message, seq: ++this.#lastSeq });
  }
}
