// What every editor has without the extension: line numbers, undo, keys, and the colours of YAML.
import { acceptCompletion } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { indentService, syntaxHighlighting } from '@codemirror/language';
import { EditorState, type Extension } from '@codemirror/state';
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view';
import { tagHighlighter, tags } from '@lezer/highlight';

const colours = tagHighlighter([
  { tag: tags.propertyName, class: 'yaml-key' },
  { tag: tags.string, class: 'yaml-string' },
  { tag: [tags.comment, tags.meta], class: 'yaml-comment' },
]);

/** A new line begins below the key of the line before, or deeper if that key has no value yet. */
const yamlIndent = indentService.of((context, offset) => {
  const { text } = context.lineAt(offset, -1);
  const lead = /^ *(?:- (?=[\w./-]+:(?: |$)))?/.exec(text)?.[0].length ?? 0;
  return /^[^#]*:(?: +[|>][+-]?)? *$/.test(text) ? lead + 2 : lead;
});

/** The browser would put the caret into the CodeLenses above the first line, where the first key is lost. */
const caretOnFocus = EditorView.domEventObservers({
  focus(_event, view) {
    if (view.state.selection.main.to === 0) view.focus();
  },
});

export function basicEditing({
  name,
  languageId,
  isEditable,
}: {
  name: string;
  languageId: string;
  isEditable: boolean;
}): Extension {
  const keys = isEditable ? 'Tab indents. To leave the editor, press Escape and then Tab.' : 'Read-only.';
  return [
    lineNumbers(),
    history(),
    caretOnFocus,
    highlightSpecialChars(),
    // A snippet has the same name in several places.
    EditorState.allowMultipleSelections.of(true),
    EditorState.readOnly.of(!isEditable),
    EditorState.languageData.of(() => [{ commentTokens: { line: '#' } }]),
    EditorView.contentAttributes.of({ 'aria-label': `Text of ${name}`, 'aria-description': keys, tabindex: '0' }),
    keymap.of([{ key: 'Tab', run: acceptCompletion }, indentWithTab, ...defaultKeymap, ...historyKeymap]),
    languageId.endsWith('yaml') || /\.ya?ml$/.test(name) ? [yaml(), yamlIndent, syntaxHighlighting(colours)] : [],
    languageId === 'markdown' ? EditorView.lineWrapping : [],
  ];
}
