// The editor tab with the table of events. It watches them only while it is open.
import { type ObjectRef, parseRef } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { EventScope, FromEventsPage, ToEventsPage } from '../../webview/events/protocol.ts';
import type { App } from '../app.ts';
import { keyText } from '../kube/owners.ts';
import type { Subscription } from '../lab/emitter.ts';
import { throttle } from '../lab/throttle.ts';
import { PagePanel } from '../lessons/page-panel.ts';
import { eventsPageType } from '../window/registry.ts';
import { vscode } from '../vscode.ts';
import { eventRows } from './event-rows.ts';

const REFRESH_MS = 1000;
const panels = new WeakMap<App, EventsPanel>();

/** A window has one such tab. */
export function showEventTable(app: App, scope: EventScope): Promise<void> {
  const panel = panels.get(app) ?? new EventsPanel(app, scope);
  panels.set(app, panel);
  return panel.show(scope);
}

class EventsPanel {
  readonly #app: App;
  readonly #panel: PagePanel<ToEventsPage, FromEventsPage>;
  readonly #held = new Map<string, Subscription>();
  readonly #refresh = throttle(REFRESH_MS, () => this.#post());
  #scope: EventScope;
  #areRowsStale = true;

  constructor(app: App, scope: EventScope) {
    const { extension, lab, store, clusterView } = app;
    this.#app = app;
    this.#scope = scope;
    this.#panel = new PagePanel(extension.extensionUri, {
      type: eventsPageType,
      name: 'Events',
      script: 'events.js',
      icon: 'cluster',
      titleOf: () => 'Events',
    });
    extension.subscriptions.push(
      this.#panel,
      this.#refresh,
      this.#panel.onMessage((message) => this.#receive(message)),
      this.#panel.onVisibility(() => this.#refresh()),
      this.#panel.onClose(() => this.#release()),
      store.onChange(
        (changes) => changes.some(({ plural, type }) => plural === 'events' || type !== 'changed') && this.#renewRows(),
      ),
      store.onListed(() => this.#renewRows()),
      lab.onState((state) => (state === null ? this.#renewRows() : this.#refresh())),
      // The tab would cover what the next task speaks of, and a mock exam allows no such help.
      clusterView.onOtherTask(() => this.#panel.dispose()),
      lab.onOtherHistory(() => lab.hasExam && this.#panel.dispose()),
    );
  }

  async show(scope: EventScope): Promise<void> {
    this.#setScope(scope);
    this.#panel.reveal(this.#panel.viewColumn ?? (await this.#app.columns.forFiles()));
  }

  #receive(message: FromEventsPage): void {
    if (message.type !== 'showObject') return this.#setScope(message.type === 'scope' ? message.scope : this.#scope);
    const command = this.#app.secrecy.shown('explainedObject', 'kubelab.explain') ?? 'kubelab.describe';
    void vscode.commands.executeCommand(command, parseRef(message.object));
  }

  #setScope(scope: EventScope): void {
    this.#scope = scope;
    this.#areRowsStale = true;
    if (this.#panel.hasLoaded) this.#panel.post(scope);
    this.#post();
  }

  #renewRows(): void {
    this.#areRowsStale = true;
    this.#refresh();
  }

  #post(): void {
    const { lab, store } = this.#app;
    if (!this.#panel.hasLoaded || !this.#panel.isVisible) return;
    if (!this.#areRowsStale) return this.#panel.post({ nowMs: lab.nowMs() });
    this.#areRowsStale = false;
    this.#hold('events');
    this.#hold('namespaces');
    const { namespace } = this.#scope;
    const events = namespace === '' ? store.list('events') : store.inNamespace('events', namespace);
    const reading = store.isListed('events') ? 'live' : 'loading';
    this.#panel.post({
      nowMs: lab.nowMs(),
      phase: lab.isRunning ? reading : 'stopped',
      namespaces: store.list('namespaces').map(({ metadata }) => metadata.name),
      rows: eventRows(events, (ref) => this.#exists(ref)),
    });
  }

  #exists(ref: ObjectRef): boolean {
    this.#hold(ref.plural);
    return this.#app.store.get(ref.plural, keyText(ref)) !== undefined;
  }

  #hold(plural: string): void {
    if (!this.#held.has(plural)) this.#held.set(plural, this.#app.store.hold(plural));
  }

  #release(): void {
    for (const held of this.#held.values()) held.dispose();
    this.#held.clear();
  }
}
