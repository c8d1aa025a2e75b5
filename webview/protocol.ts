// The messages between the cluster view and the extension, and the format in which both show the clock.
import type { BuildPart } from '../lab-cluster/pictures/architecture/subjects/construction-types.ts';
import type {
  Analogy,
  Episode,
  Explanation,
  PacketWalk,
  PictureDelta,
  ProblemRow,
  SpanId,
} from '../lab-cluster/index.ts';
import type { DiagramDelta } from '../lab-cluster/pictures/diagram-delta.ts';
import type { Diagram, Traffic } from '../lab-cluster/pictures/diagram-types.ts';
import type { Film } from '../lab-cluster/pictures/film/film-types.ts';
import type { PartKind } from '../lab-cluster/pictures/flow-types.ts';
import type { Cursor, LabMethods, LabState, ServicePort } from '../lab-cluster/host/protocol.ts';
import type { BoxAddress, ManifestPlace } from '../lab-cluster/pictures/inside/box-types.ts';
import type { Remedy } from '../lab-cluster/base/text/remedy.ts';
import type { Entrance } from '../lab-cluster/pictures/request/entrance-types.ts';
import type { KnownRoute, ProjectResult } from '../lab-cluster/pictures/result-types.ts';
import type { ActionCommand } from '../lab-cluster/base/text/object-actions.ts';
import type { ChangedField, EditQuestion } from '../lab-cluster/pictures/inside/what-if/change-types.ts';

/** What the extension does with the changed field of a What if. `find` only asks for the name of its file. */
export type FileOperation = 'find' | 'write' | 'copy';

/** Methods of the lab that the view may call. The extension passes the calls on. */
export type ViewMethod =
  | 'pause'
  | 'resume'
  | 'step'
  | 'speed'
  | 'skip'
  | 'rewind'
  | 'fork'
  | 'restore'
  | 'addBookmark'
  | 'changeBookmark'
  | 'goToBookmark'
  | 'follow'
  | 'followApplication'
  | 'application'
  | 'actions'
  | 'episodes'
  | 'episode'
  | 'requests'
  | 'flow'
  | 'flows'
  | 'explain'
  | 'box'
  | 'cardAction'
  | 'whatIfFields'
  | 'beginWhatIf'
  | 'beginWhatIfEdit'
  | 'continueWhatIf'
  | 'cancelWhatIf'
  | 'packet'
  | 'failedRequest'
  | 'trafficFilm'
  | 'filmedRequest'
  | 'etcdKeys'
  | 'activity'
  | 'timeline'
  | 'kill'
  | 'restart';

/** The file that an object was applied from. */
export interface Source {
  /** `plural/namespace/name`. */
  readonly object: string;
  readonly file: string;
}

/**
 * The lines of problems in the files that their objects were applied from, by `faultyField`. Lines are counted from 1.
 * The line of an object from a chart or an overlay names its file.
 */
export type FaultyLines = Readonly<Record<string, number | { readonly file: string; readonly line: number }>>;

/** The application as files describe it, before Apply. */
export interface Preview {
  /** `shop/` or `web.yaml`. */
  readonly title: string;
  readonly diagram: Diagram;
  /** The names that `Problem.place` and `openFile` use. */
  readonly files: readonly string[];
  readonly objectCount: number;
  /** Says what the picture leaves out, for example a file with an error. */
  readonly notice?: string | undefined;
}

/** An Apply of the editor that has failed, in plain words. */
export interface RejectedApply {
  readonly sentence: string;
  /** The file, folder or release. */
  readonly source: string;
  readonly line: number | undefined;
  readonly remedy?: Remedy | undefined;
  /** The newest action at that time. A later one takes the card. */
  readonly after: SpanId;
  readonly isEdited: boolean;
}

/** The result of the newest Apply Folder. */
export interface FolderResult {
  /** `k8s/` */
  readonly title: string;
  /** It runs the same check in a terminal. */
  readonly command: string;
  /** Sentences about the cluster that was chosen for the folder. */
  readonly cluster: readonly string[];
  readonly state: ResultState;
  /** A file has changed since the Apply. */
  readonly isOutdated: boolean;
  /** One of its workloads is no longer in the cluster. */
  readonly isDeleted?: boolean;
}

