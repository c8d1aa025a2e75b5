// What the trace says about the user's SSH session on a machine.
import type { SpanRow } from '../picture-types.ts';

/** The kubelet's default fileCheckFrequency. */
const FILE_CHECK_US = 20_000_000;

/** Undefined for a shell, and while the command runs. */
export function commandOf({ saw }: SpanRow): string | undefined {
  const [, command] = /^(.*) ended with exit code \d+$/s.exec(saw) ?? [];
  return command === undefined || /^(?:The \w+|(?:sudo )?-?(?:ba)?sh|sudo -i)$/.test(command) ? undefined : command;
}

/** The kubelet polls its manifests, and a write to a file has no span. So the next poll counts for a session that may have changed them. */
export function followsFromEdit(session: SpanRow, { component, verb, object, startUs }: SpanRow): boolean {
  if (component !== `kubelet/${session.host}` || (session.endUs >= 0 && startUs > session.endUs + FILE_CHECK_US)) return false;
  const endsStaticPod = (verb === 'stop' || verb === 'delete') && object.startsWith('pods/') && object.endsWith(`-${session.host}`);
  return (verb === 'read' || endsStaticPod) && (commandOf(session)?.includes('manifests') ?? true);
}
