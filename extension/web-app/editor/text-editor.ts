// VS Code's TextEditor on a view of CodeMirror. It keeps the view and the document equal, whichever of them changes.
import { isolateHistory, toggleComment } from '@codemirror/commands';
import { Annotation, Text } from '@codemirror/state';
import { closeHoverTooltips, Decoration, EditorView, keymap, type ViewUpdate } from '@codemirror/view';
import type * as api from 'vscode';
import { throttle } from '../../lab/throttle.ts';
import { nameOf } from '../files/paths.ts';
import { attempt } from '../files/workspace-host.ts';
import {
  Disposable,
  type Edit,
  EventEmitter,
  Range,
  Selection,
  TextEditorRevealType,
  TextEditorSelectionChangeKind,
  ViewColumn,
} from '../values/api-values.ts';
import type { TextDocument } from '../values/text-document.ts';
import { basicEditing } from './basic-editing.ts';
import { completion } from './completion.ts';
import { decorationLayers, setLayer } from './decoration-layers.ts';
import { showDifferences } from './differences.ts';
import {
  type EditorContext,
  elementWith,
  linesOf,
  offsetIn,
  offsetsIn,
  positionIn,
  rangeBetween,
} from './editor-context.ts';
import { fieldHover } from './field-help.ts';
import { showLenses } from './lenses.ts';
import { lineNote } from './line-notes.ts';
import { findReferences, goToDefinition, goToObject, renameSymbol } from './navigation.ts';
import { Problems } from './problems.ts';

const LENS_DELAY_MS = 100;
const fromDocument = Annotation.define<true>();

export interface DecorationType extends api.TextEditorDecorationType {
  /** The CSS of each decorated line, or of the text in an outline. */
  readonly style: string;
  readonly isOutline: boolean;
}

interface EditorAction {
  readonly label: string;
  /** In the notation of CodeMirror. */
  readonly key: string;
  run(): unknown;
}

export class TextEditor {
  readonly document: TextDocument;
  readonly viewColumn = ViewColumn.One;
  readonly element = elementWith('text-editor');
  readonly actions: readonly EditorAction[];
  /** Shows the hover of the field at the cursor. */
  readonly explain: () => Promise<void>;
  readonly #view: EditorView;
  readonly #problems: Problems;
  readonly #subscriptions: Disposable;
  readonly #selectionChanges = new EventEmitter<number>();
  #isTyping = false;
  /** CodeLenses and problems arrive later and move the text. So the revealed line stays in view until the user acts. */
  #revealed: Range | undefined;

