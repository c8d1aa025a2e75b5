// Passes the cluster's feeds on to the page of the cluster view, and the page's calls on to the cluster.
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import { ClusterEnded, type LabCall } from '../../webview/extension-api.ts';
import { componentId } from '../explorer/tree-node.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { WorkerGone } from '../lab/worker-channel.ts';
import { vscode } from '../vscode.ts';
import type { FilePlaces } from '../window/file-places.ts';
import { ApplicationRelay } from './application-relay.ts';
import { allowedMethods } from './page-permissions.ts';
import type { ShownPlace } from './shown-place.ts';
import type { ViewPanel } from './view-panel.ts';

export class LabRelay implements vscode.Disposable {
  readonly #lab: LabClient;
  readonly #panel: ViewPanel;
  readonly #places: FilePlaces;
  readonly #application: ApplicationRelay;
  readonly #subscriptions: vscode.Disposable;
  #hasPage = false;

  constructor(lab: LabClient, panel: ViewPanel, places: FilePlaces, shown: ShownPlace) {
    this.#lab = lab;
    this.#panel = panel;
    this.#places = places;
    this.#application = new ApplicationRelay(places, (message) => panel.post(message));
    this.#subscriptions = vscode.Disposable.from(
      lab.onState((state) => {
        if (state === null) {
          shown.noteInstant(undefined);
          this.#application.stop();
        }
        panel.post({ type: 'state', state });
      }),
      lab.onPicture(({ delta, cursor }) => {
        shown.noteInstant(cursor.at === 'past' ? cursor.timeUs : undefined);
        panel.post({ type: 'picture', delta, cursor });
      }),
      lab.onPacket((walk) => panel.post({ type: 'packetSeen', walk })),
      lab.onApplication((change) => panel.isLoaded && this.#application.take(change)),
      places.onChange(() => this.#application.placeAgain()),
    );
  }

  /** Call this when a page has loaded. It asks for the pictures itself. */
  start(): void {
    this.#hasPage = true;
    this.#panel.post({ type: 'state', state: this.#lab.state });
  }

  /** A page that is gone needs no pictures. */
  stop(): void {
    if (!this.#hasPage) return;
    this.#hasPage = false;
    this.#lab.call('follow', { on: false }).catch(() => undefined);
    this.#application.stop();
    this.#lab.call('followApplication', { on: false }).catch(() => undefined);
  }

  call(call: LabCall): Promise<unknown> {
    return this.#answer(call).catch((error: unknown) => {
      throw error instanceof WorkerGone ? new ClusterEnded() : error;
    });
  }

  async #answer({ method, params }: LabCall): Promise<unknown> {
    if (!allowedMethods.has(method)) throw new Error(`The view may not call ${String(method)}.`);
    if ((method === 'kill' || method === 'restart') && params !== null && 'process' in params) {
      // These commands also show the forecast and the report.
      await vscode.commands.executeCommand(`kubelab.${method}Component`, componentId(params.process));
      return this.#lab.state;
    }
    if (method === 'followApplication') this.#application.stop();
    if (method !== 'application') return this.#lab.call(method, params);
    const { diagram, traffic } = await this.#lab.call(method, params as LabMethods['application']['params']);
    return { diagram: { ...diagram, problems: await this.#places.placed(diagram.problems) }, traffic };
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }
}
