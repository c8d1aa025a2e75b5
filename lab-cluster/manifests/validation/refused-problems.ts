// Finds the text to underline for the error of a write: the field of each cause, or without causes the name or the
// namespace of the object. Pure.
import { isAboutOtherErrors, problemOfCause } from '../../api/check-manifest.ts';
import { onlyBuiltIn } from '../../api/custom/catalog-for.ts';
import type { ManifestProblem } from '../../api/manifest-problem.ts';
import type { Status } from '../../api/shared/errors/status.ts';
import { isSops } from '../application/sops.ts';
import { parseYaml, readDocument } from '../../clients/kubectl/yaml-documents.ts';
import { encryptedNote, withoutFixesIfEncrypted } from './encrypted-files.ts';
import { mistakesOf } from './explain/find-mistakes.ts';
import { findingProblems } from './finding-problems.ts';
import type { Problem } from './manifest-types.ts';

const ENCRYPTED =
  'A cluster does not accept a file that SOPS has encrypted. Apply the output of `sops decrypt` instead.';

/** `text`: the manifest that was sent. Offsets count from its beginning. */
export function refusedProblems(text: string, status: Status): readonly Problem[] {
  const document = parseYaml(text);
  const read = readDocument(text);
  const object = read.ok ? read.value : undefined;
  if (isSops(object)) return [{ ...encryptedNote(text), severity: 'error', message: ENCRYPTED }];
  const causes = (status.details?.causes ?? []).filter(
    ({ field, message = '' }) => field !== undefined && field !== '' && !isAboutOtherErrors(message),
  );
  const findings = causes.map((cause) => problemOfCause(cause, object));
  const mistakes = mistakesOf(object, findings.length > 0 ? findings : [wholeRefusal(status)], onlyBuiltIn);
  return withoutFixesIfEncrypted(text, findingProblems(text, document, object, mistakes)).map(withOwner);
}

/** Explains a conflict of server-side apply. */
function withOwner(problem: Problem): Problem {
  const [, field, manager] = /(\w+): conflict with "([\w.-]+)"/.exec(problem.message) ?? [];
  return manager === undefined
    ? problem
    : { ...problem, explanation: `${manager} has changed \`${field}\` in the cluster, and owns it now.` };
}

function wholeRefusal({ message = 'refused', reason = 'Refused', details }: Status): ManifestProblem {
  const lacksNamespace = reason === 'NotFound' && details?.kind === 'namespaces';
  return { path: ['metadata', lacksNamespace ? 'namespace' : 'name'], field: '', message, severity: 'error', reason };
}
