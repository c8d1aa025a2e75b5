// Sequences of keys for vi with the text and settings on which they run, and what our editor makes of them.
import { toBytes, toText } from '../../unix/bytes.ts';
import { findEdits } from '../../base/text/line-edits.ts';
import { EditorRun } from '../../unix/editors/testing.ts';

const POD = `apiVersion: v1
kind: Pod
metadata:
  name: web-1
  labels: {app: web, tier: "front end"}

# The containers.
spec:
  containers:
  - name: nginx
    image: nginx:1.27
    args: ["--port", "8080"]
    ports:
    - containerPort: 80

  - name: side_car
    command:
      - sh
      - -c
      - echo 'héllo (you)'; sleep 3600
  restartPolicy: Never
`;
const NOTES =
  'One two.  Three, four\n\tfive\tsix 007\n  seven (eight [nine] ten)\n\n\nb 10\na -2\n   \n日本 last line ';

/** Without a .vimrc, Vim indents YAML by itself. */
export const SETUPS = {
  yaml: { name: 'pod.yaml', text: POD, vimrc: undefined },
  vimrc: { name: 'pod.yaml', text: POD, vimrc: 'set expandtab\nset tabstop=2\nset shiftwidth=2\nset autoindent\n' },
  text: { name: 'notes.txt', text: NOTES, vimrc: undefined },
} as const;

export interface KeyCase {
  readonly setup: keyof typeof SETUPS;
  readonly keys: string;
}

export interface RecordedCase extends KeyCase {
  /** See `changesOf`. */
  readonly changes: readonly string[];
}

/** The sign shows where the cursor has ended. */
export const ENDING = '<Esc><Esc>i§<Esc>:wq!<CR>';

export function runOurs({ setup, keys }: KeyCase): readonly string[] {
  const { name, text, vimrc } = SETUPS[setup];
  const files = { [`/tmp/${name}`]: toBytes(text), ...(vimrc !== undefined && { '/root/.vimrc': vimrc }) };
  return changesOf(text, toText(new EditorRun(['vim', name], { files }).type(keys + ENDING).file(name) ?? ''));
}

/** Each run of changed lines as `3-4` with the old line numbers, and the new lines behind it. */
export function changesOf(before: string, after: string): readonly string[] {
  const lines = after.split('\n');
  return findEdits(before.split('\n'), lines).map(({ from, to, newFrom, newTo }) =>
    [`${from + 1}-${to}`, ...lines.slice(newFrom, newTo)].join('\n'),
  );
}
