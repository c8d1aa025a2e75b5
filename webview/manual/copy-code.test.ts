// Tests what Copy takes from a transcript.
import { expect, test } from 'vitest';
import { commandsIn } from './copy-code.ts';

test('copies the commands with their continued lines and here-documents, without prompts and output', () => {
  const transcript = "$ kubectl get \\\n  pods\nNo resources\n$ cat <<'END'\na: 1\nEND\na: 1\nnode-1$ id\nroot";
  expect(commandsIn(transcript)).toBe("kubectl get \\\n  pods\ncat <<'END'\na: 1\nEND\nid");
});
