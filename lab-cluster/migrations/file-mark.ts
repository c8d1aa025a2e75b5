// Up to 0.21, a recorded request named its action in the header `kubelab-file`. This turns that header into today's
// mark.
import { isPlainObject } from '../api/shared/object/plain-object.ts';
import { checkedMark, withActionMark } from '../api/shared/requests/action-mark.ts';
import type { ApiRequest } from '../api/shared/requests/request.ts';

const FILE_HEADER = 'kubelab-file';

/** Takes a recorded input. The header holds an id, the number of objects, a command if there was one, and a subject. */
export function migrateFileMark(input: Readonly<Record<string, unknown>>): unknown {
  const { request } = input;
  if (!isPlainObject(request) || !isPlainObject(request['headers']) || !(FILE_HEADER in request['headers']))
    return input;
  const { [FILE_HEADER]: value, ...headers } = request['headers'];
  const [, id, objects, command = '', subject] =
    /^(\d{1,15}) (\d{1,9}) (?:((?:helm|kubectl) [a-z]+) )?(.+)/u.exec(String(value)) ?? [];
  const mark = checkedMark({ id, command, subject, objects: command === '' ? Number(objects) : 0 });
  return { ...input, request: withActionMark({ ...request, headers } as ApiRequest, mark) };
}
