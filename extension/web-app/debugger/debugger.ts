// Stands for VS Code's debugger, beside the terminal: its toolbar, the typed breakpoints and the Call Stack. Lines have
// no breakpoints.
import { html, render, type TemplateResult } from 'lit';
import type * as api from 'vscode';
import { icon } from '../../../webview/theme/icons.ts';
import { namedIcon, toolButton } from '../theme/icons.ts';
import { Tree } from '../trees/tree.ts';
import { Disposable, EventEmitter } from '../values/api-values.ts';
import { createCallStack } from './call-stack.ts';
import { DebugSession } from './debug-session.ts';
import './debugger.css';

type Breakpoint = Pick<api.FunctionBreakpoint, 'functionName'>;
type Provider = { resolveDebugConfiguration(folder: undefined, given: object): Promise<object | undefined> };
type Factory = { createDebugAdapterDescriptor(): Promise<{ readonly adapter: api.DebugAdapter }> };

export class Debugger {
  readonly element = Object.assign(document.createElement('section'), { className: 'debugger', hidden: true });
  breakpoints: readonly Breakpoint[] = [];
  readonly #report: (error: unknown) => void;
  readonly #passFocus: () => void;
  readonly #changes = new EventEmitter<{ readonly added: readonly Breakpoint[] }>();
  readonly #stack = new Tree(
    'Call Stack',
    createCallStack(() => (this.#isPaused ? this.#session : undefined)),
  );
  #provider: Provider | undefined;
  #factory: Factory | undefined;
  #session: DebugSession | undefined;
  #isPaused = false;

  readonly onDidChangeBreakpoints = this.#changes.event;

  /** `passFocus` gives the keyboard to another part of the page. */
  constructor(report: (error: unknown) => void, passFocus: () => void) {
    this.#passFocus = passFocus;
    this.#report = report;
    this.element.setAttribute('aria-label', 'Debugger');
    void this.#stack.setVisible(true);
  }

  registerDebugConfigurationProvider(_type: string, provider: Provider): Disposable {
    this.#provider = provider;
    return new Disposable(() => (this.#provider = undefined));
  }

  registerDebugAdapterDescriptorFactory(_type: string, factory: Factory): Disposable {
    this.#factory = factory;
    return new Disposable(() => (this.#factory = undefined));
  }

  addBreakpoints(added: readonly Breakpoint[]): void {
    this.#setBreakpoints([...this.breakpoints, ...added]).catch(this.#report);
    this.#changes.fire({ added });
  }

  removeBreakpoints(removed: readonly Breakpoint[]): void {
    this.#setBreakpoints(this.breakpoints.filter((each) => !removed.includes(each))).catch(this.#report);
  }

  async startDebugging(folder: undefined, given: object): Promise<boolean> {
    const configuration = await this.#provider?.resolveDebugConfiguration(folder, given);
    const descriptor = configuration && (await this.#factory?.createDebugAdapterDescriptor());
    if (descriptor === undefined) return false;
    const session = new DebugSession(descriptor.adapter, (event) => this.#take(event));
    this.#session = session;
    await session.request('initialize');
    await session.request('attach', configuration);
    await this.#setBreakpoints(this.breakpoints);
    await session.request('configurationDone');
    return true;
  }

  /** The cluster runs on. The breakpoints stay for the next session. */
  disconnect(): void {
    if (this.element.contains(document.activeElement)) this.#passFocus();
    this.#session?.request('disconnect').catch(this.#report);
    this.#session = undefined;
    this.#take('continued');
  }

  async #setBreakpoints(breakpoints: readonly Breakpoint[]): Promise<void> {
    this.breakpoints = breakpoints;
    this.#draw();
    await this.#session?.request('setFunctionBreakpoints', {
      breakpoints: breakpoints.map(({ functionName: name }) => ({ name })),
    });
  }

  #take(event: string): void {
    if (event === 'terminated') this.disconnect();
    if (event !== 'stopped' && event !== 'continued') return;
    this.#isPaused = event === 'stopped';
    this.#draw();
    void this.#stack.refresh();
  }

  #draw(): void {
    const isPaused = this.#isPaused;
    const button = (label: string, request: string, isEnabled = isPaused): TemplateResult =>
      html`<button class="button" ?disabled=${!isEnabled} @click=${() => this.#session?.request(request).catch(this.#report)}>${label}</button>`;
    const row = (breakpoint: Breakpoint): TemplateResult => html`<div class="breakpoint">
      ${namedIcon('record', 'bad')}<span class="ellipsis grow">${breakpoint.functionName}</span>
      ${toolButton(`Remove the breakpoint ${breakpoint.functionName}`, icon('close'), () => this.removeBreakpoints([breakpoint]))}
    </div>`;
    this.element.hidden = this.#session === undefined;
    render(
      html`<div class="buttons" role="group" aria-label="Debug toolbar">
          ${button(isPaused ? 'Continue' : 'Pause', isPaused ? 'continue' : 'pause', true)}${button('Step Over', 'next')}${button('Step Back', 'stepBack')}
          <button class="button" @click=${() => this.disconnect()}>Disconnect</button>
        </div>
        ${this.breakpoints.map(row)}
        <h2>Call Stack <span class="muted" role="status">${isPaused ? 'paused' : 'appears when the cluster pauses'}</span></h2>
        ${this.#stack.element}`,
      this.element,
    );
  }
}
