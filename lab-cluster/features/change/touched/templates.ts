// Reads the change of a chart's template as text, for what a rendering without a cluster cannot show.
import { inputsOf } from '../../../clients/project/applications/heads.ts';
import { isChart } from '../../../clients/project/installer.ts';
import type { Member } from './members.ts';
import { type Both, otherSide, type Version } from './versions.ts';

export interface Line {
  readonly text: string;
  /** From 1. */
  readonly line: number;
}

export const DEPENDS_ON_CLUSTER = /\blookup\s|\.Release\.(?:IsUpgrade|IsInstall|Revision)\b/;
const RANDOM =
  /\b(?:rand(?:Alpha|AlphaNum|Numeric|Ascii|Bytes|Int)|uuidv4|gen(?:CA|PrivateKey|SelfSignedCert)|htpasswd|bcrypt)\b|(?:\{\{-?|\() *now\b/;

/** The lines that its counterpart lacks, without comments. */
export function ownLines(versions: Both<Version>, { side, project, counterpartOf }: Version, path: string): readonly Line[] {
  const counts = new Map<string, number>();
  for (const { text } of linesOf(versions[otherSide(side)].project.files.text(counterpartOf(path))))
    counts.set(text, (counts.get(text) ?? 0) + 1);
  return linesOf(project.files.text(path)).filter(({ text }) => {
    const left = counts.get(text) ?? 0;
    counts.set(text, left - 1);
    return left <= 0;
  });
}

function linesOf(file = ''): readonly Line[] {
  return file
    .replace(/\{\{-? ?\/\*.*?(?:\*\/ ?-?\}\}|$)/gs, (comment) => comment.replace(/[^\n]/g, ''))
    .split('\n')
    .map((text, at) => ({ text: text.replace(/(?:^|\s)#.*/, '').trimEnd(), line: at + 1 }))
    .filter(({ text }) => text !== '' && text !== '---');
}

export function isTemplateFile(path: string): boolean {
  return path.includes('/templates/') && !/\/NOTES\.txt$|\/templates\/tests?\//.test(path);
}

/** An edited chart that asks the cluster or draws random values can give the same preview, and still change objects in its upgrade. */
export function upgradesDifferently(versions: Both<Version>, { version, application }: Member): boolean {
  const isEdited = (path: string): boolean => version.hasChanged(path) && ownLines(versions, version, path).length > 0;
  const varies = (path: string): boolean => [DEPENDS_ON_CLUSTER, RANDOM].some((sign) => sign.test(version.project.files.text(path) ?? ''));
  return application.parts.filter(isChart).some((part) => {
    const templates = inputsOf(part).filter(isTemplateFile);
    const settings = inputsOf(part).filter((path) => /\/(?:Chart|values)\.yaml$/.test(path));
    return [...templates, ...settings, ...part.rendered.request.valueFiles].some(isEdited) && templates.some(varies);
  });
}
