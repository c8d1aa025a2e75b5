// Finds the text to underline for the error of a write: the field of each cause, or without causes the name or the namespace of the object. Pure.
import { isAboutOtherErrors, type ManifestProblem, problemOfCause } from '../../api/check-manifest.ts';
import { onlyBuiltIn } from '../../api/custom/catalog-for.ts';
import type { Status } from '../../api/shared/errors/status.ts';
import { parseYaml, readDocument } from '../kubectl/yaml-documents.ts';
import { mistakesOf } from './explain/find-mistakes.ts';
import { findingProblems } from './finding-problems.ts';
import type { Problem } from './manifest-types.ts';

/** `text`: the manifest that was sent. Offsets count from its beginning. */
export function refusedProblems(text: string, status: Status): readonly Problem[] {
  const document = parseYaml(text);
  const read = readDocument(text);
  const object = read.ok ? read.value : undefined;
  const causes = (status.details?.causes ?? []).filter(
    ({ field, message = '' }) => field !== undefined && field !== '' && !isAboutOtherErrors(message),
  );
  const findings = causes.map((cause) => problemOfCause(cause, object));
  return findingProblems(text, document, object, mistakesOf(object, findings.length > 0 ? findings : [wholeRefusal(status)], onlyBuiltIn));
}

function wholeRefusal({ message = 'refused', reason = 'Refused', details }: Status): ManifestProblem {
  const lacksNamespace = reason === 'NotFound' && details?.kind === 'namespaces';
  return { path: ['metadata', lacksNamespace ? 'namespace' : 'name'], field: '', message, severity: 'error', reason };
}
