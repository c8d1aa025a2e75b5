// Reads the API server's refusal of a write.
import type { Status } from '../../../api/shared/errors/status.ts';
import { withoutEmbeddedStructs } from '../../../api/shared/schema/embedded-structs.ts';
import { type Path, parsePath } from '../../../api/shared/schema/field-path.ts';
import type { Outcome } from '../../../clients/kubectl/apply.ts';

/** For a failed outcome: the message in one line, and the field that it names. */
export function refusalOf({ status, lines }: Pick<Outcome, 'status' | 'lines'>): {
  readonly message: string;
  readonly field: Path;
} {
  const message = (status?.message ?? lines.join(' ')).replaceAll(/\s+/g, ' ');
  const named =
    status?.details?.causes?.[0]?.field ?? /(?:unknown field "|Go struct field \w+\.)([^" ]+)/.exec(message)?.[1];
  return { message, field: parsePath(withoutEmbeddedStructs(named ?? '')) };
}

export function causesOf({ details }: Status): readonly ReturnType<typeof refusalOf>[] {
  return (details?.causes ?? []).map(({ message = '', field = '' }) => ({
    message,
    field: parsePath(withoutEmbeddedStructs(field)),
  }));
}