  /** With `original`, the editor shows the differences from that document instead of CodeLenses. */
  constructor(context: EditorContext, original?: TextDocument) {
    const { document, documents, languages, host } = context;
    const isEditable = documents.isEditable(document);
    this.document = document;
    const hover = fieldHover(context);
    this.explain = () => hover.explain(this.#view);
    this.actions = this.#createActions(context, this.explain);
    const view = new EditorView({
      doc: Text.of(linesOf(document)),
      extensions: [
        keymap.of(this.actions.map(({ key, run }) => ({ key, run: () => (attempt(host, run), true) }))),
        keymap.of([{ key: 'Escape', run: (each) => (each.dispatch({ effects: closeHoverTooltips }), false) }]),
        basicEditing({ name: nameOf(document.uri.path), languageId: document.languageId, isEditable }),
        decorationLayers,
        hover.extension,
        isEditable ? completion(context) : [],
        EditorView.updateListener.of((update) => this.#report(update)),
      ],
    });
    this.#view = view;
    this.#problems = new Problems(view, context);
    this.element.append(view.dom, this.#problems.element);
    for (const type of ['wheel', 'pointerdown', 'keydown'])
      this.element.addEventListener(type, () => (this.#revealed = undefined), { capture: true, passive: true });
    const decorate = throttle(LENS_DELAY_MS, () =>
      attempt(host, () =>
        original === undefined ? showLenses(view, context) : showDifferences(view, linesOf(original)),
      ),
    );
    this.#subscriptions = Disposable.from(
      decorate,
      languages.onDidChangeLenses(decorate),
      languages.onDidChangeDiagnostics(
        (uri) => uri === String(document.uri) && queueMicrotask(() => this.#problems.update()),
      ),
      documents.workspace.onDidChangeTextDocument(({ document: changed, contentChanges }) => {
        if (contentChanges.length === 0) return;
        if (changed === document && !this.#isTyping) this.#takeText();
        if (changed === document || changed === original) decorate();
      }),
    );
    this.#problems.update();
    decorate();
    const line = original && showDifferences(view, linesOf(original));
    if (line !== undefined) this.revealRange(new Range(line, 0, line, 0));
  }

  /** Gives a TextEditorSelectionChangeKind. */
  readonly onDidChangeSelection = this.#selectionChanges.event;

  get selection(): Selection {
    const { doc, selection } = this.#view.state;
    return new Selection(positionIn(doc, selection.main.from), positionIn(doc, selection.main.to));
  }

  set selection(range: Range) {
    const { from, to } = offsetsIn(this.#view.state.doc, range);
    this.#view.dispatch({ selection: { anchor: from, head: to } });
  }

  get visibleRanges(): readonly Range[] {
    const view = this.#view;
    const { scrollTop, clientHeight } = view.scrollDOM;
    return [
      rangeBetween(
        view.state.doc,
        view.lineBlockAtHeight(scrollTop).from,
        view.lineBlockAtHeight(scrollTop + clientHeight).to,
      ),
    ];
  }

  revealRange(range: Range, type?: number): void {
    const unlessAtTop = type === TextEditorRevealType.InCenter ? 'center' : 'nearest';
    const y = type === TextEditorRevealType.AtTop ? 'start' : unlessAtTop;
    this.#revealed = y === 'start' ? undefined : range;
    this.#view.dispatch({
      effects: EditorView.scrollIntoView(offsetIn(this.#view.state.doc, range.start), { y, yMargin: 48 }),
    });
  }

  /** The extension decorates whole lines, puts a text after them, or outlines a piece of text. */
  setDecorations(type: DecorationType, places: readonly (Range | api.DecorationOptions)[]): void {
    const { doc } = this.#view.state;
    const decoration = Decoration.line({ attributes: { style: type.style } });
    const linesIn = ({ start, end }: Range) =>
      Array.from({ length: end.line - start.line + 1 }, (_, index) => start.line + index + 1)
        .filter((line) => line <= doc.lines)
        .map((line) => decoration.range(doc.line(line).from));
    const outlineOf = (range: Range) => {
      const { from, to } = offsetsIn(doc, range);
      return from < to ? [Decoration.mark({ attributes: { style: type.style } }).range(from, to)] : [];
    };
    const decorationsOf = type.isOutline ? outlineOf : linesIn;
    setLayer(
      this.#view,
      type,
      places.flatMap((place) => ('range' in place ? lineNote(doc, place) : decorationsOf(place))),
    );
  }

  async edit(build: (edit: { setEndOfLine(eol: number): void }) => void): Promise<boolean> {
    build({ setEndOfLine: (newEol) => this.document.edit([{ newEol }]) });
    return true;
  }

  offerFixes(): Promise<void> {
    return this.#problems.offerFixes();
  }

  focus(): void {
    this.#view.focus();
  }

  dispose(): void {
    this.#subscriptions.dispose();
    this.#view.destroy();
  }

  #createActions(context: EditorContext, explain: () => unknown): readonly EditorAction[] {
    const reading = [
      { label: 'Explain Field', key: 'Mod-i', run: explain },
      { label: 'Go to Definition', key: 'F12', run: () => goToDefinition(this.#view, context) },
      { label: 'Find All References', key: 'Shift-F12', run: () => findReferences(this.#view, context) },
      { label: 'Go to Object', key: 'Mod-Shift-o', run: () => goToObject(context) },
    ];
    const writing = [
      { label: 'Next Problem', key: 'F8', run: () => this.#problems.goToNext() },
      { label: 'Quick Fix', key: 'Mod-.', run: () => this.#problems.offerFixes() },
      { label: 'Rename', key: 'F2', run: () => renameSymbol(this.#view, context) },
      { label: 'Toggle Comment', key: 'Mod-/', run: () => toggleComment(this.#view) },
    ];
    return context.documents.isEditable(this.document) ? [...reading, ...writing] : reading;
  }

  #report({ docChanged, selectionSet, geometryChanged, changes, startState, transactions }: ViewUpdate): void {
    if (docChanged || selectionSet) this.#revealed = undefined;
    else if (geometryChanged && this.#revealed !== undefined) this.revealRange(this.#revealed);
    if (docChanged && !transactions.some((each) => each.annotation(fromDocument))) {
      const edits: Edit[] = [];
      changes.iterChanges((from, to, _newFrom, _newTo, text) =>
        edits.push({ range: rangeBetween(startState.doc, from, to), newText: text.toString() }),
      );
      this.#isTyping = true;
      try {
        this.document.edit(edits);
      } finally {
        this.#isTyping = false;
      }
    }
    if (!selectionSet) return;
    this.#problems.followCursor();
    const { Mouse, Keyboard, Command } = TextEditorSelectionChangeKind;
    const isBy = (event: string): boolean => transactions.some((each) => each.isUserEvent(event));
    this.#selectionChanges.fire(isBy('select.pointer') ? Mouse : isBy('select') || isBy('input') ? Keyboard : Command);
  }

  /** Replaces only what differs, so that the cursor and the scroll position stay. */
  #takeText(): void {
    const [shown, wanted] = [this.#view.state.doc.toString(), linesOf(this.document).join('\n')];
    const common = Math.min(shown.length, wanted.length);
    let [from, tail] = [0, 0];
    while (from < common && shown[from] === wanted[from]) from += 1;
    while (tail < common - from && shown.at(-1 - tail) === wanted.at(-1 - tail)) tail += 1;
    const insert = Text.of(wanted.slice(from, wanted.length - tail).split('\n'));
    this.#view.dispatch({
      changes: { from, to: shown.length - tail, insert },
      annotations: [fromDocument.of(true), isolateHistory.of('full')],
    });
  }
}
