// What the tour, lessons, exams and Home can ask of the layout. VS Code arranges its editor groups, and the web app its
// fixed areas.
import type * as vscode from 'vscode';
import type { LayoutKind } from './terminal-height.ts';

/** The tab with the guide, the lesson or the exam. */
export interface GuidingPage {
  readonly isOpen: boolean;
  reveal(viewColumn?: vscode.ViewColumn): void;
}

export interface TourScene {
  readonly place: 'tour';
  readonly page: GuidingPage;
  /** Returns the sample's file. The web app must open its playground before it can. */
  readonly sample: () => Promise<vscode.Uri>;
  /** The step about kubectl also needs the tree and a terminal, and the step with the notes a wide editor. */
  readonly needs?: 'tools' | 'wide-file' | undefined;
}

/** A drill, an example and a milestone are lessons too. */
export interface LessonScene {
  readonly place: 'lesson';
  readonly page: GuidingPage;
  readonly kind: LayoutKind;
  /** The folder with the learner's files, in which the terminal works. */
  readonly folder: vscode.Uri;
  readonly file: vscode.Uri | undefined;
  /** The columns are made while the cluster starts. The file and the terminal wait for this promise. */
  readonly started: Promise<unknown>;
}

export interface ExamScene {
  readonly place: 'exam';
  readonly page: GuidingPage;
  /** The folder that identifies the exam's terminal. */
  readonly folder: vscode.Uri;
}

export type Scene = TourScene | LessonScene | ExamScene;

export interface Layout extends vscode.Disposable {
  /** Arranges the window. The first of several scenes in a row saves the user's own layout. */
  show(scene: Scene): Promise<void>;
  /** Closes what the scenes have opened, and brings back the user's files, columns and bars. */
  leave(place: Scene['place']): Promise<void>;
  /** Shows the lesson page in a column of its own. */
  revealPage(page: GuidingPage): Promise<void>;
  /** Shows the page of a lesson that is about to start. No column changes until `show` knows what the lesson needs. */
  announceLesson(page: GuidingPage): Promise<void>;
  /** Gives the first or last page of an exam, which has no terminal, the whole editor area. */
  showExamPage(page: GuidingPage): Promise<void>;
  /** Gives Home, which must be in the first column, the whole editor area. */
  maximiseHome(): Promise<void>;
  releaseHome(): Promise<void>;
  /** Closes side bars until a page of Home has this width. They return when Home is released. */
  widenHome(widthPx: number): Promise<void>;
  /** Makes room for the notes of a file beside the cluster view, or gives it back. A scene keeps its own layout. */
  widenFiles(isWide: boolean): Promise<void>;
  /** The width of a column in pixels. Undefined if it's unknown, or if this host's editors cut a long note themselves. */
  widthOf(column: vscode.ViewColumn): Promise<number | undefined>;
  /** Gives the cluster view the room of all areas while a film plays, unless the learner is typing. */
  enlargePicture(isLarge: boolean): void;
  /** Brings a milestone's files to the front, if they share their column with the cluster view. */
  uncoverFiles(): void;
  /** Folds a milestone's terminal into a bar, or opens it. */
  foldTerminal(isFolded: boolean): void;
  /**
   * Returns the column for the application's page. In a milestone, that page has the room of the editor and the
   * picture.
   */
  forAppPage(): Promise<vscode.ViewColumn>;
  /** Call this when the application's page has closed. */
  releaseAppPage(): void;
  /** Makes room for the application's page in the tour, and returns its column. */
  belowSample(): Promise<vscode.ViewColumn>;
  openTerminal(folder: vscode.Uri, options: { readonly preserveFocus: boolean }): Promise<void>;
  /** Types the script into the terminal of the folder. Without a folder, it uses the tour's terminal. */
  run(script: string, folder?: vscode.Uri): Promise<void>;
}
