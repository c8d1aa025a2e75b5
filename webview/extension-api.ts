// All that the page of the cluster view can ask of the extension, and the two ends of that connection.
import { createBirpc } from 'birpc';
import type { Remedy } from '../lab-cluster/base/text/remedy.ts';
import type { LabMethods } from '../lab-cluster/host/protocol.ts';
import type { Analogy } from '../lab-cluster/index.ts';
import type { BuildPart } from '../lab-cluster/pictures/architecture/subjects/construction-types.ts';
import type { LinkTarget, PicturePart } from '../lab-cluster/pictures/diagram-types.ts';
import type { FlowStep } from '../lab-cluster/pictures/flow-types.ts';
import type { FileLine } from './line-protocol.ts';
import type { BoxAddress, ManifestPlace } from '../lab-cluster/pictures/inside/box-types.ts';
import type { ChangedField } from '../lab-cluster/pictures/inside/what-if/change-types.ts';
import type { Entrance } from '../lab-cluster/pictures/request/entrance-types.ts';
import type {
  DraftAction,
  FaultWish,
  FileOperation,
  FilmWish,
  ObjectCommand,
  ResultAction,
  RpcMessage,
  SavedPicture,
} from './protocol.ts';

/** The only methods of the lab that the page may call. */
export const viewMethods = [
  'pause',
  'resume',
  'step',
  'speed',
  'skip',
  'fork',
  'restore',
  'addBookmark',
  'changeBookmark',
  'goToBookmark',
  'follow',
  'application',
  'followApplication',
  'actions',
  'episodes',
  'episode',
  'requests',
  'flow',
  'flows',
  'stepOfField',
  'explain',
  'whatIfFields',
  'beginWhatIf',
  'beginWhatIfEdit',
  'continueWhatIf',
  'cancelWhatIf',
  'box',
  'cardAction',
  'packet',
  'failedRequest',
  'trafficFilm',
  'filmedRequest',
  'shownRequest',
  'etcdKeys',
  'activity',
  'timeline',
  'kill',
  'restart',
] as const satisfies readonly (keyof LabMethods)[];

export type ViewMethod = (typeof viewMethods)[number];

export interface LabCall {
  readonly method: ViewMethod;
  readonly params: LabMethods[ViewMethod]['params'];
}

export interface PickedObject {
  readonly object: string;
  readonly part?: PicturePart | undefined;
  /** For a click on a line of the picture: the object that it leads to. */
  readonly linkTo?: LinkTarget | undefined;
}

export type ShownStep = Pick<FlowStep, 'span' | 'spans'>;

export interface FieldWish {
  readonly place: ManifestPlace;
  readonly purpose: 'look' | 'edit';
}

/** `object` is `plural/namespace/name`. */
export interface SourceLine {
  readonly object: string;
  readonly file?: string;
  readonly line: number;
}

/** The page waits for these, and shows their errors itself. */
export interface ExtensionQueries {
  call(call: LabCall): Promise<unknown>;
  /** The script that draws open boxes. The page's security policy lets it load no file itself. */
  readBoxScript(): Promise<string>;
  /** A What if that was saved, or that runs again, has only the address of its file. */
  readTriedFile(wish: { readonly uri: string }): Promise<string>;
  /** The file and line of a field, as `api.yaml:34`. */
  findLine(wish: { readonly place: ManifestPlace }): Promise<string>;
  changeFile(wish: { readonly changes: readonly ChangedField[]; readonly operation: FileOperation }): Promise<string>;
}

/** The page doesn't wait for these, so the extension shows their errors. */
export interface ExtensionCommands {
  /** The extension can't read the width of the window, which decides how many columns have room. */
  noteWindow(window: { readonly widthPx: number }): void;
  /** The user has selected an object in a picture, or clicked one part of its card. */
  noteSelection(selection: PickedObject): void;
  /** The card doesn't tell of the line under the cursor, or no longer does. */
  endLine(line: Pick<FileLine, 'uri' | 'number'>): void;
  /** The replay has come to another step, or has ended. */
  noteStep(replay: { readonly step: ShownStep | undefined }): void;
  noteBox(box: { readonly address: BoxAddress | undefined }): void;
  /** A replay has begun or ended. Its instants are none that the user has chosen. */
  noteReplay(replay: { readonly isPlaying: boolean }): void;
  /** The next page gets these fields back in the message `memory`. */
  remember(part: { readonly field: string; readonly value: unknown }): void;

