// Decorations that arrive from outside the editor's state, each set under a key. They move with the text until they are
// replaced.
import { type Range, StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view';

const replacement = StateEffect.define<readonly [unknown, DecorationSet]>();

export const decorationLayers = StateField.define<ReadonlyMap<unknown, DecorationSet>>({
  create: () => new Map(),
  update(layers, { changes, effects }) {
    const replaced = effects.flatMap((effect) => (effect.is(replacement) ? [effect.value] : []));
    if (changes.empty && replaced.length === 0) return layers;
    const moved = [...layers].flatMap(([key, set]) => (set.size === 0 ? [] : [[key, set.map(changes)] as const]));
    return new Map([...moved, ...replaced]);
  },
  provide: (field) => EditorView.decorations.computeN([field], (state) => [...state.field(field).values()]),
});

export function setLayer(view: EditorView, key: unknown, decorations: readonly Range<Decoration>[]): void {
  view.dispatch({ effects: replacement.of([key, Decoration.set(decorations, true)]) });
}
