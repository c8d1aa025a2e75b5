// Compares the editor's check of recorded manifests with the responses of a real API server, to count correct and false
// errors.
import { parseAllDocuments } from 'yaml';
import { checkManifest } from '../../index.ts';
import { readRecording } from '../oracle/oracle-golden.ts';

export interface Judged {
  readonly text: string;
  /** Whether a real API server rejected it. */
  readonly refused: boolean;
}

/** Returns the manifests of all recorded create requests. */
export function judgedManifests(): readonly Judged[] {
  const { cases } = readRecording();
  return cases
    .filter(({ method, body, status }) => method === 'POST' && body !== undefined && status !== 404 && status !== 409)
    .map(({ body = '', status }) => ({ text: body, refused: status >= 400 }));
}

/** Whether the editor's check reports an error. */
export function alarms(text: string): boolean {
  const documents = parseAllDocuments(text, { version: '1.1', merge: true });
  return documents.some(
    (document) =>
      !('errors' in document) ||
      document.errors.length > 0 ||
      checkManifest(document.toJS()).some(({ severity }) => severity === 'error'),
  );
}