  openYaml(wish: { readonly object: string; readonly timeUs?: number }): void;
  /** Opens the file that the object was applied from. */
  openSource(wish: SourceLine): void;
  showField(wish: FieldWish): void;
  /** Shows and marks a line, and leaves the focus and the cursor where they are. */
  showLine(line: Pick<FileLine, 'uri' | 'number'>): void;
  /** Opens the line of the rejected Apply. Without one, it shows the output. */
  openRejected(): void;
  openSample(): void;
  openLesson(): void;
  openManual(wish: { readonly place: string }): void;
  describeImage(wish: { readonly image: string }): void;

  startCluster(): void;
  /** Applies the file or the folder of `firstStep`. */
  applyFirst(): void;
  /** Repeats the rejected Apply. */
  applyAgain(): void;
  actOnDraft(wish: { readonly action: DraftAction }): void;
  /** Runs a command of the extension on an object. */
  enter(wish: { readonly object: string; readonly command: ObjectCommand; readonly entrance?: Entrance }): void;
  remedy(wish: { readonly remedy: Remedy }): void;
  /** Adds the first missing part of a cluster under construction. */
  addPart(wish: { readonly part: BuildPart }): void;
  applyFault(fault: { readonly wish: FaultWish }): void;
  repairFault(fault: { readonly id: number | 'all' }): void;
  showFaultReport(fault: { readonly id: number }): void;

  resultAction(click: { readonly action: ResultAction }): void;
  filmWish(click: { readonly wish: FilmWish }): void;
  answerLesson(answer: { readonly choice: number }): void;
  undo(): void;
  redo(): void;
  showBookmarks(): void;
  savePicture(drawn: { readonly pictures: readonly SavedPicture[] }): void;
  copy(wish: { readonly text: string }): void;
  setAnalogy(choice: { readonly analogy: Analogy }): void;
}

export type ExtensionApi = ExtensionQueries & ExtensionCommands;

/** One end of the connection. */
export interface RpcEnd {
  take(message: RpcMessage): void;
}

/** The page's end. */
export function callExtension(post: (message: RpcMessage) => void): RpcEnd & { readonly extension: ExtensionApi } {
  const { rpc, take } = connect({}, post);
  return { extension: rpc as unknown as ExtensionApi, take };
}

/** The extension's end. Tests and the development page serve only a part of the interface. */
export function serveExtension(api: Partial<ExtensionApi>, post: (message: RpcMessage) => void): RpcEnd {
  return { take: connect(api, post).take };
}

/** The error of a call that was under way when its cluster ended. The view may show the next cluster by then. */
export class ClusterEnded extends Error {
  constructor() {
    super('The cluster ended before it answered.');
  }
}

/** birpc keeps a thrown error in the field `e`. */
interface Frame {
  readonly e?: unknown;
  readonly hasClusterEnded?: boolean;
}

/** JSON would turn an error into an empty object. */
function serialize(frame: Frame): Frame {
  const { e: error } = frame;
  if (!(error instanceof Error)) return frame;
  return { ...frame, e: error.message, hasClusterEnded: error instanceof ClusterEnded };
}

function deserialize(frame: Frame): Frame {
  if (typeof frame.e !== 'string') return frame;
  return { ...frame, e: frame.hasClusterEnded === true ? new ClusterEnded() : new Error(frame.e) };
}

function connect(own: Partial<ExtensionApi>, post: (message: RpcMessage) => void) {
  let receive: (frame: unknown) => unknown = () => undefined;
  const rpc = createBirpc<ExtensionApi, Partial<ExtensionApi>>(own, {
    post: (frame: unknown) => post({ type: 'rpc', frame }),
    on: (listener) => void (receive = listener),
    // What every object inherits, such as `constructor`, is no part of the interface.
    resolver: (name, found) => (Object.hasOwn(own, name) ? found : undefined),
    serialize,
    deserialize,
    // A request to a paused cluster waits until the user resumes it.
    timeout: -1,
  });
  return { rpc, take: ({ frame }: RpcMessage): void => void receive(frame) };
}