export type ResultState =
  | { readonly type: 'checking' }
  | { readonly type: 'untried'; readonly reason: string }
  | { readonly type: 'done'; readonly result: ProjectResult };

/** The numbers are places in the result's lists. */
export type ResultAction =
  | { readonly do: 'applyAgain' }
  | { readonly do: 'fix' | 'confirm'; readonly finding: number }
  | { readonly do: 'showLine'; readonly finding: number; readonly place: number };

/** What Open shows in place of a page that the simulation could only make up. */
export interface KnownPage {
  /** The host, or the name of the Service. */
  readonly title: string;
  readonly route: KnownRoute;
  /** `web.yaml:34` for each fact, or empty if no file has it. */
  readonly lines: Readonly<Record<'hops' | 'databases', readonly string[]>>;
  readonly walk: PacketWalk;
}

export interface ShownFilm {
  /** With a new one, the film starts over. */
  readonly id: string;
  readonly title: string;
  readonly film: Film;
  /** The first three are the states of a check. */
  readonly state: 'recording' | 'passed' | 'failed' | 'traffic';
  readonly firstAct: number | 'end';
}

/**
 * `edit`: the user leaves the film to work on the files. `result`: the film has ended well. `resume`: the user returns
 * to it. `follow` has the places of an act, and of a request in it.
 */
export type FilmWish =
  | { readonly do: 'leave' | 'edit' | 'result' | 'resume' }
  | { readonly do: 'follow'; readonly act: number; readonly request: number };

export interface RepairedFault {
  /** Absent for a mistake, which has no report. */
  readonly id?: number;
  readonly text: string;
  /** The action that repaired it. */
  readonly root: SpanId;
}

export interface SavedPicture {
  readonly kind: 'application' | 'architecture' | 'sequence' | 'inside' | 'request';
  readonly svg: string;
}

/** How the user can fill an empty cluster. */
export type FirstStep =
  { readonly kind: 'openSample' | 'applyFolder' } | { readonly kind: 'applyFile'; readonly name: string };

/** What the view needs to know while it has no cluster or no application to show. */
export interface EmptyState {
  readonly firstStep: FirstStep;
  /** The editor is switching to another cluster, so the view must not offer to start one. */
  readonly isClusterExpected: boolean;
}

/** The two pictures of the view. */
export type Tab = 'application' | 'cluster';

export function faultyField({ object, path }: Pick<ProblemRow, 'object' | 'path'>): string {
  return `${object} ${path.join('.')}`;
}

export type ObjectCommand = ActionCommand | 'addBreakpoint';

/** The editor asks the user for the rest, and shows the forecast. */
export interface FaultWish {
  readonly fault?: string;
  readonly target: string;
  readonly parameters?: Readonly<Record<string, string>>;
}

export type ValueShape =
  | { readonly type: 'map' | 'list'; readonly entries: readonly (readonly [key: string, value: ValueShape])[] }
  | { readonly type: 'string' | 'number' | 'boolean' | 'empty'; readonly text: string };

/** A YAML file as kubectl reads it. */
export interface FileShape {
  readonly name: string;
  readonly documents: readonly ValueShape[];
  /** Says why there are no documents. */
  readonly note?: string;
}

/** What the strip says about the running lesson. */
export interface LessonStrip {
  /** `Lesson, task 2 of 5`. */
  readonly place: string;
  readonly title: string;
  readonly question?: { readonly ask: string; readonly choices: readonly string[] };
  /** True during a drill, in which the learner must find the causes. */
  readonly hidesCauses: boolean;
  /** A question is open, so the view shows the state without explanations, and nothing of what comes next. */
  readonly hidesAnswer?: boolean;
  /** The picture that teaches the task. The view shows it when the task begins. */
  readonly picture?: Tab;
  /** The task is about the structure of this file, which gets a tab of its own. */
  readonly file?: FileShape;
  /** The box that teaches the task. The view opens it as soon as it exists. */
  readonly box?: BoxAddress;
  /** The parts that the course has explained so far. The others are drawn faint. */
  readonly taught?: readonly PartKind[];
  /** A goal is about them. The view switches them on when the lesson begins, and off when it ends. */
  readonly showsSystemPods?: boolean;
  /** The lesson page is on screen, so the view needs no strip. */
  readonly isPageVisible?: boolean;
}

