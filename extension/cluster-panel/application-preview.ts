// The preview of an application in the cluster view. It follows the files and the cluster while the view is visible,
// and loads on first use.
import { vscode } from '../vscode.ts';
import type { Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import { looksIn } from '../../lab-cluster/pictures/legend/looks.ts';
import type { App } from '../app.ts';
import { applyPreviewed } from '../commands/apply/apply-previewed.ts';
import type { PreviewAnswer } from '../editor/manifest-protocol.ts';
import type { Subscription } from '../lab/emitter.ts';
import { textOf } from '../lab/errors.ts';
import { throttle } from '../lab/throttle.ts';
import { showError, showWarning } from '../notifications.ts';
import type { PreviewOwner } from './preview-slot.ts';
import { showLine } from '../window/show-line.ts';

/** What a preview shows. */
export interface Previewed {
  /** Fires with the changes that the warnings about manifests do not follow. */
  onChange?(listener: () => void): Subscription;
  /** Null if the worker has started again, and lacks the settings. */
  draw(cluster: Diagram | undefined): Promise<PreviewAnswer | null>;
  /** Returns whether the server has accepted all objects. */
  apply(looks: ReturnType<typeof looksIn>): Promise<boolean>;
}

/** The application that has the file `anchor`. */
export function previewedFiles(app: App, anchor: string): Previewed {
  return {
    draw: (cluster) => app.reader.call('preview', { anchor, cluster }),
    async apply(looks) {
      const found = await app.reader.call('previewManifests', { anchor });
      if (found !== null && typeof found !== 'string') return applyPreviewed(app, found, looks);
      void showWarning(`Nothing was sent. ${found ?? 'Try again.'}`);
      return false;
    },
  };
}

/** While the user types, the picture is drawn this often. */
const drawMs = 150;

export class ApplicationPreview implements PreviewOwner {
  readonly #app: App;
  readonly #previewed: Previewed;
  readonly #draw = throttle(drawMs, () => void this.#drawNow());
  #following: Subscription | undefined;
  #uris: ReadonlyMap<string, string> = new Map();
  /** Undefined before the first picture. */
  #looks: ReturnType<typeof looksIn> | undefined;
  #isDrawing = false;
  #isOutdated = false;
  #isApplying = false;
  #lastError = '';

  constructor(app: App, previewed: Previewed) {
    this.#app = app;
    this.#previewed = previewed;
  }

  setVisible(isVisible: boolean): void {
    this.#following?.dispose();
    const subscriptions = isVisible
      ? [this.#app.warnings.keepCurrent(this.#draw), this.#previewed.onChange?.(this.#draw) ?? []].flat()
      : [];
    this.#following = isVisible ? vscode.Disposable.from(...subscriptions) : undefined;
    if (!isVisible) this.#draw.dispose();
  }

  async openFile(name: string, line: number): Promise<void> {
    const uri = this.#uris.get(name);
    if (uri !== undefined) await showLine(vscode.Uri.parse(uri), line, await this.#app.columns.forFiles());
  }

  /** A second click while the cluster starts would apply everything twice. */
  async apply(): Promise<void> {
    if (this.#isApplying) return;
    this.#isApplying = true;
    try {
      if (await this.#previewed.apply(this.#looks ?? [])) this.#app.clusterView.previews.end(this);
    } catch (error) {
      void showError(`Apply: ${textOf(error)}`);
    } finally {
      this.#isApplying = false;
    }
  }

  dispose(): void {
    this.setVisible(false);
    if (this.#looks !== undefined) this.#app.reader.call('endPreview', null).catch(() => undefined);
  }

  async #drawNow(): Promise<void> {
    this.#isOutdated = this.#isDrawing;
    if (this.#isDrawing) return;
    this.#isDrawing = true;
    const { lab, clusterView, warnings } = this.#app;
    try {
      // The cluster may end meanwhile.
      const running = lab.isRunning ? await lab.call('application', {}).catch(() => undefined) : undefined;
      if (this.#following === undefined) return;
      const answer = await this.#previewed.draw(running?.diagram);
      if (answer === null) return warnings.sendAgain();
      this.#uris = new Map(Object.entries(answer.uris));
      this.#looks = looksIn(answer.preview.diagram);
      clusterView.previews.show(this, answer.preview);
    } catch (error) {
      // The next edit tries again.
      if (textOf(error) !== this.#lastError) void showError(`The preview could not be drawn: ${textOf(error)}`);
      this.#lastError = textOf(error);
    } finally {
      this.#isDrawing = false;
      if (this.#isOutdated && this.#following !== undefined) this.#draw();
    }
  }
}
