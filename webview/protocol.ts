// The messages between the cluster view and the extension, and the format in which both show the clock.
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
import type { Traffic } from '../lab-cluster/pictures/diagram-types.ts';
import type { Draft } from '../lab-cluster/pictures/draft/draft-types.ts';
import type { Film } from '../lab-cluster/pictures/film/film-types.ts';
import type { PartKind } from '../lab-cluster/pictures/flow-types.ts';
import type { Cursor, LabState, ServicePort } from '../lab-cluster/host/protocol.ts';
import type { BoxAddress } from '../lab-cluster/pictures/inside/box-types.ts';
import type { Remedy } from '../lab-cluster/base/text/remedy.ts';
import type { KnownRoute, ProjectResult } from '../lab-cluster/pictures/result-types.ts';
import type { CursorLine, StepLines } from './line-protocol.ts';
import type { ActionCommand } from '../lab-cluster/base/text/object-actions.ts';

/** What the extension does with the changed field of a What if. `find` only asks for the name of its file. */
export type FileOperation = 'find' | 'write' | 'copy';

/** What the user tries on a copy of the present: their files, or the repair of the object with this key. */
export type TrialQuestion =
  { readonly files: readonly TriedFile[]; readonly namespace: string } | { readonly broken: string };

export interface TriedFile {
  readonly name: string;
  /** It may hold a Secret, so it's never saved. After a reload of the window, it's read again from `uri`. */
  readonly text?: string;
  readonly uri?: string | undefined;
}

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

/** The user has changed the draft, by typing or by opening a file. `count` grows each time. */
export interface DraftNews {
  readonly count: number;
  readonly isTyped: boolean;
}

/** What the user can do with a draft. `close` ends Preview Application. */
export type DraftAction =
  | { readonly type: 'apply' | 'whatIf' | 'close' }
  | { readonly type: 'fix'; readonly problem: string }
  | { readonly type: 'open'; readonly file: string; readonly line: number };

