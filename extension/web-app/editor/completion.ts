// Offers the completions of the extension's providers in CodeMirror.
import {
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
  snippet,
  startCompletion,
} from '@codemirror/autocomplete';
import type { Extension } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import type * as api from 'vscode';
import { NO_CANCELLATION } from '../values/api-values.ts';
import { type EditorContext, offsetsIn, positionIn } from './editor-context.ts';
import { markdownElement } from './markdown-view.ts';

export function completion(context: EditorContext): Extension {
  return autocompletion({ override: [(question) => complete(context, question)], icons: false });
}

async function complete(
  { languages, document }: EditorContext,
  question: CompletionContext,
): Promise<CompletionResult | null> {
  const { state, pos, explicit } = question;
  if (!explicit && question.matchBefore(/[\w.]/) === null) return null;
  const answers = await languages.ask('completion', document, (provider, asked) =>
    provider.provideCompletionItems(asked, positionIn(state.doc, pos), NO_CANCELLATION, {
      triggerKind: 0,
      triggerCharacter: undefined,
    }),
  );
  const items = answers.flatMap((answer) => (Array.isArray(answer) ? answer : answer.items));
  const range = items[0]?.range;
  const word = { from: question.matchBefore(/[\w-]*/)?.from ?? pos, to: pos };
  const { from, to } = range !== undefined && 'start' in range ? offsetsIn(state.doc, range) : word;
  // After a complete value, Enter must begin a new line.
  if (!explicit && items.some(({ insertText }) => insertText === state.sliceDoc(from, to))) return null;
  return { from, options: items.map((item) => optionOf(item, to - pos)) };
}

/** `rest`: how many characters behind the cursor the item replaces. */
function optionOf(item: api.CompletionItem, rest: number): Completion {
  const { label, description = '' } = typeof item.label === 'string' ? { label: item.label } : item.label;
  const { documentation, insertText = label, sortText = label } = item;
  return {
    label,
    sortText,
    detail: description,
    ...(documentation !== undefined && { info: () => markdownElement(documentation) }),
    apply(view, option, from, to) {
      if (typeof insertText === 'string') insert(view, item, { from, to: to + rest, insert: insertText });
      else snippet(insertText.value.replace(/\\([$\\])/g, '$1'))(view, option, from, to + rest);
      if (item.command?.command === 'editor.action.triggerSuggest') startCompletion(view);
    },
  };
}

/** Like VS Code, it indents further lines as far as the line of the cursor. */
function insert(
  view: EditorView,
  item: api.CompletionItem,
  change: { from: number; to: number; insert: string },
): void {
  const { doc } = view.state;
  const indent = /^ */.exec(doc.sliceString(doc.lineAt(change.from).from, change.from))?.[0] ?? '';
  const others = (item.additionalTextEdits ?? []).map(({ range, newText }) => ({
    ...offsetsIn(doc, range),
    insert: newText,
  }));
  const changes = view.state.changes([...others, { ...change, insert: change.insert.replaceAll('\n', `\n${indent}`) }]);
  view.dispatch({
    changes,
    selection: { anchor: changes.mapPos(change.to, 1) },
    scrollIntoView: true,
    userEvent: 'input.complete',
  });
}