/** From the view to the extension. */
export type FromView =
  | { readonly type: 'ready' }
  | { readonly type: 'synced' }
  /** Width of the whole window, which the extension cannot read. It decides how many columns have room. */
  | { readonly type: 'window'; readonly widthPx: number }
  | {
      readonly type: 'call';
      readonly id: number;
      readonly method: ViewMethod;
      readonly params: LabMethods[ViewMethod]['params'];
    }
  /** Asks for the script that draws open boxes. It is answered like a call. */
  | { readonly type: 'readBoxScript'; readonly id: number }
  /** Asks for the file and line of a field, as `api.yaml:34`. It is answered like a call. */
  | { readonly type: 'findLine'; readonly id: number; readonly place: ManifestPlace }
  | {
      readonly type: 'changeFile';
      readonly id: number;
      readonly changes: readonly ChangedField[];
      readonly operation: FileOperation;
    }
  /** Actions that only the editor can do. `object` is `plural/namespace/name`. */
  | { readonly type: 'openYaml'; readonly object: string; readonly timeUs?: number }
  /** Runs a command of the extension on an object. */
  | { readonly type: 'enter'; readonly object: string; readonly command: ObjectCommand; readonly entrance?: Entrance }
  | { readonly type: 'remedy'; readonly remedy: Remedy }
  | { readonly type: 'resultAction'; readonly action: ResultAction }
  | { readonly type: 'filmWish'; readonly wish: FilmWish }
  /** Repeats the rejected Apply. */
  | { readonly type: 'applyAgain' }
  /** Opens the line of a rejected Apply. Without one, it shows the output. */
  | { readonly type: 'openRejected' }
  | { readonly type: 'applyFault'; readonly wish: FaultWish }
  | { readonly type: 'repairFault' | 'showFaultReport'; readonly id: number | 'all' }
  /** Opens the file that the object was applied from, at its line. */
  | { readonly type: 'openSource'; readonly object: string; readonly file?: string; readonly line: number }
  | { readonly type: 'copy'; readonly text: string }
  | { readonly type: 'analogy'; readonly analogy: Analogy }
  | { readonly type: 'openLesson' }
  | { readonly type: 'openManual'; readonly place: string }
  | { readonly type: 'showBookmarks' }
  | { readonly type: 'answerLesson'; readonly choice: number }
  | { readonly type: 'applyPreview' | 'closePreview' }
  /** Opens a file of the preview. */
  | { readonly type: 'openFile'; readonly file: string; readonly line: number }
  | { readonly type: 'savePicture'; readonly pictures: readonly SavedPicture[] }
  /** The user selected an object in a picture. */
  | { readonly type: 'selected'; readonly object: string }
  | { readonly type: 'boxShown'; readonly address: BoxAddress | undefined }
  /** Shows the line of a part of the open box. */
  | { readonly type: 'showField'; readonly place: ManifestPlace; readonly purpose: 'look' | 'edit' }
  | { readonly type: 'describeImage'; readonly image: string }
  /** Adds the first missing part of a cluster under construction. */
  | { readonly type: 'addPart'; readonly part: BuildPart }
  /** A replay has begun or ended. Its instants are none that the user has chosen. */
  | { readonly type: 'replay'; readonly isPlaying: boolean }
  | { readonly type: 'startCluster' }
  | { readonly type: 'openSample' }
  /** Applies the file or the folder of the last `firstStep`. */
  | { readonly type: 'applyFirst' };

