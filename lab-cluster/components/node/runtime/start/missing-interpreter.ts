// A script whose first line names no existing interpreter passes the checks of runc. So its container starts, and ends
// at once.
import { toText } from '../../../../unix/bytes.ts';
import type { MissingInterpreter } from '../../../../unix/system/executable.ts';
import type { ContainerRecord } from '../container-table.ts';

const EXIT_CODE = 255;

/** Simplified: the message and the exit code are those of runc, also on a node with crun. */
export function withoutInterpreter(container: ContainerRecord, missing: MissingInterpreter): ContainerRecord {
  const [script, interpreter] = [toText(missing.script), toText(missing.interpreter)];
  const problem = interpreter.endsWith('\r')
    ? { cause: `the script ${script} has Windows line endings (CRLF)`, repair: 'Save it with LF line endings' }
    : {
        cause: `the first line of ${script} names ${interpreter}, which the image does not have`,
        repair: 'Name a program of the image there, such as /bin/sh',
      };
  const exitMessage = `exec ${script}: no such file or directory`;
  return {
    ...container,
    isProcess: false,
    program: { stages: [{ doing: 'working', ms: 1 }], exitCode: EXIT_CODE, ports: [], exitMessage },
    start: { problem: { effect: 'exit', ...problem } },
  };
}
