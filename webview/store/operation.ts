// What a button of the card does, as plain data. `Conductor.accept` carries it out.
import type { Remedy } from '../../lab-cluster/base/text/remedy.ts';
import type { PacketOrder, SpanId } from '../../lab-cluster/index.ts';
import type { BuildPart } from '../../lab-cluster/pictures/architecture/subjects/construction-types.ts';
import type { BoxAddress, CardAction, ManifestPlace } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { Entrance } from '../../lab-cluster/pictures/request/entrance-types.ts';
import type { DraftAction, FaultWish, ObjectCommand, Source, TrialQuestion } from '../protocol.ts';

export type Operation = ViewOperation | EditorOperation;

/** The view does these itself, with the cluster's help. */
export type ViewOperation =
  | { readonly do: 'sendRequest'; readonly order: PacketOrder }
  /** Sends a request, and plays its steps. */
  | { readonly do: 'playRequest'; readonly order: PacketOrder }
  /** Opens the last failed request of steady traffic that passed this object. */
  | { readonly do: 'showFailedRequest'; readonly object: string; readonly nearUs?: number }
  /** Opens the replay that has this span, at its step. */
  | { readonly do: 'showTrace'; readonly span: SpanId }
  | { readonly do: 'showStep'; readonly root: SpanId; readonly step: number }
  | { readonly do: 'showComponent'; readonly component: string }
  /** Folds or unfolds the routine first steps of the replay. */
  | { readonly do: 'toggleOpening' }
  | { readonly do: 'replay'; readonly root: SpanId }
  /** Shows the Architecture picture for as long as the subject lasts. */
  | { readonly do: 'visitArchitecture' }
  | { readonly do: 'showAllParts' }
  | { readonly do: 'showResult' }
  | { readonly do: 'film'; readonly action: FilmOffer }
  | { readonly do: 'openBox'; readonly address: BoxAddress }
  /** The open box has offered it. */
  | { readonly do: 'cardAction'; readonly action: CardAction }
  | { readonly do: 'whatIf'; readonly action: 'choose' | 'run' | 'back' | 'keep' | 'closeEdit' }
  /** In a lesson, the learner should look for the cause first. */
  | { readonly do: 'tryEdit'; readonly question: TrialQuestion; readonly isInLesson?: boolean }
  | { readonly do: 'stopProcess' | 'restartProcess'; readonly process: string };

/** The view asks the extension for these. */
export type EditorOperation =
  | {
      readonly do: 'runCommand';
      readonly command: ObjectCommand;
      readonly object: string;
      readonly entrance?: Entrance;
    }
  | { readonly do: 'openManifest'; readonly repair: Repair }
  | { readonly do: 'showField'; readonly place: ManifestPlace; readonly purpose: 'look' | 'edit' }
  | { readonly do: 'showLine'; readonly uri: string; readonly number: number }
  | { readonly do: 'remedy'; readonly remedy: Remedy }
  | { readonly do: 'addPart'; readonly part: BuildPart }
  | { readonly do: 'applyFault'; readonly wish: FaultWish }
  | { readonly do: 'repairFault'; readonly id: number | 'all' }
  | { readonly do: 'showFaultReport'; readonly id: number }
  /** These two are about the Apply that was rejected. */
  | { readonly do: 'applyAgain' | 'openRejected' }
  | { readonly do: 'draft'; readonly action: DraftAction }
  | { readonly do: 'takeFirstStep' | 'startCluster' };

export type FilmOffer = 'skip' | 'again' | 'edit';

export interface Repair {
  readonly object: string;
  /** The file that the object was applied from, if the view knows it. */
  readonly source: Pick<Source, 'file'> | undefined;
  /** The line of the file that can solve the problem. */
  readonly line: number;
}
