// Finds the documents of a file that `kubelab check` has not checked, and decides whether that is an error. The editor
// is silent about them, because it sees every YAML file that a user opens.
import { isMap } from '../../clients/kubectl/values.ts';
import { readDocument } from '../../clients/kubectl/yaml-documents.ts';
import { type Segment, splitDocuments } from '../../clients/kubectl/yaml-text.ts';
import type { FileRole } from './file-role.ts';
import { isForOtherTool } from './is-manifest.ts';
import type { Problem, Reading } from './manifest-types.ts';
import { characterProblem, syntaxProblem } from './syntax-advice.ts';

export interface CheckedFile {
  readonly text: string;
  readonly role: FileRole;
  /** False if the file was only found in a folder, where files of other tools are usual. */
  readonly isNamed: boolean;
}

const TEMPLATE =
  'This is a template, so it is not checked. Render it first, for example: helm template CHART | kubelab check -';
const OTHER_TOOL = 'This is not an object for a cluster, so it is not checked.';
const NO_OBJECT =
  'This is not a Kubernetes object, so it is not checked. An object is a map with apiVersion, kind and metadata.';

export function uncheckedProblems(file: CheckedFile, { documents }: Reading): readonly Problem[] {
  const { text } = file;
  const segments = splitDocuments(text);
  if (segments.length === 0) return [problemAt({ start: 0, text }, 'information', 'This file has no documents.')];
  let next = 0;
  return segments.flatMap((segment) => {
    const first = next;
    while ((documents[next]?.start ?? Infinity) < segment.start + segment.text.length) next++;
    if (first === next) return otherProblems(segment, file, documents.length > 0);
    if (!documents.slice(first, next).some(({ isTemplate }) => isTemplate)) return [];
    return [templateAt(segment)];
  });
}

/** kubectl rejects a file that has manifests and other documents. */
function otherProblems(segment: Segment, { role, isNamed }: CheckedFile, hasManifests: boolean): readonly Problem[] {
  if (role === 'template' && segment.text.includes('{{')) return [templateAt(segment)];
  const read = readDocument(segment.text);
  if (read.ok && read.value === null) return [];
  if (role === 'configuration' || (read.ok && (role === 'patch' || (isMap(read.value) && isForOtherTool(read.value)))))
    return [problemAt(segment, 'information', OTHER_TOOL)];
  const hasType = /apiversion/i.test(segment.text) && /kind/i.test(segment.text);
  // The settings of other tools may have objects inside, as Helm's values do.
  const isMeant = isNamed || hasManifests || (hasType && !(read.ok && isMap(read.value)));
  if (!isMeant) return [problemAt(segment, 'information', OTHER_TOOL)];
  if (read.ok) return [problemAt(segment, 'error', NO_OBJECT)];
  const { start, end, ...problem } = characterProblem(segment.text, read) ?? syntaxProblem(segment.text, read);
  return [{ ...problem, start: segment.start + start, end: segment.start + end, fixes: [] }];
}

function templateAt(segment: Segment): Problem {
  const { index = 0, 0: action = '' } = /\{[{%](?:.{0,200}?[%}]\})?/.exec(segment.text) ?? {};
  const start = segment.start + index;
  const explanation =
    'Replace each `{{ … }}` with a value, or render the template first. Until then it is not checked. For a chart: helm template CHART | kubelab check -';
  return {
    ...problemAt(segment, 'information', TEMPLATE),
    start,
    end: start + action.length,
    explanation,
    rule: 'not-rendered',
    isUnchecked: true,
  };
}

function problemAt({ start }: Segment, severity: Problem['severity'], message: string): Problem {
  return { start, end: start, severity, code: 'file', message, fixes: [] };
}
