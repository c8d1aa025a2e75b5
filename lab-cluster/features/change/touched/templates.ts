// Reads the change of a chart's template as text, for what a rendering without a cluster cannot show.
import { inputsOf } from '../../../manifests/project/applications/heads.ts';
import { isChart } from '../../../manifests/project/installer.ts';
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
export function ownLines(
  versions: Both<Version>,
  { side, project, counterpartOf }: Version,
  path: string,
): readonly Line[] {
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

/**
 * An edited chart that asks the cluster or draws random values can give the same preview, and still change objects in
 * its upgrade.
 */
export function upgradesDifferently(versions: Both<Version>, { version, application }: Member): boolean {
  const has = (path: string, sign: RegExp): boolean => sign.test(version.project.files.text(path) ?? '');
  const editsIn = (path: string): readonly Line[] =>
    version.hasChanged(path) ? ownLines(versions, version, path) : [];
  // All lines of a moved file are its own.
  const stays = (path: string): boolean =>
    versions[otherSide(version.side)].project.files.text(version.counterpartOf(path)) !== undefined;
  return application.parts.filter(isChart).some((part) => {
    const { chart, valueFiles } = part.rendered.request;
    const templates = inputsOf(part).filter(isTemplateFile);
    const isNewChart =
      templates.some((path) => editsIn(path).length > 0 && (stays(path) || has(path, DEPENDS_ON_CLUSTER))) ||
      [`${chart}/Chart.yaml`]
        .filter(stays)
        .flatMap(editsIn)
        .some(({ text }) => text.startsWith('version:'));
    if (!isNewChart && [`${chart}/values.yaml`, ...valueFiles].filter(stays).flatMap(editsIn).length === 0)
      return false;
    return templates.some((path) => has(path, DEPENDS_ON_CLUSTER) || (isNewChart && has(path, RANDOM)));
  });
}
