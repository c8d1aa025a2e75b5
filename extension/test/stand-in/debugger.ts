// VS Code's side of the Debug Adapter Protocol: it starts a session, sends the breakpoints, and writes the conversation
// down.
import type { DebugProtocol } from '@vscode/debugprotocol';
import type * as api from 'vscode';
import { later, type Screen } from './screen.ts';
import { EventEmitter, FunctionBreakpoint, SourceBreakpoint } from './values.ts';

type Breakpoint = SourceBreakpoint | FunctionBreakpoint;

interface Resolver {
  resolveDebugConfiguration(folder: undefined, given: object): Promise<api.DebugConfiguration | undefined>;
}

interface Factory {
  createDebugAdapterDescriptor(): Promise<{ readonly adapter: api.DebugAdapter }>;
}

export class Debugger {
  breakpoints: readonly Breakpoint[] = [];
  readonly changes = new EventEmitter<{ readonly added: readonly Breakpoint[] }>();
  readonly #resolvers = new Map<string, Resolver>();
  readonly #factories = new Map<string, Factory>();
  readonly #pending = new Map<number, (response: DebugProtocol.Response) => void>();
  readonly #screen: Screen;
  #adapter: api.DebugAdapter | undefined;
  #lastSeq = 0;
  #lastAdapterSeq = 0;

  constructor(screen: Screen) {
    this.#screen = screen;
  }

  /** Sends a request, and writes nothing down. */
  send<Body>(command: string, args?: object): Promise<Omit<DebugProtocol.Response, 'body'> & { readonly body: Body }> {
    const adapter = this.#adapter;
    if (adapter === undefined) throw new Error('No debug session runs');
    const seq = ++this.#lastSeq;
    void later(() => adapter.handleMessage({ seq, type: 'request', command, arguments: args }));
    return new Promise((resolve) =>
      this.#pending.set(seq, (response) => resolve({ ...response, body: response.body as Body })),
    );
  }

  async request(command: string, args?: object): Promise<void> {
    const { success, message, body } = await this.send(command, args);
    this.#screen.show(`debugger: ${command} → ${success ? (JSON.stringify(body) ?? 'ok') : `failed: ${message}`}`);
  }

  async stop(): Promise<void> {
    if (this.#adapter === undefined) return;
    await this.request('disconnect');
    this.#adapter.dispose();
    this.#adapter = undefined;
  }

  /** Without `given`, as F5 does without a launch.json. */
  async start(type: string, given: object = {}): Promise<boolean> {
    const configuration = await this.#resolvers.get(type)?.resolveDebugConfiguration(undefined, given);
    const descriptor = configuration && (await this.#factories.get(type)?.createDebugAdapterDescriptor());
    this.#screen.show(configuration ? `debugger: starts ${JSON.stringify(configuration)}` : 'debugger: does not start');
    if (configuration === undefined || descriptor === undefined) return false;
    this.#adapter = descriptor.adapter;
    this.#lastAdapterSeq = 0;
    this.#adapter.onDidSendMessage(
      (message) => void later(() => this.#receive(message as DebugProtocol.ProtocolMessage)),
    );
    await this.request('initialize');
    await this.request(configuration.request);
    return true;
  }

  readonly api = {
    registerDebugConfigurationProvider: (type: string, resolver: Resolver) =>
      this.#screen.register(this.#resolvers, type, resolver),
    registerDebugAdapterDescriptorFactory: (type: string, factory: Factory) =>
      this.#screen.register(this.#factories, type, factory),
    startDebugging: (_folder: undefined, configuration: api.DebugConfiguration, options: api.DebugSessionOptions) => {
      if (options.suppressSaveBeforeStart !== true) this.#screen.show('debugger: saves all files');
      return this.start(configuration.type, configuration);
    },
    addBreakpoints: (added: readonly Breakpoint[]) => this.#change([...this.breakpoints, ...added], added, added),
    removeBreakpoints: (removed: readonly Breakpoint[]) =>
      this.#change(
        this.breakpoints.filter((each) => !removed.includes(each)),
        removed,
        [],
      ),
  };

  #change(all: readonly Breakpoint[], touched: readonly Breakpoint[], added: readonly Breakpoint[]): void {
    this.breakpoints = all;
    if (this.#adapter !== undefined) void this.#sendBreakpoints(touched);
    if (touched.length > 0) this.changes.fire({ added });
  }

  async #sendBreakpoints(touched: readonly Breakpoint[]): Promise<void> {
    const enabled = this.breakpoints.filter((each) => each.enabled);
    const pathOf = ({ location: { uri } }: SourceBreakpoint): string =>
      uri.scheme === 'file' ? uri.fsPath : String(uri);
    for (const path of new Set(touched.filter((each) => each instanceof SourceBreakpoint).map(pathOf))) {
      const own = enabled.filter((each) => each instanceof SourceBreakpoint).filter((each) => pathOf(each) === path);
      const breakpoints = own.map(({ location, condition }) => ({ line: location.range.start.line + 1, condition }));
      await this.request('setBreakpoints', { source: { path }, breakpoints });
    }
    if (!touched.some((each) => each instanceof FunctionBreakpoint)) return;
    const typed = enabled.filter((each) => each instanceof FunctionBreakpoint);
    await this.request('setFunctionBreakpoints', {
      breakpoints: typed.map(({ functionName: name, condition }) => ({ name, condition })),
    });
  }

  async #receive(message: DebugProtocol.ProtocolMessage): Promise<void> {
    if (message.seq !== ++this.#lastAdapterSeq)
      this.#screen.show(`debugger: message ${this.#lastAdapterSeq} has the number ${message.seq}`);
    if (message.type === 'response') {
      const response = message as DebugProtocol.Response;
      return this.#pending.get(response.request_seq)?.(response);
    }
    const { event, body } = message as DebugProtocol.Event;
    this.#screen.show(`debugger: event ${event} ${JSON.stringify(body) ?? ''}`);
    if (event === 'terminated') await this.stop();
    if (event !== 'initialized') return;
    await this.#sendBreakpoints(this.breakpoints);
    await this.request('configurationDone');
  }
}
