// The header with which the editor and our kubectl say that several requests come from one file.
// It is for the cluster view, and reaches no API server.
import type { ApiRequest } from './request.ts';

const HEADER = 'kubelab-file';

export interface FileMark {
  /** Differs each time that a file is sent. */
  readonly id: number;
  /** The number of objects in the file. Those that have not changed cause no write. */
  readonly objects: number;
  readonly name: string;
}

/** Reads and files with one object need no mark. */
export function withFileMark(request: ApiRequest, file: FileMark | undefined): ApiRequest {
  if (file === undefined || file.objects < 2 || request.method === 'GET') return request;
  const { id, objects, name } = file;
  return { ...request, headers: { ...request.headers, [HEADER]: `${id} ${objects} ${name}` } };
}

/** Separates a request from its mark. A malformed header counts as no mark, and a long name is cut. */
export function splitFileMark(marked: ApiRequest): { readonly request: ApiRequest; readonly file?: FileMark } {
  if (marked.headers?.[HEADER] === undefined) return { request: marked };
  const { [HEADER]: value, ...headers } = marked.headers;
  const [, id, objects, name] = /^(\d{1,15}) (\d{1,9}) (.{1,80})/u.exec(String(value)) ?? [];
  return { request: { ...marked, headers }, ...(name !== undefined && { file: { id: Number(id), objects: Number(objects), name } }) };
}