/** From the extension to the view. */
export type ToView =
  /** The state of the lab, or null while there is no cluster. */
  | { readonly type: 'state'; readonly state: LabState | null }
  | { readonly type: 'picture'; readonly delta: PictureDelta; readonly cursor: Cursor }
  | { readonly type: 'application'; readonly delta: DiagramDelta; readonly traffic: Traffic; readonly cursor: Cursor }
  /**
   * The view answers with `synced` when it has drawn the earlier messages. Until then, the extension holds updates
   * back.
   */
  | { readonly type: 'sync' }
  /** All objects whose file is known. */
  | { readonly type: 'sources'; readonly sources: readonly Source[] }
  | { readonly type: 'rejection'; readonly rejection: RejectedApply | undefined }
  | { readonly type: 'folderResult'; readonly result: FolderResult | undefined }
  | { readonly type: 'showResult' | 'showFilm' }
  | { readonly type: 'film'; readonly film: ShownFilm | undefined }
  /** The request that comes next was chosen in the film, so Back leads there. */
  | { readonly type: 'followsFilm' }
  /** The sentence while Open waits for pods. */
  | { readonly type: 'waitingToOpen'; readonly text: string | undefined }
  /** `known` gives it to a page that has loaded again, without showing it. */
  | { readonly type: 'showKnown' | 'known'; readonly known: KnownPage }
  | { readonly type: 'faultyLines'; readonly lines: FaultyLines }
  /** Without a preview, the view shows the cluster again. */
  | { readonly type: 'preview'; readonly preview: Preview | undefined }
  /** The view answers with `savePicture`. */
  | { readonly type: 'askPicture' }
  /**
   * Marks an object that the user selected in the tree or the editor. A view that shows the past or a request stays as
   * it is.
   */
  | { readonly type: 'highlight'; readonly object: string; readonly isCursor?: true }
  /** The ports of Services that this computer reaches. */
  | { readonly type: 'services'; readonly ports: readonly ServicePort[] }
  | { readonly type: 'emptyState'; readonly state: EmptyState }
  /** The extension runs in a browser. */
  | { readonly type: 'noPorts' }
  | { readonly type: 'analogy'; readonly analogy: Analogy }
  | { readonly type: 'lesson'; readonly strip: LessonStrip | undefined }
  /** Shows a step of a lesson's explanation in its trace. */
  | { readonly type: 'showStep'; readonly span: SpanId }
  /** Shows the cluster as it was at an instant, and selects the object there. */
  | { readonly type: 'showPast'; readonly timeUs: number; readonly object?: string }
  /** Opens a box at the moment on screen. A text names an object or a component. */
  | { readonly type: 'tryEdit'; readonly question: EditQuestion }
  | { readonly type: 'showBox'; readonly box: BoxAddress | string }
  /** Shows the present in the tab Application. */
  | { readonly type: 'showApplication' | 'showArchitecture' }
  /** The learner has continued the lesson. */
  | { readonly type: 'showLive' }
  /** The user has applied a fault. The view shows the present, with the forecast. */
  | { readonly type: 'showFault' }
  | { readonly type: 'repaired'; readonly repair: RepairedFault }
  | { readonly type: 'result'; readonly id: number; readonly result: unknown }
  | { readonly type: 'error'; readonly id: number; readonly error: string }
  /** The extension asks the view to show a request, an object or a packet, after a command or a click in the editor. */
  | { readonly type: 'showEpisode'; readonly episode: Episode; readonly isFirst?: true; readonly isAsked?: true }
  | { readonly type: 'select'; readonly object: string; readonly isExplained?: true; readonly explanation: Explanation }
  | { readonly type: 'showRequests'; readonly search: string }
  | { readonly type: 'showPacket'; readonly walk: PacketWalk }
  /**
   * The user has sent a request from a shell or from this computer. The view shows its path unless it shows something
   * else.
   */
  | { readonly type: 'packetSeen'; readonly walk: PacketWalk };

/** `00:04:26`; with `precise`, `00:04:26.667`. */
export function clockText(timeUs: number, precise = false): string {
  const ms = Math.floor(timeUs / 1000);
  const seconds = Math.floor(ms / 1000);
  const two = (value: number): string => String(value).padStart(2, '0');
  const text = `${two(Math.floor(seconds / 3600))}:${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}`;
  return precise ? `${text}.${String(ms % 1000).padStart(3, '0')}` : text;
}

/** The time of the cluster. It has milliseconds only while the cluster is slow enough to read them. */
export function labClock({ timeUs, paused, speed }: Pick<LabState, 'timeUs' | 'paused' | 'speed'>): string {
  return clockText(timeUs, paused || (speed !== 'max' && speed < 1));
}
