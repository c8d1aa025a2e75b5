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

const DEPENDS_ON_CLUSTER = /\blookup\s|\.Release\.(?:IsUpgrade|IsInstall|Revision)\b/;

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

/** A template that asks the cluster can give the same first installation, and another upgrade. */
export function upgradesDifferently(versions: Both<Version>, { version, application }: Member): boolean {
  return application.parts
    .filter(isChart)
    .flatMap(inputsOf)
    .some(
      (path) =>
        isTemplateFile(path) &&
        version.hasChanged(path) &&
        DEPENDS_ON_CLUSTER.test(version.project.files.text(path) ?? '') &&
        ownLines(versions, version, path).length > 0,
    );
}
