// What a draft is drawn from: plain manifests, a chart, an overlay or a folder.
import type { Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import type { looksIn } from '../../lab-cluster/pictures/legend/looks.ts';
import type { PreviewAnswer } from '../editor/manifest-protocol.ts';
import type { Subscription } from '../lab/emitter.ts';
import type { vscode } from '../vscode.ts';

export interface DraftSource {
  /** Of plain manifests: the file that the user has chosen or is editing. */
  readonly document?: vscode.TextDocument | undefined;
  /** Fires with the changes that the warnings about manifests do not follow. */
  onChange?(listener: () => void): Subscription;
  /** `cluster` has the looks that are taken. Null if the worker has started again, and lacks the settings. */
  draw(cluster: Diagram | undefined): Promise<PreviewAnswer | null>;
  /** Leaves out those of these files that the user hasn't opened or chosen. Returns whether there were any. */
  leaveOut?(uris: readonly string[]): boolean;
  /** `only` is the one file that differs from the cluster, if that is known. Returns whether the draft is applied. */
  apply(looks: ReturnType<typeof looksIn>, only: vscode.Uri | undefined): Promise<boolean>;
}
