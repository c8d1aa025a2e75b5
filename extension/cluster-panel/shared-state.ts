// The state that the extension shares with the page of the cluster view. A page that loads gets all of it.
import { type EditorState, firstEditorState } from '../../webview/protocol.ts';
import type { ViewPanel } from './view-panel.ts';

type Field = keyof EditorState;

export class SharedState {
  readonly #panel: Pick<ViewPanel, 'post'>;
  #state: EditorState = { ...firstEditorState, draftNews: undefined, isFilmOpen: false };

  constructor(panel: Pick<ViewPanel, 'post'>) {
    this.#panel = panel;
  }

  get current(): EditorState {
    return this.#state;
  }

  /** Sends the page only the fields that have really changed. */
  set(part: Partial<EditorState>): void {
    const before = this.#state;
    this.#state = { ...before, ...part };
    const isChanged = (field: Field) => JSON.stringify(before[field]) !== JSON.stringify(part[field]);
    const changed = (Object.keys(part) as Field[]).filter(isChanged);
    const cleared = changed.filter((field) => part[field] === undefined);
    if (changed.length > 0) this.#panel.post({ type: 'editorState', patch: this.#definedOf(changed), cleared });
  }

  sendAll(): void {
    this.#panel.post({ type: 'editorState', patch: this.#definedOf(Object.keys(this.#state) as Field[]) });
  }

  #definedOf(fields: readonly Field[]): Partial<EditorState> {
    const entries = fields.map((field) => [field, this.#state[field]] as const);
    return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
  }
}