/** An Apply of the editor that has failed, in plain words. */
export interface RejectedApply {
  readonly sentence: string;
  /** The file, folder or release. */
  readonly source: string;
  readonly line: number | undefined;
  readonly remedy?: Remedy | undefined;
  /** How many other objects the API server accepted. */
  readonly acceptedCount?: number | undefined;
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
  /** The user has changed the cluster since the Apply. */
  readonly isOvertaken?: boolean;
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
  /** Those that had the mistake. */
  readonly objects?: readonly string[];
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
  /** The user's own cluster is saved, and a start continues it. */
  readonly isClusterSaved: boolean;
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

/** What the extension knows, and the page only reads. A page gets all of it when it loads, and then each change. */
export interface StoredEditorState extends EmptyState {
  /** All objects whose file is known. */
  readonly sources: readonly Source[];
  readonly faultyLines: FaultyLines;
  /** Where Services are on the user's computer. */
  readonly localPorts: readonly ServicePort[];
  /** Whether a port of this computer can be forwarded. */
  readonly hasPorts: boolean;
  readonly analogy: Analogy;
  readonly lesson: LessonStrip | undefined;
  /** What the open manifests would change. */
  readonly draft: Draft | undefined;
  readonly rejection: RejectedApply | undefined;
  readonly repaired: RepairedFault | undefined;
  readonly result: FolderResult | undefined;
  /** What Open has last shown in place of a page. */
  readonly known: KnownPage | undefined;
  /** The sentence while Open waits for pods. */
  readonly waitingToOpen: string | undefined;
  /** The film of the newest check. */
  readonly film: ShownFilm | undefined;
  /** The lines that the step of the replay has used. */
  readonly stepLines: StepLines | undefined;
  /** A hash of the present text of each file that a What if has tried, by URI. */
  readonly triedFiles: Readonly<Record<string, number>> | undefined;
}

/** The page stores the fields above, and only reacts to these two. */
export interface EditorState extends StoredEditorState {
  readonly draftNews: DraftNews | undefined;
  /** The window is arranged for the film of the check. */
  readonly isFilmOpen: boolean;
}

export const firstEditorState: StoredEditorState = {
  firstStep: { kind: 'openSample' },
  isClusterExpected: false,
  isClusterSaved: false,
  sources: [],
  faultyLines: {},
  localPorts: [],
  hasPorts: true,
  analogy: 'plain',
  lesson: undefined,
  draft: undefined,
  rejection: undefined,
  repaired: undefined,
  result: undefined,
  known: undefined,
  waitingToOpen: undefined,
  film: undefined,
  stepLines: undefined,
  triedFiles: undefined,
};

export interface StatePatch {
  readonly type: 'editorState';
  readonly patch: Partial<EditorState>;
  /** The fields that have become undefined. A message is JSON, so `patch` can't say that. */
  readonly cleared?: readonly (keyof EditorState)[];
}

export function changesOf({ patch, cleared = [] }: StatePatch): Partial<EditorState> {
  return { ...Object.fromEntries(cleared.map((field) => [field, undefined])), ...patch };
}

/** The cluster sends these by itself, at its own pace. */
export type Feed =
  /** The state of the lab, or null while there is no cluster. */
  | { readonly type: 'state'; readonly state: LabState | null }
  | { readonly type: 'picture'; readonly delta: PictureDelta; readonly cursor: Cursor }
  | { readonly type: 'application'; readonly delta: DiagramDelta; readonly traffic: Traffic; readonly cursor: Cursor }
  /** The user has sent a request from a shell or from this computer. */
  | { readonly type: 'packetSeen'; readonly walk: PacketWalk };

/** Where the view should go, after a command or a click outside it. */
export type Navigation =
  /** Shows what an action has done. It's replayed if the user has asked for that, or if it's their first. */
  | {
      readonly type: 'showEpisode';
      readonly episode: Pick<Episode, 'root' | 'title'>;
      readonly isFirst?: true;
      readonly isAsked?: true;
    }
  /** The user has applied a fault. The view shows the present, with the forecast. */
  | { readonly type: 'showFault' }
  /** Shows the present in a tab. */
  | { readonly type: 'showApplication' | 'showArchitecture' }
  /** Ends a replay. */
  | { readonly type: 'showLive' }
  /** Shows the cluster as it was at an instant, and selects the object there. */
  | { readonly type: 'showPast'; readonly timeUs: number; readonly object?: string }
  /** Opens the replay that has this span, at its step. */
  | { readonly type: 'showStep'; readonly span: SpanId }
  | { readonly type: 'showResult' | 'showKnown' | 'showFilm' }
  /** The request on screen was chosen in the film, so Back leads there. */
  | { readonly type: 'followsFilm' }
  /** Opens a box at the moment on screen. A text names an object or a component. */
  | { readonly type: 'showBox'; readonly box: BoxAddress | string }
  | { readonly type: 'tryEdit'; readonly question: TrialQuestion }
  | { readonly type: 'showRequests'; readonly search: string }
  | { readonly type: 'showPacket'; readonly walk: PacketWalk }
  | { readonly type: 'select'; readonly object: string; readonly isExplained?: true; readonly explanation: Explanation }
  /**
   * Marks an object that the user selected in the tree or the editor. A view that shows the past or a request stays as
   * it is.
   */
  | { readonly type: 'highlight'; readonly object: string; readonly isCursor?: true }
  /** The cursor has moved. Without `line`, there is nothing to say about its new place. */
  | { readonly type: 'explainLine'; readonly line?: CursorLine }
  /** The view answers by calling `savePicture`. */
  | { readonly type: 'askPicture' };

/** A call of the `ExtensionApi`, or its answer. Only extension-api.ts reads the frame. */
export interface RpcMessage {
  readonly type: 'rpc';
  readonly frame: unknown;
}

/** What the previous page has asked the extension to remember, and how the cluster is now. */
export interface MemoryMessage {
  readonly type: 'memory';
  readonly memory: object;
  readonly lab: LabState | null;
}

/** The page answers `sync` with `synced` when it has drawn the earlier messages. Until then, the feeds wait. */
export type ToView = StatePatch | MemoryMessage | Feed | Navigation | RpcMessage | { readonly type: 'sync' };

export type FromView = RpcMessage | { readonly type: 'ready' | 'synced' };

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
